package publish

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/attribution"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Board is what an office would pin up in its hall: codes, with no name and no procedure. The latest code comes first.
type Board struct {
	At        int64     `cbor:"1,keyasint"` // Unix milliseconds; 0 where the office was never heard
	Ready     []string  `cbor:"2,keyasint,omitempty"`
	Apologies []Apology `cbor:"3,keyasint,omitempty"`
	// Cut tells that there are more than MaxCodes of either.
	Cut bool `cbor:"4,keyasint,omitempty"`
}

// Apology is a dossier whose due date the office has put off.
type Apology struct {
	Code    string         `cbor:"1,keyasint"`
	Due     directory.Date `cbor:"2,keyasint,omitempty"` // "" once it is settled, and while its clock stands
	Settled bool           `cbor:"3,keyasint,omitempty"`
}

// AsOf is At as a time.
func (b Board) AsOf() time.Time { return env.Millis(b.At) }

// The bounds of a board.
const (
	MaxCodes    = 2000
	ApologyDays = 30 // for which an apology stays after its dossier was settled

	ownBoardAge   = time.Minute
	otherBoardAge = 5 * time.Minute // from when on a visitor has the office asked again
)

// valid checks another office's board, which a page shows as it is.
func (b Board) valid() bool {
	noCode := func(code string) bool { c, err := dossier.ParseCode(code); return err != nil || c.String() != code }
	bad := func(a Apology) bool { return noCode(a.Code) || a.Due != "" && a.Due.Validate() != nil }
	return max(len(b.Ready), len(b.Apologies)) <= MaxCodes && !slices.ContainsFunc(b.Ready, noCode) &&
		!slices.ContainsFunc(b.Apologies, bad)
}

// Board returns that of an office as this node last heard it. Asking tells that it is old, and is being asked for.
func (s *Service) Board(office directory.OfficeCode) (b Board, asking bool, err error) {
	if office == s.Code {
		b, err = s.ownBoard()
		return b, false, err
	}
	b, err = lifecycle.Get(s.Store, boards, string(office))
	if asking = s.Now().Sub(b.AsOf()) > otherBoardAge && !s.IsClosed(office); asking {
		s.queue.addUnlessTried(office, s.Now().Add(-otherBoardAge))
	}
	return b, asking, err
}

// keepBoard dates a board by this node's clock.
func (s *Service) keepBoard(ctx context.Context, office directory.OfficeCode, b Board) error {
	if !b.valid() {
		return errors.New("its board has something that is no code")
	}
	b.At = s.Now().UnixMilli()
	s.shelf.writing.Lock()
	defer s.shelf.writing.Unlock()
	write := func(t *store.Tx) error { return boards.Put(t, string(office), b) }
	return s.change(ctx, office, write, func(o *Office) { o.Heard = b.AsOf() })
}

type ownBoard struct {
	mu sync.Mutex
	Board
}

func (s *Service) ownBoard() (Board, error) {
	s.own.mu.Lock()
	defer s.own.mu.Unlock()
	if age := s.Now().Sub(s.own.AsOf()); age >= 0 && age < ownBoardAge {
		return s.own.Board, nil
	}
	b := Board{At: s.Now().UnixMilli()}
	rows, err := s.Store.LiveRows(string(ledger.BucketReturn))
	if err != nil {
		return b, err
	}
	for _, r := range rows {
		if r.Kind == store.RowRoot && s.Ledger.AnswersFor(*r) && ledger.RowSummary(r).Phase == status.Ready {
			b.Ready = append(b.Ready, r.Code)
		}
	}
	if b.Apologies, err = s.apologies(); err != nil {
		return b, err
	}
	sorting.SortFunc(b.Ready, latestFirst)
	sorting.SortFunc(b.Apologies, func(x, y Apology) int { return latestFirst(x.Code, y.Code) })
	b.Cut = max(len(b.Ready), len(b.Apologies)) > MaxCodes
	b.Ready, b.Apologies = b.Ready[:min(len(b.Ready), MaxCodes)], b.Apologies[:min(len(b.Apologies), MaxCodes)]
	s.own.Board = b
	return b, nil
}

// latestFirst orders codes by their days and numbers.
func latestFirst(a, b string) int {
	_, x, _ := strings.Cut(a, "-")
	_, y, _ := strings.Cut(b, "-")
	return strings.Compare(y+b, x+a)
}

func (s *Service) apologies() (out []Apology, err error) {
	settled := map[digest.Digest]bool{}
	note := func(chain digest.Digest, i indicator.Item, _ indicator.Cells) {
		if i.Marks&indicator.Excused != 0 {
			settled[chain] = i.Settled != indicator.Never
		}
	}
	if err := s.Figures.Each(s.Today().AddDays(-ApologyDays), s.Today(), s.Now(), note); err != nil {
		return nil, err
	}
	err = s.Store.View(func(t *store.Tx) error {
		for chain, done := range settled {
			r, err := attribution.Row(t, chain)
			if r.Grave != nil {
				continue
			}
			if err != nil {
				return err
			}
			a := Apology{Code: r.Code, Settled: done}
			if !done && r.Due > 0 && ledger.ClockRuns(&r) {
				a.Due = directory.DateOf(time.Unix(r.Due, 0))
			}
			out = append(out, a)
		}
		return nil
	})
	return out, err
}
