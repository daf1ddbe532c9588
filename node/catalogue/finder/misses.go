package finder

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/replication/job"
)

const (
	soughtSetting = "sought-in-vain"
	keepEvery     = time.Minute
	tellEvery     = 10 * time.Minute
	// strangeHours is in how many different hours a strange word must be sought before it is counted. One person
	// who tries a name again and again does not get that far.
	strangeHours = 3
	maxStrange   = 1000
)

// Misses counts the words that were sought in vain.
type Misses struct {
	*env.Env
	Editor interface {
		ReportSought(context.Context, []directory.Sought) error
	}

	mu      sync.Mutex
	fresh   []directory.Sought  // not stored yet
	strange map[string]sighting // in memory alone

	told   []directory.Sought // these two belong to Tell
	toldAt time.Time
}

type sighting struct {
	hour  int64 // the last one, since 1970
	hours int
}

// Note counts a question that has found nothing in a catalogue, without its names and numbers.
func (m *Misses) Note(c *Catalogue, query string) {
	phrase, strange := c.index().Redact(query)
	_, month := directory.SoughtMonths(m.Today())
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, words := range append(slices.DeleteFunc(strange, m.stillRare), phrase) {
		if words != "" {
			m.fresh = counted(m.fresh, directory.Sought{Words: words, Month: month, Times: 1})
		}
	}
}

// stillRare notes a strange word, and tells whether it is still too rare to be counted.
func (m *Misses) stillRare(word string) bool {
	if m.strange == nil || len(m.strange) >= maxStrange {
		m.strange = map[string]sighting{}
	}
	if s, hour := m.strange[word], m.Now().Unix()/3600; s.hour != hour {
		m.strange[word] = sighting{hour, s.hours + 1}
	}
	return m.strange[word].hours < strangeHours
}

// counted adds to a list. Where that is full, the oldest of the least sought phrases makes room.
func counted(all []directory.Sought, s directory.Sought) []directory.Sought {
	for i, old := range all {
		if old.Words == s.Words && old.Month == s.Month {
			all[i].Times = min(old.Times+s.Times, directory.MaxSoughtTimes)
			return all
		}
	}
	if len(all) >= directory.MaxSought {
		least := slices.MinFunc(all, func(a, b directory.Sought) int { return cmp.Compare(a.Times, b.Times) })
		i := slices.Index(all, least)
		all = slices.Delete(all, i, i+1)
	}
	return append(all, s)
}

// Jobs store the counts and tell the directory. A stop loses the counts of the last minute.
func (m *Misses) Jobs() []job.Job {
	return []job.Job{{Name: "search/misses", Do: m.Tell, Delay: keepEvery, Every: keepEvery, Quiet: true}}
}

// Tell stores the counts. It tells all counts if they have changed, so a repeat or a lost answer does no harm.
func (m *Misses) Tell(ctx context.Context) error {
	all, err := m.keep(ctx)
	if err != nil || slices.Equal(all, m.told) || m.Now().Sub(m.toldAt).Abs() < tellEvery {
		return err
	}
	m.toldAt = m.Now()
	err = m.Reach.Insist(ctx, env.CallTime, func(ctx context.Context) error {
		return m.Editor.ReportSought(ctx, all)
	})
	if err == nil {
		m.told = all
	}
	return err
}

// keep adds the fresh counts to the stored ones, drops those of older months, and returns all.
func (m *Misses) keep(ctx context.Context) ([]directory.Sought, error) {
	var stored []directory.Sought
	err := m.Store.View(func(t *store.Tx) error {
		b, ok, err := t.Get(soughtSetting)
		if err != nil || !ok {
			return err
		}
		return cbor.Unmarshal(b, &stored)
	})
	if err != nil {
		return nil, err
	}
	last, _ := directory.SoughtMonths(m.Today())
	all := slices.DeleteFunc(slices.Clone(stored), func(s directory.Sought) bool { return s.Month < last })
	m.mu.Lock()
	for _, s := range m.fresh {
		all = counted(all, s)
	}
	m.fresh = nil
	m.mu.Unlock()
	b, err := cbor.Marshal(all)
	if err != nil || slices.Equal(all, stored) {
		return all, err
	}
	return all, m.Store.Update(ctx, func(t *store.Tx) error { return t.Set(soughtSetting, b) })
}
