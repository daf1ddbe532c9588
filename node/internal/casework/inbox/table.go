// Package inbox is the provincial centre's one inbox for what is filed online for the departments.
//
// Where the province says so, such a filing is addressed to the centre, and names its department. From there on it
// goes the way of a dossier that the centre has received on paper: the centre writes the root chain, charges and
// returns, and the department works on a child chain.
//
// A department stores nothing of a filing that waits. Its desk and its programs ask the centre for the list, and can
// have a filing accepted there. That needs the connection, and leaves the chain one writer.
package inbox

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier"
	"motcua/node/internal/casework/incharge"
	"motcua/node/premises"
)

// Annex is the name of the configuration table.
const Annex = "inbox"

// table says who receives online filings.
type table struct {
	Centre directory.OfficeCode   `json:"centre"` // "" for each department itself
	Except []directory.OfficeCode `json:"except"` // departments that receive their own
}

// Validate leaves the checks to [Lint]: a code that names no office has no effect.
func (table) Validate() error { return nil }

// Builtin is the table of a province that has published none.
func Builtin() []byte { return Naming("") }

// Naming is the table by which a centre receives for all departments.
func Naming(centre directory.OfficeCode) []byte {
	body, _ := json.Marshal(table{Centre: centre, Except: []directory.OfficeCode{}}) // it has only strings
	return body
}

// Lint lists the faults of a table.
func Lint(body []byte, tables catalogue.Tables) (out []catalogue.Finding) {
	var t table
	if err := catalogue.DecodeStrictly(body, &t); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}

	check := func(path string, code directory.OfficeCode) {
		if !slices.ContainsFunc(tables.Offices, func(o directory.Office) bool { return o.Code == code }) {
			why := fmt.Sprintf("no office has the code %q", code)
			out = append(out, catalogue.Finding{Code: catalogue.BadAnnex, Path: path, Args: []string{why}})
		}
	}
	if t.Centre != "" {
		check("centre", t.Centre)
	}
	for _, code := range t.Except {
		check("except", code)
	}
	return out
}

// For is the office that receives today what is filed online for an office: the centre, or that office itself.
func For(here *premises.Premises, office string) string {
	today, code := here.Today(), directory.OfficeCode(office)
	if _, published := here.Catalogue.Annex(Annex, today); !published {
		return office
	}

	t := premises.AnnexOn[table](here, Annex, today, Builtin())
	if t.Centre == "" || slices.Contains(t.Except, code) {
		return office
	}

	centre := here.Routes.StandsFor(t.Centre)
	if here.Routes.Receives(string(centre)) && incharge.OwnCounter(centre, code, today, here.Directory.Office) {
		return string(centre)
	}
	return office
}

// Address addresses an online filing to the centre, if that receives for its office.
func Address(here *premises.Premises, s *dossier.Submission) {
	if centre := For(here, s.Office); centre != s.Office {
		s.InCharge = s.Office
		s.Office = centre
		s.Delivery = s.Delivery.At(centre)
	}
}
