package ledger

import (
	"context"
	"math"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

func draftSearch() lifecycle.Search {
	return lifecycle.Search{Kind: "draft", All: scanDrafts, Of: findDrafts, Sight: lifecycle.NoStaff}
}

func scanDrafts(_ context.Context, in *store.Store, scan lifecycle.Scan) error {
	var all []lifecycle.Record
	err := in.View(func(t *store.Tx) error {
		drafts, err := t.Drafts().Old(math.MaxInt64, math.MaxInt)
		for _, kept := range drafts {
			r, err := draftRecord(t, kept)
			if UnlessDamaged(err) != nil {
				return err
			}
			// It was begun before its last change, and its id is for its author alone.
			all = append(all, lifecycle.Record{Persons: r.Persons, Readers: r.Readers})
		}
		return err
	})
	for i := 0; err == nil && i < len(all); i++ {
		err = scan.Add(all[i])
	}
	return err
}

func findDrafts(_ context.Context, in *store.Store, who lifecycle.Subject) (all []lifecycle.Record, err error) {
	err = in.View(func(t *store.Tx) error {
		for _, id := range who.Accounts {
			drafts, err := t.Drafts().Of(string(id), MaxDrafts)
			if err != nil {
				return err
			}
			for _, kept := range drafts {
				r, err := draftRecord(t, kept)
				if err != nil {
					return err
				}
				all = append(all, r)
			}
		}
		return nil
	})
	return all, err
}

func authorOf(kept store.Draft) env.Citizen {
	return env.Citizen{ID: directory.AccountID(kept.Account)}
}

// draftRecord names who wrote a draft, and for whom.
func draftRecord(t *store.Tx, kept store.Draft) (lifecycle.Record, error) {
	author := authorOf(kept)
	d, _, err := GetDraft(t, author, kept.ID)
	r := lifecycle.Record{
		At: kept.Updated, Code: kept.ID, Value: d,
		Persons: []dossier.Applicant{{Account: author.ID}},
		Readers: lifecycle.Readers{Account: author.ID},
	}
	for _, p := range []*dossier.Applicant{d.Person, d.Giver} {
		if p != nil {
			r.Persons = append(r.Persons, *p)
		}
	}
	if d.For != nil {
		r.Persons = append(r.Persons, d.For.Subject)
	}
	return r, err
}

func draftDeletions(t *store.Tx, id directory.AccountID) (all []lifecycle.Deletion, _ error) {
	drafts, err := t.Drafts().Of(string(id), 2*MaxDrafts)
	for _, kept := range drafts {
		all = append(all, func(t *store.Tx) error {
			d, _, err := GetDraft(t, authorOf(kept), kept.ID)
			switch {
			case directory.CodeOf(err) == directory.NotFound:
				return nil
			case err != nil:
				return err
			}
			return DropDraft(t, kept.ID, d)
		})
	}
	return all, err
}
