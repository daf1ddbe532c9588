package filing

import (
	"context"
	"crypto/rand"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/limit"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/peer"
	"motcua/node/premises"
	"motcua/node/store"
	"motcua/node/view"
)

// Guests are people who file without an account.
type Guests struct {
	*premises.Premises
	Asker    *peer.Asker
	Ledger   *ledger.Ledger
	Pointers *Pointers
	Portal   *view.Portal
	Accounts interface {
		Account(context.Context, directory.AccountID) (directory.Account, error)
	}
	Acts interface {
		Link(context.Context, ledger.Held, dossier.Act, dossier.Linked) error
	}
	Notifier interface{ SendsCodes(dossier.Applicant) bool }

	guesses limit.Limiter
}

// Prepare is called once the fields are set, before any other method.
func (g *Guests) Prepare(topics peer.Topics) {
	topics[topicOpen], topics[topicClaim] = forOffices(g.Premises, g.open), forOffices(g.Premises, g.claim)
}

// VisitLife is how long a browser stays that of a guest. After that, code and phone are asked for.
const VisitLife = 24 * time.Hour

type visit struct {
	Who   dossier.Applicant `cbor:"1,keyasint"`
	Until int64             `cbor:"2,keyasint"` // Unix seconds
}

// visits are kept by the digests of their tokens.
const visits = store.Book[visit]("filing/visits")

func visitName(token string) string { return digest.Of([]byte(token)).String() }

// Enter begins a visit and returns its secret token. A person without an id gets one.
func (g *Guests) Enter(ctx context.Context, who dossier.Applicant) (premises.Citizen, string, error) {
	if who.Account == "" {
		who.Account = directory.AccountID(directory.GuestPrefix + strings.ToLower(rand.Text()))
	}
	if !who.Account.IsGuest() {
		return premises.Citizen{}, "", directory.Errorf("enter", directory.Denied, "an account needs its sign-in")
	}
	token := rand.Text()
	name := visitName(token)
	return g.AsCitizen(who), token, g.Store.Update(ctx, func(t *store.Tx) error {
		// Each visit sweeps a sixteenth of the others.
		if _, err := sweep(t, visits, name[:1], g.isOver); ledger.UnlessDamaged(err) != nil {
			return err
		}
		return visits.Put(t, name, visit{who, g.Now().Add(VisitLife).Unix()})
	})
}

func (g *Guests) isOver(v visit) bool { return v.Until <= g.Now().Unix() }

// Visitor returns the guest of a token, false if the visit is over.
func (g *Guests) Visitor(token string) (premises.Citizen, bool) {
	var v visit
	err := g.Store.View(func(t *store.Tx) (err error) { v, _, err = visits.Get(t, visitName(token)); return err })
	return g.AsCitizen(v.Who), err == nil && !g.isOver(v)
}

// Leave ends a visit.
func (g *Guests) Leave(ctx context.Context, token string) error {
	return g.Store.Update(ctx, func(t *store.Tx) error { return visits.Delete(t, visitName(token)) })
}

// AsCitizen is a guest as drafts and dossiers know their owners.
func (g *Guests) AsCitizen(a dossier.Applicant) premises.Citizen {
	return premises.Citizen{SignedInAt: g.Code, Account: directory.Account{
		ID: a.Account, Kind: directory.KindOf(a.Identity), Name: a.Name, Identity: a.Identity, Phone: a.Phone,
		Email: a.Email, Address: a.Address,
	}}
}

// PassDrafts gives the drafts that a guest has here to another owner. Replies go to an account alone, as their
// dossiers do.
func (g *Guests) PassDrafts(ctx context.Context, guest, to premises.Citizen) error {
	defer g.Pointers.Wake()
	var all []store.Draft
	err := g.Store.View(func(t *store.Tx) (err error) {
		all, err = t.Drafts().Of(string(guest.ID), ledger.MaxDrafts)
		return err
	})
	for i := 0; err == nil && i < len(all); i++ {
		err = g.Store.Update(ctx, func(t *store.Tx) error {
			d, _, err := ledger.GetDraft(t, guest, all[i].ID)
			if err != nil || d.Reply != nil && to.ID.IsGuest() {
				return err
			}
			return ledger.PutDraft(t, to, all[i].ID, d, g.Now())
		})
	}
	return err
}
