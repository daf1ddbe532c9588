package attribution

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/incharge"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/replication"
)

// Service sends and takes entries.
type Service struct {
	*env.Env
	Ledger *ledger.Ledger
	Asker  *peer.Asker
	Post   interface {
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
		Commit(context.Context, ledger.Change) (string, error)
	}

	telling sync.Mutex
}

// topic is that of the messages, and of the questions that come before the first.
const topic = "statistics/entry"

type chargeMessage struct {
	Entry  Entry         `cbor:"1,keyasint"`
	Rating *store.Rating `cbor:"2,keyasint,omitempty"`
}

func forAnother(s dossier.State) bool { return s.Code != "" && s.Submission.ForAnother() != "" }

// Begin returns what the acceptance of a dossier must write, nil for nothing.
func Begin(root dossier.State) func(*store.Tx) error {
	if !forAnother(root) {
		return nil
	}
	return func(t *store.Tx) error {
		return entries.Put(t, root.Chain.String(), Entry{Chain: root.Chain, Code: root.Code})
	}
}

// Renew has the entry of a dossier made again, after a change that is no event.
func Renew(t *store.Tx, root digest.Digest, now time.Time) error {
	if e, err := Of(t, root); err != nil || e.Code == "" {
		return err
	}
	return marks.Put(t, root.String(), ledger.Mark{Chain: root, Event: digest.Of([]byte(now.String()))})
}

// Watch follows every event of a dossier that was received for another office.
func (s *Service) Watch() ledger.Watch {
	w := ledger.Watch{Marks: marks, Needs: forAnother, Step: s.tell, Slow: true}
	for e := range action.All() {
		w.After = append(w.After, e.Kind)
	}
	return w
}

// tell makes the entry of a dossier, and sends it if it has changed.
func (s *Service) tell(ctx context.Context, root digest.Digest) (done bool, err error) {
	s.telling.Lock()
	defer s.telling.Unlock()

	var row store.Row
	var before Entry
	var rating store.Rating
	err = s.Store.View(func(t *store.Tx) error {
		var errs [3]error
		row, errs[0] = t.Rows().Get(root)
		before, errs[1] = Of(t, root)
		rating, _, errs[2] = t.RatingOf(root)
		return errors.Join(errs[:]...)
	})
	if err != nil {
		return true, ledger.UnlessNotFound(err)
	}
	if len(row.Figure) == 0 {
		return true, s.takeBack(ctx, row, before)
	}
	tree, err := s.Ledger.ReadTree("count", root)
	if err != nil {
		return false, err
	}

	next := s.measure(tree, row)
	next.Office, done = s.choose(ctx, tree.Root, before, next)
	next.Made, next.Stored = before.Made, before.Stored
	for _, one := range rating.All() {
		next.Rated = one.At
	}
	former := s.mayHaveCounted(tree, before)
	if next.Office == "" && len(former) == 0 || reflect.DeepEqual(next, before) {
		return done, nil
	}

	next.Made = max(s.Now().UnixMilli(), before.Made+1)
	m := chargeMessage{Entry: next}
	if rating.At != 0 {
		m.Rating = &rating
	}

	isFirst := next.Office != before.Office && next.Office != "" && next.Office != s.Code
	if isFirst && !s.handOver(ctx, next) {
		// Only the answer may be lost, so a later entry takes this one back.
		m.Entry.Office = ""
		m.Entry.Made++
		return false, s.send(ctx, m, append(former, next.Office)...)
	}
	return done, s.send(ctx, m, former...)
}

// takeBack ends the counting of a dossier that was received in error.
func (s *Service) takeBack(ctx context.Context, row store.Row, before Entry) error {
	if before.Office == "" || ledger.RowSummary(&row).Phase != status.InError {
		return nil
	}

	next := before
	next.Office = ""
	next.Made = max(s.Now().UnixMilli(), before.Made+1)
	return s.send(ctx, chargeMessage{Entry: next}, before.Office)
}

// handOver gives an office its first entry directly, so that it counts the dossier before this office stops. It
// tells whether that office has answered. After a crash both count, until the next sweep.
func (s *Service) handOver(ctx context.Context, e Entry) bool {
	_, err := peer.Call[bool](ctx, s.Asker, string(e.Office), topic, e)
	return err == nil || !env.OutOfReach(err)
}

// measure makes an entry for the office that is in charge today.
func (s *Service) measure(tree ledger.Tree, row store.Row) Entry {
	root := tree.Root
	named := incharge.Named(root)
	e := Entry{
		Chain: root.Chain, Code: root.Code, Office: directory.OfficeCode(s.Routes.HeirFor(named, root.Submission, "")),
		Figure: row.Figure, Moves: published.MovesOf(tree.Chain, root), Changed: root.Submission.Changed,
		Holder: row.Holder, Bucket: row.Bucket, Due: row.Due,
	}

	// To the office in charge, the dossier is elsewhere while the counter or a third office has it.
	item := e.item()
	var withOwn, withThird bool
	for _, c := range tree.Requests() {
		own := !c.Consults() && !c.TakenBack() && s.Routes.MayHold(c.To, named, root.Code)
		if own {
			e.Parts = append(e.Parts, c.ID)
		}
		if c.At <= item.Due && (!c.Noted || c.NotedAt > item.Due) {
			withOwn = withOwn || own
			withThird = withThird || !own
		}
	}
	item.Marks |= indicator.Elsewhere
	if withOwn && !withThird {
		item.Marks &^= indicator.Elsewhere
	}

	e.Figure = item.Pack()
	return e
}

// choose returns the Office of the next entry. Done is false where the office in charge is to be asked again.
func (s *Service) choose(
	ctx context.Context, root dossier.State, before, next Entry,
) (office directory.OfficeCode, done bool) {
	staysSettled := max(before.item().Settled, next.item().Settled) != indicator.Never
	switch {
	case status.Ending(&root) == status.Continued:
		return "", true // the counter has entered it there, and counts it by that system's list
	case before.Office != "" && staysSettled:
		return before.Office, true // it counts where it ended
	case len(next.Parts) == 0 || !s.hasNode(next.Office):
		return "", true
	case next.Office == before.Office || next.Office == s.Code:
		return next.Office, true
	}

	// After a merger or a restore, only the office in charge may know that it counts the dossier.
	counts, err := peer.Call[bool](ctx, s.Asker, string(next.Office), topic, Entry{Chain: root.Chain})
	switch {
	case err != nil:
		return "", !env.OutOfReach(err)
	case counts || before.Code != "":
		return next.Office, true
	}
	return "", true
}

func (s *Service) hasNode(office directory.OfficeCode) bool {
	p, err := s.Directory.Resolve(replication.Name(office))
	return err == nil && p.Revoked.IsZero()
}

// send stores an entry and sends it in one commit, also to the offices that may have counted the dossier so far.
func (s *Service) send(ctx context.Context, m chargeMessage, former ...directory.OfficeCode) error {
	c := ledger.Change{Extra: func(t *store.Tx) error { return s.put(t, m.Entry) }}
	for _, to := range slices.Compact(append(former, m.Entry.Office)) {
		if to == "" || to == s.Code || !s.hasNode(to) {
			continue
		}
		if err := s.Post.Send(ctx, &c, string(to), topic, m); err != nil {
			return fmt.Errorf("send the statistics of %s to %s: %w", m.Entry.Code, to, err)
		}
	}

	_, err := s.Post.Commit(ctx, c)
	return err
}

// NeedsCopy tells whether a sent message must stay, so that its recipient can have it again after any loss.
// That holds for the latest entry of a dossier, and for an entry that tells an office to stop counting it.
func NeedsCopy(t *store.Tx, sent ledger.SentMessage) (bool, error) {
	if sent.Message.Topic != topic {
		return false, nil
	}

	var m chargeMessage
	if err := cbor.Unmarshal(sent.Message.Body, &m); err != nil {
		return false, fmt.Errorf("read the statistics sent to %s: %w", sent.To, err)
	}
	latest, err := Of(t, m.Entry.Chain)
	if err != nil {
		return false, fmt.Errorf("load the statistics of %s: %w", m.Entry.Code, err)
	}

	stopsCounting := string(m.Entry.Office) != sent.To
	return stopsCounting || m.Entry.Made >= latest.Made, nil
}

// put stores an entry, unless a later one is here.
func (s *Service) put(t *store.Tx, e Entry) error {
	before, err := Of(t, e.Chain)
	if err != nil || before.Made >= e.Made {
		return err
	}

	e.Stored = s.Now().UnixMilli()
	return entries.Put(t, e.Chain.String(), e)
}

// indexEntry lists the dossiers that this office counts.
func (s *Service) indexEntry(_ *store.Tx, _ string, e Entry) ([]lifecycle.Entry, error) {
	if e.Office != s.Code {
		return nil, nil
	}

	all := []lifecycle.Entry{lifecycle.EntryIn(bySettling, e.place(), counted{e.Chain, e.Figure})}
	for _, part := range e.Parts {
		all = append(all, lifecycle.EntryIn(rootOfPart, part.String(), e.Chain))
	}
	return all, nil
}

// serveCounts answers whether this office counts a dossier already. It first takes the entry, if that is whole.
// One that it cannot take yet follows as a message.
func (s *Service) serveCounts(ctx context.Context, from string, asked Entry) (counts bool, err error) {
	if c, err := s.take(ctx, from, chargeMessage{Entry: asked}); err == nil {
		return s.Store.Update(ctx, c.Extra) == nil, nil
	}

	err = s.Store.View(func(t *store.Tx) error {
		e, err := Of(t, asked.Chain)
		counts = e.Office == s.Code
		return err
	})
	return counts, err
}

// take takes an entry from the office that gave the dossier's code, or from its successor.
func (s *Service) take(_ context.Context, from string, m chargeMessage) (ledger.Change, error) {
	e := m.Entry
	code, errCode := dossier.ParseCode(e.Code)
	item, errItem := indicator.Unpack(e.Figure)
	oversized := len(e.Figure) > store.MaxFigure || len(e.Parts) > message.MaxChains
	if err := errors.Join(errCode, errItem); err != nil || item.Asked || oversized {
		return ledger.Change{}, message.Refuse("the statistics of a dossier are malformed", err)
	}
	if !s.Routes.MayHold(from, string(code.Office), e.Code) {
		return ledger.Change{}, fmt.Errorf("office %s is not known to have dossier %s", from, e.Code)
	}

	return ledger.Change{Extra: func(t *store.Tx) error { return s.keep(t, m) }}, nil
}

// keep stores a message. A rating is kept only beside its dossier, with which it is destroyed.
func (s *Service) keep(t *store.Tx, m chargeMessage) error {
	e := m.Entry
	row, missing := t.Rows().Get(e.Chain)
	if row.Code != "" && row.Code != e.Code {
		return nil // the chain is that of another dossier
	}
	if err := s.put(t, e); err != nil || missing != nil {
		return err
	}
	if len(row.Figure) > 0 { // the root has come here in a merger
		return Renew(t, e.Chain, s.Now())
	}
	if m.Rating == nil || m.Rating.Chain != e.Chain {
		return nil
	}

	return t.PutRating(*m.Rating)
}
