package correction

import (
	"maps"
	"net/url"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
)

// Filing is how a dossier's form was handed in, with its answers of now.
type Filing struct {
	Day     time.Time
	Channel dossier.Channel
	Answers []byte
}

// OnPaper tells that the form itself is a paper, so that the dossier may hold any part of its answers.
func (fl Filing) OnPaper() bool {
	return fl.Channel == dossier.InPerson || fl.Channel == dossier.Postal
}

// Decode reads the whole form as it is typed. It returns the answers of now where nothing differs from them.
func Decode(f *form.Form, fl Filing, typed url.Values) ([]byte, []form.Problem) {
	answers, unread := f.On(directory.DateOf(fl.Day)).Decode(typed)
	if maps.Equal(f.Values(answers), f.Values(fl.Answers)) {
		return fl.Answers, nil
	}
	if fl.OnPaper() { // an empty box is no "no": the paper may say otherwise
		answers = form.OnlyTicked(answers)
	}
	problems, err := Problems(f, fl, answers)
	if err != nil {
		return fl.Answers, unread
	}
	return answers, problems
}

// Problems are what is wrong with corrected answers, as of the day on which the form was handed in. A form on paper
// may be typed in part. A problem that an untouched answer had before holds up no correction.
func Problems(f *form.Form, fl Filing, answers []byte) ([]form.Problem, error) {
	f = f.On(directory.DateOf(fl.Day))
	problems, err := f.Validate(answers)
	old, _ := f.Validate(fl.Answers) // what cannot be read excuses nothing
	was, now := f.Values(fl.Answers), f.Values(answers)
	return slices.DeleteFunc(problems, func(p form.Problem) bool {
		return fl.OnPaper() && p.Field != "" && form.At(answers, p.Field) == "" ||
			p.Field != "" && was[p.Field] == now[p.Field] && slices.Contains(old, p)
	}), err
}
