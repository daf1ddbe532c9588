package terms

import (
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
)

func TestAChangedProcedureHasTheRatesOfTheFirstReceipt(t *testing.T) {
	const received, changed directory.Date = "2026-12-31", "2027-01-04"
	p := directory.Procedure{Code: "1.000001", Fees: []directory.Fee{{Amount: 50_000}}}
	reduced := tariff.Scope{Procedures: []string{p.Code}, Valid: directory.Period{To: received}}
	book := tariff.Book{Rates: []tariff.Rate{{Scope: reduced, Amount: 25_000}}}
	s := dossier.Submission{
		At:      changed.Time().UnixMilli(),
		Changed: &dossier.Changed{Accepted: received.Time().UnixMilli()},
	}

	if got := Of(Definition{Procedure: p, Tariffs: book}, Filed(s)).Fees.Total(); got != 25_000 {
		t.Errorf("the terms have %d đồng, want 25000", got)
	}

	plan, root := dossier.Plan{Procedure: p, Tariffs: book}, dossier.State{Submission: s}
	if got := OfDossier(plan, root).Fees.Total(); got != 25_000 {
		t.Errorf("the till has %d đồng, want 25000", got)
	}
	if got := plan.Propose(root).Total(); got != 25_000 {
		t.Errorf("the dossier's rules have %d đồng, want 25000", got)
	}
}
