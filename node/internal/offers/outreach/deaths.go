package outreach

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/casework/warning"
	"motcua/node/internal/offers/eligibility"
	"motcua/node/ledger"
	"motcua/node/store"
)

// The warnings of a party's death. Their facts are the name and the identity number.
const (
	Died      warning.Kind = "died"       // by a dossier that is registered or approved
	DiedNoted warning.Kind = "died_noted" // by an officer's note, or the list of residents
)

// deaths is an index in memory, which follows the store's feed. It only points to dossiers, and a check reads them
// again. So an undo, a correction or a destruction counts at once.
type deaths struct {
	mu sync.Mutex

	annex         []byte
	rules         eligibility.Body // only the sources of deaths
	feed, repairs uint64
	dossiers      map[string][]digest.Digest // by identity number; nil until it is built

	lists  []digest.Digest           // zero for one that could not be read
	listed map[string]directory.Date // the day of the list, by identity number
}

// maxFollowed bounds the entries of the feed that are read. Beyond it the index is built again.
const maxFollowed = 2000

// warnOfDeaths finds the parties who have died. It knows a person by the identity number alone: names repeat.
func (s *Service) warnOfDeaths(ctx context.Context, subject warning.Subject) (found warning.List, _ error) {
	d := &s.deaths
	d.mu.Lock()
	defer d.mu.Unlock()
	errList := d.readLists(ctx, s)
	published, _ := s.Catalogue.Annex(eligibility.Annex, s.Today())
	err := s.Store.View(func(t *store.Tx) error {
		if err := d.catchUp(t, published.Body); err != nil {
			d.dossiers = nil
			return err
		}
		var errs []error
		seen := map[string]bool{"": true}
		for _, p := range subject.Parties {
			if seen[p.Identity] {
				continue
			}
			seen[p.Identity] = true
			recorded, errRecorded := d.isRecorded(t, p.Identity)
			noted, errNoted := s.isNotedDead(t, p.Identity)
			errs = append(errs, errRecorded, errNoted)
			switch {
			case recorded:
				found = append(found, warning.New(Died, p.Name, p.Identity))
			case noted || d.listed[p.Identity] != "":
				found = append(found, warning.New(DiedNoted, p.Name, p.Identity))
			}
		}
		return errors.Join(errs...)
	})
	return found, errors.Join(errList, err)
}

func (s *Service) isNotedDead(t *store.Tx, identity string) (bool, error) {
	offices, err := s.knownOffices(t)
	for _, office := range offices {
		if x, _, err := stops.Get(t, fingerprintAt(office, identity)); err != nil || x.Dead {
			return x.Dead, err
		}
	}
	return false, err
}

// readLists reads the own list of residents and the inherited ones. The latest that names a person counts. Of the
// lists of one day, any death counts.
func (d *deaths) readLists(ctx context.Context, s *Service) error {
	kept, err := s.allLists()
	kept = slices.DeleteFunc(kept, func(l keptList) bool { return s.Today() > l.Until() })
	sorting.SortStableFunc(kept, func(a, b keptList) int { return cmp.Compare(a.Day, b.Day) })
	isRead := func(l keptList, file digest.Digest) bool { return l.File.Blob == file }
	if err != nil || slices.EqualFunc(kept, d.lists, isRead) {
		return err
	}
	d.lists = make([]digest.Digest, len(kept))
	d.listed = map[string]directory.Date{}
	for i, l := range kept {
		all, errRead := s.residentsOf(ctx, l.List)
		if errRead != nil {
			err = errRead
			continue
		}
		d.lists[i] = l.File.Blob
		for _, r := range all {
			if r.Dead() {
				d.listed[r.Identity] = l.Day
			} else if d.listed[r.Identity] < l.Day {
				delete(d.listed, r.Identity)
			}
		}
	}
	return err
}

func (d *deaths) catchUp(t *store.Tx, annex []byte) error {
	last, errFeed := t.Feed().Last()
	repairs, err := t.Repairs()
	if err = errors.Join(errFeed, err); err != nil {
		return err
	}
	outdated := d.dossiers == nil || repairs != d.repairs || !bytes.Equal(annex, d.annex)
	switch {
	case outdated, last.Number < d.feed, last.Number > d.feed+maxFollowed:
		err = d.build(t, annex)
	case last.Number > d.feed:
		err = d.follow(t)
	}
	d.feed = last.Number
	d.repairs = repairs
	return err
}

func (d *deaths) build(t *store.Tx, annex []byte) error {
	rules, usable := eligibility.Read(annex)
	if !usable {
		rules, _ = eligibility.Read(nil)
	}
	d.annex = annex
	d.rules.Sources = slices.DeleteFunc(rules.Sources, func(s eligibility.Source) bool {
		return s.Fact != eligibility.Death
	})
	d.dossiers = map[string][]digest.Digest{}
	isSource := func(r store.Row) bool { return d.rules.Reads(r.Procedure) }
	for from := store.Cursor(""); ; {
		rows, next, err := t.Rows().List(store.List{Names: []string{store.ListOwn}, Sees: isSource}, from, rowsAtOnce)
		d.add(t, rows)
		if err != nil || next == "" {
			return err
		}
		from = next
	}
}

func (d *deaths) follow(t *store.Tx) error {
	entries, err := t.Feed().After(d.feed, maxFollowed)
	for _, e := range entries {
		row, err := t.Rows().Get(e.Chain)
		if err == nil && d.rules.Reads(row.Procedure) {
			var rows []store.Row
			if !row.Own() && row.Code != "" {
				rows, err = ledger.RequestsUnder(t, row)
			}
			d.add(t, append(rows, row))
		}
		if ledger.UnlessGone(err) != nil {
			return err
		}
	}
	return err
}

func (d *deaths) add(t *store.Tx, rows []store.Row) {
	for _, r := range rows {
		source, _ := readSource(t, r) // a damaged dossier names nobody, and its repair builds the index again
		for _, f := range d.rules.Facts(source.Dossier, "") {
			if id := f.Person.Identity; id != "" && !slices.Contains(d.dossiers[id], r.Chain) {
				d.dossiers[id] = append(d.dossiers[id], r.Chain)
			}
		}
	}
}

// isRecorded tells whether a dossier says that somebody has died. It counts from its entry in the register or its
// approval, until it is rejected or stopped, or its result is recalled.
func (d *deaths) isRecorded(t *store.Tx, identity string) (bool, error) {
	states := func(f eligibility.Fact) bool { return f.Person.Identity == identity }
	for _, chain := range d.dossiers[identity] {
		var source sourceDossier
		row, err := t.Rows().Get(chain)
		if err == nil && row.Own() {
			source, err = readSource(t, row)
		}
		if ledger.UnlessNotFound(err) != nil {
			return false, err
		}
		approved := source.Standing == eligibility.Granted && !source.recalled
		registered := source.Standing == eligibility.Pending && source.entered
		if (approved || registered) && slices.ContainsFunc(d.rules.Facts(source.Dossier, ""), states) {
			return true, nil
		}
	}
	return false, nil
}

// allRecalled tells whether a chain has given results, and none of them holds.
func allRecalled(s dossier.State) bool {
	return len(s.Issues) > 0 && !slices.ContainsFunc(s.Issues, func(is dossier.Issue) bool { return is.Amended.IsZero() })
}

// hasEntry tells whether a chain has a valid entry in a ministry's register.
func hasEntry(s dossier.State) bool {
	return slices.ContainsFunc(s.Entries, func(e dossier.Registered) bool {
		is, _ := dossier.IssueOf(s.Issues, e.File.Blob)
		return !is.Undone
	})
}
