package i18n

// Tone is the colour family of a state; it never carries meaning alone, the label does.
type Tone string

// The tones.
const (
	Quiet Tone = "quiet" // nothing to do
	Info  Tone = "info"  // under way
	Wait  Tone = "wait"  // somebody else must act
	Good  Tone = "good"  // a result
	Bad   Tone = "bad"   // late or refused
)
