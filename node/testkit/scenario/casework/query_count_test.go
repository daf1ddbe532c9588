package casework_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// BenchmarkTheCountsOfTheRail is what the desk's lists add to every page, in an office of 30 officers.
func BenchmarkTheCountsOfTheRail(b *testing.B) {
	rail := []query.Filter{
		{ToDo: true}, {Bucket: ledger.BucketNew}, {Bucket: ledger.BucketWork, Unclaimed: true, All: true},
		{InProgress: true, All: true},
	}
	for _, open := range []int{100, 5000} {
		n, reader := busyOffice(b, open)
		b.Run(fmt.Sprint(open, "-open"), func(b *testing.B) {
			for b.Loop() {
				if got, err := n.Lists.Counts(reader, rail...); err != nil || got[3] != open {
					b.Fatal(got, err)
				}
			}
		})
	}
}

// busyOffice has dossiers of 40 procedures at their first step. Officers hold two thirds of them.
func busyOffice(b *testing.B, open int) (*officetest.Node, directory.Account) {
	id, err := machinekey.Generate()
	if err != nil {
		b.Fatal(err)
	}
	p := &officetest.Province{
		Version: 1, Now: time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone), Accounts: map[string]directory.Account{},
	}
	n := &officetest.Node{Dir: b.TempDir(), Identity: id, Province: p}
	n.Open(xa)
	b.Cleanup(n.Close)
	var staff []directory.Account
	for i := range 30 {
		staff = append(staff, p.Staff(fmt.Sprint("cb", i), xa, directory.Specialist))
	}
	procedures := khanhhoa.Procedures()
	for from := 0; err == nil && from < open; from += 100 {
		err = n.Store.Update(b.Context(), func(t *store.Tx) (err error) {
			for i := from; i < from+100; i++ {
				of := procedures[i%min(40, len(procedures))]
				r := store.Row{
					Chain: digest.Of(fmt.Append(nil, i)), Kind: store.RowRoot, Bucket: string(ledger.BucketWork),
					Procedure: of.Code, ProcVersion: of.Version, Step: of.Route[0].ID,
				}
				if i < len(staff) {
					err = errors.Join(err, t.Accounts().Put(staff[i]))
				}
				err = errors.Join(err, t.Rows().Put(r))
				if i%3 > 0 {
					err = errors.Join(err, t.Rows().Handle(r.Chain, func(h *store.Handling) { h.Officer = staff[i%29].ID }))
				}
			}
			return err
		})
	}
	if err != nil {
		b.Fatal(err)
	}
	return n, staff[0]
}
