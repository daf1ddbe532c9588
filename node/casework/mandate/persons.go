package mandate

import (
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

func copySearch() lifecycle.Search {
	s := lifecycle.Rows("mandate", lifecycle.Book(copies), copyRecords)
	s.Sight = lifecycle.NoStaff // a desk asks the directory
	return s.Indexed(func(t *store.Tx, who lifecycle.Subject) ([]lifecycle.Record, error) {
		l, _, err := copies.Get(t, copyName(who.Identity))
		if err != nil {
			return nil, err
		}
		return copyRecords(t, l)
	})
}

// copyRecords leaves out the codes, with which a mandate is taken up.
func copyRecords(_ *store.Tx, l List) ([]lifecycle.Record, error) {
	if len(l.All) == 0 {
		return nil, nil
	}
	var r lifecycle.Record
	for _, m := range l.All {
		for _, p := range []directory.Party{m.Giver, m.Agent} {
			r.Persons = append(r.Persons, dossier.Applicant{Name: p.Name, Identity: p.Identity})
		}
	}
	return []lifecycle.Record{r}, nil
}
