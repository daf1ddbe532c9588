package handover

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// addedKinds returns the Joined kinds that release 0.3 does not read, by name. They never share a message with those
// that it reads. Their office-wide rows go in pages to every successor, and again after each change.
func addedKinds(tables *lifecycle.Registry) map[string]lifecycle.Merger {
	released := []string{"draft", "holds", "journal", "outages", "stops", "techid", "templates"}
	all := map[string]lifecycle.Merger{}
	for _, table := range tables.All() {
		if m := table.Merger; m.Kind == lifecycle.MergerJoined && !slices.Contains(released, m.Name) {
			all[m.Name] = m
		}
	}
	return all
}

// receivers are the successors that have a node.
func (g *Giver) receivers() []directory.OfficeCode {
	f, _ := g.Directory.Office(g.Code)
	return slices.DeleteFunc(g.heirs(f), func(to directory.OfficeCode) bool { return !g.Routes.Receives(string(to)) })
}

// joinedPages returns the pages of the kinds that have changed since a shipment had them, and the stamps of all.
func (g *Giver) joinedPages(t *store.Tx, s *shipment) (pages []page, stamps map[string]uint64, err error) {
	stamps = map[string]uint64{}
	for name, kind := range addedKinds(g.LifeCycles) {
		items, files, err := kind.Items(t)
		if err != nil {
			return nil, nil, fmt.Errorf("hand over %s: %w", name, err)
		}
		for _, item := range items {
			stamps[name] += shorten(digest.Of(item))
		}
		if stamps[name] != s.Stamps[name] {
			pages = append(pages, paginate(name, items, files)...)
		}
	}
	return pages, stamps, nil
}

func paginate(kind string, items []cbor.Raw, files []dossier.Attachment) (all []page) {
	for _, item := range items {
		if len(all) == 0 || all[len(all)-1].isFull() {
			all = append(all, page{Kind: kind})
		}
		p := &all[len(all)-1]
		p.Items = append(p.Items, item)
		p.bytes += len(item)
		for _, f := range files {
			if bytes.Contains(item, f.Blob[:]) {
				p.addFile(f.Blob, f.Sealed)
			}
		}
	}
	return all
}

// giveJoined waits for the receipts of all earlier pages, so that a change does not overtake what it replaces.
func (r round) giveJoined(ctx context.Context, to directory.OfficeCode) error {
	s, err := r.resume(ctx, header{Office: r.Code, Joined: true}, to)
	if err != nil || len(s.Waiting) > 0 {
		return err
	}
	var pages []page
	var stamps map[string]uint64
	err = r.Store.View(func(t *store.Tx) (err error) { pages, stamps, err = r.joinedPages(t, s); return err })
	if err != nil {
		return err
	}
	if len(pages) == 0 && !s.Header.Last { // the successor waits to hear that there is nothing
		s.Header.Last = true
		if err := r.save(ctx, s); err != nil {
			return err
		}
	}
	if len(pages) == 0 {
		return r.confirm(ctx, s)
	}
	if _, err := r.closingFor(ctx, to); err != nil {
		return err
	}
	for i, p := range pages {
		s.Header.Last = i == len(pages)-1
		if err := r.sendPage(ctx, s, p, ledger.Change{}); err != nil {
			return err
		}
	}
	// After a crash here the pages are sent again.
	s.Stamps = stamps
	return r.save(ctx, s)
}

// takeJoined returns the update that stores a page of Joined rows.
func (tk *Taker) takeJoined(p page) (func(*store.Tx) error, error) {
	kind, known := addedKinds(tk.LifeCycles)[p.Kind]
	if !known {
		return nil, fmt.Errorf("belongings of the kind %.40q: %w", p.Kind, cbor.ErrNewer)
	}
	raw, err := cbor.Marshal(p.Items)
	return func(t *store.Tx) error { return kind.Take(t, digest.Digest{}, raw) }, err
}
