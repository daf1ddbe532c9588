package approval

import (
	"cmp"
	"context"
	"errors"
	"image"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/result"
	"motcua/node/result/outgoing"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// With a records clerk a signature decides nothing yet. The clerk's act commits decision, number and seal together,
// in the signatory's name. A signature holds while proposal and dossier stay as they were signed; else the proposal is
// back in the signatory's queue.

// signature is what a signatory has signed for the records clerk. Keys are append only.
type signature struct {
	Chain     digest.Digest      `cbor:"1,keyasint"`
	Substance digest.Digest      `cbor:"2,keyasint"` // of the case that was signed
	By        Hand               `cbor:"3,keyasint"`
	Title     string             `cbor:"4,keyasint"`          // the signatory's
	Office    string             `cbor:"5,keyasint"`          // its short name in the sign that was signed
	File      dossier.Attachment `cbor:"6,keyasint,omitzero"` // zero where the signatory has no key
	Hand      [2]int             `cbor:"7,keyasint"`          // see result.Unsealed
}

const signatures = store.Book[signature]("proposal/signatures") // by chain

func dropSignature(t *store.Tx, chain digest.Digest) error {
	s, signed, err := signatures.Get(t, chain.String())
	if err != nil || !signed {
		return err
	}
	return errors.Join(swapFile(t, s.File, dossier.Attachment{}), signatures.Delete(t, chain.String()))
}

// whyNotChange keeps specialists from a proposal that is signed.
func (c *Case) whyNotChange() error {
	if c.Proposal.Stage == Signed {
		return form.Wrong("", "clerk.no_change")
	}
	return nil
}

// SignedBy is who has signed a proposal that is [Signed], and whether with a key.
func (c *Case) SignedBy() (by Hand, digital bool) {
	return c.signature.By, !c.signature.File.Blob.IsZero()
}

// ToIssue is the case as a records clerk is shown it.
func (c *Case) ToIssue() Choice {
	s := c.signature
	return Choice{c.State.Chain, digest.Of(slices.Concat(s.Substance[:], s.File.Plain[:], []byte(s.By.Account)))}
}

// passToClerk signs the PDF that the signatory was shown, and leaves it for the records clerk.
func (b *batch) passToClerk(ctx context.Context, c *Case, token string) (string, error) {
	if by := c.signature.By.Account; by != "" && by != b.actor.ID { // one may replace only one's own signature
		return "", form.Wrong("", "clerk.no_change")
	}

	ds, chain := b.Drafts, c.State.Chain
	s := signature{Chain: chain, By: ds.Templates.hand(b.actor), Title: b.by.Title, Office: c.office}
	recordWarnings, err := warnings.Follow(ctx, ds.Ledger, chain, warnings.Sign)
	if err != nil {
		return "", err
	}
	if !b.by.Keyless() {
		u, err := b.signAlone(ctx, c)
		if err == nil {
			s.File, err = ds.Templates.seal(ctx, c.Proposal.DocumentTitle()+".pdf", u.PDF)
		}
		if s.Hand = [2]int{u.Hand.X, u.Hand.Y}; err != nil {
			return "", refusalOf(err)
		}
	}
	stored := *c
	stored.Proposal.Version++ // by put
	s.Substance = stored.substance()
	return ds.Post.Commit(ctx, ledger.Change{Token: token, Answer: string(AtClerk), Extra: func(t *store.Tx) error {
		p := c.Proposal
		p.Doubts, p.Papers, p.Notes = nil, basisOf(c.Held), c.Row.Handling.Notes // the signatory has seen them
		if err := cmp.Or(put(t, chain, p), claimIfNew(t, c)); err != nil {
			return err
		}
		return errors.Join(swapFile(t, dossier.Attachment{}, s.File), signatures.Put(t, chain.String(), s),
			ticks.Delete(t, tickName(chain, b.actor)), recordWarnings(t))
	}})
}

// claimIfNew holds a typed number that no proposal has held yet: a rejection may be signed without one.
func claimIfNew(t *store.Tx, c *Case) error {
	if c.Proposal.Number == "" {
		return outgoing.Release(t, c.State.Chain)
	}
	return c.holdNumber(t, c.Proposal)
}

// Signed lists at most [MaxBatch] cases that wait for the records clerk, the first signed first, and counts them all.
func (q *Queue) Signed(actor directory.Account) (out []*Case, total int, err error) {
	if !q.Drafts.Outgoing.MayIssue(actor) {
		return nil, 0, outgoing.ErrDenied
	}
	var all []signature
	err = q.Drafts.Store.View(func(t *store.Tx) (err error) {
		all, err = signatures.List(t, "", math.MaxInt)
		all = slices.DeleteFunc(all, func(s signature) bool {
			row, errRow := t.Rows().Get(s.Chain) // zero where it is gone
			err = cmp.Or(err, ledger.UnlessGone(errRow))
			return !outgoing.Waits(row)
		})
		return err
	})
	sorting.SortStableFunc(all, func(a, b signature) int { return cmp.Compare(a.By.At, b.By.At) })
	for i := 0; err == nil && i < len(all); i++ {
		if len(out) == MaxBatch {
			return out, len(out) + len(all) - i, nil
		}
		c, errCase := q.SignedCase(actor, all[i].Chain)
		if errCase == nil {
			out = append(out, c)
		} else if !errors.Is(errCase, ErrNotSigned) {
			err = ledger.UnlessDamaged(errCase)
		}
	}
	return out, len(out), err
}

// ErrNotSigned refuses what does not wait for the records clerk, or not as it was shown.
var ErrNotSigned = form.Sentinel{Key: "clerk.not_signed"}

// SignedCase loads a case that waits for the records clerk, who sees those of all fields of work.
func (q *Queue) SignedCase(actor directory.Account, chain digest.Digest) (*Case, error) {
	if !q.Drafts.Outgoing.MayIssue(actor) {
		return nil, outgoing.ErrDenied
	}
	h, err := q.Drafts.Ledger.Load("issue", chain)
	if err != nil {
		return nil, err
	}
	c, err := q.Drafts.caseOf(actor, h)
	if errors.Is(err, ErrNoDecision) || err == nil && c.Proposal.Stage != Signed {
		return nil, ErrNotSigned
	}
	if err == nil {
		c.office, c.clerks = c.signature.Office, true
	}
	return c, err
}

func (q *Queue) chosenToIssue(actor directory.Account, choice Choice) (*Case, error) {
	c, err := q.SignedCase(actor, choice.Chain)
	if err == nil && c.ToIssue() != choice {
		return nil, ErrNotSigned
	}
	return c, err
}

// SignedPDF returns the document of a [Queue.SignedCase] as it was signed, and records the look.
func (q *Queue) SignedPDF(ctx context.Context, actor directory.Account, c *Case) ([]byte, error) {
	ds, s := q.Drafts, c.signature
	if s.File.Blob.IsZero() {
		return ds.PDF(ctx, actor, c, Signatory{Name: s.By.Name, Title: s.Title, Day: ds.Today()})
	}
	return ds.show(ctx, actor, c, s.File)
}

// Return is [Queue.SendBack] for the records clerk. The signature is void then, and no number was taken.
func (q *Queue) Return(ctx context.Context, actor directory.Account, choice Choice, reason, token string) error {
	return q.sendBack(ctx, actor, reason, token, func() (*Case, error) { return q.chosenToIssue(actor, choice) })
}

// Issue numbers, dates and seals what was signed, in the order of the choices, and so decides it. It ends early like
// [Queue.Sign].
func (q *Queue) Issue(ctx context.Context, actor directory.Account, all []Choice) (Outcome, error) {
	if !q.Drafts.Outgoing.MayIssue(actor) {
		return Outcome{}, outgoing.ErrDenied
	}
	if err := checkBatch(all); err != nil {
		return Outcome{}, err
	}
	stamps := new(result.Stamping)
	return q.each(ctx, "issue", actor, all, func(choice Choice, token string) (string, error) {
		c, err := q.chosenToIssue(actor, choice)
		if err != nil {
			return "", err
		}
		d := decision{Case: c, token: token, digital: !c.signature.File.Blob.IsZero()}
		if d.signatory, err = q.signatoryOf(c); err == nil {
			err = q.number(ctx, &d, actor.Name)
		}
		if err != nil {
			return "", err
		}
		if !d.number.Typed {
			d.number.Document.Number = outgoing.Digits(d.number.Place.Number) + c.sign() // the sign that was signed
		}
		if d.file, err = q.issued(ctx, actor, d, stamps); err != nil {
			return "", refusalOf(err)
		}
		return q.decide(ctx, d)
	})
}

// signatoryOf is who has signed a case, if he or she may decide it today.
func (q *Queue) signatoryOf(c *Case) (a directory.Account, err error) {
	by := c.signature.By
	err = q.Drafts.Store.View(func(t *store.Tx) (err error) { a, _, err = t.Accounts().ByID(by.Account); return err })
	if err = ledger.UnlessNotFound(err); err != nil {
		return a, err
	}
	if !hasRole(q.Drafts.Rights, a, c.Plan.Procedure, c.signedAt(), directory.Signatory) {
		return a, form.Wrong("", "clerk.signatory_gone", by.Name)
	}
	theirs, err := q.Drafts.caseOf(a, c.Held)
	if err != nil {
		return a, err
	}
	return a, theirs.WhyNotDecide
}

// issued is the document of a decision with its number and day.
func (q *Queue) issued(
	ctx context.Context, clerk directory.Account, d decision, stamps *result.Stamping,
) ([]byte, error) {
	s := d.signature
	if !d.digital {
		by := Signatory{Name: s.By.Name, Title: s.Title, Day: d.number.Day(), Refusal: signer.ErrNoKey}
		return q.Drafts.PDF(ctx, clerk, d.numbered(d.numberText()), by)
	}
	file, err := q.SignedPDF(ctx, clerk, d.Case)
	if err != nil {
		return nil, err
	}
	draft := result.Draft{Number: d.numberText(), Title: d.Proposal.DocumentTitle(), Stamping: stamps}
	unsealed := result.Unsealed{PDF: file, Signatory: s.By.Name, Hand: image.Pt(s.Hand[0], s.Hand[1])}
	return q.Issuer.Seal(ctx, clerk, d.signed(), draft, unsealed, d.number.At)
}
