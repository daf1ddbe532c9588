package main

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"motcua/cmd/internal/commands/nodecmd"
	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
	"motcua/node/records/destruction"
	ot "motcua/node/testkit/officetest"
)

func TestStatusAndVerifyFollowARefusedSubmissionToItsEnd(t *testing.T) {
	p := ot.NewProvince(t)
	ctx, n := t.Context(), p.Offices[ot.Commune]
	head, admin, province := p.Officer(ot.Commune), p.Admin(ot.Commune), p.Chart()
	code := p.HandedIn(p.Citizen("anh"))
	ot.Must(t, n.Acts.Refuse(ctx, head, code, "Không đúng thẩm quyền", "a"))
	says := func(out *bytes.Buffer, lines ...string) {
		t.Helper()
		for _, line := range lines {
			if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), line) {
				t.Errorf("no %q in\n%s", line, out)
			}
		}
	}
	status := func() (out *bytes.Buffer) {
		var s destruction.Status
		out = new(bytes.Buffer)
		ot.Must(t, json.Unmarshal(ot.MustOf(json.Marshal(ot.MustOf(n.Disposal.Status(ctx)))), &s))
		ot.Must(t, nodecmd.PrintRecordsStatus(out, s))
		return out
	}
	says(status(), "Nothing has reached", "not_accepted 1 2028-12-31", "Nothing waits to be erased")

	p.Now = p.Now.AddDate(3, 0, 0)
	number := ot.MustOf(n.Disposal.Propose(ctx, admin, []string{"class-not_accepted-2026"}, ""))
	ot.Must(t, n.Disposal.Approve(ctx, admin, number, ""), n.Disposal.Approve(ctx, head, number, "5/QĐ\x1b[2J"))
	says(status(), "dossiers: not_accepted 2026 1 0 0 "+number, number+" approved 1 0 25/12/2029")
	p.Now = p.Now.AddDate(0, 0, 30)
	ot.Must(t, n.Disposal.CarryOut(ctx))
	says(status(), number+" destroyed 1 0 25/12/2029", "still being deleted", "has not been told")

	file := ot.MustOf(n.Disposal.Certificate(head, ot.MustOf(n.Disposal.List(head, number))))
	var told, asJSON bytes.Buffer
	ot.MustOf(nodecmd.Verify(&told, i18n.EN, evidence.Known{}, file, false))
	says(&told, "The certificate is genuine", province.String(), "2026: 1 destroyed (kept for 2 years")
	ot.MustOf(nodecmd.Verify(&asJSON, i18n.EN, evidence.Known{Province: &province}, file, true))
	says(&asJSON, `"good": true`, `"pinned": true`, code)
	file[len(file)-2] ^= 1
	_, err := nodecmd.Verify(&told, i18n.EN, evidence.Known{}, file, false)
	if err == nil || strings.Contains(told.String(), "\x1b") {
		t.Errorf("a changed file: %v; or the terminal gets a command", err)
	}
}
