package codelist

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
)

// Annex is the name under which a [Book] is published.
const Annex = "lists"

// Builtin is the body that holds while none is published.
func Builtin() []byte { return []byte(`{"home": "56", "changes": []}`) }

// A Book is the annex: all that has changed since the embedded lists were made.
type Book struct {
	// Home is the code of the province whose communes come first among equal matches.
	Home    string   `json:"home,omitempty"`
	Changes []Change `json:"changes"`
}

// A Change adds, renames or ends one entry. Changes apply in their order.
type Change struct {
	List string `json:"list"`
	Code string `json:"code"`
	// Name adds the entry or renames it. That of a province or commune begins with its kind, has no province, and
	// needs no English.
	Name       directory.Text `json:"name,omitzero"`
	Province   string         `json:"province,omitempty"` // the code, for a commune that is added or moves
	OtherNames []string       `json:"other_names,omitempty"`
	Ended      bool           `json:"ended,omitempty"`
	Became     []string       `json:"became,omitempty"` // the codes of the successors of an entry that has ended
	Source     string         `json:"source"`           // the resolution or decision
}

// A Fault is what is wrong with a member of the annex.
type Fault struct{ Path, Want string }

// A Set is all lists as an annex has them. The nil Set has the embedded lists.
type Set struct {
	home    string
	changed map[string]*List
}

// Named returns the list with this name.
func (s *Set) Named(name string) (*List, bool) {
	l, ok := Named(name)
	if s == nil || !ok {
		return l, ok
	}
	own := *cmp.Or(s.changed[name], l)
	own.home = s.home
	return &own, true
}

// Read applies the body of an annex. Beside an error, the set has the changes that could be read.
func Read(body []byte) (*Set, error) {
	var b Book
	if err := json.Unmarshal(body, &b); err != nil {
		return nil, fmt.Errorf("read configuration table %s: %w", Annex, err)
	}
	s, faults := b.Set()
	if len(faults) > 0 {
		return s, fmt.Errorf("read configuration table %s: %s: want %s", Annex, faults[0].Path, faults[0].Want)
	}
	return s, nil
}

// Set applies the changes to the embedded lists. It leaves out each change that has a fault.
func (b Book) Set() (*Set, []Fault) {
	if len(b.Changes) == 0 {
		return &Set{home: b.Home}, b.homeFault(provinces())
	}
	drafts := map[string]*draft{}
	for _, name := range Names() {
		drafts[name] = newDraft(name, drafts[Provinces])
	}
	var faults []Fault
	for i, c := range b.Changes {
		want := "one of the lists " + strings.Join(Names(), ", ")
		if d := drafts[c.List]; d != nil {
			want = d.apply(c)
		}
		if want != "" {
			faults = append(faults, Fault{fmt.Sprintf("changes[%d]", i), want})
		} else if c.List == Provinces {
			drafts[Communes].follow(c)
		}
	}
	s := &Set{home: b.Home, changed: map[string]*List{}}
	for name, d := range drafts {
		if d.changed {
			s.changed[name] = newList(slices.Collect(maps.Values(d.items)), d.formerNames)
		}
	}
	present, _ := s.Named(Provinces)
	return s, append(faults, b.homeFault(present)...)
}

func (b Book) homeFault(provinces *List) []Fault {
	if _, ok := provinces.ByCode(b.Home); !ok && b.Home != "" {
		return []Fault{{"home", "the code of a province"}}
	}
	return nil
}

// ProvinceOf returns the province of a commune, or the zero Entry. Of one that has ended, the name tells it.
func (s *Set) ProvinceOf(code, name string) Entry {
	communes, _ := s.Named(Communes)
	provinces, _ := s.Named(Provinces)
	text := name[strings.LastIndex(name, ",")+1:]
	if it, ok := communes.item(code); ok {
		text = it.in.code
	}
	e, _ := provinces.Resolve(text)
	return e
}
