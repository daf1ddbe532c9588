package casework_test

import (
	"testing"

	"motcua/node/dossier"
	"motcua/node/oversight/complaint"
	"motcua/node/testkit/officetest"
)

func TestEndingTellsWhereToCollectAndOfAnAnswer(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, asked := p.UnderWay()
	b, n, ctx, officer := tells(p), p.Offices[xa], t.Context(), p.Officer(xa)
	there := dossier.Delivery{Method: dossier.AtDesk, Desk: string(officetest.Island)}
	must(t, n.Returns.Choose(ctx, officer, h.State.Chain, there, ""))
	p.Carry()
	p.Decided(asked.ID)
	p.Carry()
	tellAll(n, ctx)
	b.says("Nhan tai")

	in := complaint.Filing{To: string(xa), Text: "Chậm"}
	in.Kind, in.Sender = complaint.Feedback, dossier.Applicant{Name: "Lê An", Phone: "0901234567"}
	code := officetest.MustOf(n.Complaints.File(ctx, in, ""))
	tellAll(n, ctx)
	b.says(code + " (phan anh, khieu nai) da duoc gui")
	must(t, n.Complaints.Do(ctx, officer, code, complaint.Entry{Act: complaint.AskMore, Text: "Hồ sơ nào?"}, ""))
	tellAll(n, ctx)
	b.says(code)

	in.Unheard = true
	officetest.MustOf(n.Complaints.File(ctx, in, ""))
	tellAll(n, ctx)
	b.says()
}
