package casework_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/messaging"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	ot "motcua/node/testkit/officetest"
)

// The portal where the dossier is filed, the office that receives it, and the one that decides.
const portal, root, decider = ot.Island, ot.Commune, ot.District

// talk is a dossier and the people who write in it.
type talk struct {
	*ot.Province
	citizen  env.Citizen
	code     string
	rows     map[directory.OfficeCode]digest.Digest // the chain that each desk opens
	officers map[directory.OfficeCode]directory.Account
}

func newTalk(t *testing.T) *talk {
	p := ot.NewProvince(t)
	p.Patient = true
	return &talk{
		Province: p, rows: map[directory.OfficeCode]digest.Digest{},
		officers: map[directory.OfficeCode]directory.Account{root: p.Officer(root), decider: p.Officer(decider)},
	}
}

// talkUnderWay is a talk whose dossier has come to the office that decides.
func talkUnderWay(t *testing.T) *talk {
	k := newTalk(t)
	c, code, h, asked := k.UnderWay()
	k.citizen, k.code, k.rows[root], k.rows[decider] = c, code, h.State.Chain, asked.ID
	k.settle()
	k.Report()
	return k
}

// settle carries parcels until none is left.
func (k *talk) settle() {
	k.T.Helper()
	for range 100 {
		if k.Carry() == 0 {
			return
		}
	}
	k.T.Fatal("parcels wait for ever")
}

func (k *talk) pass(d time.Duration) { k.Now = k.Now.Add(d) }

func files(names ...string) func() (*blob.Upload, error) {
	return func() (*blob.Upload, error) {
		if len(names) == 0 {
			return nil, nil
		}
		u := &blob.Upload{Name: names[0], Body: bytes.NewReader(contentOf(names[0]))}
		names = names[1:]
		return u, nil
	}
}

func contentOf(name string) []byte { return append(slices.Clone(ot.PDF), name...) }

func (k *talk) ask(at directory.OfficeCode, text string, names ...string) error {
	k.pass(time.Minute)
	d := messaging.Draft{Text: text, Files: files(names...), Token: fmt.Sprint(k.Now.Unix())}
	err := k.Offices[at].Messages.Ask(k.As(k.citizen), k.citizen, k.code, d)
	if err == nil { // every form is sent twice
		err = k.Offices[at].Messages.Ask(k.As(k.citizen), k.citizen, k.code, d)
	}
	return err
}

func (k *talk) answer(at directory.OfficeCode, text string, names ...string) error {
	k.pass(time.Minute)
	d := messaging.Draft{Text: text, Files: files(names...), Seen: k.atDesk(at).Seen(), Token: fmt.Sprint(k.Now.Unix())}
	return k.Offices[at].Messages.Answer(k.T.Context(), k.officers[at], k.rows[at], d)
}

func (k *talk) mark(at directory.OfficeCode, seen int) error {
	return k.Offices[at].Messages.Settle(k.T.Context(), k.officers[at], k.rows[at], seen, "")
}

func (k *talk) page(at directory.OfficeCode) query.Dossier {
	k.T.Helper()
	v, err := k.Offices[at].Desk.Dossier(k.T.Context(), k.officers[at], k.rows[at])
	ot.Must(k.T, err)
	return v
}

func (k *talk) atDesk(at directory.OfficeCode) messaging.Thread {
	return ot.MustOf(k.Offices[at].Messages.ForDesk(k.officers[at], k.page(at)))
}

func (k *talk) atPortal(at directory.OfficeCode) messaging.Thread {
	k.T.Helper()
	v, err := k.Offices[at].Portal.MyDossier(k.As(k.citizen), k.citizen, k.code)
	ot.Must(k.T, err)
	return ot.MustOf(k.Offices[at].Messages.ForApplicant(k.citizen, v))
}

// reads checks a thread, written as "text:state, text:state".
func (k *talk) reads(t messaging.Thread, want string) {
	k.T.Helper()
	var got []string
	for _, e := range t.Entries() {
		got = append(got, e.Text+":"+string(e.State))
	}
	if strings.Join(got, ", ") != want {
		k.T.Errorf("the thread is %q, want %q", strings.Join(got, ", "), want)
	}
}

// waits checks how many messages the list of a desk has, and that the dossier's page says the same.
func (k *talk) waits(at directory.OfficeCode, want int) {
	k.T.Helper()
	got := 0
	for _, w := range ot.MustOf(k.Offices[at].Messages.Waits(k.officers[at])) {
		if got += w.Count; w.Row.Chain != k.rows[at] || w.Count != k.atDesk(at).Unanswered() {
			k.T.Errorf("the list of %s differs from the page: %+v", at, w)
		}
	}
	if got != want {
		k.T.Errorf("%d messages wait at %s, want %d", got, at, want)
	}
}

func (k *talk) refused(err error, code dossier.RuleCode) {
	k.T.Helper()
	if !ot.Forbidden(err, code) || strings.ContainsAny(err.Error(), "⟦%") {
		k.T.Errorf("got %v, want the rule %s", err, code)
	}
}

func (k *talk) state() dossier.State {
	_, s, err := k.Offices[root].Ledger.ChainHere(k.rows[root])
	ot.Must(k.T, err)
	return s
}
