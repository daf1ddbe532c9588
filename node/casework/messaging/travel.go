package messaging

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/node/store/quota"
	"motcua/replication"
)

// The topics between offices.
const (
	MessageTopic = "messaging/message" // a signed message, to the office that answers for the dossier
	ReceiptTopic = "messaging/receipt" // Receipt, back to the office that signed it
	ThreadTopic  = "messaging/thread"  // Copy, to the applicant's portals
	ReadyTopic   = "messaging/ready"   // a question
)

// patience is how long a message waits at the root for its dossier, or for the message before it.
const patience = 30 * 24 * time.Hour

// Receipt says what became of a message. Keys are append only.
type Receipt struct {
	Code     string         `cbor:"1,keyasint"` // of the submission
	ID       digest.Digest  `cbor:"2,keyasint"`
	Declined directory.Text `cbor:"3,keyasint,omitzero"` // why it is not recorded
}

// outgoing is a message that this node has sent to another office.
type outgoing struct {
	Message overview.Message    `cbor:"1,keyasint"`
	Order   int                 `cbor:"2,keyasint"` // among those of its code
	Chain   digest.Digest       `cbor:"3,keyasint,omitzero"`
	Account directory.AccountID `cbor:"4,keyasint,omitempty"`
	To      string              `cbor:"5,keyasint"`
	State   State               `cbor:"6,keyasint"`
	Why     directory.Text      `cbor:"7,keyasint,omitzero"`
}

const (
	outbox   store.Book[outgoing] = "messaging/sent"     // by code and ID
	declined store.Book[int64]    = "messaging/declined" // when this office declined it, by ID
)

// sentAbout lists what was sent about the dossiers of a submission's code, oldest first.
func sentAbout(t *store.Tx, code string) ([]outgoing, error) {
	all, err := outbox.List(t, code+"/", math.MaxInt)
	sorting.SortFunc(all, func(a, b outgoing) int { return a.Order - b.Order })
	return all, err
}

// send commits a message with its parcel. The post keeps its files for as long as it may have to pack them again.
func (s *Service) send(ctx context.Context, to string, signed signed.Record, m dossier.Message, token string) error {
	id := signed.ID()
	c := ledger.Change{Token: token, Answer: "done", Extra: func(t *store.Tx) error {
		o := outgoing{Message: overview.MessageOf(id, m), Chain: m.Chain, Account: m.Account, To: to, State: Waiting}
		before, err := sentAbout(t, m.Code)
		if len(before) > 0 {
			o.Order = before[len(before)-1].Order + 1
		}
		return cmp.Or(err, outbox.Put(t, m.Code+"/"+id.String(), o))
	}}
	if err := quota.Parcel(ctx, m.Chain, id, m.Files); err != nil {
		return err
	}
	if err := s.Post.Send(ctx, &c, to, MessageTopic, ledger.ForRoot(m.Chain, signed), m.Files...); err != nil {
		return err
	}
	_, err := s.Post.Commit(ctx, c)
	return err
}

// Take records a message of another node, or tells that node why not.
func (s *Service) Take(ctx context.Context, from string, signed signed.Record) (c ledger.Change, err error) {
	m, err := dossier.VerifyMessage(signed, s.KeyOf)
	if err != nil {
		return c, message.UnlessLater("the message does not verify", err)
	}
	c, err = s.take(ctx, from, signed, m)
	receipt := Receipt{Code: m.Code, ID: signed.ID()}
	why, refused := errors.AsType[*dossier.Rule](err)
	_, noRoom := errors.AsType[*quota.Refusal](err)
	switch {
	case errors.Is(err, errPassedOn):
		return c, nil
	case refused && !noRoom:
		receipt.Declined = why.Message
		c = ledger.Change{Extra: func(t *store.Tx) error {
			return declined.Put(t, receipt.ID.String(), s.Now().UnixMilli())
		}}
	case err != nil:
		return c, err
	}
	err = s.Post.Send(ctx, &c, m.Office, ReceiptTopic, receipt)
	return c, err
}

// errPassedOn says that a message goes on to the office that has taken its dossier over. That one gives the receipt.
var errPassedOn = errors.New("passed on")

// take returns a *dossier.Rule for what is declined. After any other error the parcel comes again.
func (s *Service) take(
	ctx context.Context, from string, signed signed.Record, m dossier.Message,
) (c ledger.Change, err error) {
	patient := s.Now().Sub(env.Millis(m.At)) < patience
	h, err := s.load(m)
	switch {
	case directory.CodeOf(err) == directory.NotFound && !patient:
		return c, label.Refusal(RuleClosed, "messages.no_dossier")
	case err != nil:
		return c, fmt.Errorf("take message: its dossier may be on its way here: %v", err) // no rule declines it
	case from != m.Office && !ledger.Wrote(h.Chain, from) || h.State.IsChild || m.Code != h.State.Submission.Code:
		return c, message.Refuse("the message is of another office or dossier", nil)
	case h.State.HasMessage(signed.ID()):
		return c, nil
	}
	if err := s.checkWriter(ctx, h, m); err != nil {
		return c, err
	}
	if to := h.State.Answers(); to != string(s.Code) && !h.State.Ended() {
		return s.passOn(ctx, h, signed, m)
	}
	if err := s.inTurn(h.State, signed.ID(), m.After, patient); err != nil {
		return c, err
	}
	if why := s.declines(h.State, m); why != nil {
		return c, why
	}
	charges, err := s.storeFiles(ctx, h.State, signed.ID(), m)
	if err != nil {
		return c, err
	}
	c, err = s.record(ctx, h, signed, m, s.System())
	c.Also(charges)
	return c, err
}

func (s *Service) passOn(
	ctx context.Context, h ledger.Held, signed signed.Record, m dossier.Message,
) (c ledger.Change, err error) {
	if !ledger.Wrote(h.Chain, string(s.Code)) {
		return c, errors.New("take message: the dossier has not been taken over here yet")
	}
	if err := ledger.StoreFiles(ctx, m.Files); err != nil {
		return c, err
	}
	err = s.Post.Send(ctx, &c, h.State.Answers(), MessageTopic, ledger.ForRoot(h.State.Chain, signed), m.Files...)
	return c, cmp.Or(err, errPassedOn)
}

// inTurn makes a message wait for the one before it. One that was declined stays so, even if it comes again.
func (s *Service) inTurn(root dossier.State, id, after digest.Digest, patient bool) error {
	return s.Store.View(func(t *store.Tx) error {
		if _, was, err := declined.Get(t, id.String()); err != nil || was {
			return cmp.Or(err, error(label.Refusal(RuleClosed, "messages.declined_before")))
		}
		_, skipped, err := declined.Get(t, after.String())
		if err == nil && patient && !after.IsZero() && !skipped && !root.HasMessage(after) {
			err = errors.New("take message: the one before it is still on its way")
		}
		return err
	})
}

// checkWriter declines a message of somebody else than the applicant, or of an office that has no part.
func (s *Service) checkWriter(ctx context.Context, h ledger.Held, m dossier.Message) error {
	stranger := label.Refusal(RuleClosed, "messages.stranger")
	if m.Kind != action.MessageReceived {
		speaksFor := func(office string) bool { return s.Routes.MayHold(m.Office, office, h.State.Code) }
		asked := func(c dossier.Child) bool { return !c.Consults() && speaksFor(c.To) }
		nested := len(h.State.Children) > 0 && slices.ContainsFunc(h.Plan.Places, speaksFor)
		if nested || slices.ContainsFunc(h.State.Children, asked) || ledger.Wrote(h.Chain, m.Office) {
			return nil
		}
		return stranger
	}
	if is, err := s.isApplicant(ctx, h, m.Account); err != nil || !is {
		return cmp.Or(err, error(stranger))
	}
	if err := s.Guard.CheckDeed(ctx, deedOf(m), m.Proof, h); errors.Is(err, directory.ErrVoucher) {
		return label.Refusal(RuleClosed, "local.refused")
	} else if err != nil {
		return err
	}
	if m.Office != h.State.Submission.Portal && !s.Asker.Admit(replication.Name(m.Office), m.Account) {
		return directory.Errorf("take message", directory.Exhausted,
			"office %s speaks for more than %d people within an hour", m.Office, peer.MaxAskedFor)
	}
	return nil
}

// isApplicant also knows an account that the applicant's was merged into, and a guest who has taken an account since.
func (s *Service) isApplicant(ctx context.Context, h ledger.Held, id directory.AccountID) (bool, error) {
	owner := h.State.Submission.Applicant.Account
	if id == owner || slip.Is(id) && id == slip.Holder(h.Chain, &h.State) {
		return true, nil
	}
	if id.IsGuest() {
		filed, _ := dossier.SubmissionOf(h.Chain[0])
		sub, err := dossier.ReadSubmission(filed)
		return id == sub.Applicant.Account && h.State.SlipFrom == 0, err
	}
	a, err := s.Accounts.Account(ctx, id)
	if directory.CodeOf(err) == directory.NotFound {
		return false, nil
	}
	return err == nil && owner != "" && a.Is(owner), err
}

// storeFiles stores the files of a parcel, so that they can go on to the asked offices. An applicant's are charged.
func (s *Service) storeFiles(
	ctx context.Context, root dossier.State, id digest.Digest, m dossier.Message,
) (charges func(*store.Tx) error, _ error) {
	c := ledger.Change{Chain: root.Chain, Files: m.Files}
	if m.Kind == action.MessageReceived && len(m.Files) > 0 {
		who := root.Submission.Applicant
		if f := root.Submission.Filer; f != nil {
			who = f.Person
		}
		payer := quota.PayerOf(directory.Account{ID: m.Account, Identity: who.Identity, Phone: who.Phone}, "")
		if err := s.Quota.Arrive(ctx, id, payer, &c); err != nil {
			return nil, err
		}
	}
	return c.Extra, ledger.StoreFiles(ctx, m.Files)
}

// TakeReceipt notes what became of a message that this node has sent.
func (s *Service) TakeReceipt(_ context.Context, from string, r Receipt) (ledger.Change, error) {
	if len(r.Declined.VI)+len(r.Declined.EN) > dossier.MaxNote {
		return ledger.Change{}, message.Refuse("the reason is too long", nil)
	}
	name := r.Code + "/" + r.ID.String()
	return ledger.Change{Extra: func(t *store.Tx) error {
		o, known, err := outbox.Get(t, name)
		if !known || o.State != Waiting || !s.Routes.SpeaksFor(from, o.To) {
			return err
		}
		if o.State, o.Why = Recorded, r.Declined; r.Declined.VI != "" {
			o.State = Declined
		}
		return outbox.Put(t, name, o)
	}}, nil
}
