package casework_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// putMany calls put with the numbers up to many, in order.
func putMany(n *officetest.Node, put func(t *store.Tx, i int) error) {
	for from := 0; from < officetest.Many; from += 20 {
		must(n.Province.T, n.Store.Update(n.Province.T.Context(), func(t *store.Tx) (err error) {
			for i := from; i < from+20; i++ {
				err = errors.Join(err, put(t, i))
			}
			return err
		}))
	}
}

func TestEveryRefusedParcelIsListed(t *testing.T) {
	n := officetest.NewProvince(t).Offices[xa]
	putMany(n, func(t *store.Tx, i int) error { return ledger.PutTrouble(t, ledger.Trouble{At: int64(i)}) })
	_, all, err := n.Sendings.Unsettled()
	if err != nil || len(all) != officetest.Many {
		t.Fatalf("%d are listed: %v", len(all), err)
	}
	for i, r := range all {
		if r.At.Unix() != int64(officetest.Many-1-i) {
			t.Fatalf("place %d has number %d", i, r.At.Unix())
		}
	}
}

func TestEveryApplicantToCallIsListed(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	putMany(n, func(t *store.Tx, i int) error {
		chain, at := digest.Of(fmt.Append(nil, i)), p.Now.UnixMilli()-officetest.Many+int64(i)
		e := dossier.Signed{Record: signed.Record{Body: chain[:]}, Event: dossier.Event{Chain: chain}}
		return errors.Join(
			t.Append(chain, digest.Digest{}, []dossier.Signed{e}),
			t.Rows().Put(store.Row{
				Chain: chain, Kind: store.RowRoot, Procedure: "1.001776", ProcVersion: 1, Updated: at,
			}),
			t.Notices().Put(store.Notice{
				Chain: chain, Event: e.ID(), Channel: uint8(mail.Channels()[i%2]),
				News: uint8(mail.DefaultSMS()[0]),
				At:   at, When: at, State: store.NoticeLate,
			}))
	})
	all, err := n.Lists.Untold(p.Officer(xa))
	ordered := slices.IsSortedFunc(all, func(a, b query.Line) int { return a.Updated.Compare(b.Updated) })
	if err != nil || len(all) != officetest.Many || !ordered {
		t.Errorf("%d are listed, the longest waiting first: %t: %v", len(all), ordered, err)
	}
}

// fill puts rows into an office's store, in no order, and returns them.
func fill(n *officetest.Node, of func(i int) store.Row) map[digest.Digest]store.Row {
	n.Province.T.Helper()
	out := map[digest.Digest]store.Row{}
	order := testenv.Rand(0).Perm(officetest.Many)
	for part := range slices.Chunk(order, 200) {
		must(n.Province.T, n.Store.Update(n.Province.T.Context(), func(t *store.Tx) error {
			for _, i := range part {
				r := of(i)
				r.Chain = digest.Of(fmt.Append(nil, r.Bucket, i))
				r.Procedure, r.ProcVersion, r.Root, r.Holder = "1.001776", 1, string(n.Code), string(n.Code)
				if err := t.Rows().Put(r); err != nil {
					return err
				}
				out[r.Chain] = r
			}
			return nil
		}))
	}
	return out
}

// pages reads a list to its end and checks that each row is on exactly one page, in its order, and that every page
// says how many there are.
func pages(n *officetest.Node, f query.Filter, want map[digest.Digest]store.Row, less func(a, b store.Row) bool) {
	t := n.Province.T
	t.Helper()
	seen := map[digest.Digest]bool{}
	var last *store.Row
	for f.N = 199; ; {
		p, err := n.Lists.List(t.Context(), n.Province.Officer(n.Code), f)
		must(t, err)
		if p.Total != len(want) || p.Over {
			t.Fatalf("%+v: the list says %d, want %d", f, p.Total, len(want))
		}
		for _, l := range p.Lines {
			r, listed := want[l.Chain]
			if !listed || seen[l.Chain] || last != nil && less(r, *last) {
				t.Fatalf("%+v: %+v after %+v; listed %t, twice %t", f, r, last, listed, seen[l.Chain])
			}
			seen[l.Chain], last = true, &r
		}
		if f.From = p.Next; f.From == "" {
			break
		}
	}
	if len(seen) != len(want) {
		t.Errorf("%+v: %d of %d rows are on a page", f, len(seen), len(want))
	}
}

// TestEveryListOfTheDeskIsWholeAndInOrder: what is due first comes first, or what has waited longest, or what was
// changed last.
func TestEveryListOfTheDeskIsWholeAndInOrder(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	now := p.Now
	soonest := func(a, b store.Row) bool { return a.Due < b.Due }
	oldest := func(a, b store.Row) bool { return a.Updated < b.Updated }
	newest := func(a, b store.Row) bool { return a.Updated > b.Updated }
	all, late := map[digest.Digest]store.Row{}, map[digest.Digest]store.Row{}
	for _, b := range ledger.Buckets() {
		rows := fill(n, func(i int) store.Row {
			r := store.Row{
				Kind: store.RowRoot, Bucket: string(b), Status: string(dossier.StatusProcessing),
				Updated: now.Add(-time.Duration(i) * time.Minute).UnixMilli(),
			}
			if b == ledger.BucketNew {
				r.Kind, r.Status = store.RowSubmission, string(dossier.StatusSubmitted)
			} else {
				r.Due = now.Add(time.Duration(i-officetest.Many/2) * time.Hour).Unix()
			}
			return r
		})
		order := soonest
		if b == ledger.BucketNew {
			order = oldest
		}
		pages(n, query.Filter{Bucket: b}, rows, order)
		for chain, r := range rows {
			all[chain] = r
			if b.HasDue() && r.Due < now.Unix() {
				late[chain] = r
			}
		}
	}
	pages(n, query.Filter{}, all, newest)
	pages(n, query.Filter{Overdue: true}, late, soonest)
	v, err := n.Lists.Today(t.Context(), p.Officer(xa))
	must(t, err)
	overdue := 0
	for _, g := range v.Groups {
		if overdue += g.Overdue; g.Count != officetest.Many {
			t.Errorf("%s has %d", g.Bucket, g.Count)
		}
	}
	if overdue != len(late) || overdue == 0 {
		t.Errorf("%d are overdue, want %d", overdue, len(late))
	}
}

// TestPeopleOfOneNameAreAllFound, by either spelling, the last changed first; those of another name are not among
// them.
func TestPeopleOfOneNameAreAllFound(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	rows := fill(n, func(i int) store.Row {
		who := "Nguyễn Thị Lý"
		if i%2 == 0 {
			who = "Nguyễn Thị Lan"
		}
		s := dossier.Submission{Code: fmt.Sprintf("h32-%d", i), Applicant: dossier.Applicant{Name: who}}
		terms := p.Offices[xa].Ledger.SubmissionRow(digest.Digest{}, s).Terms
		return store.Row{
			Kind: store.RowRoot, Applicant: who, Updated: p.Now.Add(-time.Duration(i) * time.Minute).UnixMilli(), Terms: terms,
		}
	})
	for chain, r := range rows {
		if r.Applicant != "Nguyễn Thị Lý" {
			delete(rows, chain)
		}
	}
	for _, typed := range []string{"nguyễn thị lý", "Nguyen Thi Li", "ly", "lí nguyễn"} {
		pages(n, query.Filter{Search: typed}, rows, func(a, b store.Row) bool { return a.Updated > b.Updated })
	}
}

// A count stops after some thousands of entries. A page that has all that is found is exact anyway.
func TestASearchSaysWhetherItHasCountedAll(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	for part := range slices.Chunk(testenv.Rand(0).Perm(8400), 200) {
		must(t, n.Store.Update(t.Context(), func(t *store.Tx) (err error) {
			for _, i := range part {
				r := store.Row{
					Chain: digest.Of(fmt.Append(nil, i)), Kind: store.RowRoot, Procedure: "1.001776", ProcVersion: 1,
					Applicant: []string{"Lê An", "Võ Hà"}[i%2], Updated: int64(i),
				}
				if i < 3 {
					r.Applicant = "Lê Hà"
				}
				err = errors.Join(err, t.Rows().Put(r))
			}
			return err
		}))
	}
	for typed, want := range map[string]query.Page{"le ha": {Total: 3}, "vo an": {}, "le an": {Total: 4000, Over: true}} {
		got, err := n.Lists.List(t.Context(), p.Officer(xa), query.Filter{Search: typed})
		if err != nil || got.Total != want.Total || got.Over != want.Over {
			t.Errorf("%q finds %d, and more: %t: %v", typed, got.Total, got.Over, err)
		}
	}
}

func TestSearchAtTheDesk(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	officer := p.Officer(xa)
	alias := p.Submit(xa, p.Citizen("anh"))
	code, err := n.Acts.Accept(ctx, officer, alias, "a")
	must(t, err)
	for q, want := range map[string]int{
		code: 1, strings.ToLower(code): 1, alias: 1, "nguyen anh": 1, "ánh nguyễn": 1, "ngu": 1, "nguyen ba": 0,
		"H32.1-261125-0001": 0, "?": 0,
	} {
		page, err := n.Lists.List(ctx, officer, query.Filter{Search: q})
		if err != nil || len(page.Lines) != want {
			t.Errorf("%q finds %d: %v", q, len(page.Lines), err)
		}
	}
	p.Now = p.Now.AddDate(0, 1, 0)
	v, err := n.Lists.Today(ctx, officer)
	if err != nil || v.Groups[2].Bucket != ledger.BucketWork || v.Groups[2].Count != 1 || v.Groups[2].Overdue != 1 ||
		!v.Groups[2].Lines[0].Overdue {
		t.Errorf("a month later: %+v %v", v, err)
	}
}

// TestSearchByCodeFindsOwnWork: at the office that was asked, a code leads to the request on its desk, and not to
// the root's copy.
func TestSearchByCodeFindsOwnWork(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx := t.Context()
	alias := p.Submit(xa, p.Citizen("anh"))
	code := p.Accepted(alias)
	chain := p.Offices[xa].ChainOf(code)
	must(t, p.Offices[xa].Acts.FinishStep(ctx, p.Officer(xa), chain, "", "a"),
		p.Offices[xa].Acts.Forward(ctx, p.Officer(xa), chain, "", "b"))
	p.Carry()
	kid := p.Offices[huyen].Only(ledger.BucketArrived).Chain
	for at, want := range map[directory.OfficeCode][]digest.Digest{huyen: {kid}, xa: {chain}} {
		for _, typed := range []string{code, strings.ToLower(alias)} {
			page, err := p.Offices[at].Lists.List(ctx, p.Officer(at), query.Filter{Search: typed})
			var got []digest.Digest
			for _, l := range page.Lines {
				got = append(got, l.Chain)
			}
			if err != nil || !slices.Equal(got, want) {
				t.Errorf("at %s, %s: %d lines %v, %v", at, typed, len(got), got, err)
			}
		}
	}
}
