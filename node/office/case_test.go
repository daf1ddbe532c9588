package office_test

import (
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/dossier/warning"
	"motcua/node/office"
	"motcua/node/testkit/officetest"
)

const reissueRules = `{
"questions": [{"id": "again", "text": {"vi": "Cấp lại?"}}],
"procedures": [{"procedure": "1.001776", "questions": ["again"],
	"limits": [{"when": {"again": ["yes"]}, "limit": {"amount": 5, "unit": "working_day"}}],
	"fees": {"first": {"again": ["no"]}, "again": {"again": ["yes"]}, "both": {"again": ["yes", "no"]}}}]}`

// correctCase answers the question of reissueRules, and returns the dossier after that.
func correctCase(p *officetest.Province, chain digest.Digest, again string) dossier.State {
	p.T.Helper()
	n := p.Offices[xa]
	chosen := map[string]string{"again": again}
	must(p.T, office.Batches{Acts: &n.Acts}.CorrectCase(p.T.Context(), p.Officer(xa), chain, chosen, "Nhầm", ""))
	return officetest.MustOf(n.Ledger.Load("test", chain)).State
}

func publishReissueRules(p *officetest.Province) {
	p.Annexes = append(p.Annexes, directory.Annex{Name: terms.Annex, Body: []byte(reissueRules)})
}

func TestACorrectedCaseDoesNotChargeThreeCopiesAsOne(t *testing.T) {
	for _, c := range []struct {
		name, fee     string
		addedNote     directory.Text
		charged, want uint64
	}{
		{"one copy follows the case", "first", copies.Note, 8000, 5000},
		{"the bill of three stays", "first", copies.Note, 24_000, 24_000},
		{"a fixed fee replaces three", "first", directory.Text{}, 24_000, 5000},
		{"a fixed fee joins three", "both", directory.Text{}, 24_000, 29_000},
	} {
		p := officetest.NewProvince(t)
		p.Fees = []directory.Fee{
			{Name: directory.Text{VI: c.fee}, Amount: 8000, Note: copies.Note},
			{Name: directory.Text{VI: "again"}, Amount: 5000, Note: c.addedNote},
		}
		n := p.Offices[xa]
		alias := p.Submit(xa, p.Citizen("anh"))
		chain := n.ChainOf(officetest.MustOf(n.Acts.Accept(t.Context(), p.Officer(xa), alias, "")))

		publishReissueRules(p)
		correctCase(p, chain, "no")
		items := []dossier.Charge{{Name: c.fee, Amount: c.charged}}
		must(t, n.Acts.Charge(t.Context(), p.Officer(xa), chain, items, "", ""))

		if got := correctCase(p, chain, "yes").Bill.Left(); got != c.want {
			t.Errorf("%s: owed = %d, want %d", c.name, got, c.want)
		}
	}
}

func TestAnAddedFeeWithoutAPriceWarnsUntilTheFeeIsSet(t *testing.T) {
	both, again, other := directory.Text{VI: "both"}, directory.Text{VI: "again"}, directory.Text{VI: "other"}
	for name, fees := range map[string][]directory.Fee{
		"no rate":       {{Name: both, Amount: 24_000}, {Name: again, ByRule: true}},
		"two open fees": {{Name: other, Amount: 8000, Note: copies.Note}, {Name: again, ByRule: true}},
		"no quantity":   {{Name: both, Amount: 8000, Note: copies.Note}, {Name: again, Amount: 5000, Note: copies.Note}},
	} {
		p := officetest.NewProvince(t)
		p.Fees = fees
		n := p.Offices[xa]
		alias := p.Submit(xa, p.Citizen("anh"))
		chain := n.ChainOf(officetest.MustOf(n.Acts.Accept(t.Context(), p.Officer(xa), alias, "")))
		warns := func(when string, want bool) {
			t.Helper()
			found := warnings.Of(t.Context(), &n.Ledger, p.Officer(xa), chain)
			if slices.Contains(found.IDs(), warning.New(warnings.MissingFee, "again").ID()) != want {
				t.Errorf("%s, %s: warnings = %v, want a missing fee: %t", name, when, found, want)
			}
		}

		publishReissueRules(p)
		correctCase(p, chain, "no")
		items := []dossier.Charge{{Name: fees[0].Name.VI, Amount: 24_000}}
		must(t, n.Acts.Charge(t.Context(), p.Officer(xa), chain, items, "", "first"))
		correctCase(p, chain, "yes")
		warns("corrected", true)

		must(t, n.Acts.Charge(t.Context(), p.Officer(xa), chain, items, "Miễn khoản cấp lại", "second"))
		warns("waived", false)
	}
}

func TestACorrectedCaseCountsFromAReopeningWithTheFullTime(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h := p.Returned()
	p.Recalls(h.State.Children[0].ID)
	for p.Carry() > 0 {
	}

	n, chain := p.Offices[xa], h.State.Chain
	p.Now = p.Now.AddDate(0, 0, 21)
	must(t, n.Endings.Reopen(t.Context(), p.Officer(xa), chain, "approve", "Khiếu nại đúng", ""))
	reopened := officetest.MustOf(n.Ledger.Load("test", chain)).State

	publishReissueRules(p)
	p.Now = p.Now.AddDate(0, 0, 1)
	if got := correctCase(p, chain, "yes").Due; got <= p.Now.Unix() || got >= reopened.Due {
		t.Errorf("due with less time = %d, want between %d and %d", got, p.Now.Unix(), reopened.Due)
	}
	if got := correctCase(p, chain, "no").Due; got != reopened.Due {
		t.Errorf("due with the first limit = %d, want %d", got, reopened.Due)
	}
}

func TestACorrectedCaseKeepsAFeeThatWasSetByHand(t *testing.T) {
	p := officetest.NewProvince(t)
	p.Fees = []directory.Fee{
		{Name: directory.Text{VI: "both"}, Amount: 8000}, {Name: directory.Text{VI: "again"}, Amount: 5000},
	}
	n := p.Offices[xa]
	alias := p.Submit(xa, p.Citizen("anh"))
	chain := n.ChainOf(officetest.MustOf(n.Acts.Accept(t.Context(), p.Officer(xa), alias, "")))

	publishReissueRules(p)
	correctCase(p, chain, "no")
	must(t, n.Acts.Charge(t.Context(), p.Officer(xa), chain, nil, "Hộ nghèo", ""))

	if got := correctCase(p, chain, "yes").Bill.Total(); got != 0 {
		t.Errorf("the waived fee became %d", got)
	}
	found := warnings.Of(t.Context(), &n.Ledger, p.Officer(xa), chain)
	if !slices.Contains(found.IDs(), warning.New(warnings.FeeOutdated).ID()) {
		t.Errorf("warnings = %v, want an outdated fee", found)
	}
}
