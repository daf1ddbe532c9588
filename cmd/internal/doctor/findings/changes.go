package findings

import (
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/health"
)

// For how long a change must last before it is worth a mail.
const (
	worseAfter  = 2 * time.Minute
	betterAfter = 10 * time.Minute
	spreadAfter = time.Hour // a known trouble reaches another office, or leaves only some
)

// trouble is the worst grade under a key.
type trouble struct {
	Key
	Grade health.Grade   `json:"grade"`
	Name  directory.Text `json:"name"`
}

var severity = map[health.Grade]int{health.Doubt: 1, health.Wrong: 2}

func troublesOf(items []Item) (all []trouble) {
	for _, it := range items {
		if severity[it.Grade] > severityIn(all, it.Key) {
			all = with(all, trouble{it.Key, it.Grade, it.name()})
		}
	}
	return all
}

func (t trouble) isError() bool { return t.Grade == health.Wrong }

// otherErrors returns the errors of a kind that is not among the known ones. However young, one may be the cause of a
// trouble that has lasted.
func otherErrors(items []Item, known []trouble) []trouble {
	return slices.DeleteFunc(troublesOf(items), func(t trouble) bool {
		return !t.isError() || slices.ContainsFunc(known, func(k trouble) bool { return k.ID == t.ID && k.isError() })
	})
}

func severityIn(all []trouble, k Key) int {
	if i := slices.IndexFunc(all, func(t trouble) bool { return t.Key == k }); i >= 0 {
		return severity[all[i].Grade]
	}
	return 0
}

// with puts a trouble in the place of that with its key. One that is fine is left out.
func with(all []trouble, t trouble) []trouble {
	all = slices.DeleteFunc(all, func(old trouble) bool { return old.Key == t.Key })
	if t.Grade == health.Fine {
		return all
	}
	return append(all, t)
}

// unknown tells whether a key cannot be judged, because its server does not run well.
func unknown(items []Item, k Key) bool {
	return slices.ContainsFunc(items, func(it Item) bool {
		down := it.Check == "running" && (!it.isFine() || it.Accepted != nil)
		return down && it.Key != k && (it.Office == k.Office || it.Key == Key{ID: "running"})
	})
}

// timers know since when something has held at every look.
type timers map[Key]time.Time

// keep forgets all other keys, and starts those that it lacks.
func (t *timers) keep(all []trouble, now time.Time) {
	next := timers{}
	for _, each := range all {
		next[each.Key] = now
		if since, ok := (*t)[each.Key]; ok {
			next[each.Key] = since
		}
	}
	*t = next
}

// changes compares each look with what people were told.
type changes struct{ worse, better timers }

// due returns the changes that have lasted, each with its present grade.
func (c *changes) due(told []trouble, items []Item, now time.Time) (worse, better []trouble) {
	present := troublesOf(items)
	for _, t := range present {
		if severity[t.Grade] > severityIn(told, t.Key) {
			worse = append(worse, t)
		}
	}
	for _, t := range told {
		if left := severityIn(present, t.Key); left < severity[t.Grade] && !unknown(items, t.Key) {
			t.Grade = []health.Grade{health.Fine, health.Doubt}[left]
			better = append(better, t)
		}
	}

	c.worse.keep(worse, now)
	c.better.keep(better, now)
	return c.worse.lasted(worse, told, worseAfter, now), c.better.lasted(better, present, betterAfter, now)
}

// lasted picks the changes whose time has come, and with each the same change at other offices. A change waits longer
// if another office among others has that trouble.
func (t *timers) lasted(all, others []trouble, wait time.Duration, now time.Time) []trouble {
	due := map[string]bool{}
	for _, change := range all {
		shared := slices.ContainsFunc(others, func(o trouble) bool {
			return o.ID == change.ID && o.Office != change.Office && severity[o.Grade] >= severity[change.Grade]
		})
		if age := now.Sub((*t)[change.Key]); age >= spreadAfter || age >= wait && !shared {
			due[change.ID] = true
		}
	}
	return slices.DeleteFunc(all, func(change trouble) bool { return !due[change.ID] })
}
