package messaging

import (
	"cmp"
	"context"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/account"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/node/store/quota"
)

// Service is the messages of one office. It is safe for concurrent use.
type Service struct {
	*env.Env
	Ledger *ledger.Ledger
	Acts   interface {
		Add(context.Context, *ledger.Batch, dossier.Event) error
	}
	Post interface {
		Commit(context.Context, ledger.Change) (string, error)
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
	}
	Accounts *account.Accounts
	Rights   *account.Rights
	Asker    *peer.Asker
	Guard    *vouched.Guard
	Quota    *quota.Quota
	Desk     *query.Desk
	Portal   *query.Portal
}

// Draft is what somebody wants to send.
type Draft struct {
	Text string
	// Files gives one file after the other, and then nil. It is called only once the text is found good. It may be nil.
	Files func() (*blob.Upload, error)
	// Seen is [Thread.Seen] of the thread that an officer has read.
	Seen  int
	Token string // the same token has no second effect
}

// Ask sends an applicant's message. What its writer can mend is a *[dossier.Rule], or an error of package blob.
func (s *Service) Ask(ctx context.Context, c env.Citizen, code string, d Draft) error {
	return s.once(d, func(d Draft) error {
		v, err := s.Portal.MyDossier(ctx, c, code)
		if err != nil {
			return err
		}
		t, err := s.ForApplicant(c, v)
		if err != nil {
			return err
		}
		m := dossier.Message{Kind: action.MessageReceived, Account: c.ID, Name: cmp.Or(c.Agent.Signature(), c.Name)}
		return s.write(ctx, t, m, d, s.System())
	})
}

// Answer sends an officer's message, from a root chain or from this office's part. Errors are as with Ask.
func (s *Service) Answer(ctx context.Context, a directory.Account, chain digest.Digest, d Draft) error {
	return s.once(d, func(d Draft) error { return s.answer(ctx, a, chain, action.MessageSent, d) })
}

// Settle marks that the applicant's messages which an officer has seen need no answer.
func (s *Service) Settle(ctx context.Context, a directory.Account, chain digest.Digest, seen int, token string) error {
	return s.once(Draft{Seen: seen, Token: token}, func(d Draft) error {
		return s.answer(ctx, a, chain, action.MessageSettled, d)
	})
}

func (s *Service) once(d Draft, do func(Draft) error) error {
	d.Token = ledger.ActToken("message", d.Token)
	_, err := s.Ledger.OnlyOnce(d.Token, func() (string, error) { return "", do(d) })
	return err
}

func (s *Service) answer(ctx context.Context, a directory.Account, chain digest.Digest, k action.Kind, d Draft) error {
	v, err := s.Desk.Dossier(ctx, a, chain)
	if err != nil {
		return err
	}
	t, err := s.ForDesk(a, v)
	if err != nil {
		return err
	}
	seen := min(max(d.Seen, 0), t.Seen())
	if open := overview.Unanswered(t.all()); k == action.MessageSettled && (len(open) == 0 || open[0] >= seen) {
		return nil // a colleague was faster
	}
	return s.write(ctx, t, dossier.Message{Kind: k, Name: a.Name, Seen: uint16(seen)}, d, s.actOf(a, v.Procedure))
}

func (s *Service) actOf(a directory.Account, p directory.Procedure) dossier.Act {
	return s.Rights.ActOn(a, account.WorksFor(action.MessageSent, dossier.Plan{Procedure: p}, dossier.State{})...)
}

// write completes a message, signs it, and records or sends it.
func (s *Service) write(ctx context.Context, t Thread, m dossier.Message, d Draft, by dossier.Act) (err error) {
	m.Version, m.Code, m.Chain, m.Office = 1, t.code, t.chain, string(s.Code)
	m.Text, m.At, m.After = input.Text(d.Text), s.Now().UnixMilli(), t.lastFrom(s.Code, s.Now())
	if why := cmp.Or(t.Closed, t.against(m)); why != nil {
		return why
	}
	if m.Kind == action.MessageReceived {
		if m.Proof, err = s.Guard.ProveDeed(ctx, deedOf(m), string(t.Root.Code)); err != nil {
			return label.Refusal(RuleClosed, "local.refused")
		}
	}
	if m.Files, err = s.seal(ctx, d.Files); err != nil {
		return err
	}
	if why := t.against(m); why != nil {
		return why
	}
	if err := s.Clock.Vouch(env.Millis(m.At)); err != nil {
		return err
	}
	signed, err := dossier.SignMessage(s.Key(), m)
	if err != nil {
		return err
	}
	if t.Root.Code == s.Code {
		return s.recordOwn(ctx, signed, m, by, d.Token)
	}
	return s.send(ctx, string(t.Root.Code), signed, m, d.Token)
}

func deedOf(m dossier.Message) vouched.Deed {
	return vouched.Deed{Account: m.Account, Portal: m.Office, Chain: m.Chain, At: m.At}
}

// seal stores the files of a draft. A sweep removes them if no message comes to name them.
func (s *Service) seal(ctx context.Context, next func() (*blob.Upload, error)) (out []dossier.Attachment, _ error) {
	for next != nil {
		u, err := next()
		if err != nil || u == nil {
			return out, err
		}
		if len(out) == MaxFiles {
			return nil, label.Refusal(RuleFiles, "messages.file_bounds", MaxFiles, MaxFile>>20)
		}
		f, err := s.Blobs.PutPaper(ctx, u.Body, MaxFile)
		if err != nil {
			return nil, err
		}
		f.Name = env.FileName(u.Name, f.MediaType)
		out = append(out, f)
	}
	return nil, nil
}

// attempts bounds how often a message is recorded anew, because somebody has acted on the dossier at the same moment.
const attempts = 5

// recordOwn records a message that was written at the office that answers for its dossier.
func (s *Service) recordOwn(
	ctx context.Context, signed signed.Record, m dossier.Message, by dossier.Act, token string,
) (err error) {
	for range attempts {
		h, errLoad := s.load(m)
		if errLoad != nil {
			return errLoad
		}
		if to := h.State.Answers(); to != string(s.Code) && !h.State.Ended() { // it is being handed over
			return s.send(ctx, to, signed, m, token)
		}
		c, errRecord := s.record(ctx, h, signed, m, by)
		if errRecord != nil {
			return errRecord
		}
		c.Token, c.Answer = token, "done"
		if _, err = s.Post.Commit(ctx, c); directory.CodeOf(err) != directory.Conflict {
			break
		}
	}
	return err
}

// load reads the root chain of a message. That of a submission may be begun by it.
func (s *Service) load(m dossier.Message) (ledger.Held, error) {
	if m.Chain.IsZero() {
		row, err := s.Ledger.RowByCode("message", m.Code, func(r store.Row) bool {
			return r.Kind != store.RowChild && r.Account == string(m.Account)
		})
		if err != nil {
			return ledger.Held{}, err
		}
		m.Chain = row.Chain
	}
	return s.Ledger.LoadOpen("message", m.Chain)
}

// record is the event of a message with all that follows from it, or the rule that declines it.
func (s *Service) record(
	ctx context.Context, h ledger.Held, signed signed.Record, m dossier.Message, by dossier.Act,
) (ledger.Change, error) {
	if h.State.HasMessage(signed.ID()) {
		return ledger.Change{}, nil
	}
	if why := s.declines(h.State, m); why != nil {
		return ledger.Change{}, why
	}
	e, err := dossier.RecordMessage(h.State, by, signed)
	if err != nil {
		return ledger.Change{}, err
	}
	b := &ledger.Batch{Held: h}
	if err := s.Acts.Add(ctx, b, e); err != nil {
		return ledger.Change{}, err
	}
	err = s.tellPortals(ctx, &b.Change, b.State)
	return b.Change, err
}

// declines is why the root takes a message neither now nor later; nil if it may.
func (s *Service) declines(root dossier.State, m dossier.Message) *dossier.Rule {
	if root.Ended() && (!root.Holds(string(s.Code)) || s.HasClosed()) { // nobody writes on this chain any more
		return label.Refusal(RuleClosed, "messages.archived")
	}
	t := Thread{recorded: overview.Messages(root)}
	if root.Ended() {
		t.Until = writableUntil(overview.Millis(root.EndedAt))
	}
	if m.Kind == action.MessageSettled { // two desks may have marked the same message
		return nil
	}
	return t.against(m)
}

// Ready answers ReadyTopic, without which a node of release 0.7 sends no message.
func (s *Service) Ready(context.Context, string, bool) (bool, error) { return true, nil }
