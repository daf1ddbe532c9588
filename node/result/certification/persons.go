package certification

import (
	"errors"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

func (b *Books) sight(a directory.Account) lifecycle.Sight {
	if b.MayRead(a) {
		return lifecycle.SeesAll
	}
	return lifecycle.SeesNone
}

func (b *Books) entrySearch() lifecycle.Search {
	read := func(t *store.Tx, e numbering.Entry[certentry.Entry]) ([]lifecycle.Record, error) {
		whole, err := complete(t, e.Of)
		return []lifecycle.Record{recordOf(whole, whole.Corrected().Everybody())}, err
	}
	s := lifecycle.Rows("certification", entriesPlace(), read).Indexed(findEntries)
	s.Sight = b.sight
	s.ByKey = true
	return s
}

func recordOf(e certentry.Entry, named []certentry.Person) lifecycle.Record {
	r := lifecycle.Record{
		At: e.At, Code: e.Ref.String(), What: directory.Text{VI: e.Paper, EN: e.Paper}, Value: e,
		Readers: lifecycle.Readers{Dossier: e.Chain},
	}
	for _, p := range named {
		r.Persons = append(r.Persons, dossier.Applicant{Name: p.Name, Identity: p.Identity})
	}
	return r
}

func entriesOfSubject(t *store.Tx, who lifecycle.Subject) ([]certentry.Entry, error) {
	if who.Identity == "" {
		return nil, nil
	}
	return listed(t, byPerson, who.Identity+"/", lifecycle.MaxFound)
}

func findEntries(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	entries, err := entriesOfSubject(t, who)
	for _, e := range entries {
		all = append(all, recordOf(e, e.Corrected().Everybody()))
	}
	return all, err
}

func (b *Books) ecopyPersons() lifecycle.Persons {
	s := lifecycle.Rows("certified_copy", lifecycle.Book(ecopies), ecopyRecords).Indexed(findECopies)
	s.Sight = b.sight
	data := directory.Text{VI: "Bản chụp giấy tờ của một người", EN: "The image of a person's document"}
	return lifecycle.Public(data, s)
}

// ecopyRecords gives a copy to its owner.
func ecopyRecords(t *store.Tx, c ECopy) ([]lifecycle.Record, error) {
	if c.Signed.Size == 0 && !c.Scanned() {
		return nil, nil
	}
	e, err := find(t, c.Ref)
	if errors.Is(err, ErrNoEntry) { // the rows of a hand-over come in any order
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	r := recordOf(e, nil)
	r.Value = nil
	if c.Signed.Size > 0 {
		r.Files = []dossier.Attachment{c.Signed}
	}
	applicant, err := ownerOf(t, e)
	r.Persons = []dossier.Applicant{applicant}
	return []lifecycle.Record{r}, err
}

func findECopies(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	named, err := chainsNaming(t, who.Identity)
	chains := map[string]bool{}
	for _, chain := range append(named, who.Dossiers...) {
		chains[chain.String()] = true
	}
	for _, chain := range sorting.Keys(chains) {
		err = errors.Join(err, ecopies.Each(t, chain, "", func(_ string, c ECopy) (bool, error) {
			found, err := ecopyRecords(t, c)
			all = append(all, found...)
			return true, err
		}))
	}
	return all, err
}
