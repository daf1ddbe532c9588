package offer

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier/warning"
	"motcua/node/store"
)

// DiedNoted warns that a party has died, by an officer's note or the list of residents. Its facts are the name and the
// identity number. Package personfact knows the deaths in dossiers.
const DiedNoted warning.Kind = "died_noted"

// deaths are those in the lists of residents.
type deaths struct {
	mu     sync.Mutex
	lists  []digest.Digest           // zero for one that could not be read
	listed map[string]directory.Date // the day of the list, by identity number
}

// warnOfDeaths finds the parties who have died. It knows a person by the identity number alone: names repeat.
func (s *Service) warnOfDeaths(ctx context.Context, subject warning.Subject) (found warning.List, _ error) {
	d := &s.deaths
	d.mu.Lock()
	defer d.mu.Unlock()
	errList := d.readLists(ctx, s)
	err := s.Store.View(func(t *store.Tx) (err error) {
		seen := map[string]bool{"": true}
		for _, p := range subject.Parties {
			if seen[p.Identity] {
				continue
			}
			seen[p.Identity] = true
			noted, errNoted := s.isNotedDead(t, p.Identity)
			err = errors.Join(err, errNoted)
			if noted || d.listed[p.Identity] != "" {
				found = append(found, warning.New(DiedNoted, p.Name, p.Identity))
			}
		}
		return err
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
			} else if !r.Held() && d.listed[r.Identity] < l.Day {
				delete(d.listed, r.Identity)
			}
		}
	}
	return err
}
