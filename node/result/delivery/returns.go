package delivery

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/query"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/result/printing"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
)

// The topics of messages and questions.
const (
	WishTopic       = "delivery/wish"
	PacketTopic     = "delivery/packet"
	HandedTopic     = "delivery/handed"
	ReturnedTopic   = "delivery/returned"
	arrivedTopic    = "delivery/arrived"
	downloadedTopic = "delivery/downloaded"
)

// Post commits changes, with their messages to other offices.
type Post interface {
	Commit(context.Context, ledger.Change) (string, error)
	Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
}

// Returns chooses deliveries, and returns the results of this office's own dossiers. Actor, token and errors are as
// with office.Acts.
type Returns struct {
	*env.Env
	Ledger  *ledger.Ledger
	Looks   *ledger.Looks
	Asker   *peer.Asker
	Desks   *account.Proofs // counts the wishes that rest on an identity number; nil counts nothing
	Perform ledger.Performer
	Post    Post
	Acts    interface {
		Add(context.Context, *ledger.Batch, dossier.Event) error
	}
	Portal interface {
		MyDossier(ctx context.Context, c env.Citizen, code string) (query.Dossier, error)
		ReturnsByDownload(context.Context, ledger.Tree, digest.Digest) (bool, error)
		ServeTrack(replication.Name, peer.Question) (peer.Answer, error)
		Track(ctx context.Context, code, lastFour string) (query.Track, error)
	}
	Press interface {
		ForReturn(context.Context, ledger.Tree) ([]printing.File, error)
	}
}

// RuleDelivery refuses a delivery that cannot be made.
const RuleDelivery dossier.RuleCode = "delivery"

// Check refuses a delivery that is malformed, or names a desk to which nothing can be sent.
func Check(here *env.Env, d dossier.Delivery) error {
	if d.Validate() != nil || d.Desk != "" && !here.Routes.Receives(d.Desk) {
		return label.Refusal(RuleDelivery, "delivery.bad")
	}
	return nil
}

// Choose records at the root's desk how the applicant wants the result.
func (rs *Returns) Choose(
	ctx context.Context, actor directory.Account, chain digest.Digest, d dossier.Delivery, token string,
) error {
	return rs.Perform(ctx, actor, action.DeliveryChosen, chain, token,
		func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
			return rs.choosing(b, by, dossier.DeliveryChosen{Delivery: d})
		})
}

func (rs *Returns) choosing(b *ledger.Batch, by dossier.Act, in dossier.DeliveryChosen) (dossier.Event, error) {
	if err := Check(rs.Env, in.Delivery); err != nil {
		return dossier.Event{}, err
	}
	if err := rs.Routes.CheckDelivery(b.State, in.Delivery); err != nil {
		return dossier.Event{}, err
	}
	return dossier.ChooseDelivery(b.State, b.Plan, by, in)
}

// Wish is a choice that was made at a portal or at another desk. The same wish again changes nothing.
type Wish struct {
	Code     string           `cbor:"1,keyasint"`
	Number   string           `cbor:"2,keyasint"` // one of the dossier's [dossier.TrackNumbers], whole
	Delivery dossier.Delivery `cbor:"3,keyasint"`
	By       string           `cbor:"4,keyasint"` // the name of who entered it
	// Owner is the account or guest who wishes it at a portal.
	Owner directory.AccountID `cbor:"500,keyasint,omitempty"`
}

// About leaves the check to [Returns.Grant], which knows the dossier.
func (Wish) About() vouched.Subject { return vouched.Subject{Exempt: true} }

func (w Wish) lastFour() string { return w.Number[max(0, len(w.Number)-4):] }

// Granted answers a Wish.
type Granted struct {
	Chain   digest.Digest  `cbor:"1,keyasint"`
	Ready   bool           `cbor:"2,keyasint,omitempty"` // there is a result
	Refusal directory.Text `cbor:"3,keyasint,omitzero"`
}

// ChooseMine changes the delivery of a citizen's dossier, wherever that is.
func (rs *Returns) ChooseMine(ctx context.Context, c env.Citizen, code string, d dossier.Delivery) error {
	v, err := rs.Portal.MyDossier(ctx, c, code)
	if err != nil {
		return err
	}
	numbers := dossier.TrackNumbers(v.Applicant, v.Filer.Or(v.Intake))
	if len(numbers) == 0 {
		return label.Refusal(RuleDelivery, "delivery.cut")
	}

	w := Wish{Code: code, Number: numbers[0], Delivery: d, By: c.Person().Name, Owner: c.ID}
	if !c.ID.IsGuest() { // the account may have been merged into this one
		w.Owner = cmp.Or(v.Applicant.Account, c.ID)
	}
	_, err = rs.wish(ctx, v.Office.Code, w)
	return err
}

func (rs *Returns) wish(ctx context.Context, root directory.OfficeCode, w Wish) (g Granted, err error) {
	if root != rs.Code && rs.counts(w) {
		rs.Desks.Declare(ctx, directory.ForPapers, w.Number)
	}

	if root == rs.Code {
		g, err = rs.Grant(ctx, string(root), w)
	} else if g, err = peer.Call[Granted](ctx, rs.Asker, string(root), WishTopic, w); err != nil {
		if c := directory.CodeOf(err); c != directory.Denied && c != directory.Exhausted {
			err = label.Refusal(RuleDelivery, "delivery.cut")
		}
	}
	if err == nil && g.Refusal.VI != "" {
		err = &dossier.Rule{Code: RuleDelivery, Message: g.Refusal}
	}
	return g, err
}

// counts tells whether a wish is within an office's quota of documents. Every node can learn an identity number, so
// one alone must not send a result elsewhere unnoticed.
func (rs *Returns) counts(w Wish) bool {
	return rs.Desks != nil && w.Owner == "" && directory.ValidIdentity(w.Number)
}

// admitWish demands the voucher of the dossier's owner, or what a desk's word needs.
func (rs *Returns) admitWish(ctx context.Context, from string, w Wish, h *ledger.Held) error {
	filed := &h.State.Submission
	switch {
	case rs.counts(w) && w.Number != filed.Applicant.Phone:
		return rs.Desks.CheckDeclared(ctx, from, directory.ForPapers, w.Number, nil)
	case w.Owner == "":
		return vouched.DemandOfficer(ctx)
	case !slip.Opens(rs.Ledger, directory.Account{ID: w.Owner}, h.Row):
		return directory.ErrVoucher
	case vouched.Follows(rs.Env, from, h.State.Chain):
		return nil
	}

	p, _ := rs.Catalogue.Procedure(filed.Procedure, filed.ProcVersion)
	maySend := func(m directory.Mandate) bool { return m.Power >= directory.MaySend && m.Covers(p) }
	return vouched.Demand(ctx, vouched.Account(w.Owner, maySend))
}

// Grant records a wish on a dossier of this office.
func (rs *Returns) Grant(ctx context.Context, from string, w Wish) (Granted, error) {
	h, err := rs.proven(from, w)
	if err != nil {
		return Granted{}, err
	}
	if err := rs.admitWish(ctx, from, w, &h); err != nil {
		return Granted{}, err
	}

	g := Granted{Chain: h.State.Chain, Ready: ledger.RowSummary(&h.Row).Phase.ToReturn()}
	g.Ready = g.Ready || !h.Row.Unsigned && slices.ContainsFunc(h.Plan.Parts(h.State), dossier.Part.Waits)
	if here := string(rs.Code); rs.Routes.DeliveryOf(h.State).At(here) == w.Delivery.At(here) && !h.State.Ended() {
		return g, nil
	}
	b := &ledger.Batch{Held: h}
	e, err := rs.choosing(b, rs.System(), dossier.DeliveryChosen{Delivery: w.Delivery, Via: from, By: w.By})
	if why, refused := errors.AsType[*dossier.Rule](err); refused {
		return Granted{Refusal: why.Message}, nil
	}
	if err == nil {
		err = rs.Acts.Add(ctx, b, e)
	}
	if err == nil {
		_, err = rs.Post.Commit(ctx, b.Change)
	}
	return g, err
}

// proven loads the dossier of a wish. Wrong last digits count against the office as they do in tracking.
func (rs *Returns) proven(from string, w Wish) (h ledger.Held, err error) {
	q := peer.Question{Code: w.Code, LastFour: w.lastFour()}
	if _, err := rs.Portal.ServeTrack(replication.Name(from), q); err != nil {
		return h, err
	}
	row, err := rs.Ledger.RowByCode("delivery", w.Code, rs.Ledger.AnswersFor)
	if err != nil {
		return h, err
	}
	h, err = rs.Ledger.LoadOpen("delivery", row.Chain)
	sub := h.State.Submission
	if err == nil && !slices.Contains(dossier.TrackNumbers(sub.Applicant, sub.Handing()), w.Number) {
		err = directory.Errorf("delivery", directory.Denied, "no dossier fits the code and this number")
	}
	return h, err
}

// Handing is how a result leaves a desk.
type Handing struct {
	Method    string
	Collector dossier.Collector // at the root's desk, zero for the applicant in person
	PostItem  string
	Unpaid    string // why it is handed out though the fee is not settled
}

// Return hands out the result of one of this office's dossiers. One that goes by post is followed from there on.
func (rs *Returns) Return(
	ctx context.Context, actor directory.Account, chain digest.Digest, in Handing, token string,
) error {
	in.Unpaid = env.Visible(in.Unpaid)
	return rs.Perform(ctx, actor, action.Returned, chain, token,
		func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
			if _, err := dossier.Return(b.State, b.Plan, by, in.Method, in.Unpaid); err != nil {
				return dossier.Event{}, err
			}
			if err := rs.Routes.CheckDelivery(b.State, dossier.Delivery{Method: in.Method}); err != nil {
				return dossier.Event{}, err
			}
			if err := ledger.CheckReturn(rs.Ledger, chain); err != nil {
				return dossier.Event{}, err
			}
			if err := rs.addCollector(ctx, b, by, in); err != nil {
				return dossier.Event{}, err
			}

			returned, err := dossier.Return(b.State, b.Plan, by, in.Method, in.Unpaid)
			if err != nil || in.Method != dossier.ByPost {
				return returned, err
			}
			if err := rs.Acts.Add(ctx, b, returned); err != nil {
				return dossier.Event{}, err
			}
			return dossier.Record(action.Mailed, b.State, b.Plan, by, in.PostItem)
		})
}

// addCollector records who takes the result, unless that is the applicant in person, whom somebody has checked.
func (rs *Returns) addCollector(ctx context.Context, b *ledger.Batch, by dossier.Act, in Handing) (err error) {
	c := dossier.Collected{Desk: by.Office, Officer: by.Name, At: by.At, PostItem: in.PostItem}
	needsCard := rs.Routes.NeedsCard(b.State) && b.State.Outcome != dossier.Rejected
	if in.Collector != (dossier.Collector{}) {
		if c.Collector, err = in.Collector.Checked(party.Entitled(b.State.Submission)); err != nil {
			return err
		}
	} else if needsCard {
		return label.Refusal(dossier.RuleCollector, "delivery.needs_card")
	}
	if !needsCard && c.Collector.Authority == (dossier.Authority{}) && c.PostItem == "" {
		return nil
	}

	e, err := dossier.Collect(b.State, by, c)
	if err != nil {
		return err
	}
	return rs.Acts.Add(ctx, b, e)
}
