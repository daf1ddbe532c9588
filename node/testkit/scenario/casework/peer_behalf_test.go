package casework_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// What the offices of all releases agree on.
const (
	behalfLabel = "motcua behalf v1"
	behalfLife  = time.Minute
	askWindow   = time.Hour
)

// statedBy is a statement of the portal's node, changed and signed by an office.
func statedBy(
	p *officetest.Province, signer directory.OfficeCode, c env.Citizen, code string, change func(*peer.Behalf),
) *peer.SignedBehalf {
	p.T.Helper()
	b := peer.Behalf{
		Version: 1, Account: c.ID, Code: code, To: replication.Name(xa), SignedInAt: bien,
		Expires: p.Now.Add(behalfLife).Unix(),
	}
	if change != nil {
		change(&b)
	}
	body, err := cbor.Marshal(b)
	must(p.T, err)
	sig, err := p.Offices[signer].Identity.SignToken(behalfLabel, body)
	must(p.T, err)
	return &peer.SignedBehalf{Body: body, Signature: sig}
}

// TestServeAsksForProof: another office's node gets nothing without its own statement for this applicant, dossier,
// office and minute, or the applicant's digits.
func TestServeAsksForProof(t *testing.T) {
	p := officetest.NewProvince(t)
	c, code, h, _ := p.UnderWay()
	paper, mine := h.State.Submission.Attachments[0].Blob, statedBy(p, bien, c, code, nil)
	sheet := func(b *peer.SignedBehalf) peer.Question {
		return peer.Question{Version: 1, Kind: peer.AskSheet, Code: code, Behalf: b}
	}
	for i, v := range []struct {
		q    peer.Question
		want directory.Code
	}{
		{sheet(mine), ""},
		{peer.Question{Version: 1, Kind: peer.AskLine, Code: code, Behalf: mine}, ""},
		{peer.Question{Version: 1, Kind: peer.AskFile, Code: code, Behalf: mine, Blob: paper}, ""},
		{peer.Question{Version: 1, Kind: peer.AskTrack, Code: code, LastFour: "4567"}, ""},
		{sheet(statedBy(p, bien, env.Citizen{ID: "x"}, code, nil)), directory.NotFound},
		{sheet(nil), directory.Denied},
		{sheet(&peer.SignedBehalf{Body: mine.Body, Signature: []byte("forged")}), directory.Denied},
		{sheet(statedBy(p, huyen, c, code, nil)), directory.Denied}, // another office's, sent on
		{sheet(statedBy(p, bien, c, code, func(b *peer.Behalf) { b.To = replication.Name(huyen) })), directory.Denied},
		{sheet(statedBy(p, bien, c, code, func(b *peer.Behalf) { b.Code = "H32.22327-261125-0002" })), directory.Denied},
		{sheet(statedBy(p, bien, c, code, func(b *peer.Behalf) { b.Expires = p.Now.Add(-10 * time.Minute).Unix() })),
			directory.Denied},
		{
			sheet(statedBy(p, bien, c, code, func(b *peer.Behalf) { b.Expires = p.Now.Add(time.Hour).Unix() })),
			directory.Denied,
		},
		{sheet(statedBy(p, bien, c, code, func(b *peer.Behalf) { b.SignedInAt = "dir-1" })), directory.Denied},
		{sheet(statedBy(p, bien, c, code, func(b *peer.Behalf) { b.Version = 2 })), directory.Newer},
		{peer.Question{Version: 1, Kind: peer.AskSheet, Code: code, LastFour: "4567"}, directory.Denied},
		{peer.Question{Version: 1, Kind: peer.AskTrack, Code: code, LastFour: "0000"}, directory.Denied},
		{peer.Question{Version: 1, Kind: peer.AskTrack, Code: code}, directory.Denied},
		{
			peer.Question{Version: 1, Kind: peer.AskFile, Code: code, Behalf: mine, Blob: h.State.Head},
			directory.NotFound,
		},
		{peer.Question{Version: 1, Kind: peer.AskTrack, Code: "H32-261125-0009", LastFour: "4567"}, directory.NotFound},
		{peer.Question{Version: 1, Kind: peer.AskTrack, Code: "?"}, directory.Invalid},
		{peer.Question{Version: 1, Kind: peer.AskEvidence, Code: code}, directory.Denied},
		{peer.Question{Version: 1, Kind: 99, Code: code}, directory.Newer},
		{peer.Question{Version: 2, Kind: peer.AskTrack, Code: code}, directory.Newer},
	} {
		a, r := p.Offices[xa].Answers.Serve(t.Context(), replication.Name(bien), v.q)
		if r != nil {
			must(t, r.Close())
		}
		got := directory.Code("")
		if a.Error != nil {
			got = a.Error.Code
		}
		if got != v.want || (got != "") != (a.Sheet == nil && a.Track == nil && r == nil) {
			t.Errorf("question %d: %+v, want %q", i, a.Error, v.want)
		}
	}
	if a, _ := p.Offices[bien].Answers.Serve(t.Context(), replication.Name(huyen),
		peer.Question{Version: 1, Kind: peer.AskTrack, Code: code, LastFour: "4567"}); a.Error == nil {
		t.Error("a portal answers for a dossier of another office")
	}
}

// TestEveryLookOfAnApplicantIsSeen: a session made up by another office's node leaves its mark, wherever it is used
// and however soon after a genuine one.
func TestEveryLookOfAnApplicantIsSeen(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx := t.Context()
	c, code, h, _ := p.UnderWay()
	forged := env.Citizen{Account: c.Account, SignedInAt: huyen}
	see := func(at directory.OfficeCode, c env.Citizen) {
		t.Helper()
		_, err := p.Offices[at].Portal.MyDossier(p.As(c), c, code)
		must(t, err)
	}
	p.Report()
	see(xa, c)      // genuine, at the root's own portal
	see(xa, forged) // the same account seconds later, signed in by another office
	see(bien, c)
	see(huyen, forged) // and through that office's own node
	_, r, err := p.Offices[xa].Portal.File(ctx, env.Citizen{Account: c.Account, SignedInAt: xa}, code,
		h.State.Submission.Attachments[0].Blob)
	must(t, err)
	must(t, r.Close())
	see(xa, c) // again within ten minutes: the same look
	v, err := p.Offices[xa].Portal.MyDossier(ctx, c, code)
	must(t, err)
	got := map[string]int{}
	for _, l := range v.Looks {
		if l.Purpose == ledger.LookApplicant {
			got[fmt.Sprint(l.ShownBy.Code, " by ", l.SignedInAt.Code)]++
		}
	}
	for _, want := range []string{"H32.22327 by H32.22736", "H32.22327 by H32.568", "H32.22736 by H32.22736",
		"H32.568 by H32.568", "H32.22327 by H32.22327"} {
		if got[want] != 1 {
			t.Errorf("looks through %s: %d, want 1, of %v", want, got[want], got)
		}
	}
}

// TestLooksAtThePortal: what the portal shows of its own copy is recorded there, and on the applicant's page there,
// accepted yet or not.
func TestLooksAtThePortal(t *testing.T) {
	p := officetest.NewProvince(t)
	c := p.Citizen("anh")
	alias := p.Submit(bien, c)
	_, err := p.Offices[bien].Portal.Receipt(t.Context(),
		env.Citizen{Account: c.Account, SignedInAt: huyen}, alias)
	must(t, err)
	must(t, p.Offices[bien].Store.View(func(tx *store.Tx) error {
		ls, err := tx.Looks(p.Offices[bien].ChainOf(alias), 10)
		if len(ls) != 1 || ls[0].SignedIn != string(huyen) {
			t.Errorf("%+v", ls)
		}
		return err
	}))
	seen := func(when string) {
		t.Helper()
		v, err := p.Offices[bien].Portal.MyDossier(t.Context(), c, alias)
		if err != nil || !slices.ContainsFunc(v.Looks, func(l query.Look) bool {
			return l.ShownBy.Code == bien && l.SignedInAt.Code == huyen
		}) {
			t.Errorf("%s: %+v %v", when, v.Looks, err)
		}
	}
	p.Cut[bien] = true
	seen("with the line cut")
	p.Cut[bien] = false
	p.Carry()
	seen("from the office in charge")
}

// TestOneOfficeCannotAskForEverybody: the node of one office, asking for one account after the other, is stopped.
func TestOneOfficeCannotAskForEverybody(t *testing.T) {
	p := officetest.NewProvince(t)
	c, code, _, _ := p.UnderWay()
	n := p.Offices[xa]
	for i := range peer.MaxAskedFor {
		if !n.Asker.Admit(replication.Name(bien), directory.AccountID(fmt.Sprint(i))) {
			t.Fatalf("stopped after %d", i)
		}
	}
	ask := func(from directory.OfficeCode) directory.Code {
		a, _ := n.Answers.Serve(t.Context(), replication.Name(from), peer.Question{
			Version: 1, Kind: peer.AskSheet, Code: code, Behalf: statedBy(p, from, c, code, nil),
			Proof: vouched.ProveQuestion(p.As(c), p.Offices[from].Env, string(n.Code)),
		})
		if a.Error == nil {
			return ""
		}
		return a.Error.Code
	}
	if got := ask(bien); got != directory.Exhausted {
		t.Errorf("one more: %q", got)
	}
	if got := ask(huyen); got != "" {
		t.Errorf("another office is stopped too: %q", got)
	}
	p.Now = p.Now.Add(askWindow + time.Minute)
	if got := ask(bien); got != "" {
		t.Errorf("an hour later: %q", got)
	}
}
