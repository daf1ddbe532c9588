package results_test

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/store"
	"motcua/node/store/tombstone/revocation"
	ot "motcua/node/testkit/officetest"
	"motcua/replication/job"
)

// counts is the directory of a simulation, which answers nothing while the line is cut.
type counts struct{ ot.Calls }

func (c counts) Lookup(ctx context.Context, code string) (directory.Track, error) {
	if err := c.Line(); err != nil {
		return directory.Track{}, err
	}
	return c.Calls.Lookup(ctx, code)
}

// connectRevocations gives a node that has just opened its register.
func connectRevocations(n *ot.Node) *revocation.Register {
	n.Keys.Revocations = revocation.New(n.Env, counts{n.Province.Calls(n.Code)})
	return n.Keys.Revocations
}

func revokingOffice(t *testing.T) (*ot.Province, *ot.Node) {
	p := ot.NewProvince(t).WithFields()
	connectRevocations(p.Offices[ot.Commune])
	return p, p.Offices[ot.Commune]
}

// backUp returns what puts a node back, and has it know that.
func backUp(n *ot.Node) (restore func()) {
	fill := n.BackUp()
	return func() {
		fill()
		n.Province.Now = n.Province.Now.Add(time.Minute)
		ot.Must(n.Province.T, n.Regainer.PutBack(n.Province.T.Context(), time.Time{}))
		connectRevocations(n)
	}
}

func opens(n *ot.Node, secret string, want error) {
	t := n.Province.T
	t.Helper()
	if _, err := n.Keys.Check(t.Context(), secret); !errors.Is(err, want) {
		t.Errorf("the key answers %v, want %v", err, want)
	}
}

func TestKeysWaitForTheDirectoryOnlyAfterALoss(t *testing.T) {
	p, n := revokingOffice(t)
	id, revoked := n.ReadingKey(apikey.PersonalNone)
	_, kept := n.ReadingKey(apikey.PersonalNone)
	restore := backUp(n)
	ot.Must(t, n.Keys.Revoke(t.Context(), p.Admin(n.Code), id))
	p.Cut[n.Code] = true
	opens(n, kept, nil)

	restore()
	opens(n, revoked, revocation.ErrUnsure)
	opens(n, kept, revocation.ErrUnsure)
	_, later := n.ReadingKey(apikey.PersonalNone)
	opens(n, later, nil)

	p.Cut[n.Code] = false
	opens(n, revoked, apikey.ErrRevoked)
	opens(n, kept, nil)

	p.Cut[n.Code] = true
	connectRevocations(n) // a start without a loss
	opens(n, revoked, apikey.ErrRevoked)
	opens(n, kept, nil)
}

func TestARevocationWithTheLineCutIsReportedLater(t *testing.T) {
	p, n := revokingOffice(t)
	id, secret := n.ReadingKey(apikey.PersonalNone)
	restore := backUp(n)
	p.Cut[n.Code] = true
	ot.Must(t, n.Keys.Revoke(t.Context(), p.Admin(n.Code), id))
	p.Cut[n.Code] = false
	ot.Must(t, n.ReportTracks(t.Context()))
	restore()
	opens(n, secret, apikey.ErrRevoked)
}

func TestAnEndedMandateStaysEndedAndCanBeGivenAgain(t *testing.T) {
	p, n := revokingOffice(t)
	ctx, signatory := t.Context(), p.Officer(n.Code)
	id, _ := n.ReadingKey(apikey.PersonalNone)
	hasMandate := func() bool { return ot.MustOf(n.Keys.Current(id)).Mandate != nil }
	ot.Must(t, n.Keys.GiveMandate(ctx, signatory, id, "1/QĐ"))
	restore := backUp(n)
	ot.Must(t, n.Keys.EndMandate(ctx, signatory, id))
	if restore(); hasMandate() {
		t.Error("the restore has revived the mandate")
	}
	restore()
	if ot.Must(t, n.Keys.GiveMandate(ctx, signatory, id, "2/QĐ")); !hasMandate() {
		t.Error("the end of the first mandate has ended the second")
	}
}

// receiver counts the requests of a webhook.
type receiver struct{ requests atomic.Int32 }

func (r *receiver) RoundTrip(*http.Request) (*http.Response, error) {
	r.requests.Add(1)
	return &http.Response{StatusCode: http.StatusNoContent, Body: http.NoBody}, nil
}

func TestAReplacedWebhookGetsNothingAfterARestore(t *testing.T) {
	for url, wantSent := range map[string]bool{"https://old.invalid/": true, "https://new.invalid/": false} {
		synctest.Test(t, func(t *testing.T) {
			_, n := revokingOffice(t)
			id, _ := n.ReadingKey(apikey.PersonalNone)
			ot.Must(t, n.Webhooks.Set(t.Context(), store.Webhook{Key: id, URL: "https://old.invalid/"}, "now"))
			n.ReceivesBirth()
			restore := backUp(n)
			ot.Must(t, n.Webhooks.Set(t.Context(), store.Webhook{Key: id, URL: url}, ""))
			restore()

			to := &receiver{}
			n.Webhooks.Transport = to
			ctx, stop := context.WithTimeout(t.Context(), time.Minute)
			defer stop()
			var work sync.WaitGroup
			work.Go(func() { job.Run(ctx, n.Log, n.Webhooks.Jobs()...) })
			work.Wait()
			if sent := to.requests.Load() > 0; sent != wantSent {
				t.Errorf("set to %s, the old address has got %d requests", url, to.requests.Load())
			}
		})
	}
}

func TestASignOutDatedAheadLocksNobodyOut(t *testing.T) {
	p, n := revokingOffice(t)
	ctx, today, restore := t.Context(), p.Now, backUp(n)
	p.Now = today.AddDate(1, 0, 0)
	ot.Must(t, n.Keys.Revocations.SignOut(ctx, revocation.Sessions), n.ReportTracks(ctx))
	restore()
	r := connectRevocations(n)
	ot.Must(t, r.Check(ctx, revocation.Sessions, nil))
	if !r.MayHaveEnded(revocation.Sessions, today.Unix()) || r.MayHaveEnded(revocation.Sessions, p.Now.Unix()) {
		t.Error("want the sessions before the forgotten sign-out ended, and no later one")
	}
	if p.Now = today; r.MayHaveEnded(revocation.Sessions, today.Unix()) {
		t.Error("nobody can sign in once the clock is right")
	}
}

func TestANodeThatCannotTellAsksUntilTheDirectoryAnswers(t *testing.T) {
	p, n := revokingOffice(t)
	forgotten := directory.Revocations(n.Code, "key", 1, p.Now.Unix())
	ot.Must(t, p.Calls(n.Code).Report(t.Context(), []directory.Track{forgotten}))
	repeated := false
	again := func(*store.Tx, time.Time) error { repeated = true; return nil }
	p.Cut[n.Code] = true
	ot.Must(t, n.Keys.Revocations.Check(t.Context(), "key", again))
	p.Cut[n.Code] = false
	p.Now = p.Now.Add(time.Minute)
	if ot.Must(t, n.Keys.Revocations.Check(t.Context(), "key", again)); !repeated {
		t.Error("the line is back, and the revocation is not repeated")
	}
}
