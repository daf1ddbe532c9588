package casework_test

import (
	"bytes"
	"io"
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/resultkind"
	"motcua/node/store/blob"
	ot "motcua/node/testkit/officetest"
)

// The office that is asked for the decision enters it, as the land office does.
func TestTheDecidingOfficeEntersAndTheApplicantGetsItsFile(t *testing.T) {
	p, ctx := ot.NewProvince(t), t.Context()
	p.Annexes = append(p.Annexes, directory.Annex{
		Name: resultkind.Annex,
		Body: []byte(`{"registers": [{"id": "aid", "name": {"vi": "Sổ trợ cấp"}, "procedures": ["1.001776"]}]}`),
	})
	citizen, code, root, asked := p.UnderWay()
	p.Carry()
	commune, district, head := p.Offices[ot.Commune], p.Offices[ot.District], p.Officer(ot.District)
	waiting := func(n *ot.Node, want int) {
		t.Helper()
		if lines := ot.MustOf(n.Registry.Waiting(p.Officer(n.Code))); len(lines) != want {
			t.Errorf("%d wait at %s, want %d", len(lines), n.Code, want)
		}
	}
	issued := append(bytes.Clone(ot.PDF), "\n% issued\n"...)
	file := func() *blob.Upload { return &blob.Upload{Name: "gcn.pdf", Body: bytes.NewReader(issued)} }
	entry := dossier.Registered{Number: "CS 01234", Day: district.Today()}
	err := commune.Registry.Issue(ctx, p.Officer(ot.Commune), root.State.Chain, entry, file(), "")
	if !ot.Forbidden(err, dossier.RuleNoRegister) {
		t.Errorf("the office that does not decide enters: %v", err)
	}
	ot.Must(t, district.Acts.Receive(ctx, head, asked.ID, ""))
	waiting(commune, 0)
	waiting(district, 1)
	clerk := p.Staff("motcua", ot.District, directory.DeskOfficer)
	if err := district.Registry.Issue(ctx, clerk, asked.ID, entry, file(), ""); !ot.Forbidden(err, dossier.RuleRole) {
		t.Errorf("the desk enters: %v", err)
	}
	for range 2 {
		ot.Must(t, district.Registry.Issue(ctx, head, asked.ID, entry, file(), "once"))
	}
	waiting(district, 0)
	ot.Must(t, district.Acts.Report(ctx, head, asked.ID, "", ""))
	p.Carry()
	v := ot.MustOf(commune.Desk.Dossier(ctx, p.Officer(ot.Commune), root.State.Chain))
	if len(v.Entries) != 1 || v.Entries[0].Number != entry.Number || len(v.Results) != 1 {
		t.Fatalf("entries %+v, results %+v", v.Entries, v.Results)
	}
	_, r, err := commune.Portal.File(ctx, citizen, code, v.Results[0].Blob)
	ot.Must(t, err)
	defer r.Close()
	if got := ot.MustOf(io.ReadAll(r)); !bytes.Equal(got, issued) {
		t.Errorf("the applicant gets %.40q", got)
	}
}
