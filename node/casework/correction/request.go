package correction

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

// The topics of messages.
const (
	RequestTopic  = "rectify/request"  // Request, to the office that holds the root chain
	DeclinedTopic = "rectify/declined" // Request with Declined, back to the asked office
)

// Request is the correction of an asked office. Keys are append only.
type Request struct {
	Root       digest.Digest     `cbor:"1,keyasint"`
	Child      digest.Digest     `cbor:"2,keyasint"`
	Correction dossier.Rectified `cbor:"3,keyasint"`
	At         int64             `cbor:"4,keyasint"`          // Unix milliseconds
	Declined   directory.Text    `cbor:"5,keyasint,omitzero"` // why the root has not recorded it
	// Askers are the chains between the root and the child, from the top. The root may not have heard of them yet.
	Askers [][]signed.Record `cbor:"6,keyasint,omitempty"`
}

// Waits tells whether the root has yet to answer.
func (r Request) Waits() bool { return r.At != 0 && r.Declined.VI == "" }

func (r Request) recordedIn(root dossier.State) bool {
	return slices.ContainsFunc(root.Corrections, func(c dossier.Correction) bool { return c.From == r.Correction.From })
}

const requests store.Book[Request] = "rectify/requests" // the last one, by child chain

// Open is the last request of a child chain, unless the copy of its root has recorded it. Else it is zero.
func Open(t *store.Tx, child digest.Digest) (Request, error) {
	r, sent, err := requests.Get(t, child.String())
	if err != nil || !sent {
		return Request{}, err
	}
	_, root, err := ledger.ReadChain(t, r.Root)
	if err != nil || r.recordedIn(root) {
		return Request{}, err
	}
	return r, nil
}

// Open is [Open] outside a transaction. The caller has checked who may see the chain.
func (cs *Corrections) Open(child digest.Digest) (r Request, err error) {
	return lifecycle.View(cs.Store, func(t *store.Tx) (Request, error) { return Open(t, child) })
}

// request sends a correction from a child chain to the root. One waits at a time, for the next would build on it.
func (cs *Corrections) request(ctx context.Context, b *ledger.Batch, by dossier.Act, in dossier.Rectified) error {
	r := Request{Root: b.Root.Chain, Child: b.State.Chain, At: by.At}
	to := cs.Routes.AddresseeOf(b.Root, b.Root)
	var err error
	if r.Correction, err = cs.judge(b.Root, in); err != nil {
		return err
	}
	id := digest.Of(fmt.Appendln(nil, "motcua correction v1", r.Child, by.Account, by.At, r.Correction))
	r.Correction.From = dossier.Asker{ID: id, Office: string(cs.Code), Officer: by.Name}
	b.Change.Also(func(t *store.Tx) error {
		if last, err := Open(t, r.Child); err != nil || last.Waits() {
			return cmp.Or(err, error(label.Refusal(RuleWaits, "rectify.one_waits")))
		}
		return requests.Put(t, r.Child.String(), r)
	})
	sent := r
	for s := b.State; s.Asker != r.Root; {
		var chain []dossier.Signed
		if chain, s, err = cs.Ledger.ChainHere(s.Asker); err != nil {
			return err
		}
		sent.Askers = slices.Insert(sent.Askers, 0, ledger.Records(chain))
	}
	return cs.Post.Send(ctx, &b.Change, to, RequestTopic, ledger.ForRoot(sent.Root, sent))
}

// Take records the correction of an asked office, or tells that office why not.
func (cs *Corrections) Take(ctx context.Context, from string, r Request) (c ledger.Change, err error) {
	if err := r.Correction.Validate(); err != nil {
		return c, message.Unreadable(err)
	}
	h, err := cs.Ledger.Load("take correction", r.Root)
	if err != nil {
		return c, err // the dossier may be on its way here
	}
	if err := cs.checkSender(h, from, r); err != nil || r.recordedIn(h.State) {
		return c, err
	}
	if to := h.State.Answers(); to != string(cs.Code) && ledger.Wrote(h.Chain, string(cs.Code)) {
		err := cs.Post.Send(ctx, &c, to, RequestTopic, ledger.ForRoot(r.Root, r))
		return c, err
	}
	b := &ledger.Batch{Held: h}
	why := cs.closed(h.State)
	if why == nil {
		err = cs.record(ctx, b, cs.System(), r.Correction)
		why, _ = errors.AsType[*dossier.Rule](err)
	}
	switch {
	case why == nil:
		return b.Change, err
	case why.Code == dossier.RuleOffice && !h.State.Ended():
		return c, errors.New("the dossier has not been taken over here yet")
	}
	r.Declined, r.Askers = why.Message, nil
	err = cs.Post.Send(ctx, &c, r.Correction.From.Office, DeclinedTopic, ledger.ForPart(r.Root, r))
	return c, err
}

// checkSender lets only an office that was asked for steps correct. A former root office may pass its request on.
func (cs *Corrections) checkSender(h ledger.Held, from string, r Request) error {
	office := r.Correction.From.Office
	if h.State.IsChild || from != office && !ledger.Wrote(h.Chain, from) {
		return message.Refuse("the correction is of another office", nil)
	}
	_, tree, err := cs.Ledger.VerifyBelow(h.State, r.Askers)
	if err != nil {
		return err
	}
	switch asked, _ := tree.Request(r.Child); {
	case asked.To == "":
		return errors.New("the part that corrects is not known here yet") // the root chain may be put back later
	case asked.Consults() || r.Correction.From.Officer == "":
		return message.Refuse("only an officer of an office that was asked for steps corrects a dossier", nil)
	case !cs.Routes.MayHold(office, asked.To, h.State.Code):
		return fmt.Errorf("edition %d does not say that office %s has this dossier", cs.Directory.Number(), office)
	}
	return nil
}

// TakeDeclined notes that the root has not recorded a request of this office, and why.
func (cs *Corrections) TakeDeclined(_ context.Context, from string, m Request) (ledger.Change, error) {
	chain, root, err := cs.Ledger.ChainHere(m.Root)
	switch {
	case err != nil:
		return ledger.Change{}, err
	case m.Declined.VI == "" || len(m.Declined.VI)+len(m.Declined.EN) > dossier.MaxNote,
		!ledger.Wrote(chain, from) && !cs.Routes.MayHold(from, root.Answers(), root.Code):
		return ledger.Change{}, message.Refuse("the answer has no reason, or is of another office", nil)
	}
	return ledger.Change{Extra: func(t *store.Tx) error {
		r, err := Open(t, m.Child)
		if err != nil || !r.Waits() || r.Root != m.Root || r.Correction.From != m.Correction.From {
			return err
		}
		r.Declined = m.Declined
		return errors.Join(requests.Put(t, r.Child.String(), r), ledger.Announce(t, r.Child, ledger.NewsAnswer))
	}}, nil
}
