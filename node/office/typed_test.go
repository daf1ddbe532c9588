package office_test

import (
	"bytes"
	"net/url"
	"testing"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// TestFalseEndingsReachNobody: what an applicant calls virus.exe is shown and handed out as what it is, at the desk
// too.
func TestFalseEndingsReachNobody(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	c := p.Citizen("anh")
	id := started(p, n, c)
	must(t, n.Drafts.Attach(ctx, c, id, "form", blob.Upload{
		Name: "virus\u202e.exe", Body: bytes.NewReader(officetest.PDF),
	}))
	alias, err := n.Drafts.Submit(ctx, c, id, "vi")
	must(t, err)
	v, err := n.Desk.Submission(ctx, officer, alias)
	if err != nil || len(v.Papers) != 1 || v.Papers[0].Name != "virus.pdf" {
		t.Fatalf("%+v %v", v.Papers, err)
	}
	info, r, err := n.Desk.File(ctx, officer, v.Chain, v.Papers[0].Blob)
	if err != nil || info.Name != "virus.pdf" {
		t.Fatalf("%+v %v", info, err)
	}
	r.Close()
	// Another portal's node signs whatever name it likes.
	foreign := query.SafeNames([]overview.File{{Name: "virus\u202e.exe", MediaType: blob.PDF}})
	if foreign[0].Name != "virus.pdf" {
		t.Error(foreign)
	}
}

// TestTurnedWriting: characters that nobody sees are in nothing that people have typed.
func TestTurnedWriting(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	const turned = "\u202e\u2066\u200fa\u202a\u2069"
	a, _, err := n.Accounts.Register(ctx, account.Registration{
		Kind: directory.Citizen, Login: "anh", Password: "sóng vỗ bờ 1", Name: "Ánh" + turned, Identity: "056199000001",
		Phone: "0901234567", Address: turned,
	})
	if err != nil || a.Name != "Ánha" || a.Address != "a" {
		t.Fatalf("%q %q %v", a.Name, a.Address, err)
	}
	c := env.Citizen{Account: a, SignedInAt: xa}
	id := started(p, n, c)
	_, err = n.Drafts.SaveAnswers(ctx, c, id, url.Values{"reason": {turned}})
	must(t, err)
	if d, err := n.Drafts.View(ctx, c, id); err != nil || string(d.Answers) != `{"reason":"a"}` {
		t.Errorf("%q %v", d.Answers, err)
	}
	alias, err := n.Drafts.Submit(ctx, c, id, "vi")
	must(t, err)
	if err := n.Acts.Refuse(ctx, officer, alias, "\u202e\u2069", "x"); !officetest.Forbidden(err, dossier.RuleReason) {
		t.Errorf("refused for a reason that nobody sees: %v", err)
	}
	must(t, n.Acts.Refuse(ctx, officer, alias, "Thiếu"+turned, "y"))
	if r, err := n.Portal.Receipt(ctx, c, alias); err != nil || r.Reason != "Thiếua" {
		t.Errorf("%q %v", r.Reason, err)
	}
}
