package printtemplate

import (
	_ "embed"
	"encoding/json"
	"errors"
	"maps"
	"sync"

	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier/letter"
)

// AnnexName is the name under which a Set is published.
const AnnexName = "forms"

// Set is the forms of one circular.
type Set struct {
	Basis string `json:"basis"`
	// Phrases are texts that several forms share, and name like values. "desk" is the name of the counter.
	Phrases map[string]string    `json:"phrases,omitempty"`
	Forms   map[letter.Kind]Form `json:"forms"`
	// English translates standard reasons, by their Vietnamese words. Pages use it; printed sheets do not.
	English map[string]string `json:"english,omitempty"`
}

// Form is the wording of one kind of sheet.
type Form struct {
	Form     string `json:"form,omitempty"` // "Mẫu số 01"; "" where none is prescribed
	Title    string `json:"title"`
	Subtitle string `json:"subtitle,omitempty"`
	Number   string `json:"number,omitempty"` // with {n} or {serial}
	Head     string `json:"head,omitempty"`   // who issues it: "" the desk, "office", or "none" for an applicant
	Wide     bool   `json:"wide,omitempty"`
	// Unconfirmed names the members that nobody has compared with the circular.
	Unconfirmed []string `json:"unconfirmed,omitempty"`
	Lines       []Line   `json:"lines"`
	Signs       []Sign   `json:"signs,omitempty"`
	Notes       []string `json:"notes,omitempty"`
	Reasons     []string `json:"reasons,omitempty"` // that the officer is offered
}

// Line becomes a [layout.Block]. With columns, the sheet's rows follow it as a table.
type Line struct {
	Label   string   `json:"label,omitempty"`
	Text    string   `json:"text,omitempty"`
	If      string   `json:"if,omitempty"` // a value that must be there or, after "!", must be empty
	Bold    bool     `json:"bold,omitempty"`
	Centre  bool     `json:"centre,omitempty"`
	Beside  bool     `json:"beside,omitempty"`
	Columns []Column `json:"columns,omitempty"`
}

// Column is a column of a table. Its text names the values of a row.
type Column struct {
	Head  string       `json:"head"`
	Text  string       `json:"text"`
	Width int          `json:"width"`
	Align layout.Align `json:"align,omitempty"`
}

// Sign is the place for a signature.
type Sign struct {
	Role string `json:"role"`
	Hint string `json:"hint,omitempty"`
	Name string `json:"name,omitempty"`
}

var (
	//go:embed forms.json
	latest []byte
	//go:embed earlier.json
	earlier []byte
)

// Builtin is the body of the latest set that the program brings. Do not change it.
func Builtin() []byte { return latest }

// change is how a set differs from the one after it.
type change struct {
	Before  directory.Date
	Basis   string
	Phrases map[string]string
	Forms   map[letter.Kind]json.RawMessage
}

// BuiltinOn is the set that the program brings for a day.
func BuiltinOn(day directory.Date) Set {
	n := 0
	for n < len(changes()) && day < changes()[n].Before {
		n++
	}
	s := builtins()[n]()
	s.Phrases, s.Forms = maps.Clone(s.Phrases), maps.Clone(s.Forms)
	s.English = maps.Clone(s.English)
	return s
}

var changes = sync.OnceValue(func() (all []change) {
	if err := json.Unmarshal(earlier, &all); err != nil {
		panic(err) // an embedded file: a fault shows in every test
	}
	return all
})

// builtins are the latest set and those before it. Each is read when it is first needed.
var builtins = sync.OnceValue(func() (all []func() Set) {
	for n := range len(changes()) + 1 {
		all = append(all, sync.OnceValue(func() Set { return latestBefore(changes()[:n]) }))
	}
	return all
})

// latestBefore is the latest set with some changes taken back.
func latestBefore(changes []change) (s Set) {
	err := json.Unmarshal(latest, &s)
	for _, c := range changes {
		s.Basis = c.Basis
		maps.Copy(s.Phrases, c.Phrases)
		for k, members := range c.Forms {
			f := s.Forms[k]
			err = errors.Join(err, json.Unmarshal(members, &f))
			s.Forms[k] = f
		}
	}
	if err != nil {
		panic(err) // embedded files: a fault shows in every test
	}
	return s
}

// Annexes finds what the catalogue has published.
type Annexes interface {
	Annex(name string, on directory.Date) (directory.Annex, bool)
}

// On returns the set in force on a day. Forms and phrases that a published set lacks are the built-in ones. So are
// those that this version cannot print: the error says why, and the set is whole even then.
func On(a Annexes, day directory.Date) (Set, error) {
	s := BuiltinOn(day)
	annex, ok := a.Annex(AnnexName, day)
	if !ok {
		return s, nil
	}
	var published Set
	if err := json.Unmarshal(annex.Body, &published); err != nil {
		return s, err
	}
	s.Basis = published.Basis
	maps.Copy(s.Phrases, published.Phrases)
	maps.Copy(s.English, published.English)
	var errs []error
	for k := range s.Forms {
		f, ok := published.Forms[k]
		if !ok {
			continue
		}
		if faults := s.faults(k, f); len(faults) > 0 {
			errs = append(errs, faults[0])
		} else {
			s.Forms[k] = f
		}
	}
	return s, errors.Join(errs...)
}
