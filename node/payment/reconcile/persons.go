package reconcile

import (
	"cmp"
	"errors"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

func creditSearch() lifecycle.Search {
	s := lifecycle.Rows("credit", lifecycle.Book(credits), creditRecords).Indexed(findCredits)
	s.Sight = lifecycle.ForRoles(directory.DeskOfficer, directory.Signatory)
	s.Misses = directory.Text{
		VI: "Nội dung chuyển khoản không được tra. Chỉ biết người liên quan qua hồ sơ đã được thanh toán.",
		EN: "The text of a transfer is not searched. Its persons are known only by the dossiers that it has paid.",
	}
	return s
}

// creditRecords leaves out amount and text: one transfer may pay for several persons.
func creditRecords(t *store.Tx, c Credit) ([]lifecycle.Record, error) {
	r := lifecycle.Record{At: c.Notice.At, Code: cmp.Or(c.Reference, c.Notice.ID)}
	for _, u := range c.Uses {
		applicant, err := ledger.ApplicantOf(t, u.Chain)
		if err != nil {
			return nil, err
		}
		r.Persons = append(r.Persons, applicant)
	}
	return []lifecycle.Record{r}, nil
}

func findCredits(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	payments, err := ledger.PaymentsIn(t, who.Dossiers)
	seen := map[string]bool{}
	for _, p := range payments {
		name, _, errName := covered.Get(t, p.ID.String())
		c, kept, errCredit := credits.Get(t, name)
		err = errors.Join(err, errName, errCredit)
		if kept && !seen[name] {
			found, errRecord := creditRecords(t, c)
			all = append(all, found...)
			err = errors.Join(err, errRecord)
		}
		seen[name] = true
	}
	return all, err
}
