package complaint

import (
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

func (r *Register) caseSearch() lifecycle.Search {
	read := func(t *store.Tx, c Case) ([]lifecycle.Record, error) {
		if counts, err := isLatest(t, c.Code); !counts {
			return nil, err
		}
		return []lifecycle.Record{r.recordOf(c)}, nil
	}
	s := lifecycle.Rows("complaint", lifecycle.Book(cases), read).Indexed(r.findCases)
	s.Sight = lifecycle.ForRoles(directory.Signatory, directory.Admin)
	return s
}

// recordOf names a case by its day: its code would open it to whoever reads a report.
func (r *Register) recordOf(c Case) lifecycle.Record {
	readers := lifecycle.Readers{Account: c.Sender.Account, Log: c.ID()}
	readers.NoStaff = !slices.ContainsFunc(c.Entries, func(e Entry) bool { return e.To == string(r.Code) })
	for _, e := range c.Entries {
		readers.Offices = append(readers.Offices, e.Office, e.To)
	}
	return lifecycle.Record{
		At: c.Entries[0].At, Code: string(dayOf(c.Entries[0])), Value: c,
		Persons: []dossier.Applicant{c.Sender}, Readers: readers,
	}
}

func (r *Register) findCases(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	for _, id := range who.Accounts {
		some, err := casesOf(t, id, lifecycle.MaxFound)
		if err != nil {
			return nil, err
		}
		for _, c := range some {
			all = append(all, r.recordOf(c))
		}
	}
	if !who.AtDesk {
		return all, nil
	}
	closed, err := r.ofClosedAccounts(t, who)
	return append(all, closed...), err
}

// ofClosedAccounts finds the cases that a closed account has sent under a person's name. A case has no identity
// number. It counts as the person's if one of their dossiers has its account, telephone or e-mail address.
func (r *Register) ofClosedAccounts(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, err error) {
	scanned := 0
	err = byAccount.Each(t, "", "", func(name, code string) (bool, error) {
		scanned++
		if scanned > lifecycle.MaxScanned {
			return false, lifecycle.ErrCut
		}
		id, _, _ := strings.Cut(name, "/")
		if a, _, err := t.Accounts().ByID(directory.AccountID(id)); !a.Erased() {
			return true, ledger.UnlessGone(err)
		}
		c, known, err := cases.Get(t, idOf(code).String())
		if !known || normalize.Name(c.Sender.Name) != normalize.Name(who.Name) {
			return true, err
		}
		if counts, err := isLatest(t, code); !counts {
			return true, err
		}
		sure, err := isApplicantIn(t, c.Sender, who.Dossiers)
		record := r.recordOf(c)
		record.Persons[0].Identity = who.Identity
		record.Namesake = !sure
		all = append(all, record)
		return true, err
	})
	return all, err
}

func isApplicantIn(t *store.Tx, sender dossier.Applicant, dossiers []digest.Digest) (bool, error) {
	same := func(a, b string) bool { return a != "" && a == b }
	for _, chain := range dossiers {
		a, err := ledger.ApplicantOf(t, chain)
		if err != nil {
			return false, err
		}
		if a.Account == sender.Account || same(a.Phone, sender.Phone) || same(a.Email, sender.Email) {
			return true, nil
		}
	}
	return false, nil
}
