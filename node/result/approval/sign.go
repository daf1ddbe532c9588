package approval

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/result"
	"motcua/node/result/outgoing"
	"motcua/node/signing"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Outcome is what became of a batch.
type Outcome struct {
	Decided []Choice
	Left    []Left
	Done    []Done // those decided, and those that wait for the records clerk
}

// Done is what became of one proposal.
type Done struct {
	Chain  digest.Digest
	How    How
	Number string // of its document, "" for none
}

// How is how far a proposal has come by a signing.
type How string

// The ways. They are stored as the answers to repeats.
const (
	Sealed   How = "sealed"  // decided, and its document bears digital signatures
	Recorded How = "done"    // decided, without a document or without a digital signature
	AtClerk  How = "clerk"   // it waits for the records clerk
	Entered  How = "entered" // approved with the file of a ministry's register

	Sent      How = "sent"  // a memo was issued with digital signatures
	SentPrint How = "print" // a memo was issued, and its original is to be signed by hand
)

func doneOf(chain digest.Digest, answer string) Done {
	how, number, _ := strings.Cut(answer, " ")
	return Done{chain, How(how), number}
}

// Left is a proposal that was not signed, for a reason of its own.
type Left struct {
	Chain digest.Digest
	Why   error
}

// batch is one signing.
type batch struct {
	*Queue
	actor  directory.Account
	by     Signatory
	pin    string
	stamps result.Stamping
	keys   signing.Listing
}

// Sign decides as proposed, in the order of the choices. The caller has asked for the actor's second factor. It ends
// early, with an error that wraps a signer.Refusal, when a key refuses; the outcome has what was done until then.
// For a key that is not at the node, one [signing.Awaited] has the documents of all choices.
// Where the office has a records clerk, a decision with a document waits for [Queue.Issue].
func (q *Queue) Sign(ctx context.Context, actor directory.Account, all []Choice, pin string) (out Outcome, err error) {
	if err := checkBatch(all); err != nil {
		return out, err
	}
	b, err := q.newBatch(ctx, actor, pin)
	if err != nil {
		return out, err
	}
	return q.each(ctx, "sign", actor, all, func(choice Choice, token string) (string, error) {
		c, err := b.chosen(b.actor, b.by, choice)
		if err != nil || !c.Signable() {
			return "", cmp.Or(err, error(ErrChanged))
		}
		return b.sign(ctx, c, token)
	})
}

func checkBatch(all []Choice) error {
	if len(all) == 0 || len(all) > MaxBatch {
		return form.Wrong("", "proposal.need_choice", strconv.Itoa(MaxBatch))
	}
	return nil
}

func (q *Queue) newBatch(ctx context.Context, actor directory.Account, pin string) (*batch, error) {
	b := &batch{Queue: q, actor: actor, pin: pin}
	if b.by = q.signatory(ctx, actor, &b.keys); b.by.Refusal != "" && !b.by.Keyless() {
		return nil, b.by.Refusal
	}
	return b, nil
}

// each does an act once for each choice. It ends early where the next would fail for the same cause.
func (q *Queue) each(
	ctx context.Context, op string, actor directory.Account, all []Choice, do func(Choice, string) (string, error),
) (out Outcome, _ error) {
	var awaited signing.Awaited
	for _, choice := range all {
		token := ledger.ActToken(op, digest.Of([]byte(choice.String()+string(actor.ID))).String())
		answer, err := q.inTurn(ctx, token, func() (string, error) { return do(choice, token) })
		switch {
		case err == nil:
			done := doneOf(choice.Chain, answer)
			if out.Done = append(out.Done, done); done.How != AtClerk {
				out.Decided = append(out.Decided, choice)
			}
		case awaited.Gather(err):
		case signing.Stops(err) || errors.Is(err, errNoPIN) || ctx.Err() != nil:
			return out, err
		default:
			out.Left = append(out.Left, Left{choice.Chain, err})
		}
	}
	return out, awaited.Err()
}

// inTurn does an act once for its token, while nobody else issues a document.
func (q *Queue) inTurn(ctx context.Context, token string, do func() (string, error)) (string, error) {
	unlock, err := q.Drafts.Outgoing.Lock(ctx)
	if err != nil {
		return "", err
	}
	defer unlock()
	return q.Drafts.Ledger.OnlyOnce(token, do)
}

// errNoPIN spares the token one of its few tries.
var errNoPIN = form.Sentinel{Field: "pin", Key: "proposal.need_pin"}

// decision is a case that is about to be decided as proposed.
type decision struct {
	*Case
	signatory directory.Account
	number    outgoing.Number // zero where the register gives none
	file      []byte          // nil for none
	digital   bool            // the file bears signatures
	token     string
}

func (b *batch) sign(ctx context.Context, c *Case, token string) (answer string, err error) {
	d := decision{Case: c, signatory: b.actor, token: token}
	if !c.Proposal.HasDocument() {
		return b.decide(ctx, d)
	}
	if d.digital = !b.by.Keyless(); d.digital && b.pin == "" && b.by.Place == signing.AtNode {
		return "", errNoPIN
	}
	if c.ByClerk() {
		return b.passToClerk(ctx, c, token)
	}
	if err := b.number(ctx, &d, ""); err != nil {
		return "", err
	}
	if b.by.Day != b.Drafts.Today() || !d.number.At.IsZero() && d.number.Day() != b.by.Day {
		return "", ErrChanged // midnight has passed, and perhaps the year
	}
	if d.file, err = b.document(ctx, d); err != nil {
		return "", refusalOf(err)
	}
	return b.decide(ctx, d)
}

// document is the file of a decision that its signatory issues.
func (b *batch) document(ctx context.Context, d decision) ([]byte, error) {
	if d.digital && b.by.Place != signing.AtNode {
		return b.signThenNumber(ctx, d)
	}
	file, err := b.Drafts.PDF(ctx, b.actor, d.numbered(d.numberText()), b.by)
	if err != nil || !d.digital {
		return file, err
	}
	return b.Issuer.Sign(ctx, b.actor, d.signed(), b.draft(d.Case, d.numberText(), file), b.pin)
}

// signThenNumber is for a key that signs while others take numbers. It signs the PDF as it was shown, with its blank,
// and the office's key fills the number in. So a paper that never comes back leaves no gap in the register.
func (b *batch) signThenNumber(ctx context.Context, d decision) ([]byte, error) {
	u, err := b.signAlone(ctx, d.Case)
	if err != nil {
		return nil, err
	}
	u.Dated = true
	at := cmp.Or(d.number.At, b.Drafts.Now())
	return b.Issuer.Seal(ctx, b.actor, d.signed(), b.draft(d.Case, d.numberText(), nil), u, at)
}

// signAlone signs the PDF that the signatory was shown.
func (b *batch) signAlone(ctx context.Context, c *Case) (result.Unsealed, error) {
	file, err := b.Drafts.PDF(ctx, b.actor, c, b.by)
	if err != nil {
		return result.Unsealed{}, err
	}
	return b.Issuer.SignAlone(ctx, b.actor, c.signed(), b.draft(c, c.Proposal.Number, file), b.pin)
}

func (b *batch) draft(c *Case, number string, file []byte) result.Draft {
	return result.Draft{
		Number: number, Title: c.Proposal.DocumentTitle(), Role: b.Drafts.Templates.titled(b.by).Title,
		PDF: file, Stamping: &b.stamps, Keys: &b.keys,
	}
}

// number asks the register for the number of a decision's document. Clerk is who issues it, "" for its signatory.
func (q *Queue) number(ctx context.Context, d *decision, clerk string) (err error) {
	if d.foreign() {
		return nil
	}
	doc := outgoing.DocumentOf(d.Held, d.Proposal.DocumentTitle(), d.Proposal.Number, d.signatory.Name)
	doc.Clerk, doc.Digital = clerk, d.digital
	if d.IsMemo() {
		doc.Recipient = q.Drafts.officeName(d.memo.To)
	}
	if d.replaces != nil {
		doc.Corrects = d.replaces.Ref
	}
	d.number, err = q.Drafts.Outgoing.Number(ctx, doc)
	return err
}

func (d decision) numberText() string { return cmp.Or(d.number.Text(), d.Proposal.Number) }

func (ds *Drafts) addEvents(ctx context.Context, b *ledger.Batch, d decision, in dossier.Decision) error {
	if d.IsMemo() {
		return ds.addMemo(ctx, b, d, in.Results[0])
	}

	e, err := ds.event(d, in)
	if err != nil {
		return err
	}
	return ds.Acts.Add(ctx, b, e)
}

// decide commits a decision with its document and number.
func (q *Queue) decide(ctx context.Context, d decision) (string, error) {
	ds, p, chain := q.Drafts, d.Proposal, d.State.Chain
	in, answer := dossier.Decision{Outcome: p.Outcome, Reason: p.Reason}, string(Recorded)
	switch {
	case d.IsMemo() && d.digital:
		answer = string(Sent)
	case d.IsMemo():
		answer = string(SentPrint)
	case d.digital:
		answer = string(Sealed)
	case p.Source == FromRegister:
		answer = string(Entered)
	}
	if d.file != nil {
		name := result.Draft{Title: p.DocumentTitle(), Number: d.numberText()}.FileName()
		file, err := ds.Templates.seal(ctx, name, d.file)
		if err != nil {
			return "", err
		}
		in.Results, answer = append(in.Results, file), answer+" "+d.numberText()
	}
	acts := &ledger.Batch{Held: d.Held}
	if err := ds.addEvents(ctx, acts, d, in); err != nil {
		return "", err
	}
	// The commit expects the head, the proposal and the number that were checked. If it fails, nobody has seen the
	// signed file, and the number is still free.
	p.Stage, p.Claim, p.Doubts, p.BackFor, p.Number = Outdated, "", nil, "", ""
	acts.Change.Token, acts.Change.Answer = d.token, answer
	acts.Change.Also(func(t *store.Tx) error {
		if d.replaces != nil && d.replaces.laterStep {
			return nil
		}
		return cmp.Or(put(t, chain, p), ticks.Delete(t, tickName(chain, d.signatory)))
	})
	if !d.number.At.IsZero() {
		acts.Change.Also(d.number.Write)
	}
	return ds.Post.Commit(ctx, acts.Change)
}
