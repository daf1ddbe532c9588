package simulator_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"motcua/cmd/internal/demo/invariants"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
)

// fault is a way in which a law can be broken, done to a census. Undo puts it back.
type fault struct {
	law  string // the check that must see it
	what string
	do   func(c *invariants.Census) (undo func())
}

// change sets a variable until undone.
func change[T any](v *T, to T) (undo func()) {
	old := *v
	*v = to
	return func() { *v = old }
}

// changeChain replaces an office's copy of a chain until undone; nil takes it away.
func changeChain(h *invariants.Holdings, id digest.Digest, to []dossier.Signed) (undo func()) {
	undo = change(&h.Chains, maps.Clone(h.Chains))
	h.Chains[id] = to
	if to == nil {
		delete(h.Chains, id)
	}
	return undo
}

// chainAt finds an office's chain that is or is not a child.
func chainAt(
	c *invariants.Census, code directory.OfficeCode, child bool,
) (*invariants.Holdings, digest.Digest, []dossier.Signed) {
	h := c.Offices[code]
	for id, chain := range h.Chains {
		if c.StateOf(id).IsChild == child && len(chain) > 1 {
			return h, id, chain
		}
	}
	panic("no such chain at " + code)
}

// shorter is a chain without its last event.
func shorter(c *invariants.Census, code directory.OfficeCode, child bool) func() {
	h, id, chain := chainAt(c, code, child)
	return changeChain(h, id, chain[:len(chain)-1])
}

// spoilt is a chain in which one event was changed.
func spoilt(c *invariants.Census, code directory.OfficeCode, child bool, spoil func(e *dossier.Signed)) func() {
	h, id, chain := chainAt(c, code, child)
	chain = slices.Clone(chain)
	spoil(&chain[1])
	return changeChain(h, id, chain)
}

// faults are those of a province where one dossier went from dienAn through dienKhanh and back, handed in at locTho.
var faults = []fault{
	{"one writer per chain", "a fork was seen", func(c *invariants.Census) func() {
		return change(&c.Offices[dienKhanh].Forks, 1)
	}},
	{"one writer per chain", "an event of another office", func(c *invariants.Census) func() {
		return spoilt(c, dienAn, false, func(e *dossier.Signed) { e.Event.Office = string(suoiHiep) })
	}},
	{"one writer per chain", "a child chain that nobody asked for", func(c *invariants.Census) func() {
		h, id, _ := chainAt(c, dienKhanh, true)
		return changeChain(h, digest.Of([]byte("another")), h.Chains[id])
	}},
	{"nothing acknowledged is lost", "the last event of a child chain is gone", func(c *invariants.Census) func() {
		return shorter(c, dienKhanh, true)
	}},
	{"nothing acknowledged is lost", "the last event of a root chain is gone", func(c *invariants.Census) func() {
		return shorter(c, dienAn, false)
	}},
	{"nothing acknowledged is lost", "a submission is not at its portal", func(c *invariants.Census) func() {
		return change(&c.Offices[locTho].Rows, nil)
	}},
	{"nothing acknowledged is lost", "another code than was given", func(c *invariants.Census) func() {
		return change(&c.Said.Accepted, map[string]string{c.Said.Handed[0].Alias: "H32.22693-261124-0099"})
	}},
	{"nothing acknowledged is lost", "an act that a page confirmed is missing", func(c *invariants.Census) func() {
		_, id, _ := chainAt(c, dienAn, false)
		return change(&c.Said.Acts, []invariants.Act{{Office: dienAn, Chain: id, Kind: action.Extended}})
	}},
	{"exactly once", "two dossiers of one submission", func(c *invariants.Census) func() {
		h, id, chain := chainAt(c, dienAn, false)
		return changeChain(h, digest.Of(id[:]), chain)
	}},
	{"exactly once", "a report noted twice", func(c *invariants.Census) func() {
		h, id, chain := chainAt(c, dienAn, false)
		i := slices.IndexFunc(chain, func(e dossier.Signed) bool { return e.Event.Kind == action.Noted })
		return changeChain(h, id, slices.Insert(slices.Clone(chain), i, chain[i]))
	}},
	{"exactly once", "a submission accepted and no dossier", func(c *invariants.Census) func() {
		return change(&c.Said.Handed, append(slices.Clone(c.Said.Handed), invariants.Handed{Alias: "none"}))
	}},
	{"copies are equal", "another signature under an event", func(c *invariants.Census) func() {
		return spoilt(c, dienKhanh, false, func(e *dossier.Signed) {
			e.Record.Signature = slices.Clone(e.Record.Signature)
			e.Record.Signature[0]++
		})
	}},
	{"copies are equal", "a copy behind the last parcel", func(c *invariants.Census) func() {
		return shorter(c, dienKhanh, false)
	}},
	{"copies are equal", "a report that was not kept", func(c *invariants.Census) func() {
		h, id, _ := chainAt(c, dienAn, true)
		return changeChain(h, id, nil)
	}},
	{"all signatures verify", "a forged signature", func(c *invariants.Census) func() {
		return spoilt(c, dienAn, true, func(e *dossier.Signed) {
			e.Record.Signature = slices.Clone(e.Record.Signature)
			e.Record.Signature[len(e.Record.Signature)-1]++
		})
	}},
	{"the directory is one", "a row differs", func(c *invariants.Census) func() {
		t := maps.Clone(c.Tables["dir-3"])
		for key := range t {
			t[key] = digest.Of([]byte(key))
			break
		}
		undo := change(&c.Tables, maps.Clone(c.Tables))
		c.Tables["dir-3"] = t
		return undo
	}},
	{"the directory is one", "an edition differs", func(c *invariants.Census) func() {
		undo := change(&c.Editions, maps.Clone(c.Editions))
		c.Editions[string(vinhLuong)] = []byte("another")
		return undo
	}},
	{"everybody gives one answer", "one says something else", func(c *invariants.Census) func() {
		alias := c.Said.Handed[0].Alias
		undo := change(&c.Tracks, maps.Clone(c.Tracks))
		c.Tracks[alias] = maps.Clone(c.Tracks[alias])
		c.Tracks[alias][string(centre)] = "elsewhere"
		return undo
	}},
	{"nothing is left to carry", "a parcel waits", func(c *invariants.Census) func() {
		return change(&c.Offices[dienAn].Waiting, 1)
	}},
	{"nothing is left to carry", "a parcel was refused", func(c *invariants.Census) func() {
		return change(&c.Offices[dienAn].Troubles, 1)
	}},
	{"what was sent has been taken", "a receipt was lost", func(c *invariants.Census) func() {
		return change(&c.Offices[dienAn].Sent[0].Taken, false)
	}},
	{"what was sent has been taken", "a report is not known to be taken", func(c *invariants.Census) func() {
		return change(&c.Offices[dienKhanh].Sent[0].Settled, false)
	}},
	{"lists tell what the chains do", "a list is behind", func(c *invariants.Census) func() {
		return change(&c.Offices[dienAn].Rows[0].Status, string(dossier.StatusProcessing))
	}},
	{"lists tell what the chains do", "a row without a chain", func(c *invariants.Census) func() {
		return change(&c.Offices[centre].Rows, []store.Row{{Alias: "none"}})
	}},
	{"figures count every dossier", "a dossier is not counted", func(c *invariants.Census) func() {
		return change(&c.Offices[dienAn].Rows[0].Figure, nil)
	}},
	{"figures count every dossier", "a dossier counts at two offices", func(c *invariants.Census) func() {
		return change(&c.Offices[centre].Rows, c.Offices[dienAn].Rows)
	}},
}

// see has every check see its faults, and nothing where there is none.
func see(t *testing.T, c *invariants.Census, faults []fault) {
	t.Helper()
	checks, blind := invariants.Checks(), invariants.Checks()
	for _, f := range faults {
		undo := f.do(c)
		if err := checks[f.law](c); err == nil {
			t.Errorf("%s: not seen by %q", f.what, f.law)
		}
		undo()
		if err := checks[f.law](c); err != nil {
			t.Errorf("%s: after it was put right again: %v", f.what, err)
		}
		delete(blind, f.law)
	}
	for law := range blind {
		t.Errorf("no fault tries %q", law)
	}
}

// seesWrongDates tries the two checks that need right clocks.
func (w *world) seesWrongDates(c *invariants.Census) {
	began, now := time.Unix(0, 0), time.Now().AddDate(100, 0, 0)
	if err := c.CheckTimes(began, now); err != nil || c.CheckTimes(now, now) == nil || c.CheckTimes(began, began) == nil {
		w.t.Errorf("events outside the run are not told from those in it: %v", err)
	}
	later := func(string, directory.Date) (directory.Procedure, bool) {
		return directory.Procedure{Version: 99}, true
	}
	if err := c.CheckVersions(w.node(dienAn).Catalogue.Current); err != nil || c.CheckVersions(later) == nil {
		w.t.Errorf("another version is not told from that in force: %v", err)
	}
}
