package filing

import (
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

func guestSearch() lifecycle.Search {
	s := lifecycle.Rows("guest", lifecycle.Book(visits), func(_ *store.Tx, v visit) ([]lifecycle.Record, error) {
		if v.Who.Name == "" {
			return nil, nil
		}
		return []lifecycle.Record{{Persons: []dossier.Applicant{v.Who}}}, nil
	})
	s.Sight = lifecycle.NoStaff
	return s
}
