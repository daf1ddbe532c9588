package api

import (
	"motcua/directory"
	"motcua/node/account/apikey"
)

type keyTerms struct {
	ID         string               `json:"id"`
	Name       string               `json:"name"`
	Purpose    string               `json:"purpose"`
	Office     directory.OfficeCode `json:"office"`
	Fields     []string             `json:"fields" doc:"Its fields of work. Empty: all."`
	Roles      []directory.Role     `json:"roles" doc:"Empty: it only reads."`
	Personal   apikey.Personal      `json:"personal" doc:"The personal data that it sees: none, name or all."`
	Until      directory.Date       `json:"until" format:"date" doc:"Its last day."`
	DecidesFor string               `json:"decides_for,omitempty" doc:"The signatory whose mandate it has."`
}

func (s *service) addKey() {
	add(s, operation{ID: "getKey", Route: "GET /key", Summary: "What this key may do, and until when"},
		func(c *call, _ none) (keyTerms, error) {
			k := c.key
			out := keyTerms{
				ID: k.ID, Name: k.Name, Purpose: k.Purpose, Office: k.Office, Fields: orEmpty(k.Fields),
				Roles: orEmpty(k.Roles), Personal: k.Personal, Until: k.Until,
			}
			if s.office.Keys.Decides(k) {
				out.DecidesFor = k.Mandate.By.Name
			}
			return out, nil
		})
}

// orEmpty makes a list that JSON writes as [] where it has nothing, never as null.
func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
