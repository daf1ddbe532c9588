package casework_test

import (
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// TestAPhoneAloneIsToldAll: the code comes from the portal, even at night, and the refusal says what to do.
func TestAPhoneAloneIsToldAll(t *testing.T) {
	p := officetest.NewProvince(t)
	b := tells(p)
	ctx, portal, root := t.Context(), p.Offices[bien], p.Offices[xa]
	root.Notifier.Portal = "https://motcua.khanhhoa.example.vn"
	guest, _, err := portal.Filing.Guests.Enter(ctx, dossier.Applicant{Name: "Hải", Phone: "0905123456"})
	must(t, err)
	p.Now = p.Now.Add(14 * time.Hour)
	refused := p.Submit(bien, guest)
	tellAll(portal, ctx)
	b.says(refused + " da duoc nop")
	p.Now = p.Now.Add(10 * time.Hour)
	accepted := p.Submit(bien, guest)
	p.Carry()
	must(t, root.Acts.Refuse(ctx, p.Officer(xa), refused, "Không đúng đối tượng", "a"))
	tellAll(root, ctx)
	b.says("khong duoc tiep nhan. Xem ly do roi nop lai. Xem: https://motcua.khanhhoa.example.vn/vi/track")
	_, err = root.Acts.Accept(ctx, p.Officer(xa), accepted, "b")
	must(t, err)
	tellAll(root, ctx)
	b.says(accepted + " da duoc tiep nhan, hen tra")

	codes, s := 0, dossier.Submission{Applicant: env.Details(guest.Account)}
	for range 30 {
		codes += len(root.Notifier.Filed(digest.Digest{}, s))
	}
	if codes != 10 {
		t.Errorf("%d codes go to one phone in a day", codes)
	}
}

// untold hands in at another portal, so that the commune has no code to send.
func untold(p *officetest.Province, c env.Citizen) string {
	defer p.Carry()
	return p.Submit(bien, c)
}
