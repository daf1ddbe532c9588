package handover

import (
	"context"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/node/store/peer"
)

// shipment is the sender's state of one office's records on their way to one receiver. It begins again, with all
// rows, when the receiver or the term changes, or when a page was lost.
type shipment struct {
	Header  header               `cbor:"1,keyasint"` // of the last page
	To      directory.OfficeCode `cbor:"2,keyasint"`
	Waiting []digest.Digest      `cbor:"3,keyasint,omitempty"` // messages without a receipt
	Stamps  map[string]uint64    `cbor:"4,keyasint,omitempty"` // of each book or kind when it was last sent
	Cursor  cursor               `cbor:"5,keyasint"`
	// Damaged counts by book the rows that its last scan could not read. LostFiles counts those that pages lacked.
	Damaged   map[string]int `cbor:"6,keyasint,omitempty"`
	LostFiles int            `cbor:"7,keyasint,omitempty"`

	taken []digest.Digest // acknowledged since it was stored
}

const shipments store.Book[shipment] = "handover/shipments"

const (
	pageWindow   = 64        // pages of books under way at once
	refusalPause = time.Hour // the least time between two shipments that are refused
)

func (s *shipment) name() string {
	if s.Header.Joined {
		return "joined/" + string(s.To)
	}
	return "books/" + string(s.Header.Office)
}

// hasRoom lets the first page go alone, so that only one waits for a receiver that cannot read it.
func (s *shipment) hasRoom() bool {
	return len(s.Waiting) == 0 || s.Header.Number > 1 && len(s.Waiting) < pageWindow
}

func (s *shipment) isTaken() bool { return s.Header.Last && len(s.Waiting) == 0 }

func (s *shipment) countDamaged(book string) {
	if s.Damaged == nil {
		s.Damaged = map[string]int{}
	}
	s.Damaged[book]++
}

func (s *shipment) restart(now time.Time) {
	h := s.Header
	s.Header = header{Office: h.Office, Joined: h.Joined, Term: h.Term, Shipment: max(now.UnixMilli(), h.Shipment+1)}
	s.Waiting = nil
	s.Stamps = map[string]uint64{}
	s.Cursor = cursor{}
	s.Damaged = nil
	s.LostFiles = 0
}

// shipmentOf reads a shipment, and the receipts that have come for it.
func (g *Giver) shipmentOf(t *store.Tx, h header, to directory.OfficeCode) (*shipment, error) {
	h.Term = custody.Of(g.Env, h.Office).Term
	fresh := &shipment{Header: h, To: to}
	s, _, err := shipments.Get(t, fresh.name())
	if err != nil {
		return nil, err
	}
	fresh.Header.Shipment = s.Header.Shipment
	fresh.restart(g.Now())
	if s.To != to || !slices.Equal(s.Header.Term, h.Term) {
		return fresh, nil
	}
	if s.Stamps == nil {
		s.Stamps = map[string]uint64{}
	}
	var waiting []digest.Digest
	for _, id := range s.Waiting {
		out, found, err := ledger.LastSent(t, message.KindMessage, id)
		switch {
		case ledger.UnlessDamaged(err) != nil:
			return nil, err
		case !found: // it has named a dossier, and was destroyed with it
			return fresh, nil
		case ledger.Acknowledged(out):
			s.taken = append(s.taken, id)
		case out.Waits() || g.Now().Sub(time.UnixMilli(s.Header.Shipment)) < refusalPause:
			waiting = append(waiting, id)
		default:
			return fresh, nil
		}
	}
	s.Waiting = waiting
	return &s, nil
}

// resume reads a shipment and deletes the copies of its acknowledged pages, since the tables have the same. An office
// that is about to drop its tables keeps the copies, for a receiver that is restored.
func (g *Giver) resume(ctx context.Context, h header, to directory.OfficeCode) (s *shipment, err error) {
	err = g.Store.View(func(t *store.Tx) (err error) { s, err = g.shipmentOf(t, h, to); return err })
	if err != nil || len(s.taken) == 0 || !custody.Of(g.Env, h.Office).Has(g.Code) {
		return s, err
	}
	if err := g.save(ctx, s); err != nil {
		return nil, err
	}
	// A crash here leaves copies that expire like those of all messages.
	for _, id := range s.taken {
		err := g.Store.Update(ctx, func(t *store.Tx) error {
			m, err := ledger.MessageOf(t, id)
			if err != nil {
				return ledger.UnlessGone(err)
			}
			return m.Forget(t)
		})
		if err != nil {
			return nil, err
		}
	}
	return s, nil
}

func (g *Giver) save(ctx context.Context, s *shipment) error {
	return lifecycle.Put(ctx, g.Store, shipments, s.name(), *s)
}

// sendPage commits a page, the shipment's state and a change together.
func (g *Giver) sendPage(ctx context.Context, s *shipment, p page, c ledger.Change) (err error) {
	s.Header.Number++
	p.Header = s.Header
	named := len(p.Files)
	if p.Files, err = g.present(ctx, p.Files); err != nil {
		return err
	}
	s.LostFiles += named - len(p.Files)
	if err := g.Post.Send(ctx, &c, string(s.To), pageTopic, p, p.Files...); err != nil {
		return fmt.Errorf("hand over the records of %s: %w", s.Header.Office, err)
	}
	for _, out := range c.Sends {
		s.Waiting = append(s.Waiting, out.About)
	}
	c.Also(func(t *store.Tx) error { return shipments.Put(t, s.name(), *s) })
	_, err = g.Post.Commit(ctx, c)
	return err
}

// confirm begins a shipment again if its receiver has lost pages. The question also tells the receiver that a
// shipment without any page is complete. One that does not answer is asked again in the next round.
func (g *Giver) confirm(ctx context.Context, s *shipment) error {
	pages, err := peer.Call[int](ctx, g.Asker, string(s.To), progressTopic, s.Header)
	if err != nil || pages >= s.Header.Number {
		return nil
	}
	g.Log.Warn("records are handed over again: their receiver has lost some", "office", s.Header.Office, "to", s.To)
	s.restart(g.Now())
	defer g.Wake()
	return g.save(ctx, s)
}
