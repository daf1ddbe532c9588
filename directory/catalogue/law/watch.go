package law

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/tariff"
)

// Kind says what rests on an act.
type Kind string

// The kinds.
const (
	Procedure Kind = "procedure"
	Fee       Kind = "fee"   // of a procedure, or a rate or relief of the tariffs
	Form      Kind = "form"  // an application form, on the screen and printed
	Print     Kind = "print" // the wording of a result, or of the desk's slips and letters
	Rule      Kind = "rule"  // a rule of another annex
)

// Kinds lists the kinds.
func Kinds() []Kind { return []Kind{Procedure, Fee, Form, Print, Rule} }

// Use is something that names its legal basis.
type Use struct {
	Kind      Kind           `json:"kind"`
	Procedure string         `json:"procedure,omitempty"`
	Annex     string         `json:"annex,omitempty"` // where it is changed, if not in the procedure
	Name      directory.Text `json:"name"`
	// Basis is all that it names. In an [Impact] it is the one line that names the changed act.
	Basis []string `json:"basis"`
}

// UsesOf lists what a procedure itself names: its basis, that of each fee, and the source of its form.
func UsesOf(p directory.Procedure) []Use {
	out := []Use{{Kind: Procedure, Procedure: p.Code, Name: p.Name, Basis: p.LegalBasis}}
	for _, f := range p.Fees {
		out = append(out, Use{Kind: Fee, Procedure: p.Code, Name: f.Name, Basis: []string{f.Note.VI, f.Name.VI}})
	}
	var form struct {
		Label  directory.Text `json:"x-label"`
		Source string         `json:"x-source"`
	}
	if bytes.Contains(p.Form, []byte(`"x-source"`)) {
		json.Unmarshal(p.Form, &form) // the lint of forms names a member of another type
		name := cmp.Or(form.Label, p.Name)
		out = append(out, Use{Kind: Form, Procedure: p.Code, Name: name, Basis: []string{form.Source}})
	}
	return out
}

// tariffUses lists the rates and reliefs that still hold on a day.
func tariffUses(t catalogue.Tables, on directory.Date) (out []Use) {
	body := tariff.Builtin()
	if a, ok := directory.AnnexOn(t.Annexes, tariff.Annex, on); ok {
		body = a.Body
	}
	book, _ := tariff.Parse(body) // what cannot be read names no act
	add := func(s tariff.Scope, name directory.Text) {
		for _, code := range s.Procedures {
			if s.Valid.To == "" || s.Valid.To >= on {
				out = append(out, Use{Fee, code, tariff.Annex, name, []string{s.Basis}})
			}
		}
	}
	for _, r := range book.Rates {
		add(r.Scope, cmp.Or(directory.Text{VI: r.Fee}, directory.Text{VI: "Mức thu", EN: "Rate"}))
	}
	for _, r := range book.Reliefs {
		add(r.Scope, r.Name)
	}
	return out
}

// Standing says how much an effect matters on a day.
type Standing string

// The standings, the most urgent first.
const (
	Ended       Standing = "ended"
	WillEnd     Standing = "will_end"
	PartlyEnded Standing = "partly_ended" // or will be
	Amended     Standing = "amended"      // or will be
)

// Standings lists them, the most urgent first.
func Standings() []Standing { return []Standing{Ended, WillEnd, PartlyEnded, Amended} }

// On tells how the changed act stands on a day.
func (e Effect) On(day directory.Date) Standing {
	switch {
	case e.How == Amends:
		return Amended
	case e.How == RepealsPart:
		return PartlyEnded
	case e.From > day:
		return WillEnd
	}
	return Ended
}

// Settled tells whether an editor has dealt with the effect. What rests on a repealed act is never settled.
func (e Effect) Settled() bool { return e.Reviewed && e.How != Repeals }

// Impact is what rests on the act that one effect changes.
type Impact struct {
	Effect
	Standing Standing `json:"standing"`
	// Uses are those that hold on the effect's day, or today if that has passed.
	Uses []Use `json:"uses"`
	// Open are the dossiers in progress whose own version of their procedure names the act.
	Open []OpenCount `json:"open"`
}

// OpenCount counts the dossiers in progress of one version of a procedure at one office.
type OpenCount struct {
	Office directory.OfficeCode `json:"office"`
	directory.OpenCount
}

// Report is the state of the law under a catalogue.
type Report struct {
	On directory.Date `json:"on"`
	// Impacts has one entry for each effect, also where nothing rests on its act: the most urgent first.
	Impacts []Impact `json:"impacts"`
	// AsOf is the time of the oldest count of dossiers, Unix milliseconds; 0 if no office has reported.
	AsOf int64 `json:"as_of"`
	// Silent is how many offices with a node have reported no count.
	Silent int `json:"silent_offices"`
	// Coverage says what the impacts cannot tell.
	Coverage Coverage `json:"coverage"`
}

// Watch finds what rests on the acts that a book changes. others lists the uses that hold on a day besides procedures
// and tariffs.
func Watch(b Book, t catalogue.Tables, nodes []directory.OfficeCode, others func(directory.Date) []Use) Report {
	x, counted := b.Index(), t.Touches("", nodes)
	w := watcher{Index: x, today: t.On, impacts: []Impact{}}
	days := map[directory.Date]bool{}
	for _, e := range x.effects {
		w.impacts, days[max(e.From, t.On)] = append(w.impacts, Impact{e, e.On(t.On), []Use{}, []OpenCount{}}), true
	}
	versions := map[version][]Use{}
	for _, p := range t.Procedures {
		versions[version{p.Code, p.Version}] = UsesOf(p)
	}
	for day := range days {
		for _, p := range t.Current(day) {
			w.addUses(versions[version{p.Code, p.Version}], day)
		}
		w.addUses(append(tariffUses(t, day), others(day)...), day)
	}
	for _, o := range t.Open {
		for _, c := range o.Counts {
			w.addOpen(OpenCount{o.Office, c}, versions[version{c.Procedure, c.Version}])
		}
	}
	slices.SortStableFunc(w.impacts, func(a, b Impact) int {
		return slices.Index(Standings(), a.Standing) - slices.Index(Standings(), b.Standing)
	})
	return Report{
		On: t.On, Impacts: w.impacts, AsOf: counted.AsOf, Silent: counted.Unknown,
		Coverage: x.coverage(t.Current(t.On), versions),
	}
}

type version struct {
	code   string
	number uint32
}

// watcher fills the impacts of an index's effects.
type watcher struct {
	*Index
	today   directory.Date
	impacts []Impact
}

func (w *watcher) hitsOf(u Use) []hit { return w.hits(u.Basis, w.today) }

func (w *watcher) addUses(all []Use, day directory.Date) {
	for _, u := range all {
		for _, h := range w.hitsOf(u) {
			if m, one := &w.impacts[h.effect], u; max(m.From, w.today) == day {
				one.Basis = u.Basis[h.line : h.line+1]
				m.Uses = append(m.Uses, one)
			}
		}
	}
}

func (w *watcher) addOpen(c OpenCount, uses []Use) {
	counted := map[int]bool{}
	for _, u := range uses {
		for _, h := range w.hitsOf(u) {
			if m := &w.impacts[h.effect]; !counted[h.effect] {
				m.Open, counted[h.effect] = append(m.Open, c), true
			}
		}
	}
}

// Where returns the report with only some of its impacts.
func (r Report) Where(keep func(Impact) bool) Report {
	r.Impacts = slices.DeleteFunc(slices.Clone(r.Impacts), func(m Impact) bool { return !keep(m) })
	return r
}

// Pending returns the impacts that an editor has still to deal with.
func (r Report) Pending() Report {
	return r.Where(func(m Impact) bool { return !m.Settled() && len(m.Uses)+len(m.Open) > 0 })
}

// About returns the impacts that some acts make or suffer.
func (r Report) About(numbers ...string) Report {
	return r.Where(func(m Impact) bool {
		return slices.ContainsFunc(numbers, func(n string) bool { return mayBeSame(n, m.By) || mayBeSame(n, m.Number) })
	})
}

// Tally counts what some impacts touch. What several of them touch counts once.
type Tally struct {
	Uses     map[Kind]int  `json:"uses"`
	Dossiers int           `json:"dossiers"`
	Offices  []OfficeTally `json:"offices"` // that have some of the dossiers, the fullest first
}

// OfficeTally is the number of dossiers at one office.
type OfficeTally struct {
	Office   directory.OfficeCode `json:"office"`
	Dossiers int                  `json:"dossiers"`
}

// TallyOf counts what the impacts touch.
func TallyOf(impacts ...Impact) Tally {
	type use struct {
		kind                   Kind
		procedure, annex, name string
	}
	t := Tally{Uses: map[Kind]int{}, Offices: []OfficeTally{}}
	uses, counts, offices := map[use]bool{}, map[OpenCount]bool{}, map[directory.OfficeCode]int{}
	for _, m := range impacts {
		for _, u := range m.Uses {
			uses[use{u.Kind, u.Procedure, u.Annex, u.Name.VI}] = true
		}
		for _, c := range m.Open {
			counts[c] = true
		}
	}
	for u := range uses {
		t.Uses[u.kind]++
	}
	for c := range counts {
		t.Dossiers += int(c.Open)
		offices[c.Office] += int(c.Open)
	}
	for _, o := range slices.Sorted(maps.Keys(offices)) {
		t.Offices = append(t.Offices, OfficeTally{o, offices[o]})
	}
	slices.SortStableFunc(t.Offices, func(a, b OfficeTally) int { return b.Dossiers - a.Dossiers })
	return t
}
