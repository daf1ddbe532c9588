package intake_test

import (
	"bytes"
	"net/url"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// askedForTheCommune is a dossier that the commune has sent back, and whose applicant the island has asked.
func askedForTheCommune(p *officetest.Province, wants ...dossier.Want) digest.Digest {
	p.T.Helper()
	ctx := p.T.Context()
	s := forTheCommune(p, will)
	p.Carry()

	must(p.T, p.Offices[commune].Acts.SendBack(ctx, p.Officer(commune), s.Children[0].ID, wants, "", ""))
	p.Carry()
	must(p.T, p.Offices[island].Acts.Ask(ctx, p.Officer(island), s.Chain, officetest.Demand(wants...), ""))
	return s.Chain
}

// supplementAt records a supplement at a counter, and returns the requests of its dossier.
func supplementAt(
	p *officetest.Province, counter directory.OfficeCode, chain digest.Digest, typed url.Values,
) []dossier.Child {
	p.T.Helper()
	noFile := func() (*blob.Upload, error) { return nil, nil }
	must(p.T, p.Offices[counter].Acts.Complete(p.T.Context(), p.Officer(counter), chain, typed, noFile, ""))
	return stateAt(p.Offices[counter], chain).Children
}

var noteOfSupplement = url.Values{"note": {"Đã nộp"}}

func TestASupplementGoesOnOnceWithoutAConnection(t *testing.T) {
	p := counterProvince(t)
	here, there := p.Offices[island], p.Offices[commune]
	chain := askedForTheCommune(p, officetest.NoPlan)

	p.Cut[island] = true
	requests := supplementAt(p, island, chain, noteOfSupplement)
	if len(requests) != 2 {
		t.Fatalf("requests = %d, want 2", len(requests))
	}

	must(t, here.Acts.Forward(t.Context(), p.Officer(island), chain, "", "of a released script"))
	if got := len(stateAt(here, chain).Children); got != 2 {
		t.Errorf("requests after a forwarding by hand = %d, want 2", got)
	}

	p.Cut[island] = false
	p.Carry()
	if got := there.Only(ledger.BucketArrived).Chain; got != requests[1].ID {
		t.Errorf("arrived = %s, want %s", got.Short(), requests[1].ID.Short())
	}
}

func TestASupplementGoesOnAfterAMerger(t *testing.T) {
	for name, c := range map[string]struct{ closes, heir, counter, works directory.OfficeCode }{
		"the counter closes":                     {island, district, district, commune},
		"the office in charge closes":            {commune, district, island, district},
		"the counter joins the office in charge": {island, commune, commune, commune},
		"the office in charge joins the counter": {commune, island, island, island},
	} {
		t.Run(name, func(t *testing.T) {
			p := counterProvince(t)
			chain := askedForTheCommune(p, officetest.NoPlan)
			p.Merge(c.closes, c.heir)
			supplementAt(p, c.counter, chain, noteOfSupplement)
			p.Carry()

			bucket := ledger.BucketArrived
			if c.works == c.counter {
				bucket = ledger.BucketWork
			}
			p.Offices[c.works].Only(bucket)
		})
	}
}

func TestAPartOfASupplementStays(t *testing.T) {
	p := counterProvince(t)
	here := p.Offices[island]
	chain := askedForTheCommune(p, officetest.NoPlan, dossier.Want{Title: "Ảnh", Reason: "Thiếu"})

	plan := blob.Upload{Name: "a.pdf", Field: query.Slot(0, officetest.NoPlan), Body: bytes.NewReader(officetest.PDF)}
	files := []*blob.Upload{&plan, nil}
	next := func() (*blob.Upload, error) {
		file := files[0]
		files = files[1:]
		return file, nil
	}
	must(t, here.Acts.Complete(t.Context(), p.Officer(island), chain, url.Values{office.KeepRest: {"true"}}, next, ""))
	if got := len(stateAt(here, chain).Children); got != 1 {
		t.Fatalf("requests after a part = %d, want 1", got)
	}

	if got := len(supplementAt(p, island, chain, noteOfSupplement)); got != 2 {
		t.Errorf("requests after the rest = %d, want 2", got)
	}
}
