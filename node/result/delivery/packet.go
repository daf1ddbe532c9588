package delivery

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/node/store/party"
)

// Packet is what a desk needs to hand out the result of another office's dossier. One without an Offer takes the
// earlier ones back.
type Packet struct {
	Chain  digest.Digest        `cbor:"1,keyasint"`
	Length uint64               `cbor:"2,keyasint"` // of the root chain: the longest is the latest
	Offer  Offer                `cbor:"3,keyasint,omitzero"`
	Sheets []dossier.Attachment `cbor:"4,keyasint,omitempty"` // the cover, and the letter of a rejection
}

// Offer is a result that waits to be collected.
type Offer struct {
	Code        string               `cbor:"1,keyasint"`
	Procedure   string               `cbor:"2,keyasint"`
	ProcVersion uint32               `cbor:"3,keyasint"`
	Applicant   string               `cbor:"4,keyasint"`
	Entitled    []dossier.Collector  `cbor:"5,keyasint"`
	Outcome     dossier.Outcome      `cbor:"6,keyasint,omitempty"`
	Results     []dossier.Attachment `cbor:"7,keyasint,omitempty"`
	Unsettled   bool                 `cbor:"8,keyasint,omitempty"`  // the fee is
	Owed        uint64               `cbor:"9,keyasint,omitempty"`  // đồng
	Reopenings  int                  `cbor:"10,keyasint,omitempty"` // after one, the same result is handed out again
	// Parts are the steps whose results these are, while the rest of the dossier goes on.
	Parts   []string         `cbor:"11,keyasint,omitempty"`
	OnPaper []directory.Text `cbor:"12,keyasint,omitempty"` // results that have no file, such as a card
}

// Files are the results, and then the sheets.
func (p Packet) Files() []dossier.Attachment { return slices.Concat(p.Offer.Results, p.Sheets) }

// result names the outcome and the files of an offer.
func (o Offer) result() digest.Digest {
	b := []byte{byte(o.Outcome)}
	for _, f := range o.Results {
		b = append(b, f.Blob[:]...)
	}
	return digest.Of(b)
}

// offerOf is false while there is nothing to collect, as when all results were recalled.
func offerOf(t ledger.Tree) (Offer, bool) {
	s, bill := t.Root, t.Plan.Bill(t.Root)
	o := Offer{
		Code: s.Code, Procedure: s.Procedure, ProcVersion: s.ProcVersion, Applicant: s.Submission.Applicant.Name,
		Entitled: party.Entitled(s.Submission), Outcome: s.Outcome, Results: stillToHand(t),
		Unsettled: !bill.Settled(), Owed: bill.Owed(), Reopenings: s.Reopenings,
	}
	for _, p := range t.Plan.Parts(s) {
		if p.Waits() && len(partsOf(t, p.Step).Results) > 0 {
			o.Parts = append(o.Parts, p.Step)
		} else if p.Waits() {
			o.OnPaper = append(o.OnPaper, p.Name)
		}
	}
	if !t.Summary().Phase.ToReturn() {
		o.Outcome, o.Results = dossier.Approved, partsOf(t, o.Parts...).Results
		return o, len(o.Parts) > 0
	}
	isGranted := func(step string) bool { return step != s.Done }
	if s.Outcome == dossier.Rejected && len(o.OnPaper) == 0 && !slices.ContainsFunc(o.Parts, isGranted) {
		o.Unsettled, o.Owed = false, 0 // a rejection does not wait for its fee
	}
	o.Parts = nil
	if s.Outcome == dossier.Approved && len(t.Issues())+len(o.OnPaper) == 0 && len(s.Referrals) > 0 { // nobody scanned it
		o.OnPaper = []directory.Text{t.Plan.Procedure.Name}
	}
	return o, true
}

// stillToHand are the valid results, without the parts that were handed out early. A part that was ever corrected
// stays: the applicant may hold the older one.
func stillToHand(t ledger.Tree) (out []dossier.Attachment) {
	all := t.Issues()
	for _, is := range all {
		replaced := func(old dossier.Issue) bool { return old.Step == is.Step && !old.Amended.IsZero() }
		if is.Amended.IsZero() && (t.Root.PartsReturned[is.Step] == 0 || slices.ContainsFunc(all, replaced)) {
			out = append(out, is.Files...)
		}
	}
	return out
}

// partsOf has the files of some steps' results that hold and can be handed out early.
func partsOf(t ledger.Tree, steps ...string) Offer {
	o := Offer{Outcome: dossier.Approved}
	for _, is := range t.Issues() {
		waits := is.Amended.IsZero() && t.Root.PartsReturned[is.Step] == 0 && !t.Root.Ended()
		if waits && !is.Unsigned && slices.Contains(steps, is.Step) {
			o.Results = append(o.Results, is.Files...)
		}
	}
	return o
}

// placed is which desk has which offer of a dossier; zero for none.
type placed struct {
	Desk  string        `cbor:"1,keyasint"`
	Offer digest.Digest `cbor:"2,keyasint"`
}

const placements store.Book[placed] = "delivery/placed" // by chain

// Watch follows the dossiers whose result is to be collected at another desk.
func (rs *Returns) Watch() ledger.Watch {
	return ledger.Watch{
		Marks: placeMarks, Step: rs.place,
		After: []action.Kind{action.Accepted, action.DeliveryChosen, action.Reopened, action.SlipRenewed},
		Needs: func(s dossier.State) bool { return s.Code != "" && !s.Ended() && dossier.DeliveryOf(s).Desk != "" },
	}
}

// place sees to it that the chosen desk has the present offer, and no other desk has any.
func (rs *Returns) place(ctx context.Context, chain digest.Digest) (done bool, err error) {
	var was, next placed
	was, err = lifecycle.Get(rs.Store, placements, chain.String())
	if err != nil {
		return false, err
	}
	tree, err := rs.Ledger.ReadTree("delivery", chain)
	if err != nil {
		return false, err
	}
	desk := rs.deskOf(tree.Root)
	if offer, ready := offerOf(tree); ready && desk != "" {
		b, err := cbor.Marshal(offer)
		if err != nil {
			return false, err
		}
		next = placed{desk, digest.Of(b)}
	}
	if next != was {
		err = rs.move(ctx, tree, was, next)
	}
	return desk == "" || tree.Root.Ended(), err
}

// deskOf is the other desk that this office has to send a result to, "" for none.
func (rs *Returns) deskOf(s dossier.State) string {
	if rs.Routes.DeliveryOf(s).Desk == "" || !s.Holds(string(rs.Code)) {
		return ""
	}
	if desk := rs.Routes.StandsFor(directory.OfficeCode(dossier.DeliveryOf(s).Desk)); desk != rs.Code {
		return string(desk)
	}
	return ""
}

func (rs *Returns) move(ctx context.Context, tree ledger.Tree, was, next placed) (err error) {
	p, name := Packet{Chain: tree.Root.Chain, Length: tree.Root.Length}, tree.Root.Chain.String()
	c := ledger.Change{Extra: func(t *store.Tx) error {
		if now, _, err := placements.Get(t, name); err != nil || now != was {
			return errors.Join(err, store.ErrHeadMoved)
		}
		return errors.Join(placements.Put(t, name, next), rs.depositDesk(t, name, next.Desk))
	}}
	if was.Desk != "" && was.Desk != next.Desk && !rs.Routes.IsGone(was.Desk) {
		if err := rs.Post.Send(ctx, &c, was.Desk, PacketTopic, p); err != nil {
			return err
		}
	}
	if next.Desk != "" {
		p.Offer, _ = offerOf(tree)
		if p.Sheets, err = rs.sheets(ctx, tree); err != nil {
			return err
		}
		if err := rs.Post.Send(ctx, &c, next.Desk, PacketTopic, p, p.Files()...); err != nil {
			return err
		}
	}
	_, err = rs.Post.Commit(ctx, c)
	return err
}

func (rs *Returns) sheets(ctx context.Context, tree ledger.Tree) (out []dossier.Attachment, err error) {
	printed, err := rs.Press.ForReturn(ctx, tree)
	for _, f := range printed {
		a, err := rs.Blobs.PutCopy(ctx, bytes.NewReader(f.Bytes), dossier.MaxFile)
		if err != nil {
			return nil, err
		}
		a.Name = f.Name
		out = append(out, a)
	}
	return out, err
}

// Handed tells the root office that a desk has handed its result out.
type Handed struct {
	Chain     digest.Digest     `cbor:"1,keyasint"`
	Result    digest.Digest     `cbor:"2,keyasint"` // names outcome and files
	Collected dossier.Collected `cbor:"3,keyasint"`
	Unpaid    string            `cbor:"4,keyasint,omitempty"`
	Looks     []overview.Look   `cbor:"5,keyasint,omitempty"`
	Parts     []string          `cbor:"6,keyasint,omitempty"` // as in the offer
}

// TakeHanded records what another desk has handed out, and ends the dossier if that is the result which holds.
func (rs *Returns) TakeHanded(ctx context.Context, from string, m Handed) (c ledger.Change, err error) {
	tree, err := rs.Ledger.ReadTree("delivery", m.Chain)
	if err != nil {
		return c, fmt.Errorf("the dossier may still be on its way here: %w", err)
	}
	if tree.Root, err = rs.Ledger.WithKeeper(tree.Root); err != nil {
		return c, err
	}
	chosen, recorded := rs.past(tree, m.Collected)
	if !chosen {
		m.Result = digest.Digest{} // the word of such a desk enters the history at most, and ends nothing
		if chosen, err = rs.wasSentTo(tree, m.Collected.Desk); err != nil {
			return c, err
		}
	}
	switch s := tree.Root; {
	case !chosen || from != m.Collected.Desk && !slices.Contains(s.Former, from):
		return c, message.Refuse("the applicant has not chosen this desk", nil)
	case recorded || s.Ended() && (rs.HasClosed() || !s.Holds(string(rs.Code))):
		return c, nil
	case !s.Holds(string(rs.Code)):
		err = rs.passOn(ctx, &c, tree, HandedTopic, m)
		return c, err
	}
	c, err = rs.record(ctx, tree, m)
	if _, refused := errors.AsType[*dossier.Rule](err); refused {
		return c, message.Refuse("the hand-out is malformed", err)
	}
	c.Also(func(t *store.Tx) error { return rs.Looks.Put(t, m.Chain, m.Looks, m.Collected.Desk) })
	return c, err
}

// passOn sends a message after a dossier that this office has handed over.
func (rs *Returns) passOn(ctx context.Context, c *ledger.Change, tree ledger.Tree, topic string, m any) error {
	if !ledger.Wrote(tree.Chain, string(rs.Code)) {
		return errors.New("the dossier has not been handed over to this office yet")
	}
	return rs.Post.Send(ctx, c, tree.Root.Answers(), topic, ledger.ForRoot(tree.Root.Chain, m))
}

// past tells whether the desk of a hand-out was ever chosen, and whether the chain has that hand-out.
func (rs *Returns) past(tree ledger.Tree, c dossier.Collected) (chosen, recorded bool) {
	var s dossier.State
	for _, e := range tree.Chain {
		s, _ = dossier.Apply(s, e) // the tree has replayed it
		desk := dossier.DeliveryOf(s).Desk
		chosen = chosen || desk != "" && rs.Routes.MayHold(c.Desk, desk, tree.Root.Code)
		if e.Event.Kind == action.Collected {
			b, _ := dossier.BodyOf[dossier.Collected](e.Event)
			recorded = recorded || b == c
		}
	}
	return chosen, recorded
}

func (rs *Returns) record(ctx context.Context, tree ledger.Tree, m Handed) (_ ledger.Change, err error) {
	b := &ledger.Batch{Chain: tree.Chain, State: tree.Root, Root: tree.Root, Plan: tree.Plan}
	add := func(e dossier.Event, fault error) {
		if err = cmp.Or(err, fault); err == nil {
			err = rs.Acts.Add(ctx, b, e)
		}
	}
	add(dossier.Collect(b.State, rs.System(), m.Collected))
	// A packet that left before this office heard of an early hand-out has that part too.
	whole := Offer{Outcome: tree.Root.Outcome, Results: tree.ValidResults()}
	switch offer, ready := offerOf(tree); {
	case len(m.Parts) > 0 && partsOf(tree, m.Parts...).result() == m.Result:
		for _, step := range m.Parts {
			add(dossier.ReturnPartElsewhere(b.State, rs.System(), step, dossier.AtDesk, m.Unpaid))
		}
	case ready && len(m.Parts)+len(offer.Parts) == 0 && (offer.result() == m.Result || whole.result() == m.Result):
		add(dossier.ReturnElsewhere(b.State, b.Plan, rs.System(), dossier.AtDesk, m.Unpaid))
	}
	return b.Change, err
}
