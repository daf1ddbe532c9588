package casework_test

import (
	"fmt"
	"strings"
	"testing"

	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/testkit/officetest"
)

func TestWhoHandedItInIsToldAndNotSentToSignIn(t *testing.T) {
	p := officetest.NewProvince(t)
	b, n, ctx, officer := tells(p), p.Offices[xa], t.Context(), p.Officer(xa)
	s := officetest.MustOf(n.Reception.Receive(ctx, officer, counter.Visit{
		Procedure: "1.001776", Applicant: dossier.Applicant{Name: "Trần Thị Sáu"},
		Intake: dossier.Intake{
			Filer:     dossier.Applicant{Name: "Lê Văn Bảy", Email: "bay@vidu.vn"},
			Authority: dossier.Authority{Kind: dossier.Related, Relation: "con"},
		},
	}, ""))
	must(t, n.Acts.Ask(ctx, officer, s.Chain, officetest.Demand(officetest.NoForm), ""))
	tellAll(n, ctx)
	said := strings.ToLower(fmt.Sprint(b.got))
	if !strings.Contains(said, "mang giấy tờ") || strings.Contains(said, "đăng nhập") {
		t.Errorf("told: %s", said)
	}
	if told := officetest.MustOf(n.Desk.Dossier(ctx, officer, s.Chain)).Told; len(told) != 1 ||
		told[0].To != "bay@vidu.vn" {
		t.Errorf("the desk sees %+v", told)
	}
}
