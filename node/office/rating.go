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
)

// Ratings takes and shows what applicants say of how they were served.
type Ratings struct {
	*env.Env
	Ledger *ledger.Ledger
	Asker  interface {
		AskFor(ctx context.Context, c env.Citizen, office string, q peer.Question) (peer.Answer, error)
	}
	Lists interface {
		Line(store.Row) query.Line
	}
	Portal interface {
		OwnRow(op string, c env.Citizen, code string) (store.Row, error)
		WhereIs(context.Context, env.Citizen, string, store.Row, bool) (string, directory.Track, bool, error)
	}
	Rights interface {
		Leads(directory.Account) bool
		SeesRow(directory.Account, store.Row) bool
		Unlimited(directory.Account) bool
	}
}

// Rate keeps an applicant's opinion of a dossier that has ended, at the office that answers for it. Earlier opinions
// stay. It fails with NoLeader where that office cannot be reached now.
func (rt *Ratings) Rate(ctx context.Context, c env.Citizen, code string, v peer.Opinion) error {
	if err := c.May(directory.MaySend); err != nil {
		return err
	}
	v, err := v.Checked()
	if err != nil {
		return err
	}

	row, missing := rt.Portal.OwnRow("rate", c, code)
	if missing == nil && rt.Ledger.AnswersFor(row) {
		return rt.keep(ctx, row, &v)
	}
	office, _, _, err := rt.Portal.WhereIs(ctx, c, code, row, missing == nil)
	if err != nil {
		return err
	}

	_, err = rt.Asker.AskFor(ctx, c, office, peer.Question{Version: 1, Kind: peer.AskRate, Code: code, Opinion: &v})
	if code := directory.CodeOf(err); code == directory.Internal || code == directory.Newer {
		return env.NoAnswerFrom("office " + office)
	}
	return err
}

// maxRatings bounds the opinions of one dossier. A worse one than all before is always taken.
const maxRatings = 10

// keep stores an opinion of a dossier that this office answers for.
func (rt *Ratings) keep(ctx context.Context, row store.Row, given *peer.Opinion) error {
	if given == nil {
		return directory.Errorf("rate", directory.Invalid, "no opinion")
	}
	v, err := given.Checked()
	if err != nil {
		return err
	}
	if !dossier.Status(row.Status).Ended() {
		return directory.Errorf("rate", directory.Conflict, "the dossier has not ended yet")
	}

	next := store.Rating{
		Chain: row.Chain, At: rt.Now().UnixMilli(), Grade: uint8(v.Grade), Reasons: uint32(v.Complaints), Words: v.Words,
	}
	return rt.Store.Update(ctx, func(t *store.Tx) error {
		known, _, err := t.RatingOf(row.Chain)
		if err != nil {
			return err
		}
		if len(known.All()) >= maxRatings && next.Grade <= known.Grade {
			return directory.Errorf("rate", directory.Exhausted, "the dossier has %d ratings already", maxRatings)
		}

		if err := attribution.Renew(t, row.Chain, rt.Now()); err != nil {
			return err
		}
		t.Feed().AddChanged(row.Chain) // exports follow the feed
		return t.PutRating(next)
	})
}

// Rated is the opinion that counts for a dossier.
type Rated struct {
	peer.Opinion
	query.Line
	At     int64   // Unix milliseconds
	Others []Rated // of the same dossier, the earliest first; they have no Line
	// Before is the worst grade among the opinions that releases up to 0.7 have replaced, 0 for none.
	Before peer.Grade
}

func ratedOf(r store.Rating) Rated {
	out := Rated{At: r.At, Before: peer.Grade(r.Before)}
	out.Opinion = peer.Opinion{Grade: peer.Grade(r.Grade), Complaints: peer.Complaint(r.Reasons), Words: r.Words}
	for _, other := range r.Others {
		out.Others = append(out.Others, ratedOf(other))
	}
	return out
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
				rated := ratedOf(r)
				rated.Line = rt.Lists.Line(row)
				out = append(out, rated)
			}
		}
		return err
	})
	return out, err
}
