package office

import (
	"context"

	"motcua/directory"
	"motcua/node/casework/attribution"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication"
)

// Ratings takes and shows what applicants say of how they were served.
type Ratings struct {
	*env.Env
	Ledger *ledger.Ledger
	Asker  interface {
		Ask(ctx context.Context, office string, q peer.Question) (peer.Answer, error)
	}
	Lists interface {
		Line(store.Row) query.Line
	}
	Portal interface {
		ProvenRow(code string, lastFour string, among func(store.Row) bool) (store.Row, error)
		ServeTrack(replication.Name, peer.Question) (peer.Answer, error)
		Track(ctx context.Context, code string, lastFour string) (query.Track, error)
	}
	Rights interface {
		Leads(directory.Account) bool
		SeesRow(directory.Account, store.Row) bool
		Unlimited(directory.Account) bool
	}
}

// Rate keeps an opinion of a dossier that has ended, in the place of the one before, at the office that answers for
// it. Who gives it proves himself as in Track. It fails with NoLeader where that office cannot be reached now.
func (rt *Ratings) Rate(ctx context.Context, code, lastFour string, v peer.Opinion) error {
	v, err := v.Checked()
	if err != nil {
		return err
	}
	at, err := rt.Portal.Track(ctx, code, lastFour)
	switch {
	case err != nil:
		return err
	case !at.Status.Ended():
		return errNotEnded()
	case at.Office.Code == rt.Code:
		return rt.keepOpinion(ctx, code, lastFour, v)
	}
	_, err = rt.Asker.Ask(ctx, string(at.Office.Code), peer.Question{
		Kind: peer.AskRate, Code: code, LastFour: lastFour, Opinion: &v,
	})
	if c := directory.CodeOf(err); c == directory.Internal || c == directory.Newer {
		return directory.Errorf("rate", directory.NoLeader,
			"office %s cannot be reached now; try again later", at.Office.Code)
	}
	return err
}

func errNotEnded() error {
	return directory.Errorf("rate", directory.Conflict, "the dossier has not ended yet")
}

// keepOpinion keeps one of a dossier that this office answers for.
func (rt *Ratings) keepOpinion(ctx context.Context, code, lastFour string, v peer.Opinion) error {
	normal, _ := dossier.NormalCode(code)
	row, err := rt.Portal.ProvenRow(normal, lastFour, rt.Ledger.AnswersFor)
	switch {
	case err != nil:
		return err
	case !dossier.Status(row.Status).Ended():
		return errNotEnded()
	}
	return rt.Store.Update(ctx, func(t *store.Tx) error {
		if err := attribution.Renew(t, row.Chain, rt.Now()); err != nil {
			return err
		}
		return t.PutRating(store.Rating{
			Chain: row.Chain, At: rt.Now().UnixMilli(), Grade: uint8(v.Grade),
			Reasons: uint32(v.Complaints), Words: v.Words,
		})
	})
}

// serveRate takes an opinion that was given at another office's portal.
func (rt *Ratings) serveRate(ctx context.Context, from replication.Name, q peer.Question) error {
	if _, err := rt.Portal.ServeTrack(from, q); err != nil {
		return err
	}
	if q.Opinion == nil {
		return directory.Errorf("rate", directory.Invalid, "no opinion")
	}
	v, err := q.Opinion.Checked()
	if err != nil {
		return err
	}
	return rt.keepOpinion(ctx, q.Code, q.LastFour, v)
}

// Rated is an opinion with the dossier it is of.
type Rated struct {
	peer.Opinion
	query.Line
	At int64 // Unix milliseconds
	// Before is the worst grade among the opinions that this one replaced, 0 for none: officers know what proves an
	// applicant here, and must not be able to hide what he said.
	Before peer.Grade
}

// Opinions are those given from one day to another, the earliest first, for who leads this office.
func (rt *Ratings) Opinions(actor directory.Account, from, to directory.Date) (out []Rated, err error) {
	if !rt.Rights.Leads(actor) {
		return nil, directory.Errorf("opinions", directory.Denied, "only who leads office %s may read them", rt.Code)
	}
	err = rt.Store.View(func(t *store.Tx) error {
		all, err := attribution.RatingsToRead(t, rt.Code, from.Time().UnixMilli(), to.AddDays(1).Time().UnixMilli())
		for _, r := range all {
			row, err := t.Rows().Get(r.Chain)
			if err != nil && row.Grave == nil {
				return err
			}
			if rt.Rights.Unlimited(actor) || rt.Rights.SeesRow(actor, row) {
				out = append(out, Rated{
					peer.Opinion{Grade: peer.Grade(r.Grade), Complaints: peer.Complaint(r.Reasons), Words: r.Words},
					rt.Lists.Line(row), r.At, peer.Grade(r.Before),
				})
			}
		}
		return err
	})
	return out, err
}
