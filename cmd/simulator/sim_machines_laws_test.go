package simulator_test

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/demo/invariants"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
)

// checkCounter fails the story unless an open commune serves a visitor. The counter never stops.
func (t *turn) checkCounter(code directory.OfficeCode) {
	t.confirmTime(code)
	if !t.hasCounter(code) {
		return
	}
	if t.hasStandby(code) && !t.isOnline(code) {
		time.Sleep(leaseEndsAfter)
	}
	d := &toldDossier{applicant: t.somebody(), keeper: code, procedure: "1.004873"}
	if !t.try(func() { t.fileAtCounter(d) }) {
		t.fail("the counter of %s has stopped: %s", code, t.notes[len(t.notes)-1])
	}
	t.dossiers = append(t.dossiers, d)
	t.say("received %s", d.code)
}

func (s *simulation) hasCounter(code directory.OfficeCode) bool {
	keeper, readable := s.booksOf(code)
	above := []directory.OfficeCode{landDepartment, financeDepartment, centre, committee}
	return keeper == code && readable && !slices.Contains(above, code)
}

func (t *turn) checkMachinesRun() {
	for _, m := range t.machines {
		if m.on() && len(m.done) > 0 {
			t.fail("%s has stopped: %v", m.name, t.awaitEnd(m))
		}
	}
}

// hasReported fails while the directory lacks something that an office has to tell it.
func (s *simulation) hasReported(code directory.OfficeCode) error {
	status := s.nodeStatus(code)
	if !status.Directory || status.Keys.Next != "" {
		return fmt.Errorf("%s: directory in reach: %v, next key: %q", code, status.Directory, status.Keys.Next)
	}
	for _, j := range status.Jobs {
		if strings.HasPrefix(j.Name, "directory/") && j.Failures > 0 {
			return fmt.Errorf("%s: %+v", code, j)
		}
	}
	return s.hasSentTracks(code)
}

func (t *turn) awaitRest() { t.awaitMachines("nothing is on its way", t.isAtRest) }

func (t *turn) isAtRest() error {
	errs := []error{t.directoryRests()}
	for _, code := range t.running() {
		errs = append(errs, t.hasReported(code), t.hasDelivered(code))
	}
	return errors.Join(errs...)
}

// hasDelivered fails for a transfer that waits or was refused, unless it is a message about a lost dossier.
func (s *simulation) hasDelivered(code directory.OfficeCode) error {
	status := s.nodeStatus(code)
	for _, u := range status.Unsent {
		if u.Kind != "message" || u.Reason != "inbox_failed" || !s.mayLackDossier(u.To) {
			return fmt.Errorf("%s has not delivered %+v", code, u)
		}
	}
	for _, r := range status.Refused {
		if !strings.Contains(r.Note, "lost the dossier") || !s.mayLackDossier(r.To) {
			return fmt.Errorf("a transfer of %s was refused: %+v", code, r)
		}
	}
	return nil
}

// mayLackDossier tells whether a whole dossier may be lost from the books that an office keeps.
func (s *simulation) mayLackDossier(office string) bool {
	return slices.ContainsFunc(s.dossiers, func(d *toldDossier) bool {
		keeper, _ := s.booksOf(d.office)
		return s.mayBeLost(d.told) && (string(d.office) == office || string(keeper) == office)
	})
}

// checkDamage lets only those offices lack files that have or have had a dossier whose actions may have been lost.
func (t *turn) checkDamage() {
	var excused []directory.OfficeCode
	for _, d := range t.dossiers {
		for _, a := range d.actions {
			if t.mayBeLost(a.told) {
				excused = append(excused, a.office, d.keeper)
			}
		}
	}
	t.nothingIsDamaged(excused...)
}

// omitDestroyed leaves out the copies that an office keeps under a hold of its own. See [turn.checkDestroyed].
func (t *turn) omitDestroyed(h *invariants.Holdings) {
	isDestroyed := func(root digest.Digest) bool {
		return slices.ContainsFunc(t.reforms.destroyed, func(d *toldDossier) bool { return d.chain == root.String() })
	}
	h.Rows = slices.DeleteFunc(h.Rows, func(r store.Row) bool { return isDestroyed(cmp.Or(r.Parent, r.Chain)) })
	maps.DeleteFunc(h.Chains, func(id digest.Digest, chain []dossier.Signed) bool { // another office's part has no row
		s, err := dossier.Replay(chain)
		return isDestroyed(id) || err == nil && isDestroyed(s.Root)
	})
}

// checkCensus compares the stores of all machines. It leaves the directory off.
func (t *turn) checkCensus() {
	c := t.census()
	c.Retired = t.reforms.retired
	for code, h := range c.Offices { // a submission has no chain before somebody accepts it
		h.Rows = slices.DeleteFunc(h.Rows, func(r store.Row) bool { return r.Kind == store.RowSubmission })
		t.omitDestroyed(h)
		t.omitForked(code, h)
	}
	checks := invariants.Checks()
	delete(checks, "nothing is left to carry") // see hasDelivered
	delete(checks, "exactly once")             // it needs every dossier finished
	if len(t.losses)+len(c.Retired) > 0 {
		delete(checks, "what was sent has been taken") // actions outlive a disk, the notes of their transfers do not
	}
	for _, name := range slices.Sorted(maps.Keys(checks)) {
		if err := checks[name](c); err != nil {
			t.fail("%s: %v", name, err)
		}
	}
}
