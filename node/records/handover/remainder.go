package handover

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/lifecycle"
	"motcua/replication"
)

// Remainder is what an office that closes has beside its dossiers.
type Remainder struct {
	// BooksLeft says that some books or office-wide records are not acknowledged as they are here.
	BooksLeft  bool `json:"books_left"`
	PagesTaken int  `json:"pages_taken"` // acknowledged transfers of them
	// NeedUpgrade are the successors whose release cannot read them.
	NeedUpgrade []directory.OfficeCode `json:"need_upgrade,omitempty"`
	// Stays are the records that are here and go to nobody.
	Stays []Staying `json:"stays,omitempty"`
	// Unsettled is work that must be done before the machine is switched off.
	Unsettled []directory.Text `json:"unsettled,omitempty"`
	// Reminders are work that should be done by then, and keeps no machine on.
	Reminders []directory.Text `json:"reminders,omitempty"`
	// DamagedRows and LostFiles were left out of the books. They keep no machine on, since they may be beyond repair.
	DamagedRows int `json:"damaged_rows,omitempty"`
	LostFiles   int `json:"lost_files,omitempty"`
}

// Staying is a kind of record that stays on the closed office's machine, and what to do about it.
type Staying struct {
	Title  directory.Text `json:"title"`
	Advice directory.Text `json:"advice"`
}

// Tasks counts what the machine must still run for: the books as one, and each unsettled matter.
func (r Remainder) Tasks() int {
	if r.BooksLeft {
		return len(r.Unsettled) + 1
	}
	return len(r.Unsettled)
}

// Remainder completes [Giver.Closure], also before the closing day. It reads the keys of all books.
func (g *Giver) Remainder() (r Remainder, err error) {
	offices, err := g.booksHere()
	if err != nil {
		return r, err
	}
	var waiting []digest.Digest
	err = g.Store.View(func(t *store.Tx) error {
		all, unsent, err := g.shipmentsOf(t, offices)
		if err != nil {
			return err
		}
		for _, s := range all {
			r.PagesTaken += s.Header.Number - len(s.Waiting)
			r.LostFiles += s.LostFiles
			for _, n := range s.Damaged {
				r.DamagedRows += n
			}
			waiting = append(waiting, s.Waiting...)
		}
		r.BooksLeft = unsent || len(waiting) > 0
		for _, table := range g.LifeCycles.All() {
			if err := r.addTable(t, table); err != nil {
				return err
			}
		}
		return nil
	})
	if err == nil {
		r.NeedUpgrade, err = g.tooOldFor(waiting)
	}
	return r, err
}

// shipmentsOf reads the shipments of a hand-over, and tells whether they lack rows.
func (g *Giver) shipmentsOf(t *store.Tx, offices []directory.OfficeCode) (all []*shipment, unsent bool, err error) {
	for _, office := range offices {
		s, err := g.shipmentOf(t, header{Office: office}, custody.Of(g.Env, office).Keeper())
		if err != nil {
			return nil, false, err
		}
		b, err := openBooks(g.Env, t, office)
		if err != nil {
			return nil, false, err
		}
		changed := func(book string) bool { return b.stamp(book) != s.Stamps[book] }
		unsent = unsent || s.Cursor.Book != "" || slices.ContainsFunc(b.names(), changed)
		all = append(all, s)
	}
	for _, to := range g.receivers() {
		s, err := g.shipmentOf(t, header{Office: g.Code, Joined: true}, to)
		if err != nil {
			return nil, false, err
		}
		pages, _, err := g.joinedPages(t, s)
		if err != nil {
			return nil, false, err
		}
		unsent = unsent || len(pages) > 0
		all = append(all, s)
	}
	return all, unsent, nil
}

// tooOldFor lists the offices that have answered that one of some messages needs a later release.
func (g *Giver) tooOldFor(messages []digest.Digest) (all []directory.OfficeCode, err error) {
	for _, id := range messages {
		parcels, err := g.Store.WaitingAbout(id)
		if err != nil {
			return nil, err
		}
		for _, w := range parcels {
			if a, _ := g.Store.Attempt(w.ID); a.Reason == replication.Reason(replication.TooNew) {
				all = append(all, directory.OfficeCode(w.To))
			}
		}
	}
	sorting.Sort(all)
	return slices.Compact(all), nil
}

func (r *Remainder) addTable(t *store.Tx, table lifecycle.Table) error {
	m := table.Merger
	if m.Unsettled != nil {
		texts, err := m.Unsettled(t)
		if err != nil {
			return err
		}
		for _, text := range texts {
			r.Unsettled = appendOnce(r.Unsettled, text)
		}
	}
	if m.Reminders != nil {
		texts, err := m.Reminders(t)
		if err != nil {
			return err
		}
		r.Reminders = append(r.Reminders, texts...)
	}
	if m.Kind != lifecycle.MergerStays {
		return nil
	}
	for _, place := range table.Places() {
		err := place.Each(t, "", func(store.Stored) (bool, error) {
			r.Stays = appendOnce(r.Stays, Staying{table.Title, m.Advice})
			return false, nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func appendOnce[T comparable](all []T, v T) []T {
	if slices.Contains(all, v) {
		return all
	}
	return append(all, v)
}
