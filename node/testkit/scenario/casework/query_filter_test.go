package casework_test

import (
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

func TestListsAreFilteredAndSortedAcrossPages(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	names := []string{"Lê Đức", "Võ An", "Lê Dũng", "Bùi Ân", "Đỗ An"} // received on following days, due in reverse
	for i, name := range names {
		r := store.Row{
			Chain: digest.Of([]byte(name)), Kind: store.RowRoot, Bucket: "work", Applicant: name, ProcVersion: 1,
			Procedure: []string{"1.001776", "1.001193"}[i%2], Accepted: p.Now.AddDate(0, 0, i-4).UnixMilli(),
			Due: p.Now.AddDate(0, 0, 9-i).Unix(), Updated: int64(i),
		}
		must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { return tx.Rows().Put(r) }))
	}
	by := func(s string) query.Order { return query.ParseOrder(s, "vi") }
	for f, want := range map[query.Filter][]int{
		{Order: by("applicant")}:                {4, 1, 3, 2, 0},
		{Order: by("-applicant")}:               {0, 2, 3, 1, 4},
		{Order: by("received")}:                 {0, 1, 2, 3, 4},
		{Order: by("no column")}:                {4, 3, 2, 1, 0},
		{Procedure: "1.001193"}:                 {3, 1},
		{DueBy: p.Now.AddDate(0, 0, 6)}:         {4, 3},
		{Search: "le", Order: by("-applicant")}: {0, 2},
		{Search: "an", Procedure: "1.001776"}:   {4},
		{Search: "1.001193"}:                    {3, 1},

		{Received: directory.Period{From: n.Today().AddDays(-3), To: n.Today().AddDays(-1)}}: {3, 2, 1},
	} {
		for _, f.Open = range []bool{true, false} { // from memory, and from the disk
			var got []int
			for f.N = 2; ; {
				page, err := n.Lists.List(t.Context(), p.Officer(xa), f)
				if must(t, err); page.Total != len(want) {
					t.Fatalf("%+v: a total of %d", f, page.Total)
				}
				for _, l := range page.Lines {
					got = append(got, slices.Index(names, l.Applicant))
				}
				if f.From = page.Next; f.From == "" {
					break
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("%+v: %v, want %v", f, got, want)
			}
		}
	}
}

// It is handed in at the island's portal, accepted by the commune, and asked of the district.
func TestADossierIsListedOnceAndNotAtItsPortal(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	alias := p.Submit(officetest.Island, p.Citizen("anh"))
	p.Carry()
	code, root, officer := p.Accepted(alias), p.Offices[xa], p.Officer(xa)
	chain := root.ChainOf(code)
	must(t, root.Acts.FinishStep(ctx, officer, chain, "", "a"), root.Acts.Forward(ctx, officer, chain, "", "b"))
	p.Carry()
	name := root.Only(ledger.BucketWait).Procedure.VI
	for at, want := range map[directory.OfficeCode]int{xa: 1, huyen: 1, officetest.Island: 0} {
		n := p.Offices[at]
		for _, typed := range []string{"", code, alias, "nguyen anh", "+84 90 123 4567", "056 199 000 001", name} {
			page, err := n.Lists.List(ctx, p.Officer(at), query.Filter{Search: typed})
			if err != nil || len(page.Lines) != want || page.Total != want {
				t.Errorf("at %s, %q finds %d of %d: %v", at, typed, len(page.Lines), page.Total, err)
			}
		}
		_, errPage := n.Desk.Dossier(ctx, p.Officer(at), chain)
		if errFile := n.Desk.SeesChain("file", p.Officer(at), chain); (errPage == nil) != (want == 1) ||
			(errFile == nil) != (want == 1) {
			t.Errorf("opened at %s: %v; its files: %v", at, errPage, errFile)
		}
	}
}
