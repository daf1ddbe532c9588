package money

import (
	"context"
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/procedures"
	"motcua/replication/job"
)

// endedPrefix comes before the chain of a [TermsEnded] among the countersignatures, until somebody settles it.
const endedPrefix = "ended/"

func (s Service) jobs() []job.Job {
	if s.Kept == nil {
		return nil
	}
	return []job.Job{{Name: "versions/ended", Do: s.findEndedTerms, Wake: s.Kept.Watch, Every: 24 * time.Hour}}
}

// findEndedTerms compares the dossiers that were accepted offline with the edition in use.
func (s Service) findEndedTerms(ctx context.Context) error {
	offline := map[string]procedures.DayTerms{}
	err := lifecycle.Each(s.Store, procedures.Offline, "",
		func(name string, then procedures.DayTerms) (bool, error) {
			offline[name] = then
			return true, nil
		})

	for name, then := range offline {
		compare := func(t *store.Tx) error { return s.compareTerms(t, name, then) }
		err = errors.Join(err, ledger.UnlessGone(s.Store.Update(ctx, compare)))
	}
	return err
}

// compareTerms makes a matter of a dossier whose terms had ended. One that is younger than the edition waits for the
// next: that may still tell of its day.
func (s Service) compareTerms(t *store.Tx, name string, then procedures.DayTerms) error {
	chain, _ := digest.Parse(name) // the ledger has written it
	events, root, err := ledger.ReadChain(t, chain)
	if err != nil {
		return err
	}

	cut := s.Kept.Cut() // first, so that the terms are at least as late
	now := s.Kept.DayTerms(&root.Submission, s.Routes.Tariffs(root.Submission.FeeDay()))
	if now == then && cut < root.Begun {
		return nil
	}
	if err := procedures.Offline.Delete(t, name); err != nil || now == then {
		return err
	}

	words := func(l i18n.Lang) string {
		switch {
		case now.Version == 0:
			return l.T("money.ended.withdrawn")
		case now.Fees != then.Fees && then.Version != 0:
			return l.T("money.ended.fees", l.Number(int64(then.Fees)), l.Number(int64(now.Fees)))
		}
		return l.T("money.ended.version")
	}
	matter := countersign.Countersignature{Code: root.Code, What: i18n.BothFrom(words), By: events[0].Event.Actor.Name}
	matter.At = root.Begun
	return countersign.Countersignatures.Put(t, endedPrefix+name, matter)
}
