//go:build e2e

package office_test

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"motcua/node/base/clock"
	"motcua/node/dossier"
	"motcua/node/store/blob"
	"motcua/node/testkit/officetest"
	"motcua/replication/replicationtest"
)

func TestNothingIsDatedWhileTheClockIsInDoubt(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n, officer := t.Context(), p.Offices[xa], p.Officer(xa)
	c, code, h, _ := p.UnderWay()
	waiting, draft := p.Submit(xa, c), started(p, n, c)
	_, err := n.Drafts.SaveAnswers(ctx, c, draft, map[string][]string{"reason": {"Người cao tuổi"}})
	paper := blob.Upload{Name: "a.pdf", Body: bytes.NewReader(officetest.PDF)}
	must(t, err, n.Drafts.Attach(ctx, c, draft, "form", paper))
	p.Submit(bien, c)
	parcel := replicationtest.Waiting(t, p.Offices[bien].Post.Outbox(), n.Self(), 1)[0]
	var given string
	acts := map[string]func() error{
		"accept":   func() (err error) { given, err = n.Acts.Accept(ctx, officer, waiting, "x"); return err },
		"hand in":  func() error { _, err := n.Drafts.Submit(ctx, c, draft, "vi"); return err },
		"withdraw": func() error { return n.Drafts.Withdraw(p.As(c), c, code, "không cần nữa", "w") },
		"receipt":  func() error { _, err := p.Take(bien, xa, parcel); return err },
		"report":   func() error { return n.Reporter.Work(ctx) },
	}
	startsWith(p, n, -16*365*24*time.Hour)
	for name, act := range acts {
		if err := act(); !errors.Is(err, clock.ErrInDoubt) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, _, err := n.Ledger.Sign(dossier.State{}, h.Chain[0].Event); !errors.Is(err, clock.ErrInDoubt) {
		t.Errorf("an event is signed: %v", err)
	}
	must(t, n.Clock.Confirm(p.Now.Add(24*time.Hour), officer.Name))
	for name, act := range acts {
		if err := act(); err != nil {
			t.Errorf("%s, once the time is confirmed: %v", name, err)
		}
	}
	if given != "H32.22327-261126-0001" {
		t.Errorf("accepted as %s", given)
	}
}
