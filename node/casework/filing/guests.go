package filing

import (
	"context"
	"crypto/rand"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/node/store/tombstone/revocation"
	"motcua/replication/ratelimit"
)

// Guests are people who file without an account.
type Guests struct {
	*env.Env
	Asker    *peer.Asker
	Ledger   *ledger.Ledger
	Pointers *Pointers
	Portal   *query.Portal
	Accounts interface {
		Account(context.Context, directory.AccountID) (directory.Account, error)
	}
	Acts interface {
		Link(context.Context, ledger.Held, dossier.Act, dossier.Linked) error
	}
	Notifier interface{ SendsCodes(dossier.Applicant) bool }
	Drafts   interface {
		Load(c env.Citizen, id string) (ledger.Draft, error)
		Submitted(c env.Citizen, id string) (code string, reply, ok bool, err error)
	}
	Revocations *revocation.Register // may be nil

	guesses ratelimit.Limiter
}

// VisitLife is how long a browser stays that of a guest. After that, a [Proof] is asked for.
const VisitLife = 24 * time.Hour

type visit struct {
	Who    dossier.Applicant `cbor:"1,keyasint"`
	Until  int64             `cbor:"2,keyasint"` // Unix seconds
	Opened []opening         `cbor:"3,keyasint,omitempty"`
	ByKey  bool              `cbor:"4,keyasint,omitempty"`
}

// visits are kept by the digests of their tokens.
const visits = store.Book[visit]("filing/visits")

func visitName(token string) string { return digest.Of([]byte(token)).String() }

// Enter begins a visit and returns its secret token. A person without an id gets one.
func (g *Guests) Enter(ctx context.Context, who dossier.Applicant) (env.Citizen, string, error) {
	return g.enter(ctx, who)
}

func (g *Guests) enter(
	ctx context.Context, who dossier.Applicant, opened ...opening,
) (env.Citizen, string, error) {
	if who.Account == "" {
		who.Account = newGuestID()
	}
	if !who.Account.IsGuest() {
		return env.Citizen{}, "", directory.Errorf("enter", directory.Denied, "an account needs its sign-in")
	}

	byKey := len(opened) > 0 && opened[0].Draft == ""
	token := rand.Text()
	name := visitName(token)
	return g.AsCitizen(who), token, g.Store.Update(ctx, func(t *store.Tx) error {
		// Each visit sweeps a sixteenth of the others.
		over := func(v visit) bool { return g.isOver(v) && g.Clock.MaySweep() }
		if _, err := sweep(t, visits, name[:1], over); ledger.UnlessDamaged(err) != nil {
			return err
		}
		return visits.Put(t, name, visit{who, g.Now().Add(VisitLife).Unix(), opened, byKey})
	})
}

func newGuestID() directory.AccountID {
	return directory.AccountID(directory.GuestPrefix + strings.ToLower(rand.Text()))
}

func (g *Guests) isOver(v visit) bool { return v.Until <= g.Now().Unix() }

// Visitor returns the guest of a token, false if the visit is over.
func (g *Guests) Visitor(token string) (env.Citizen, bool) {
	v, ok := g.Visit(token)
	return v.Citizen, ok
}

// Visit returns the visit of a token, false if it is over.
func (g *Guests) Visit(token string) (Visit, bool) {
	v, err := lifecycle.Get(g.Store, visits, visitName(token))
	began := v.Until - int64(VisitLife/time.Second)
	if err != nil || g.isOver(v) || g.Revocations.MayHaveEnded(revocation.Visits, began) {
		return Visit{}, false
	}
	return Visit{g.AsCitizen(v.Who), v.ByKey, token, v.Opened}, true
}

// Leave ends a visit.
func (g *Guests) Leave(ctx context.Context, token string) error {
	_, open := g.Visit(token)
	err := g.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return visits.Delete(t, visitName(token)) })
	if err != nil || !open {
		return err
	}
	return g.Revocations.SignOut(ctx, revocation.Visits)
}

// AsCitizen is a guest as drafts and dossiers know their owners.
func (g *Guests) AsCitizen(a dossier.Applicant) env.Citizen {
	return env.Citizen{SignedInAt: g.Code,
		ID: a.Account, Kind: directory.KindOf(a.Identity), Name: a.Name, Identity: a.Identity, Phone: a.Phone,
		Email: a.Email, Address: a.Address}
}
