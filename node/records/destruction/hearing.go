package destruction

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"sync/atomic"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/oversight/complaint"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/node/store/tombstone"
)

// hearing is what another office has last said of its complaints, or of its holds. Keys are append only.
type hearing struct {
	At    int64      `cbor:"1,keyasint"` // Unix milliseconds of the asking office
	Codes []string   `cbor:"2,keyasint,omitempty"`
	Years []heldYear `cbor:"3,keyasint,omitempty"`
}

// heldYear is a year's hold of an office, or of one that it has taken over.
type heldYear struct {
	Year   int                  `cbor:"1,keyasint"`
	Office directory.OfficeCode `cbor:"2,keyasint"`
}

// The last answers, by office.
const (
	hearings   store.Book[hearing] = "records/heard" // of complaints
	heardHolds store.Book[hearing] = "records/heard-holds"
)

// holdsTopic asks an office what its orders hold. The answer is a hearing, which tells nothing of their grounds.
const holdsTopic = "records/holds"

func (s *Service) serveHolds(_ context.Context, from string, _ bool) (h hearing, err error) {
	if err := peer.RequireOffice(s.Env, from); err != nil {
		return h, err
	}
	if status, err := tombstone.StatusOf(s.Store); err != nil || !status.CaughtUp() { // a hold may be missing
		return h, directory.Errorf(op, directory.Conflict, "the office is recovering from a loss of data")
	}
	all, err := lifecycle.View(s.Store, inForce)
	for _, o := range all {
		h.Codes = append(h.Codes, o.Codes...)
		if o.Year != 0 {
			h.Years = append(h.Years, heldYear{o.Year, cmp.Or(o.Scope(), s.Code)})
		}
	}
	h.Codes = slices.DeleteFunc(h.Codes, func(code string) bool {
		c, err := dossier.ParseCode(code)
		return err == nil && !s.Routes.MayHold(from, string(c.Office), code)
	})
	return h, err
}

// others lists the open offices but this one.
func (s *Service) others() []directory.OfficeCode {
	return slices.DeleteFunc(s.Offices(), func(o directory.OfficeCode) bool { return o == s.Code || s.IsClosed(o) })
}

// predecessors lists the closed offices that this one has taken over, and whose machines may still answer.
func (s *Service) predecessors() (all []directory.OfficeCode) {
	f, _ := s.Directory.Office(s.Code)
	for _, a := range f.Acts {
		if a.Kind == directory.ActAbsorb {
			all = append(all, a.Others...)
		}
	}
	return slices.DeleteFunc(all, func(o directory.OfficeCode) bool {
		return !s.IsClosed(o) || s.Routes.IsGone(string(o))
	})
}

// hear asks the other offices for their holds and open complaints, and returns how many did not tell their complaints.
// What a silent office has said before stands.
func (s *Service) hear(ctx context.Context) (int, error) {
	defer s.surveys.forget()
	offices := append(s.others(), s.predecessors()...)
	errs := make([]error, len(offices))
	var silent atomic.Int64
	peer.EachOffice(offices, func(i int, office directory.OfficeCode) {
		keep := func(book store.Book[hearing], h hearing) {
			h.At = s.Now().UnixMilli()
			err := lifecycle.Put(ctx, s.Store, book, string(office), h)
			errs[i] = errors.Join(errs[i], err)
		}
		if h, err := peer.Call[hearing](ctx, s.Asker, string(office), holdsTopic, true); err == nil {
			keep(heardHolds, h)
		}
		if s.IsClosed(office) { // its successor has its complaints
			return
		}
		codes, err := peer.Call[[]string](ctx, s.Asker, string(office), complaint.DisputedTopic, true)
		if err != nil {
			silent.Add(1)
			return
		}
		keep(hearings, hearing{Codes: codes})
	})
	return int(silent.Load()), errors.Join(errs...)
}

// heardOfAny tells whether the last answer of any office holds something.
func (s *Service) heardOfAny(t *store.Tx) (bool, error) {
	held, errHolds := s.heardOrders(t)
	complaints, err := hearings.List(t, "", math.MaxInt)
	disputes := func(h hearing) bool { return len(h.Codes) > 0 }
	return len(held) > 0 || slices.ContainsFunc(complaints, disputes), errors.Join(errHolds, err)
}

// heardOrders are the holds of the offices that are asked. Their reference is the name of the office.
func (s *Service) heardOrders(t *store.Tx) (all []Order, err error) {
	closed := s.predecessors()
	err = heardHolds.Each(t, "", "", func(name string, h hearing) (bool, error) {
		office := directory.OfficeCode(name)
		if s.IsClosed(office) && !slices.Contains(closed, office) { // its successor has them
			return true, nil
		}
		reference := s.Ref(name, s.Today()).Name.VI
		if len(h.Codes) > 0 {
			all = append(all, Order{Reference: reference, Codes: h.Codes}.scopedTo(office))
		}
		for _, y := range h.Years {
			if s.Routes.ActedFor(office, y.Office, s.Now()) {
				all = append(all, Order{Reference: reference, Year: y.Year}.scopedTo(y.Office))
			}
		}
		return true, nil
	})
	return all, err
}

// unheard lists the open offices that have not told their holds since a list was approved. It is empty unless the
// list is being carried out.
func (s *Service) unheard(t *store.Tx, l List) (all []directory.OfficeCode, _ error) {
	if !l.Open() || l.State() != Destroying {
		return nil, nil
	}
	for _, office := range s.others() {
		h, _, err := heardHolds.Get(t, string(office))
		if err != nil {
			return nil, err
		}
		if h.At < l.Approvals[1].By.At {
			all = append(all, office)
		}
	}
	return all, nil
}

// Awaited lists the offices whose answer the rest of a list waits for.
func (s *Service) Awaited(l List) (all []directory.OfficeCode, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		silent, err := s.unheard(t, l)
		if err != nil || len(silent) == 0 {
			return err
		}
		for i, p := range l.Parts {
			if p.Done {
				continue
			}
			some, err := s.awaitedBy(t, l, i, silent)
			if err != nil {
				return err
			}
			all = append(all, some...)
		}
		return nil
	})
	sorting.Sort(all)
	return slices.Compact(all), err
}

// awaitedBy returns the silent offices that a part of a list concerns.
func (s *Service) awaitedBy(
	t *store.Tx, l List, part int, silent []directory.OfficeCode,
) (all []directory.OfficeCode, _ error) {
	walks, errWalks := s.walks(t, l.Parts[part].Book)
	listed, errItems := getBlocks(t, l, part, 0, math.MaxInt)
	if err := errors.Join(errWalks, errItems); err != nil {
		return nil, err
	}
	for _, walk := range walks {
		if slices.Contains(silent, walk.from) {
			all = append(all, walk.from)
		}
	}
	for _, item := range listed {
		if !item.waits() {
			continue
		}
		some, err := s.concerned(t, item.Chain, silent)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	return all, nil
}
