package termination

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
)

// Topic is that of a [CallOff].
const Topic = "ending/call-off"

// CallOff asks an office to end its part of a dossier.
type CallOff struct {
	Parent digest.Digest `cbor:"1,keyasint"` // the chain that asked for the part
	Child  digest.Digest `cbor:"2,keyasint"`
	Cause  dossier.Cause `cbor:"3,keyasint"`
	Reason string        `cbor:"4,keyasint,omitempty"`
}

// Watch follows the chains whose stop, decision or end concerns other offices.
func (en *Service) Watch() ledger.Watch {
	return ledger.Watch{
		Marks: stopMarks, Step: en.step,
		After: []action.Kind{
			action.StopAsked, action.Noted, action.Lapsed, action.Stopped, action.Discontinued, action.CalledOff,
			action.Decided, action.Answered, action.Reported, action.SentBack, action.MemoReturned, action.Opined,
			action.Returned, action.Served,
		},
		Needs: func(s dossier.State) bool { return s.Stopping.Waits() || len(dossier.ToCallOff(s)) > 0 },
	}
}

// step tells the offices that have a part, and settles the stop once none has.
func (en *Service) step(ctx context.Context, chain digest.Digest) (done bool, err error) {
	h, err := en.Ledger.Load("stop", chain)
	if err != nil || !h.State.Holds(string(en.Code)) {
		return true, err
	}
	for _, c := range dossier.ToCallOff(h.State) {
		err = errors.Join(err, en.tell(ctx, h, c))
	}
	if _, away := h.State.Open(); err != nil || away || !h.State.Stopping.Waits() {
		return !h.State.Stopping.Waits(), err
	}
	e, err := dossier.SettleStop(h.State, h.Plan, en.System())
	if err != nil {
		return false, err
	}
	b := &ledger.Batch{Held: h}
	if err := en.Acts.Add(ctx, b, e); err != nil {
		return false, err
	}
	if slices.ContainsFunc(h.State.Children, dossier.Child.TakenBack) {
		b.Change.Also(func(t *store.Tx) error { return dropCallOffs(t, h.State) })
	}
	_, err = en.Post.Commit(ctx, b.Change)
	return true, err
}

// dropCallOffs stops sending those for parts that were taken back. They would wait for their parts for ever.
func dropCallOffs(t *store.Tx, s dossier.State) error {
	return ledger.EachMessage(t, "", "", func(_ string, id digest.Digest) (bool, error) {
		sent, err := ledger.MessageOf(t, id)
		if err != nil || sent.Message.Topic != Topic {
			return true, ledger.UnlessDamaged(err)
		}
		var m CallOff
		err = cbor.Unmarshal(sent.Message.Body, &m)
		if part, _ := ledger.ChildOf(s, m.Child); part.TakenBack() {
			err = ledger.StopSending(t, message.KindMessage, id)
		}
		return true, err
	})
}

// opinionUnneeded is what the history says where the asker has finished without an opinion.
const opinionUnneeded = "Cơ quan lấy ý kiến đã xử lý xong nên không cần trả lời nữa."

// tell calls a part off, once.
func (en *Service) tell(ctx context.Context, h ledger.Held, part dossier.Child) error {
	s := h.State
	m := CallOff{Parent: s.Chain, Child: part.ID, Cause: s.Stopping.Cause, Reason: s.Stopping.Reason}
	if s.Ended() {
		m.Cause, m.Reason = s.Cause, s.Reason
	}
	if m.Cause == 0 {
		m.Cause, m.Reason = dossier.Moot, opinionUnneeded
	}
	token := ledger.ActToken("call-off", part.ID.String())
	_, err := en.Ledger.OnlyOnce(token, func() (string, error) {
		c, err := en.send(ctx, part.To, h.Root, m)
		if err != nil {
			return "", err
		}
		c.Token = token
		return en.Post.Commit(ctx, c)
	})
	return err
}

func (en *Service) send(ctx context.Context, to string, root dossier.State, m CallOff) (c ledger.Change, err error) {
	to = en.Routes.AddresseeOfPart(to, root)
	if here := string(en.Code); en.Routes.Addressee(to) == here {
		return en.Take(ctx, here, m)
	}
	err = en.Post.Send(ctx, &c, to, Topic, ledger.ForPart(root.Chain, m))
	return c, err
}

// Take ends this office's part of a dossier. A part for which the stop comes too late stays as it is.
func (en *Service) Take(ctx context.Context, from string, m CallOff) (none ledger.Change, err error) {
	if err := (dossier.Stopped{Cause: m.Cause, Reason: m.Reason}).Validate(); err != nil {
		return none, message.Unreadable(err)
	}
	b, err := en.part(ctx, from, m)
	if errors.Is(err, errHandedOver) {
		return none, nil
	}
	if err != nil {
		return none, err
	}
	if to := b.State.Answers(); to != string(en.Code) && !b.State.Ended() {
		if !ledger.Wrote(b.Chain, string(en.Code)) {
			return none, errOvertook
		}
		return en.send(ctx, to, b.Root, m)
	}
	e, err := dossier.CallOff(b.State, b.Plan, en.System(), m.Cause, m.Reason)
	if _, refused := errors.AsType[*dossier.Rule](err); refused {
		return none, nil
	}
	if err == nil {
		err = en.Acts.Add(ctx, b, e)
	}
	return b.Change, err
}

// errOvertook has a message come again later.
var errOvertook = errors.New("the part that is called off is still on its way here")

// errHandedOver marks the message of an office that has handed its chain over since. Its successor calls the part off.
var errHandedOver = errors.New("the office that calls off has handed the dossier over")

// part loads the chain that a message calls off, and begins it if nobody has.
func (en *Service) part(ctx context.Context, from string, m CallOff) (*ledger.Batch, error) {
	chain, parent, err := en.Ledger.ChainHere(m.Parent)
	asked, known := ledger.ChildOf(parent, m.Child)
	isHolder := en.Routes.MayHold(from, parent.Answers(), parent.Code) || en.Routes.MayHold(from, asked.To, parent.Code)
	switch {
	case err != nil && !errors.Is(err, store.ErrNotFound):
		return nil, err
	case !known:
		return nil, errOvertook
	case !isHolder && ledger.Wrote(chain, from):
		return nil, errHandedOver
	case !isHolder:
		return nil, fmt.Errorf("edition %d does not say that office %s has this dossier", en.Directory.Number(), from)
	}
	b := new(ledger.Batch)
	if b.Held, err = en.Ledger.Load("call off", m.Child); directory.CodeOf(err) != directory.NotFound {
		return b, err
	}
	e, err := dossier.ReceiveToCallOff(parent, m.Child, en.System())
	if err != nil {
		return nil, errOvertook // this office takes over from the one that was asked
	}
	if _, b.Root, err = en.Ledger.ChainHere(dossier.RootOf(parent)); err != nil {
		return nil, err
	}
	if b.Plan, err = en.Routes.PlanOf(b.Root); err != nil {
		return nil, err
	}
	return b, en.Acts.Add(ctx, b, e)
}
