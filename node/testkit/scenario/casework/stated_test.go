package casework_test

import (
	"net/url"
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/casework/warnings"
	"motcua/node/dossier/warning"
	ot "motcua/node/testkit/officetest"
)

const guides = `{"questions": [{"id": "rents", "text": {"vi": "Có thuê nhà?"}}],
	"checks": [{"procedure": "1.001776", "questions": ["rents"], "papers": {"lease": {"rents": ["yes"]}}}]}`

func TestTheCaseReachesTheDeskFromAnyPortal(t *testing.T) {
	for _, portal := range []directory.OfficeCode{ot.Commune, ot.Island} {
		for answer, want := range map[string]bool{"yes": true, "no": false} {
			p := ot.NewProvince(t)
			ctx, desk, drafts, who := t.Context(), p.Offices[ot.Commune], &p.Offices[portal].Drafts, p.Citizen("anh")
			own, _ := desk.Catalogue.Procedure("1.001776", 1)
			own.Requirements = []directory.Requirement{{ID: "lease", Name: directory.Text{VI: "Hợp đồng"}, Optional: true}}
			p.Procedures = []directory.Procedure{own}
			p.Annexes = []directory.Annex{{Name: "guides", Body: []byte(guides)}}
			id := ot.MustOf(drafts.Start(ctx, who, own.Code, ot.Commune))
			ot.MustOf(drafts.SaveAnswers(ctx, who, id, url.Values{"reason": {"Người cao tuổi"}}))
			ot.Must(t, drafts.SaveCase(ctx, who, id, map[string]string{"rents": answer, "poor": "yes"}))
			alias := ot.MustOf(drafts.Submit(ctx, who, id, "vi"))
			p.Carry()

			handedIn := ot.MustOf(desk.Ledger.LoadUndecided("test", alias))
			if handedIn.Submission.Chosen == nil { // although the province has published no cases
				t.Errorf("from %s: the signed submission has no case", portal)
			}
			chain := handedIn.Record.ID()
			found := warnings.Of(ctx, &desk.Ledger, p.Officer(ot.Commune), chain)
			lacks := slices.ContainsFunc(found, func(w warning.Warning) bool { return w.Kind == warnings.MissingDocument })
			if lacks != want {
				t.Errorf("from %s after %q: lacks a document = %v, want %v", portal, answer, lacks, want)
			}
		}
	}
}
