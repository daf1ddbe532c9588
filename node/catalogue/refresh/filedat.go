package refresh

import (
	_ "embed"
	"encoding/json"
	"slices"
	"sync"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// This file tells at which system the National Portal has a procedure filed online. It only informs editors and
// clerks. Where a portal sends citizens is the province's decision, in the configuration table "national".
//
// The facts are from one third party's copy of the Portal's records for Khánh Hòa, of November 2026. See
// deploy/manual/catalogue/embedded-data.md.

//go:embed systems.json
var systemsFile []byte

// system takes the online filings of some procedures.
type system struct {
	Name       directory.Text `json:"name"`
	Procedures []string       `json:"procedures"` // whose own records were read
	// Fields are those of which all records that were read name this system.
	Fields []string `json:"fields"`
}

var systems = sync.OnceValue(func() (all []system) {
	_ = json.Unmarshal(systemsFile, &all) // a test reads it
	return all
})

// FiledAtWords names the system of a procedure, or says that it was not checked.
func FiledAtWords(l i18n.Lang, p directory.Procedure) string {
	words := l.T("filed_at.unchecked")
	for _, s := range systems() {
		if slices.Contains(s.Procedures, p.Code) {
			return l.T("filed_at.known", s.Name.In(string(l)))
		}
		if slices.Contains(s.Fields, p.Field) {
			words = l.T("filed_at.likely", s.Name.In(string(l)))
		}
	}
	return words
}
