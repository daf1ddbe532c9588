package filing

import (
	"cmp"
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/casework/vouched"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/store"
	"motcua/node/view"
)

const (
	topicOpen  = "filing/open"
	topicClaim = "filing/claim"
)

// Proof opens a draft, or what was filed without an account. The code is the submission code: that of a dossier can
// be guessed.
type Proof struct {
	Code  string `cbor:"1,keyasint"`
	Phone string `cbor:"2,keyasint"`
}

// Opened is what a proof leads to.
type Opened struct {
	Office string            `cbor:"-"`
	Who    dossier.Applicant `cbor:"1,keyasint"`           // zero for a dossier that is in an account
	Draft  string            `cbor:"2,keyasint,omitempty"` // its id; "" once it is handed in
	// Reached tells that the office can send Who a code. So a portal that cannot is no way around one.
	Reached bool `cbor:"3,keyasint,omitempty"`
}

var errNoFit = directory.Errorf("open", directory.Denied, "nothing fits this code and telephone number")

// Open finds the draft or dossier of a proof, at any office. Hint is one to ask first, "" for none. The error's code
// is Denied where nothing fits, Exhausted after too many tries, NoLeader where an office is out of reach.
func (g *Guests) Open(ctx context.Context, p Proof, hint string) (Opened, error) {
	var unreached error
	for _, offices := range []func() []string{
		func() []string { return []string{cmp.Or(hint, string(g.Code))} },
		func() (out []string) {
			tr, err := g.Portal.Track(ctx, p.Code, p.Phone[max(0, len(p.Phone)-4):])
			if directory.CodeOf(err) == directory.NoLeader {
				unreached = err
			} else if err == nil {
				out = []string{string(tr.Office.Code)}
			}
			return out
		},
		func() []string { return append(g.Pointers.where(ctx, p.Code), string(g.Code)) },
	} {
		for _, office := range offices() {
			found, err := ask(ctx, g.Asker, office, topicOpen, p, g.open)
			switch found.Office = office; directory.CodeOf(err) {
			case directory.NotFound:
			case directory.NoLeader:
				unreached = err
			case "":
				return g.confirmed(ctx, p, found), nil
			default:
				return found, err
			}
		}
	}
	return Opened{}, cmp.Or[error](unreached, errNoFit)
}

// confirmed asks the office that answers for a dossier of which this portal has a copy: an account may have claimed
// it elsewhere. Without an answer, the copy holds.
func (g *Guests) confirmed(ctx context.Context, p Proof, found Opened) Opened {
	row, err := g.Portal.OwnRow("open", g.AsCitizen(found.Who), p.Code)
	if err == nil && row.Root != found.Office {
		if latest, err := ask(ctx, g.Asker, row.Root, topicOpen, p, g.open); err == nil {
			found.Who, found.Reached = latest.Who, found.Reached || latest.Reached
		}
	}
	return found
}

// open judges a proof by what this node holds. Each office has tries of its own.
func (g *Guests) open(ctx context.Context, from string, p Proof) (Opened, error) {
	found, err := g.draftOf(ctx, p.Code)
	if err == nil && found.Draft == "" {
		found.Who, err = g.filerOf(p.Code)
	}
	switch tries := from + " " + p.Code; {
	case err != nil:
		return Opened{}, err
	case !g.guesses.Allow(g.Now(), view.Guessing.Of(tries)):
		return Opened{}, directory.Errorf("open", directory.Exhausted, "the number was wrong too often; wait an hour")
	case p.Phone == "" || p.Phone != found.Who.Phone:
		return Opened{}, errNoFit
	default:
		g.guesses.Undo(g.Now(), view.Guessing.Of(tries))
	}
	if found.Draft == "" && !found.Who.Account.IsGuest() {
		return Opened{}, nil
	}
	vouched.NoteOpened(ctx, found.Draft)
	found.Reached = g.Notifier.SendsCodes(found.Who)
	return found, nil
}

// NeedsCode tells whether a guest must type a one-time code beside the proof. Staff see code and phone of what was
// handed in, and the bearer of a draft's file has those of the draft.
func (g *Guests) NeedsCode(ctx context.Context, found Opened) bool {
	if reached := found.Reached || g.Notifier.SendsCodes(found.Who); !reached || found.Draft == "" {
		return reached
	}
	filed, _, err := g.Portal.MyDossiers(ctx, g.AsCitizen(found.Who))
	return err != nil || len(filed) > 0 || g.hasFiled(found.Who.Identity)
}

// hasFiled tells whether this portal has a dossier that a person has filed as a guest, under whichever id. Their
// drafts show the identity number that is asked for with the one-time code.
func (g *Guests) hasFiled(identity string) (filed bool) {
	const latest = 50
	err := g.Store.View(func(t *store.Tx) error {
		own, errOwn := ledger.RowsOf(t, identity, latest)
		forOthers, err := ledger.RowsFiledBy(t, identity, latest)
		filed = slices.ContainsFunc(append(own, forOthers...), func(r store.Row) bool {
			return directory.AccountID(r.Account).IsGuest()
		})
		return cmp.Or(errOwn, err)
	})
	return filed || err != nil
}

func (g *Guests) draftOf(ctx context.Context, code string) (found Opened, err error) {
	var kept store.Draft
	var d ledger.Draft
	err = g.Store.View(func(t *store.Tx) error {
		id, ok, err := ledger.DraftCodes.Get(t, code)
		if !ok {
			return err
		}
		if kept, err = t.Drafts().Get(id); err == nil {
			d, _, err = ledger.GetDraft(t, owner(directory.AccountID(kept.Account)), id)
		}
		return ledger.UnlessNotFound(err)
	})
	switch {
	case err != nil || d.Code != code:
		return found, err
	case d.Person != nil:
		d.Person.Account = directory.AccountID(kept.Account)
		return Opened{Who: *d.Person, Draft: kept.ID}, nil
	}
	a, err := g.Accounts.Account(ctx, directory.AccountID(kept.Account))
	return Opened{Who: premises.Details(a), Draft: kept.ID}, err
}

// filerOf is who handed a submission in, with the account that it is in today.
func (g *Guests) filerOf(code string) (dossier.Applicant, error) {
	row, err := g.Ledger.RowByCode("open", code, func(r store.Row) bool {
		return r.Alias == code && r.Kind != store.RowChild
	})
	if err != nil {
		return dossier.Applicant{}, err
	}
	s, err := g.Portal.OwnSheet(row)
	who := s.Applicant
	if s.Filer != nil {
		who = s.Filer.Person
	} else if s.ChangedFrom != "" && s.Intake != nil && s.Intake.Filer.Name != "" {
		who = s.Intake.Filer
	}
	who.Account = directory.AccountID(row.Account)
	return who, err
}

type claim struct {
	Code    string              `cbor:"1,keyasint"`
	Guest   directory.AccountID `cbor:"2,keyasint"`
	Account directory.AccountID `cbor:"3,keyasint"`
}

// About names the guest, whose dossier it still is.
func (q claim) About() vouched.Subject { return vouched.Account(q.Guest, nil) }

var errOthers = directory.Errorf("claim", directory.Conflict, "the account has another identity number")

// Claim puts a guest's dossiers, and the drafts here, into an account with the same identity number; the error's code
// is Conflict for another. What an office out of reach holds stays the guest's, and can be claimed later.
func (g *Guests) Claim(ctx context.Context, guest, into premises.Citizen) error {
	return g.ClaimVisit(ctx, Visit{Citizen: guest}, into)
}

// ClaimOpened is Claim for the one draft or dossier that a proof opens.
func (g *Guests) ClaimOpened(ctx context.Context, p Proof, found Opened, into premises.Citizen) error {
	v := Visit{Citizen: g.AsCitizen(found.Who), opened: []opening{openingOf(p, found)}}
	v.ID = newGuestID()
	return g.ClaimVisit(ctx, v, into)
}

// ClaimVisit is Claim for what a visit has.
func (g *Guests) ClaimVisit(ctx context.Context, v Visit, into premises.Citizen) (err error) {
	if v.Identity != into.Identity {
		return errOthers
	}
	if err := g.PassVisit(ctx, v, into); err != nil {
		return err
	}
	for _, guest := range append(v.Others(), v.Citizen) {
		err = cmp.Or(g.claimDossiers(ctx, v, guest, into), err)
	}
	return err
}

func (g *Guests) claimDossiers(ctx context.Context, v Visit, guest, into premises.Citizen) error {
	all, _, err := g.Portal.MyDossiers(ctx, guest)
	for _, tr := range all {
		q := claim{cmp.Or(tr.Alias, tr.Code), guest.ID, into.ID}
		if !v.HasDossier(guest.ID, q.Code) {
			continue
		}
		if _, failed := ask(ctx, g.Asker, string(tr.Office.Code), topicClaim, q, g.claim); failed != nil {
			err = directory.Errorf("claim", directory.NoLeader, "office %s: %v", tr.Office.Code, failed)
		} else {
			err = cmp.Or(err, g.relist(ctx, guest, q))
		}
	}
	return err
}

// relist moves this portal's copy of a claimed dossier, if it has one, into the list of the account.
func (g *Guests) relist(ctx context.Context, guest premises.Citizen, q claim) error {
	own, err := g.Portal.OwnRow("claim", guest, q.Code)
	if err != nil {
		return nil
	}
	return g.Store.Update(ctx, func(t *store.Tx) error {
		row, err := t.Rows().Get(own.Chain)
		if row.Account = string(q.Account); err != nil {
			return err
		}
		return t.Rows().Put(row)
	})
}

func (g *Guests) claim(ctx context.Context, from string, q claim) (bool, error) {
	row, err := g.Ledger.RowByCode("claim", q.Code, func(r store.Row) bool {
		of := directory.AccountID(r.Account)
		return g.Ledger.AnswersFor(r) && (of == q.Account || of == q.Guest && of.IsGuest())
	})
	if err = cmp.Or(err, admit(g.Asker, from, q.Account)); err != nil || row.Account == string(q.Account) {
		return err == nil, err
	}
	filer, err := g.filerOf(row.Alias)
	a, unknown := g.Accounts.Account(ctx, q.Account)
	if err = cmp.Or(err, unknown); err != nil || a.Identity != filer.Identity {
		return false, cmp.Or[error](err, errOthers)
	}
	h, err := g.Ledger.LoadOpen("claim", row.Chain)
	if err != nil {
		return false, err
	}
	return true, g.Acts.Link(ctx, h, g.System(), dossier.Linked{Account: a.ID, SeenAt: from, Guest: q.Guest})
}
