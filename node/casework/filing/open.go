package filing

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
)

const (
	topicOpen   = "filing/open"
	topicSecret = "filing/secret"
)

// Proof opens a dossier by either code and the Secret, or a draft by its code and Phone. For a dossier, the Phone only
// has a one-time code sent: staff and neighbours know it.
type Proof struct {
	Code   string `cbor:"1,keyasint"`
	Phone  string `cbor:"2,keyasint"`
	Secret string `cbor:"3,keyasint,omitempty"`
}

// secretQuestion asks another office whether it has given a secret.
type secretQuestion struct {
	Proof
	// SlipFrom is that of the asker's chain, which may be the longer one.
	SlipFrom uint64 `cbor:"500,keyasint,omitempty"`
}

// Opened is what a proof leads to.
type Opened struct {
	Office string            `cbor:"-"`
	Who    dossier.Applicant `cbor:"1,keyasint"`           // has the id of a guest or of a slip's holder
	Draft  string            `cbor:"2,keyasint,omitempty"` // its id; "" once it is handed in
	// Reached tells that the office can send Who a code. So a portal that cannot is no way around one.
	Reached bool `cbor:"3,keyasint,omitempty"`

	Submission string `cbor:"4,keyasint,omitempty"` // the submission code of a dossier
	BySecret   bool   `cbor:"5,keyasint,omitempty"` // the secret of the slip fits
	// Withheld says that code and phone fit, and that Office tells the rest only for a one-time code that it has sent
	// itself: see [Guests.SendCode]. Then only Reached is set.
	Withheld bool `cbor:"500,keyasint,omitempty"`
}

// ErrNeedsSecret says that code and phone fit, but that no one-time code can be sent.
var ErrNeedsSecret = errors.New("the dossier opens only with its secret")

var (
	errManyTries = directory.Errorf("open", directory.Exhausted, "the number was wrong too often; wait an hour")
	errNoFit     = directory.Errorf("open", directory.Denied, "nothing fits this code and telephone number")
)

// Open finds the draft or dossier of a proof, at any office. Hint is one to ask first, "" for none. The error's code
// is Denied where nothing fits, Exhausted after too many tries, NoLeader where an office is out of reach.
func (g *Guests) Open(ctx context.Context, p Proof, hint string) (Opened, error) {
	var unreached error
	asked := map[string]bool{"": true}
	for _, offices := range []func() []string{
		func() []string { return []string{cmp.Or(hint, string(g.Code))} },
		func() []string {
			office, err := g.officeOf(ctx, p)
			if directory.CodeOf(err) == directory.NoLeader {
				unreached = err
			}
			parsed, _ := dossier.ParseCode(p.Code) // a submission code names no office
			return []string{string(office), string(g.Routes.StandsFor(parsed.Office))}
		},
		func() []string { return append(g.Pointers.where(ctx, p.Code), string(g.Code)) },
	} {
		for _, office := range offices() {
			if asked[office] || office != string(g.Code) && !g.hasNode(office) {
				continue
			}
			asked[office] = true

			found, err := ask(ctx, g.Asker, office, topicOpen, p, g.open)
			switch found.Office = office; directory.CodeOf(err) {
			case directory.NotFound:
			case directory.NoLeader:
				unreached = err
			case "":
				return g.confirmed(ctx, p, found)
			default:
				return found, err
			}
		}
	}

	if unreached == nil {
		return Opened{}, errNoFit
	}
	copied, held := g.Portal.Copies.OfGuest(p.Code)
	if !held {
		return Opened{}, unreached
	}
	fits := func() bool { return slip.Fits(copied.Secrets, p.Secret) }
	found, err := g.judge(ctx, string(g.Code), p, Opened{Who: copied.Guest()}, copied.Sheet.Alias, fits)
	found.Office = string(copied.Sheet.Office.Code)
	return found, err
}

func (g *Guests) hasNode(office string) bool {
	_, err := g.Directory.Resolve(replication.Name(office))
	return err == nil
}

// officeOf finds the office that answers for the dossier of a proof, "" for none.
func (g *Guests) officeOf(ctx context.Context, p Proof) (directory.OfficeCode, error) {
	if p.Secret != "" { // its holder may have no telephone
		return g.Portal.OfficeOf(ctx, p.Code)
	}
	tr, err := g.Portal.Track(ctx, p.Code, p.Phone[max(0, len(p.Phone)-4):])
	return tr.Office.Code, err
}

// confirmed asks the office that answers for a dossier of which this portal has a copy: an account may have claimed
// it elsewhere, or its slip may be void. Without an answer, the copy holds.
func (g *Guests) confirmed(ctx context.Context, p Proof, found Opened) (Opened, error) {
	if found.Withheld {
		return found, nil
	}
	row, err := g.Portal.OwnRow("open", g.AsCitizen(found.Who), p.Code)
	if err != nil || row.Root == found.Office {
		return found, nil
	}

	latest, err := ask(ctx, g.Asker, row.Root, topicOpen, p, g.open)
	switch {
	case directory.CodeOf(err) == directory.Denied:
		return Opened{}, err
	case err != nil:
		return found, nil
	case !latest.Withheld:
		found.Who = latest.Who
	case !found.BySecret && (latest.Reached || !g.Notifier.SendsCodes(found.Who)):
		latest.Office = row.Root
		return latest, nil
	}
	found.Reached = found.Reached || latest.Reached
	return found, nil
}

// open answers a portal. Another office's word that a one-time code was typed does not count.
func (g *Guests) open(ctx context.Context, from string, p Proof) (Opened, error) {
	found, err := g.find(ctx, from, p)
	if needsCode := found.Submission != "" && !found.BySecret; needsCode && from != string(g.Code) {
		return Opened{Withheld: true, Reached: g.CheckCode(found) == nil}, err
	}
	return found, err
}

// find judges a proof by what this node holds.
func (g *Guests) find(ctx context.Context, from string, p Proof) (Opened, error) {
	found, err := g.draftOf(ctx, p.Code)
	if err != nil {
		return Opened{}, err
	}
	if found.Draft != "" {
		return g.judge(ctx, from, p, found, p.Code, func() bool { return false })
	}

	who, row, err := g.filerOf(p.Code)
	if err != nil {
		return Opened{}, err
	}

	fits := func() bool { return g.isSecretOf(ctx, row, p.Secret) }
	found, err = g.judge(ctx, from, p, Opened{Who: who}, row.Alias, fits)
	inAccount := row.Account != "" && !directory.AccountID(row.Account).IsGuest()
	if err == nil && inAccount && !found.BySecret { // a one-time code would be a way round the account's sign-in
		return Opened{}, nil
	}
	return found, err
}

// isSecretOf asks the offices that give secrets for a dossier: its own, and the one where it was filed.
func (g *Guests) isSecretOf(ctx context.Context, row store.Row, typed string) bool {
	q := secretQuestion{Proof{Code: row.Alias, Secret: typed}, g.slipFrom(row)}
	if own, _ := slip.Secrets(g.Env, row.Chain, q.SlipFrom); slip.Fits(own, typed) {
		return true
	}

	s, _ := g.Portal.OwnSheet(row) // filerOf has read it
	return slices.ContainsFunc([]string{row.Root, string(s.Portal.Code)}, func(office string) bool {
		if office == string(g.Code) || !g.hasNode(office) {
			return false
		}
		fits, _ := peer.Call[bool](ctx, g.Asker, office, topicSecret, q)
		return fits
	})
}

// slipFrom is 0 for a submission, which has no chain.
func (g *Guests) slipFrom(row store.Row) uint64 {
	_, s, _ := g.Ledger.ChainHere(row.Chain)
	return s.SlipFrom
}

// checkSecret tells another office whether this one has given a secret. Nobody guesses 50 bits, so tries are free.
func (g *Guests) checkSecret(_ context.Context, _ string, q secretQuestion) (bool, error) {
	_, row, err := g.filerOf(q.Code)
	if err != nil {
		return false, err
	}

	own, err := slip.Secrets(g.Env, row.Chain, max(q.SlipFrom, g.slipFrom(row)))
	if err != nil || !slip.Fits(own, q.Secret) {
		return false, cmp.Or[error](err, errNoFit)
	}
	return true, nil
}

// checkPhone compares a telephone number. Each other office has tries of its own: see [query.Guessing].
func (g *Guests) checkPhone(from, submission, typed, right string) error {
	tries := query.Guessing.Of(from + " " + submission)
	switch {
	case typed == "":
		return errNoFit
	case from != string(g.Code) && !g.guesses.Allow(g.Now(), tries):
		return errManyTries
	case typed != right:
		return errNoFit
	}
	g.guesses.Undo(g.Now(), tries)
	return nil
}

// judge compares a proof with the draft or dossier that has its code.
func (g *Guests) judge(
	ctx context.Context, from string, p Proof, found Opened, submission string, secretFits func() bool,
) (Opened, error) {
	found.BySecret = p.Secret != "" && secretFits()
	if !found.BySecret {
		if err := g.checkPhone(from, submission, p.Phone, found.Who.Phone); err != nil {
			return Opened{}, err
		}
	}

	vouched.NoteOpened(ctx, found.Draft)
	if found.Draft == "" {
		found.Submission = submission
	}
	found.Reached = g.Notifier.SendsCodes(found.Who)
	return found, nil
}

// NeedsCode tells whether a guest must type a one-time code beside the proof. Staff see code and phone of what was
// handed in, and the bearer of a draft's file has those of the draft.
func (g *Guests) NeedsCode(ctx context.Context, found Opened) bool {
	if found.Draft == "" {
		return !found.BySecret
	}
	if !found.Reached && !g.Notifier.SendsCodes(found.Who) {
		return false
	}

	filed, _, err := g.Portal.MyDossiers(ctx, g.AsCitizen(found.Who))
	return err != nil || len(filed) > 0 || g.hasFiled(found.Who.Identity)
}

// CheckCode returns [ErrNeedsSecret] if no office can send the one-time code that a dossier needs.
func (g *Guests) CheckCode(found Opened) error {
	reached := found.Reached
	if !found.Withheld {
		reached = (reached || g.Notifier.SendsCodes(found.Who)) && slip.TakesCode(found.Who)
	}

	if found.Draft == "" && !reached {
		return ErrNeedsSecret
	}
	return nil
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
	return Opened{Who: env.Details(a), Draft: kept.ID}, err
}

// filerOf is who opens the dossier of either code, with the id of today's slip, and its row.
func (g *Guests) filerOf(code string) (who dossier.Applicant, _ store.Row, _ error) {
	row, err := g.Ledger.RowByCode("open", code, func(r store.Row) bool { return r.Kind != store.RowChild })
	if err != nil {
		return who, row, err
	}

	s, err := g.Portal.OwnSheet(row)
	who = slip.Opener(&s)
	who.Account = slip.HolderOf(g.Ledger, row)
	return who, row, err
}
