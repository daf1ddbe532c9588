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
	topicClaim  = "filing/claim"
)

// Proof opens a draft, or a dossier that is in no account. A dossier code can be guessed, and staff see both codes of
// what a counter has received. So these need the Secret of the slip, or a one-time code. Under the rule
// DeskVouchers every dossier does.
type Proof struct {
	Code   string `cbor:"1,keyasint"`
	Phone  string `cbor:"2,keyasint"`
	Secret string `cbor:"3,keyasint,omitempty"`
}

// secretQuestion asks another office whether it has given a secret.
type secretQuestion struct {
	Proof
	// SlipFrom is that of the asker's chain, which may be the longer one. Release 0.6 cannot read it, and says no.
	SlipFrom uint64 `cbor:"500,keyasint,omitempty"`
}

// Opened is what a proof leads to.
type Opened struct {
	Office string            `cbor:"-"`
	Who    dossier.Applicant `cbor:"1,keyasint"`           // zero for a dossier that is in an account
	Draft  string            `cbor:"2,keyasint,omitempty"` // its id; "" once it is handed in
	// Reached tells that the office can send Who a code. So a portal that cannot is no way around one.
	Reached bool `cbor:"3,keyasint,omitempty"`

	// Submission is the submission code, where code and phone alone open nothing. A portal of an earlier release
	// cannot read the key, and so opens nothing either.
	Submission string `cbor:"4,keyasint,omitempty"`
	BySecret   bool   `cbor:"5,keyasint,omitempty"` // the secret of the slip fits
	// Withheld says that code and phone fit, and that Office tells the rest only for a one-time code that it has sent
	// itself: see [Guests.SendCode]. Then only Reached is set.
	Withheld bool `cbor:"500,keyasint,omitempty"`
}

// ErrNeedsSecret says that code and phone fit, but that no one-time code can be sent.
var ErrNeedsSecret = errors.New("the dossier opens only with its secret or submission code")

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
	case !found.BySecret && (latest.Reached || found.Submission == "" || !g.Notifier.SendsCodes(found.Who)):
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
	return g.judge(ctx, from, p, Opened{Who: who}, row.Alias, func() bool { return g.isSecretOf(ctx, row, p.Secret) })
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

	owner := found.Who.Account
	if found.Draft == "" && !owner.IsGuest() {
		return Opened{}, nil
	}

	vouched.NoteOpened(ctx, found.Draft)
	ofSlip, _ := slip.CodeOf(owner) // its holder may file others
	codeIsKnown := ofSlip == submission || p.Code != submission
	if codeIsKnown || found.Draft == "" && g.DeskVouchers() {
		found.Submission = submission
	}
	found.Reached = g.Notifier.SendsCodes(found.Who)
	return found, nil
}

// NeedsCode tells whether a guest must type a one-time code beside the proof. Staff see code and phone of what was
// handed in, and the bearer of a draft's file has those of the draft.
func (g *Guests) NeedsCode(ctx context.Context, found Opened) bool {
	if found.Submission != "" || found.Withheld {
		return !found.BySecret
	}
	if reached := found.Reached || g.Notifier.SendsCodes(found.Who); !reached || found.Draft == "" {
		return reached
	}
	filed, _, err := g.Portal.MyDossiers(ctx, g.AsCitizen(found.Who))
	return err != nil || len(filed) > 0 || g.hasFiled(found.Who.Identity)
}

// CheckCode returns [ErrNeedsSecret] if no office can send the one-time code that a dossier needs.
func (g *Guests) CheckCode(found Opened) error {
	if found.Withheld && !found.Reached {
		return ErrNeedsSecret
	}

	reached := found.Reached || g.Notifier.SendsCodes(found.Who)
	if found.Submission != "" && !(reached && slip.TakesCode(found.Who)) {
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

// filerOf is who opens the dossier of either code, with the id that has it today, and its row.
func (g *Guests) filerOf(code string) (who dossier.Applicant, _ store.Row, _ error) {
	row, err := g.Ledger.RowByCode("open", code, func(r store.Row) bool { return r.Kind != store.RowChild })
	if err != nil {
		return who, row, err
	}

	s, err := g.Portal.OwnSheet(row)
	who = slip.Opener(&s)
	who.Account = slip.Owner(g.Ledger, row)
	return who, row, err
}

type claim struct {
	Code    string              `cbor:"1,keyasint"`
	Guest   directory.AccountID `cbor:"2,keyasint"`
	Account directory.AccountID `cbor:"3,keyasint"`
}

// About names the guest, whose dossier it still is.
func (q claim) About() vouched.Subject { return vouched.Account(q.Guest, nil) }

var errOthers = directory.Errorf("claim", directory.Conflict, "the account has another identity number")

// ClaimOpened is Claim for the one draft or dossier that a proof opens.
func (g *Guests) ClaimOpened(ctx context.Context, p Proof, found Opened, into env.Citizen) error {
	v := Visit{Citizen: g.AsCitizen(found.Who), opened: []opening{openingOf(p, found)}}
	v.ID = newGuestID()
	return g.ClaimVisit(ctx, v, into)
}

// ClaimVisit is Claim for what a visit has.
func (g *Guests) ClaimVisit(ctx context.Context, v Visit, into env.Citizen) (err error) {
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

func (g *Guests) claimDossiers(ctx context.Context, v Visit, guest, into env.Citizen) error {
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
func (g *Guests) relist(ctx context.Context, guest env.Citizen, q claim) error {
	own, err := g.Portal.OwnRow("claim", guest, q.Code)
	if err != nil {
		return nil
	}
	return g.Store.Update(ctx, func(t *store.Tx) error {
		return g.Ledger.Relist(t, own.Chain, func(r *store.Row) { r.Account = string(q.Account) })
	})
}

func (g *Guests) claim(ctx context.Context, from string, q claim) (bool, error) {
	row, err := g.Ledger.RowByCode("claim", q.Code, func(r store.Row) bool {
		of := slip.Owner(g.Ledger, r)
		return g.Ledger.AnswersFor(r) && (of == q.Account || of == q.Guest && of.IsGuest())
	})
	if err = cmp.Or(err, admit(g.Asker, from, q.Account)); err != nil || row.Account == string(q.Account) {
		return err == nil, err
	}
	filer, _, err := g.filerOf(row.Alias)
	a, unknown := g.Accounts.Account(vouched.Naming(ctx, g.Env, filer.Name, filer.Identity), q.Account)
	if err = cmp.Or(err, unknown); err != nil || a.Identity != filer.Identity {
		return false, cmp.Or[error](err, errOthers)
	}
	h, err := g.Ledger.LoadOpen("claim", row.Chain)
	if err != nil {
		return false, err
	}
	if slip.Is(q.Guest) && a.Identity != h.State.Submission.Applicant.Identity { // it is the account of who brought it
		return false, errOthers
	}
	return true, g.Acts.Link(ctx, h, g.System(), dossier.Linked{Account: a.ID, SeenAt: from, Guest: q.Guest})
}
