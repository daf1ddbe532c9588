package publish

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/casework/attribution"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// signedMonths has the last version that this node signed, by month.
const signedMonths store.Book[signedMonth] = "published/signed"

type signedMonth struct {
	Version digest.Digest `cbor:"1,keyasint"`
	Tally   digest.Digest `cbor:"2,keyasint"`
}

var errNotCounted = errors.New("the office's dossiers are not all counted, or some may be lost: no month is signed")

// regainTime is how long a restored node waits for the dossiers that other offices keep. A month without them would
// take the place of a true one, and their receipts would accuse the office.
const regainTime = 24 * time.Hour

// regaining tells whether the data were restored, or found to be a copy, within regainTime.
func (s *Service) regaining() (bool, error) {
	loss, err := lifecycle.View(s.Store, ledger.LastLoss)
	return s.Now().Sub(time.UnixMilli(loss)).Abs() < regainTime, err
}

// Sign signs every month that has ended and is not published as the desk counts it. Months before the first dossier
// or request are left out.
func (s *Service) Sign(ctx context.Context) error {
	s.signing.Lock()
	defer s.signing.Unlock()
	if err := s.Clock.Ready(); err != nil {
		return err
	}
	if s.Store.Care().MayLackRows() {
		return errNotCounted
	}
	last, begun := s.Last(), false
	if s.HasClosed() {
		o, _ := s.Directory.Office(s.Code)
		last = max(last, published.MonthOf(o.Valid.To))
	}
	months := map[published.Month]Part{}
	for m := s.First(); m <= last; m = m.Add(1) {
		t, err := s.tally(m, s.Now()) // evidence is compared as of this time, and a month may take long
		if err != nil {
			return err
		}
		begun = begun || len(t.items)+len(t.requests) > 0 || !t.before.Version.IsZero()
		if !begun {
			continue
		}
		if err := s.signIfChanged(ctx, t); err != nil {
			return fmt.Errorf("publish month %s: %w", m, err)
		}
		if months[m], err = s.partOf(t); err != nil {
			return fmt.Errorf("count the interlinked work of month %s: %w", m, err)
		}
	}
	if err := s.signParts(ctx, months); err != nil {
		return fmt.Errorf("publish interlinked work: %w", err)
	}
	return s.sweep(ctx)
}

// tally is a month as the desk counts it.
type tally struct {
	month            published.Month
	at               time.Time
	chains           []digest.Digest
	items            []indicator.Item
	requests         map[digest.Digest]indicator.Item // of other offices
	rated, satisfied int
	before           signedMonth
}

// tally reads only the index of figures and the ratings.
func (s *Service) tally(m published.Month, at time.Time) (tally, error) {
	out, term, period := tally{month: m, at: at}, m.Term(), m.Period(at)
	err := s.Figures.Each(term.From, term.To, at, func(chain digest.Digest, i indicator.Item, _ indicator.Cells) {
		out.chains, out.items = append(out.chains, chain), append(out.items, i)
	})
	if err != nil {
		return out, err
	}
	out.requests = map[digest.Digest]indicator.Item{}
	note := func(chain digest.Digest, i indicator.Item) { out.requests[chain] = i }
	if err := s.Figures.EachRequest(term.From, term.To, at, note); err != nil {
		return out, err
	}
	err = s.Store.View(func(t *store.Tx) (err error) {
		if out.before, _, err = signedMonths.Get(t, m.String()); err != nil {
			return err
		}
		ratings, err := attribution.Ratings(t, s.Code, period.From, period.Until)
		for _, r := range ratings {
			if out.rated++; peer.Grade(r.Grade) != peer.Dissatisfied {
				out.satisfied++
			}
		}
		return err
	})
	return out, err
}

// digest changes when a dossier goes into another pile. It stays when one that was open is settled later.
func (t tally) digest() (sum digest.Digest) {
	period := t.month.Period(t.at)
	add := func(parts ...any) {
		for i, b := range sha256.Sum256(fmt.Appendln(nil, parts...)) {
			sum[i] ^= b // the order of the index changes with later acts
		}
	}
	for i, item := range t.items {
		e := published.EntryOf(item, period)
		add(t.chains[i], e.State(period), e.Online, e.Accepted, e.Settled)
	}
	if t.rated >= published.MinGroup && len(t.items) >= published.MinGroup {
		add(t.rated, t.satisfied)
	}
	return sum
}

// signIfChanged also signs where the version that holds is not the one that this node signed last: its data were
// restored, or somebody else had its key.
func (s *Service) signIfChanged(ctx context.Context, t tally) error {
	held, err := s.Held()
	if err != nil {
		return err
	}
	if v, ok := held.Offices[s.Code].Latest(t.month); ok {
		_, untrusted := s.KeyOf(string(s.Code), v.At, v.Signer)
		o, _ := s.Directory.Office(s.Code)
		holds := untrusted == nil && !v.CutShort(o) // as after an undone merger
		if holds && t.before == (signedMonth{v.ID, t.digest()}) || v.At >= t.at.UnixMilli() {
			return nil
		}
	}
	d, err := s.draft(t)
	if errors.Is(err, store.ErrDestroyed) {
		return nil // the month stays as it was last signed
	}
	if err != nil {
		return err
	}
	f, err := d.Sign(s.Key())
	if err != nil {
		return err
	}
	b, err := f.Encode()
	if err == nil {
		err = s.Take(ctx, b)
	}
	if err != nil {
		return err
	}
	s.announce()
	// After a crash here, the month is signed once more with the same figures.
	return lifecycle.Put(ctx, s.Store, signedMonths, t.month.String(), signedMonth{f.Versions[0].ID(), t.digest()})
}

// Draft returns a month as the office would sign it at this moment.
func (s *Service) Draft(m published.Month) (published.Draft, error) {
	t, err := s.tally(m, s.Now())
	if err != nil {
		return published.Draft{}, err
	}
	return s.draft(t)
}

func (s *Service) draft(t tally) (published.Draft, error) {
	term, period := t.month.Term(), t.month.Period(t.at)
	pace, err := s.Figures.Pace(term.From, term.To, t.at)
	if err != nil {
		return published.Draft{}, err
	}
	d := published.Draft{Office: s.Code, Month: t.month, At: t.at, Stated: published.Stated{
		Decided: pace.N, TookMinutes: int(math.Round(pace.Took)), LegalMinutes: int(math.Round(pace.Legal)),
		Rated: t.rated, Satisfied: t.satisfied,
	}}
	err = s.Store.View(func(tx *store.Tx) (err error) {
		received := map[string]bool{}
		for i, chain := range t.chains {
			x, err := s.dossier(tx, chain, t.items[i], period)
			if err != nil {
				return err
			}
			d.Dossiers, received[x.Code] = append(d.Dossiers, x), t.items[i].Begun >= period.From
		}
		d.Codes, err = runsOf(tx, s.Code, term, received)
		return err
	})
	return d, err
}

// asFirstReceived gives a row the chain and code that its entry is made with: see [published.RefOfRoot].
func asFirstReceived(row store.Row) store.Row {
	if c, _ := ledger.RowChange(row); c != nil {
		row.Chain, row.Code = c.FirstChain, c.FirstCode
	}
	return row
}

// dossier reads a chain only where it has a case, was changed, was not settled by its decision, or has another due
// date than its procedure gives.
func (s *Service) dossier(
	t *store.Tx, id digest.Digest, i indicator.Item, p indicator.Period,
) (published.Dossier, error) {
	row, err := attribution.Row(t, id)
	if err != nil {
		return published.Dossier{}, err
	}
	row = asFirstReceived(row)
	d := published.Dossier{Code: row.Code, Key: published.KeyOf(row.Chain), Entry: published.EntryOf(i, p)}
	if e, err := attribution.Of(t, id); err != nil || e.Office != "" {
		d.Moves = e.Moves
		return d, err
	}

	procedure, _ := s.Catalogue.Procedure(i.Procedure, i.Version)
	due, _, err := s.Due(time.UnixMilli(i.Begun), procedure.Limit)
	asProcedure := err == nil && due.UnixMilli() == i.Due
	if asProcedure && i.Limit.Unit == "" && row.Chain == id && i.Settled == row.Decided {
		return d, nil
	}

	chain, state, err := ledger.ReadChain(t, id)
	d.Moves = published.MovesOf(chain, state)
	byHand := state.Served || slices.ContainsFunc(state.Results, dossier.Attachment.OnPaper)
	d.BySignature = byHand && i.Settled != dossier.ReadyAt(state)
	return d, err
}
