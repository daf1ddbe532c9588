package offer

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"motcua/node/dossier/eligibility"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// The ends of what is stored, in days.
const (
	// offerDays count from when the case was last found unsettled. Before that, its person could be asked again.
	offerDays = 2 * 365
	stopDays  = 70 * 365 // the longest period of Law 33/2024, art. 15
	seenEvery = 90
)

// rowsPerWrite keeps an update small.
const rowsPerWrite = 500

// Follow notes which offers have led to a dossier or a result, and sends the messages that wait.
func (s *Service) Follow(ctx context.Context) error {
	waiting, err := s.note(ctx)
	if err != nil {
		return err
	}
	return s.deliver(ctx, waiting)
}

func (s *Service) note(ctx context.Context) (waiting []Item, _ error) {
	if err := s.index(s.publishedRules()).CatchUp(ctx); err != nil {
		return nil, err
	}

	s.acting.Lock()
	defer s.acting.Unlock()
	v, err := s.survey(ctx)
	if err != nil {
		return nil, err
	}
	changed := map[string]Progress{}
	for _, it := range v.items {
		p := it.progressNow()
		if it.Open(v.stamp.day) && v.stamp.day > cmp.Or(p.Seen, it.Offer.Day, v.stamp.day).AddDays(seenEvery) {
			p.Seen = v.stamp.day
		}
		if p != it.Progress {
			changed[it.Offer.Code] = p
		}
		if it.waitsToGo() {
			waiting = append(waiting, it)
		}
	}
	return waiting, s.writeEach(ctx, slices.Collect(maps.Keys(changed)), func(t *store.Tx, code string) error {
		return progress.Put(t, code, changed[code])
	})
}

// progressNow is the item's progress with what its dossier says.
func (it Item) progressNow() Progress {
	p := it.Progress
	if it.Filed != nil {
		p.Filed, p.Served = true, it.Filed.Standing == eligibility.Granted
	}
	return p
}

func (s *Service) writeEach(ctx context.Context, names []string, change func(*store.Tx, string) error) error {
	for some := range slices.Chunk(names, rowsPerWrite) {
		err := s.write(ctx, func(t *store.Tx) (err error) {
			for _, name := range some {
				err = errors.Join(err, change(t, name))
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Sweep deletes the list, the offers and the refusals that have reached their ends.
func (s *Service) Sweep(ctx context.Context) error {
	if !s.Clock.MaySweep() {
		return nil
	}
	if _, err := s.note(ctx); err != nil {
		return err
	}
	s.acting.Lock()
	defer s.acting.Unlock()
	v, err := s.survey(ctx)
	if err != nil {
		return err
	}
	var oldOffers, oldStops []string
	for code, o := range v.offers {
		if v.stamp.day > max(o.Day, o.Answered, v.progress[code].Seen).AddDays(offerDays) {
			oldOffers = append(oldOffers, code)
		}
	}
	for name, halt := range v.stops {
		if v.stamp.day > halt.until() {
			oldStops = append(oldStops, name)
		}
	}
	return errors.Join(s.sweepLists(ctx),
		lifecycle.DeleteWhere(ctx, s.Store, lifecycle.Book(sinceMerger), s.isOld, lifecycle.NoteExpiry),
		s.writeEach(ctx, oldOffers, func(t *store.Tx, code string) error {
			err := errors.Join(versions.Delete(t, code), lifecycle.Book(offers).Withdraw(t, code))
			return errors.Join(err, offers.Delete(t, code), progress.Delete(t, code), lifecycle.NoteExpiry(t))
		}),
		s.writeEach(ctx, oldStops, func(t *store.Tx, name string) error {
			err := errors.Join(versions.Delete(t, name), lifecycle.Book(stops).Withdraw(t, name))
			return errors.Join(err, stops.Delete(t, name), lifted.Delete(t, name), lifecycle.NoteExpiry(t))
		}))
}

func (s *Service) sweepLists(ctx context.Context) error {
	all, err := s.allLists()
	for _, l := range all {
		if s.Today() > l.Until() {
			err = errors.Join(err, s.replaceList(ctx, l.from, List{}, nil, lifecycle.NoteExpiry))
		}
	}
	return err
}

func (s *Service) isOld(_ *store.Tx, row store.Stored) (bool, error) {
	e, err := store.Decode[entry](row)
	return err == nil && e.changedAt() < s.Now().AddDate(0, 0, -offerDays).UnixMilli(), err
}
