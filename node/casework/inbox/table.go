// Package inbox is the provincial centre's one inbox for what is filed online for the departments.
//
// Where the province says so, such a filing is addressed to the centre, and names its department. From there on it
// goes the way of a dossier that the centre has received on paper: the centre writes the root chain, charges and
// returns, and the department works on a child chain.
//
// A department stores only the codes of a filing that waits. Its desk and its programs ask the centre for the list,
// and can have a filing accepted there. That needs the connection, and leaves the chain one writer.
package inbox

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier"
	"motcua/node/dossier/incharge"
	"motcua/node/dossier/localterms"
	"motcua/node/store/env"
	"motcua/replication"
)

// Annex is the name of the configuration table.
const Annex = "inbox"

// table says who receives online filings.
type table struct {
	Centre directory.OfficeCode   `json:"centre"` // "" for each department itself
	Except []directory.OfficeCode `json:"except"` // departments that receive their own
	// All lets listed procedures be filed online, and lets the centre receive for every office without a node.
	All bool `json:"all"`
}

// Validate leaves the checks to [Lint]: a code that names no office has no effect.
func (table) Validate() error { return nil }

// Builtin is the table of a province that has published none.
func Builtin() []byte { return Naming("", false) }

// Naming is the table by which a centre receives for all departments. With all, it takes whatever can be filed online.
func Naming(centre directory.OfficeCode, all bool) []byte {
	body, _ := json.Marshal(table{Centre: centre, Except: []directory.OfficeCode{}, All: all}) // plain values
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

func tableAt(here *env.Env) table {
	if _, published := here.Catalogue.Annex(Annex, here.Today()); !published {
		return table{}
	}
	return env.AnnexOn[table](here, Annex, here.Today(), nil)
}

// For is the office that receives today what is filed online for an office: the centre, or that office itself.
func For(here *env.Env, office string) string {
	t, code := tableAt(here), directory.OfficeCode(office)
	if t.Centre == "" {
		return office
	}

	centre := here.Routes.StandsFor(t.Centre)
	isServed := !slices.Contains(t.Except, code) && incharge.OwnCounter(centre, code, here.Today(), here.Directory.Office)
	if here.Routes.Receives(string(centre)) && (isServed || t.All && hasNoNode(here, office)) {
		return string(centre)
	}
	return office
}

// hasNoNode tells whether an office has never had a node, and so gets its dossiers on paper.
func hasNoNode(here *env.Env, office string) bool {
	_, err := here.Directory.Resolve(replication.Name(office))
	return err != nil && office != string(here.Code)
}

// Reaches tells whether an online filing gets to an office: to its node, or on paper from the centre. What is done
// while the person waits does not travel on paper.
func Reaches(here *env.Env, p directory.Procedure, office string) bool {
	return !hasNoNode(here, office) || TakesAll(here) && For(here, office) != office && !dossier.AtOnce(p)
}

// TakesAll tells whether the province has turned on the filing of listed procedures, and for offices without a node.
func TakesAll(here *env.Env) bool { return tableAt(here).All }

// TakesAllIn is [TakesAll] for an editor's tables.
func TakesAllIn(tables catalogue.Tables) bool {
	var t table
	a, _ := directory.AnnexOn(tables.Annexes, Annex, tables.On)
	return json.Unmarshal(a.Body, &t) == nil && t.All
}

// Offered returns the version of a procedure under which it is filed online today, false for none. That of a listed
// procedure is [localterms.Unentered].
func Offered(here *env.Env, code string) (directory.Procedure, bool) {
	p, inForce := here.Catalogue.Current(code, here.Today())
	if isPublished := p.Code == code; isPublished || !TakesAll(here) {
		return p, inForce
	}

	p, _ = here.Catalogue.Procedure(code, localterms.Unentered)
	return p, p.Level != ""
}

// Address addresses an online filing to the centre, if that receives for its office.
func Address(here *env.Env, s *dossier.Submission) {
	if centre := For(here, s.Office); centre != s.Office {
		s.InCharge = s.Office
		s.Office = centre
		s.Delivery = s.Delivery.At(centre)
	}
}
