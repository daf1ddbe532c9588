package form

import (
	"errors"
	"fmt"

	"motcua/directory"
)

// signer is an item of x-signers.
type signer struct {
	Label directory.Text `json:"x-label"`
	Each  string         `json:"each"` // a table: one signs for each row
	Name  string         `json:"name"` // the field, or the column, with the name
}

// UnmarshalJSON refuses an unknown member.
func (s *signer) UnmarshalJSON(b []byte) error {
	type fields signer
	return strict(b, []string{"x-label", "each", "name"}, (*fields)(s))
}

const maxSigners = 8

func (f *Form) lintSigners() error {
	if len(f.signs) > maxSigners {
		return fmt.Errorf("there are over %d", maxSigners)
	}
	for _, s := range f.signs {
		id := s.Name
		if s.Each != "" {
			id = cellID(s.Each, 1, s.Name)
		}
		if field, _ := f.Field(id); id != "" && field.Kind != Text {
			return fmt.Errorf("%.60q is no text of the form", id)
		}
		if s.Label.VI == "" || max(len(s.Label.VI), len(s.Label.EN)) > maxLabel {
			return errors.New("x-label has no Vietnamese, or is too long")
		}
	}
	return nil
}

// Signer is somebody who signs the form.
type Signer struct {
	Label directory.Text // as what
	Name  string         // empty where the answers do not say
}

// Signers are those who sign the form with these answers. Somebody whose name is asked in a part that does not apply,
// or that was left out as it may be, does not sign; without answers all do. A form that names nobody is signed by the
// applicant.
func (f *Form) Signers(answers []byte) (out []Signer) {
	known := f.members(answers)
	for _, s := range f.signs {
		if s.Each != "" {
			all, _ := known[s.Each].(rows)
			for _, row := range all {
				name, _ := row[s.Name].(string)
				out = append(out, Signer{s.Label, name})
			}
			continue
		}
		name, _ := known[s.Name].(string)
		field, _ := f.Field(s.Name)
		if s.Name == "" || name != "" || len(known) == 0 || field.appliesTo(known) && field.neededIn(known) {
			out = append(out, Signer{s.Label, name})
		}
	}
	if len(out) == 0 {
		return []Signer{{Label: directory.Text{VI: "Người yêu cầu", EN: "The applicant"}}}
	}
	return out
}

// Roles are the labels of all who may have to sign, whatever the answers. A form that names nobody has none.
func (f *Form) Roles() (out []directory.Text) {
	for _, s := range f.signs {
		out = append(out, s.Label)
	}
	return out
}
