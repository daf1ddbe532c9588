package i18n

// StateWords says a state in plain words.
type StateWords struct {
	Label string
	Means string // what it means for the applicant
	Do    string // what the applicant should do
	Tone  Tone
}
