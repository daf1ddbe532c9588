package catalogue

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
)

// MarksAnnex names the annex that says what an editor must still check of published procedures. A mark belongs to
// one version, so it ends with the next.
const MarksAnnex = "marks"

// BuiltinMarks is the body that holds while none is published.
func BuiltinMarks() []byte { return []byte(`{"marks": []}`) }

// OpenMarks is the body of the annex.
type OpenMarks struct {
	Marks []VersionMarks `json:"marks"`
}

// VersionMarks are the open marks of one version. It is an alias because a release has the type without a name.
type VersionMarks = struct {
	Procedure string `json:"procedure"`
	Version   uint32 `json:"version"`
	Check     []Mark `json:"check"`
}

// OpenMarks reads the annex. One that is missing or unreadable marks nothing.
func (t Tables) OpenMarks() (m OpenMarks) {
	if a, _ := directory.AnnexOn(t.Annexes, MarksAnnex, t.On); json.Unmarshal(a.Body, &m) != nil {
		return OpenMarks{}
	}
	return m
}

// Of returns the marks of a version.
func (m OpenMarks) Of(p directory.Procedure) []Mark {
	for _, x := range m.Marks {
		if x.Procedure == p.Code && x.Version == p.Version {
			return x.Check
		}
	}
	return nil
}

// MarksAmong counts the marks of the procedures that the plan changes. The others are published as they are.
func (p Plan) MarksAmong(found []Finding) (n int) {
	changed := map[string]bool{"": true}
	for _, c := range p.Changes {
		changed[c.Code] = true
	}
	for _, f := range found {
		if f.Code.Severity() == Check && (f.Code != ToCheck || changed[f.Procedure]) {
			n++
		}
	}
	return n
}

// LintMarks checks the body that an editor has written.
func LintMarks(body []byte, t Tables) (out []Finding) {
	var all OpenMarks
	if err := DecodeStrictly(body, &all); err != nil {
		return []Finding{{Code: BadAnnex, Args: []string{err.Error()}}}
	}
	newest := t.Newest()
	for i, x := range all.Marks {
		if x.Version == 0 || newest[x.Procedure].Version < x.Version {
			out = append(out, findingAt(NotInCatalogue, path("marks", i), x.Procedure))
		}
		if slices.ContainsFunc(x.Check, func(m Mark) bool { return !slices.Contains(Marks(), m) }) {
			want := fmt.Sprint("want marks among ", Marks())
			out = append(out, findingAt(BadAnnex, path("marks", i), want))
		}
	}
	return out
}
