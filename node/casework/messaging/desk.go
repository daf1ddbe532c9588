package messaging

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication/job"
)

// ForDesk is the thread of a dossier that [query.Desk.Dossier] has shown to an officer.
func (s *Service) ForDesk(a directory.Account, v query.Dossier) (Thread, error) {
	t := Thread{Root: v.Office, chain: v.Root, recorded: v.Messages}
	if !v.IsChild {
		t.Until = writableUntil(endOf(v.Overview))
	}
	answers := false
	err := s.Store.View(func(tx *store.Tx) error {
		root, err := tx.Rows().Get(v.Root)
		if err != nil {
			return err
		}
		t.code = root.Alias
		if answers = s.holds(root, string(v.Office.Code)) && v.EndedAt.Code == ""; !answers && v.IsChild {
			part, errPart := tx.Rows().Get(v.Chain)
			answers, err = worksOn(tx, part), errPart
		}
		return cmp.Or(err, s.addSent(tx, &t, func(o outgoing) bool { return o.byOfficerOn(root) }))
	})
	switch {
	case !answers:
		t.Closed = label.Refusal(RuleClosed, "messages.not_ours")
	case !dossier.MayWrite(s.actOf(a, v.Procedure)):
		t.Closed = label.Refusal(dossier.RuleRole, "messages.role")
	case v.Applicant.Account == "" && t.Unanswered() == 0:
		t.Closed = label.Refusal(RuleClosed, "messages.no_account")
	default:
		t.Closed = t.closedTo(action.MessageSent, s.Now())
	}
	return t, err
}

func (o outgoing) byOfficerOn(root store.Row) bool {
	return o.Message.Kind != action.MessageReceived && o.Chain == root.Chain
}

// holds tells whether this office writes on the root chain of a row, for which an office answers.
func (s *Service) holds(root store.Row, office string) bool {
	return office == string(s.Code) && !(dossier.Status(root.Status).Ended() && s.HasClosed())
}

// worksOn tells whether a row is of steps that this office has yet to report. A consulted office does not talk to the
// applicant.
func worksOn(t *store.Tx, part store.Row) bool {
	if part.Bucket == "" || dossier.Status(part.Status).Ended() {
		return false
	}
	if part.Step != "" {
		return true
	}
	_, child, err := ledger.ReadChain(t, part.Chain)
	return err == nil && child.Question == ""
}

// Wait is a dossier in which the applicant waits for an answer of this office.
type Wait struct {
	Row   store.Row // of the root chain, or of this office's part
	Since time.Time
	Count int // of messages
}

// Waits lists what an officer may answer, the longest wait first. It reads no root chain, so every page can count it.
func (s *Service) Waits(a directory.Account) (out []Wait, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		all, err := ledger.AllUnanswered(t)
		for _, u := range all {
			w, errWait := s.waitOf(t, u)
			if err = cmp.Or(err, ledger.UnlessGone(errWait)); w.Count > 0 {
				out = append(out, w)
			}
		}
		return ledger.UnlessDamaged(err)
	})
	out = slices.DeleteFunc(out, func(w Wait) bool {
		p, _ := s.Catalogue.Procedure(w.Row.Procedure, w.Row.ProcVersion)
		return !s.Rights.Sees(a, p) || !dossier.MayWrite(s.actOf(a, p))
	})
	sorting.SortStableFunc(out, func(a, b Wait) int { return a.Since.Compare(b.Since) })
	return out, err
}

// waitOf has no Count where this office does not answer, or its answer is on its way to the root.
func (s *Service) waitOf(t *store.Tx, u ledger.Unanswered) (Wait, error) {
	root, err := t.Rows().Get(u.Chain)
	if err != nil {
		return Wait{}, err
	}
	w := Wait{Row: root, Since: env.Millis(u.Since), Count: len(u.Places)}
	if s.holds(root, u.Office) {
		return w, nil
	}
	if root.Code == "" {
		return Wait{}, nil
	}
	parts, err := ledger.RequestsUnder(t, root)
	i := slices.IndexFunc(parts, func(r store.Row) bool { return worksOn(t, r) })
	if err != nil || i < 0 {
		return Wait{}, err
	}
	sent, err := sentAbout(t, root.Alias)
	for _, o := range sent {
		if o.byOfficerOn(root) && o.State != Declined {
			u.Places = slices.DeleteFunc(u.Places, func(place int) bool { return place < o.Message.Seen })
		}
	}
	w.Row, w.Count = parts[i], len(u.Places)
	return w, err
}

// keptFor is how long a node keeps what it holds beside the chains: copies for a cut line, and what became of its
// messages.
const keptFor = 90 * 24 * time.Hour

// Jobs delete that when it is too old.
func (s *Service) Jobs() []job.Job {
	return []job.Job{{Name: "messages/sweep", Do: s.Sweep, Delay: time.Hour, Every: 24 * time.Hour}}
}

// sweptAtOnce bounds one commit.
const sweptAtOnce = 100

// Sweep is that job. It keeps every message that waits for the line or for an answer of this office.
func (s *Service) Sweep(ctx context.Context) error {
	if !s.Clock.MaySweep() {
		return nil
	}
	before := s.Now().Add(-keptFor).UnixMilli()
	var deletions []func(*store.Tx) error
	err := s.Store.View(func(t *store.Tx) error {
		all, err := ledger.AllUnanswered(t)
		for _, u := range all {
			if w, err := s.waitOf(t, u); err == nil && w.Count == 0 && u.Since < before {
				deletions = append(deletions, u.Forget)
			}
		}
		return errors.Join(err,
			expire(t, copies, &deletions, func(c Copy) bool { return c.AsOf < before }),
			expire(t, declined, &deletions, func(at int64) bool { return at < before }),
			expire(t, outbox, &deletions, func(o outgoing) bool {
				return o.State != Waiting && int64(o.Message.At) < before
			}))
	})
	for some := range slices.Chunk(deletions, sweptAtOnce) {
		err = errors.Join(err, s.Store.Update(ctx, func(t *store.Tx) (err error) {
			for _, remove := range some {
				err = cmp.Or(err, remove(t))
			}
			return err
		}))
	}
	return err
}

// expire adds the deletions of the old values of a book. One that has changed meanwhile stays.
func expire[T any](t *store.Tx, b store.Book[T], deletions *[]func(*store.Tx) error, old func(T) bool) error {
	return b.Each(t, "", "", func(name string, v T) (bool, error) {
		if old(v) {
			*deletions = append(*deletions, func(t *store.Tx) error {
				if now, ok, err := b.Get(t, name); !ok || !old(now) {
					return err
				}
				return b.Delete(t, name)
			})
		}
		return true, nil
	})
}
