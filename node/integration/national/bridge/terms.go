package bridge

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/summary"
	"motcua/directory/input"
	"motcua/node/base/httpclient"
	"motcua/node/base/sorting"
	"motcua/node/store/env"
)

// Annex is the name of the annex that holds the [Terms].
const Annex = directory.NationalAnnex

// Terms are what the province has published about its bridge.
type Terms struct {
	Bridge    directory.OfficeCode `json:"bridge"`
	Elsewhere []Elsewhere          `json:"elsewhere"`
	// Codes lead from the nation's code of an office to its code here, where the two differ.
	Codes map[directory.OfficeCode]directory.OfficeCode `json:"codes,omitempty"`
}

// nationalCode is the code by which the nation knows an office.
func (t Terms) nationalCode(own string) string {
	for _, theirs := range sorting.Keys(t.Codes) {
		if string(t.Codes[theirs]) == own {
			return string(theirs)
		}
	}
	return own
}

// ownCode is the office that the nation means by a code. An office that the nation knows by another code is never
// meant by its own: such a code gets a mark, and so names no office.
func (t Terms) ownCode(theirs string) string {
	code := input.Code(theirs)
	if own, ok := t.Codes[directory.OfficeCode(code)]; ok {
		return string(own)
	}
	if t.nationalCode(code) != code {
		return code + "?"
	}
	return theirs
}

// Elsewhere is a procedure that a ministry's system or the Portal handles (Decree 224/2026, art. 15).
type Elsewhere struct {
	Procedure string `json:"procedure"`
	System    string `json:"system"`
	URL       string `json:"url"`
}

// Builtin is the annex that holds while none is published: the provincial centre is the bridge.
func Builtin() []byte {
	return []byte(`{"bridge": "` + directory.DefaultCentre + `", "elsewhere": []}`)
}

// Lint lists the faults of an annex.
func Lint(body []byte, t catalogue.Tables) (out []catalogue.Finding) {
	found := func(code catalogue.Fault, path string, args ...string) {
		out = append(out, catalogue.Finding{Code: code, Path: path, Args: args})
	}
	var terms Terms
	if err := catalogue.DecodeStrictly(body, &terms); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	if !slices.ContainsFunc(t.Offices, func(o directory.Office) bool { return o.Code == terms.Bridge }) {
		found(catalogue.BadAnnex, "bridge", fmt.Sprintf("no office has the code %q", terms.Bridge))
	}
	for _, theirs := range sorting.Keys(terms.Codes) {
		own := terms.Codes[theirs]
		if err := theirs.Validate(); err != nil {
			found(catalogue.BadAnnex, "codes", err.Error())
		}
		if !slices.ContainsFunc(t.Offices, func(o directory.Office) bool { return o.Code == own }) {
			found(catalogue.BadAnnex, "codes", fmt.Sprintf("no office has the code %q", own))
		}
	}
	listed := summary.Read(t.Annexes, t.On, nil).Listed(nil)
	for i, e := range terms.Elsewhere {
		at := fmt.Sprintf("elsewhere[%d].", i)
		isListed := slices.ContainsFunc(listed, func(l summary.Listed) bool { return l.Code == e.Procedure })
		isFull := slices.ContainsFunc(t.Procedures, func(p directory.Procedure) bool { return p.Code == e.Procedure })
		if !isListed && !isFull {
			found(catalogue.NotInCatalogue, at+"procedure", e.Procedure)
		}
		if e.System == "" {
			found(catalogue.AnnexText, at+"system")
		}
		if err := httpclient.CheckURL(e.URL); err != nil {
			found(catalogue.BadAnnex, at+"url", err.Error())
		}
	}
	return out
}

// TermsAt returns the terms that hold today. An annex that cannot be read names no bridge.
func TermsAt(pr *env.Env) (t Terms) {
	a, published := pr.Catalogue.Annex(Annex, pr.Today())
	if !published {
		a.Body = Builtin()
	}
	if json.Unmarshal(a.Body, &t) != nil {
		return Terms{}
	}
	t.Bridge = pr.Routes.StandsFor(t.Bridge)
	return t
}
