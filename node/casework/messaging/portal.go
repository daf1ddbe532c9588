package messaging

import (
	"cmp"
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

// Copy is the messages of a dossier for a portal, which shows them while the line is cut. Keys are append only.
type Copy struct {
	Chain    digest.Digest       `cbor:"1,keyasint"`
	Code     string              `cbor:"2,keyasint"` // of the submission
	Account  directory.AccountID `cbor:"3,keyasint"`
	Root     string              `cbor:"4,keyasint"`
	AsOf     int64               `cbor:"5,keyasint"` // Unix milliseconds of the root's clock
	Messages []overview.Message  `cbor:"6,keyasint"`
	// Read is the last of the officers' messages that the applicant has opened at this portal. It does not travel.
	Read digest.Digest `cbor:"7,keyasint,omitzero"`
}

const copies store.Book[Copy] = "messaging/threads" // by code and chain

func (c Copy) name() string { return c.Code + "/" + c.Chain.String() }

// lastAnswer is the last message of an officer, and whether the applicant has written after it.
func lastAnswer(all []overview.Message) (last overview.Message, replied bool) {
	for _, m := range all {
		switch m.Kind {
		case action.MessageSent:
			last, replied = m, false
		case action.MessageReceived:
			replied = m.At > last.At
		}
	}
	return last, replied
}

// tellPortals sends the thread to the portal of the submission, to those where the applicant wrote, and to this one.
func (s *Service) tellPortals(ctx context.Context, c *ledger.Change, root dossier.State) error {
	thread := Copy{
		Chain: root.Chain, Code: root.Submission.Code, Account: root.Submission.Applicant.Account, Root: root.Office,
		AsOf: root.At, Messages: overview.Messages(root),
	}
	portals := []string{root.Submission.Portal}
	for _, m := range root.Messages {
		if m.Kind == action.MessageReceived {
			portals = append(portals, m.Office)
		}
	}
	sorting.Sort(portals)
	for _, to := range slices.Compact(portals) {
		if to == string(s.Code) || s.Routes.IsGone(to) {
			continue
		}
		if err := s.Post.Send(ctx, c, to, ThreadTopic, thread); err != nil && directory.CodeOf(err) != directory.NotFound {
			return err
		}
	}
	c.Also(thread.keep)
	return nil
}

// keep stores a copy, unless a later one is here.
func (c Copy) keep(t *store.Tx) error {
	old, _, err := copies.Get(t, c.name())
	if err != nil || old.AsOf > c.AsOf {
		return err
	}
	c.Read = old.Read
	return copies.Put(t, c.name(), c)
}

// TakeThread keeps the copy that the office of a dossier has sent.
func (s *Service) TakeThread(ctx context.Context, from string, c Copy) (ledger.Change, error) {
	if code, ok := dossier.NormalCode(c.Code); !ok || code != c.Code || c.Root != from || c.Chain.IsZero() {
		return ledger.Change{}, message.Refuse("the messages are of another office, or of no dossier", nil)
	}
	if err := custody.ConfirmDossier(ctx, s.Asker, from, c.Code, c.Chain); err != nil {
		return ledger.Change{}, err
	}

	return ledger.Change{Extra: func(t *store.Tx) error {
		row, err := t.Rows().Get(c.Chain)
		if err == nil && !s.Routes.MayHold(from, row.Root, row.Code) {
			return nil
		}
		return cmp.Or(ledger.UnlessNotFound(err), c.keep(t))
	}}, nil
}

// copyFor is this portal's copy of a citizen's thread, zero for none. Chain may be zero. A submission's code is
// whatever its portal said, so a copy counts only if it comes from the dossier's own office.
func (s *Service) copyFor(
	t *store.Tx, c env.Citizen, code string, chain digest.Digest, root directory.OfficeCode,
) (Copy, error) {
	all, err := copies.List(t, code+"/", ledger.MaxShared)
	for _, kept := range all {
		ours := kept.Chain == chain || chain.IsZero() && c.Is(kept.Account)
		if ours && (s.Routes.SpeaksFor(string(root), kept.Root) || s.Routes.SpeaksFor(kept.Root, string(root))) {
			return kept, err
		}
	}
	return Copy{}, err
}

// ForApplicant is the thread of a dossier that [query.Portal.MyDossier] has shown to a citizen.
func (s *Service) ForApplicant(c env.Citizen, v query.Dossier) (Thread, error) {
	t := Thread{Root: v.Office, Until: writableUntil(endOf(v.Overview)), chain: v.Chain, code: v.Alias,
		recorded: v.Messages}
	err := s.Store.View(func(tx *store.Tx) error {
		kept, err := s.copyFor(tx, c, v.Alias, v.Chain, v.Office.Code)
		if t.chain = cmp.Or(t.chain, kept.Chain); !v.Fresh && len(kept.Messages) > len(t.recorded) {
			t.recorded = kept.Messages
		}
		return cmp.Or(err, s.addSent(tx, &t, func(o outgoing) bool {
			return o.Message.Kind == action.MessageReceived && (c.Is(o.Account) || o.Chain == v.Chain && !v.Chain.IsZero())
		}))
	})

	// This portal may still have what was written to or by a person whom a correction has replaced.
	replaced := ownSince(&v)
	t.recorded = slip.HideMessages(t.recorded, replaced)
	t.sent = slices.DeleteFunc(t.sent, func(o outgoing) bool { return o.Message.At < replaced })

	if t.Closed = t.closedTo(action.MessageReceived, s.Now()); c.May(directory.MaySend) != nil {
		t.Closed = label.Refusal("mandate", "messages.mandate")
	}
	return t, err
}

// ownSince is the moment from which the messages of a dossier are surely its applicant's. The centre's copy does not
// say what was corrected, so there any correction counts.
func ownSince(v *query.Dossier) (since overview.Millis) {
	if v.Source != query.FromCentre {
		return slip.ReplacedAt(&v.Overview)
	}

	for _, e := range v.History {
		if e.Kind == action.Rectified {
			since = e.At
		}
	}
	return since
}

// addSent adds those of this node's messages that the thread does not have as recorded, and names the offices.
func (s *Service) addSent(tx *store.Tx, t *Thread, ours func(outgoing) bool) error {
	all, err := sentAbout(tx, t.code)
	t.recorded = slices.Clone(t.recorded)
	for _, o := range all {
		if ours(o) && !slices.ContainsFunc(t.recorded, func(m overview.Message) bool { return m.ID == o.Message.ID }) {
			s.name(&o.Message)
			t.sent = append(t.sent, o)
		}
	}
	for i := range t.recorded {
		s.name(&t.recorded[i])
	}
	return err
}

func (s *Service) name(m *overview.Message) {
	m.Office = s.Ref(string(m.Office.Code), directory.DateOf(m.At.Time()))
	m.Files = query.SafeNames(slices.Clone(m.Files))
}

// MarkRead notes that a citizen has opened a thread at this portal, and keeps it for when the line is cut.
func (s *Service) MarkRead(ctx context.Context, c env.Citizen, t Thread) error {
	last, _ := lastAnswer(t.recorded)
	kept := Copy{Chain: t.chain, Code: t.code, Account: c.ID, Root: string(t.Root.Code)}
	old, err := lifecycle.Get(s.Store, copies, kept.name())
	if err != nil || old.Read == last.ID && len(old.Messages) >= len(t.recorded) || last.ID.IsZero() {
		return err
	}
	return s.Store.Update(ctx, func(tx *store.Tx) error {
		now, known, err := copies.Get(tx, kept.name())
		if !known {
			now = kept
		}
		if now.Read = last.ID; len(now.Messages) < len(t.recorded) {
			now.Messages, now.AsOf = t.recorded, max(now.AsOf, int64(last.At))
		}
		return cmp.Or(err, copies.Put(tx, kept.name(), now))
	})
}

// Unread is the last message of an officer in one of a citizen's dossiers, if the citizen has neither opened it at
// this portal nor written since.
func (s *Service) Unread(c env.Citizen, of query.Track) (last overview.Message, unread bool, err error) {
	code := cmp.Or(of.Alias, of.Code)
	known := overview.Overview{Alias: code, Office: of.Office}
	if row, err := s.Portal.OwnRow("messages", c, code); err == nil {
		known.Chain = row.Chain
	}

	last, unread, err = s.UnreadIn(c, known)
	if err != nil || !unread {
		return last, unread, err
	}

	_, root, _ := s.Ledger.ChainHere(known.Chain) // another office's dossier has no chain here
	known.Corrections, known.Intake = root.Corrections, root.Submission.Intake
	return last, last.At >= slip.ReplacedAt(&known), nil
}

// UnreadIn is [Service.Unread] for a dossier that was read. It also serves a portal that gets no copy of the thread.
func (s *Service) UnreadIn(c env.Citizen, of overview.Overview) (last overview.Message, unread bool, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		kept, err := s.copyFor(t, c, of.Alias, of.Chain, of.Office.Code)
		if len(of.Messages) > len(kept.Messages) {
			kept.Messages = of.Messages
		}
		var replied bool
		last, replied = lastAnswer(slip.HideMessages(kept.Messages, slip.ReplacedAt(&of)))
		unread = !last.ID.IsZero() && last.ID != kept.Read && !replied
		return err
	})
	if unread {
		s.name(&last)
	}
	return last, unread, err
}
