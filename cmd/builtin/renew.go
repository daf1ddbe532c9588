package builtin

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/khanhhoa"
	"motcua/directory/server"
)

// superseded are the digests of annexes that a release has carried, and that this program carries with another body.
var superseded = []string{
	"7a12492d3bcf1b589fdfe5dd7d5d10ce2e81f488e32bd21e160c63a5ffcd28cf", // guides of release 0.2
}

// digest is the same for bodies that differ only in white space and the order of members.
func digest(body json.RawMessage) string {
	var v any
	_ = json.Unmarshal(body, &v) // a published body is JSON
	plain, _ := json.Marshal(v)
	return fmt.Sprintf("%x", sha256.Sum256(plain))
}

// dueAnnexes are those that the province lacks, or still has as a release published them.
func dueAnnexes(carried, have []directory.Annex, from directory.Date) (out []directory.Annex) {
	for _, a := range carried {
		last, ok := directory.AnnexOn(have, a.Name, "9999-12-31")
		if ok && slices.Contains(superseded, digest(last.Body)) {
			a.From = max(from, last.From)
		} else if ok {
			continue
		}
		out = append(out, a)
	}
	return out
}

// withMarks carries the open marks over to the versions that p brings, for nobody has checked those either. A mark
// that the editor has ended stays ended, but for that of the form.
func withMarks(p server.Publication, have catalogue.Tables, from directory.Date) []directory.Annex {
	carried := catalogue.Tables{Annexes: khanhhoa.TwoTiers.Annexes()}.OpenMarks()
	open := catalogue.Tables{Annexes: slices.Concat(have.Annexes, p.Annexes), On: from}.OpenMarks()
	before, _ := json.Marshal(open)
	newest := have.Newest()
	for _, m := range carried.Marks {
		v := slices.IndexFunc(p.Procedures, func(v directory.Procedure) bool { return v.Code == m.Procedure })
		old, known := newest[m.Procedure]
		if v < 0 || p.Procedures[v].Version <= old.Version {
			continue
		}
		at, ofForm := len(open.Marks), slices.Contains(m.Check, catalogue.MarkForm)
		if known {
			m.Check = nil
		}
		for i, x := range open.Marks {
			if x.Procedure == m.Procedure {
				at, m.Check = i, x.Check
			}
		}
		if ofForm && !slices.Contains(m.Check, catalogue.MarkForm) {
			m.Check = append(m.Check, catalogue.MarkForm)
		}
		if m.Version = p.Procedures[v].Version; len(m.Check) > 0 {
			open.Marks = slices.Replace(open.Marks, at, min(at+1, len(open.Marks)), m)
		}
	}
	after, _ := json.Marshal(open)
	if slices.Equal(before, after) {
		return p.Annexes
	}
	others := slices.DeleteFunc(p.Annexes, func(a directory.Annex) bool { return a.Name == catalogue.MarksAnnex })
	return append(others, directory.Annex{Name: catalogue.MarksAnnex, From: from, Body: after})
}

// OwnForms names the procedures that have an official form in the State, and keep another after p because the
// province has changed them.
func OwnForms(s khanhhoa.State, p server.Publication, have catalogue.Tables) (codes []string) {
	have.Procedures = slices.Concat(have.Procedures, p.Procedures)
	newest := have.Newest()
	for _, v := range s.Procedures() {
		var form struct {
			Source string `json:"x-source"`
		}
		official := json.Unmarshal(v.Form, &form) == nil && form.Source != ""
		if official && digest(newest[v.Code].Form) != digest(v.Form) {
			codes = append(codes, v.Code)
		}
	}
	return codes
}
