package consultation

import (
	"cmp"
	"context"
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// lookEvery is how often the node looks for silences.
const lookEvery = 10 * time.Minute

// Lapse stops waiting for a consulted office or an outside body: see [dossier.Lapse].
func (l *Service) Lapse(ctx context.Context, on On, of digest.Digest, reason string) error {
	decide := func(h ledger.Held, a dossier.Act, _ []dossier.Attachment) (dossier.Event, error) {
		return l.lapse(h, a, of, env.Visible(reason))
	}
	return l.do(ctx, on, action.Lapsed, nil, decide)
}

func (l *Service) lapse(h ledger.Held, a dossier.Act, of digest.Digest, reason string) (dossier.Event, error) {
	var received int64
	err := l.Store.View(func(t *store.Tx) error {
		out, sent, err := ledger.LastSent(t, message.KindRequest, of)
		if sent && ledger.Acknowledged(out) {
			received = out.Settled
		}
		return err
	})
	if err != nil {
		return dossier.Event{}, err
	}
	return dossier.Lapse(h.State, h.Plan, a, of, received, reason)
}

// Jobs record silences as consent, and take back stranded requests.
func (l *Service) Jobs() []job.Job {
	return []job.Job{
		{Name: "consultation/silences", Do: l.RecordSilences, Delay: lookEvery, Every: lookEvery, Records: true},
		{Name: "consultation/stranded", Do: l.TakeBackStranded, Delay: lookEvery, Every: time.Hour, Records: true},
	}
}

// RecordSilences records as consent each silence of an office that the law counts so by now. That of an outside body
// is left to an officer: its letter may lie in the building, not typed in yet.
func (l *Service) RecordSilences(ctx context.Context) error {
	rows, failed := l.Store.LiveRows(string(ledger.BucketWork), string(ledger.BucketWait))
	for _, r := range rows {
		p, _ := l.Catalogue.Procedure(r.Procedure, r.ProcVersion)
		if l.Routes.Course(p, directory.DateOf(time.UnixMilli(r.Accepted))).Consult.Silence != "" {
			failed = cmp.Or(failed, ledger.UnlessDamaged(l.recordSilences(ctx, r.Chain)))
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return failed
}

func (l *Service) recordSilences(ctx context.Context, chain digest.Digest) error {
	h, err := l.Ledger.Load("record silence", chain)
	if err != nil {
		return err
	}
	b := &ledger.Batch{Held: h}
	for _, c := range dossier.Pending(h.State) {
		e, err := l.lapse(b.Held, l.System(), c.ID, "")
		if _, refused := errors.AsType[*dossier.Rule](err); refused || !l.isSilent(ctx, c) {
			continue
		}
		if err == nil {
			err = l.Acts.Add(ctx, b, e)
		}
		if err != nil {
			return err
		}
	}
	if len(b.Change.Events) > 0 {
		_, err = l.Post.Commit(ctx, b.Change)
	}
	return err
}

// SilentTopic names the question whether a consulted office has not answered.
const SilentTopic = "liaison/silent"

// isSilent asks the consulted office's node, so that a cut line is never taken for silence. Where that node cannot
// be reached, an officer decides.
func (l *Service) isSilent(ctx context.Context, c dossier.Child) bool {
	to := string(l.Routes.StandsFor(directory.OfficeCode(c.To)))
	silent, err := peer.Call[bool](ctx, l.Asker, to, SilentTopic, c.ID)
	return err == nil && silent
}

// Silent answers SilentTopic: this office has the question, and has given no opinion. Only the offices of a dossier
// know the id of a chain.
func (l *Service) Silent(_ context.Context, _ string, child digest.Digest) (silent bool, err error) {
	err = l.Store.View(func(t *store.Tx) error {
		r, err := t.Rows().Get(child)
		silent = err == nil && r.Kind == store.RowChild && !dossier.Status(r.Status).Ended()
		return ledger.UnlessNotFound(err)
	})
	return silent, err
}
