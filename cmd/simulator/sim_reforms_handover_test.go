package simulator_test

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/reform"
	"motcua/directory/server"
	"motcua/node/base/i18n"
	node "motcua/node/server"
)

// followHandOvers lets them end within a few steps, unless an outage is in the way.
func (t *turn) followHandOvers() {
	if t.reforms.losses < len(t.losses) {
		t.reforms.losses = len(t.losses)
		for _, p := range t.reforms.plans { // what was handed over may have to come again
			t.handingOver[p.office] = true
		}
		t.finishHandOvers()
	}
	if len(t.hardware.outages) == 0 && t.oneIn(3) {
		t.finishHandOvers()
	}
	t.retireAfterGrace()
}

// finishHandOvers fails the story unless all end by themselves. It notes where the dossiers have gone.
func (t *turn) finishHandOvers() {
	if len(t.handingOver) == 0 {
		return
	}
	t.repairAll()
	for range t.reforms.plans { // records may travel from successor to successor
		t.runJobs()
		t.awaitMachines("all is handed over", t.allHandedOver)
	}
	for _, d := range t.dossiers {
		if t.handingOver[d.keeper] {
			d.keeper = t.findKeeper(d)
		}
	}
	clear(t.handingOver)
	t.checkDerived()
	t.say("all is handed over")
}

func (t *turn) allHandedOver() error {
	var errs []error
	for _, code := range t.running() {
		errs = append(errs, t.hasDelivered(code))
		if !t.isClosed(code) {
			continue
		}
		if h := t.handOverOf(code); !h.Done() {
			errs = append(errs, fmt.Errorf("%s: %+v", code, h))
		}
	}
	return errors.Join(errs...)
}

func (t *turn) handOverOf(code directory.OfficeCode) (h node.HandOver) {
	answer, err := t.ask(string(code), http.MethodGet, "/hand-over", nil)
	t.fatal(err)
	t.fatal(json.Unmarshal(answer, &h))
	return h
}

// findKeeper asks all offices. Exactly one must answer for a dossier, and that one must be open.
func (t *turn) findKeeper(d *toldDossier) directory.OfficeCode {
	keepers := slices.DeleteFunc(t.running(), func(code directory.OfficeCode) bool {
		v, found := t.chainAt(code, cmp.Or(d.chain, d.name()))
		return !found || v.Office != code
	})
	if len(keepers) == 0 && t.mayBeGone(d) || slices.Contains(t.reforms.destroyed, d) {
		keeper, _ := t.booksOf(d.keeper)
		return keeper
	}
	if len(keepers) != 1 || t.isClosed(keepers[0]) {
		t.fail("%s was at %s, and these offices answer for it: %v", d.name(), d.keeper, keepers)
	}
	return keepers[0]
}

func (t *turn) checkKeepers() {
	if len(t.reforms.plans) == 0 {
		return
	}
	for _, d := range t.dossiers {
		if keeper := t.findKeeper(d); keeper != d.keeper {
			t.fail("%s has gone from %s to %s without a hand-over", d.name(), d.keeper, keeper)
		}
	}
}

// switchOffClosed has a closed office settle its work, and takes its machine away.
func (t *turn) switchOffClosed() {
	code := pick(t, t.reforms.plans, t.hasClosedMachine).office
	t.hits(code)
	t.repairAll()
	t.try(func() { t.confirmCash(code) })
	t.try(func() { t.signPiles(code, func(string) bool { return true }) })
	t.try(func() { t.deliverSummaries(code) })
	if left := t.handOverOf(code).Unsettled; len(left) > 0 {
		t.pass("unsettled: %v", left)
	}
	t.retireOffice(code)
}

// confirmCash has the head account for all cash until yesterday, also in inherited books.
func (t *turn) confirmCash(code directory.OfficeCode) {
	yesterday := i18n.VI.Day(today().AddDays(-1))
	confirm := func(b *browser) { b.fill("/clear", "day", yesterday, "reason", "Theo sổ quỹ").ok() }
	confirm(t.desk(code, head).get("/desk/cash/clear"))
	for _, other := range t.offices {
		if keeper, readable := t.booksOf(other); other != code && keeper == code && readable {
			t.try(func() { confirm(t.inBooks(other, head, "/desk/cash/clear")) })
		}
	}
}

// retireAfterGrace comes before the directory, which would revoke such keys in the middle of some step.
func (t *turn) retireAfterGrace() {
	for _, p := range t.reforms.plans {
		if t.isPastGrace(p.office) && t.isOn(p.office) && len(t.handOverOf(p.office).Unsettled) == 0 {
			t.retireOffice(p.office)
		}
	}
}

// isPastGrace tells whether a closed office still has its machine, although the directory may revoke its key.
func (t *turn) isPastGrace(code directory.OfficeCode) bool {
	for _, p := range t.reforms.plans {
		if p.office == code && t.hasClosedMachine(p) && today() >= p.on.AddDays(reform.GraceDays) {
			return true
		}
	}
	return false
}

// wasRetiredFirst tells whether the directory has revoked such a key by itself. It does so within a step if a restore
// has taken the office's last unsettled work away, or if the office was offline until then.
func (t *turn) wasRetiredFirst(code directory.OfficeCode) bool {
	knows := func(other directory.OfficeCode) bool {
		key, _ := t.machines[string(other)].node.Replica().Node(code)
		return key.Revoked != 0
	}
	return t.isPastGrace(code) && slices.ContainsFunc(t.running(), knows)
}

// retireOffice revokes the key of a closed office, and switches its machine off for good. Nothing can be handed over
// again afterwards, so no later loss reaches back before it.
func (t *turn) retireOffice(code directory.OfficeCode) {
	t.handingOver[code] = true
	t.finishHandOvers()
	if slices.Contains(t.reforms.retired, code) {
		return
	}

	t.awaitMachines("nothing is on its way", func() error {
		if t.wasRetiredFirst(code) {
			return nil
		}
		return t.isAtRest()
	})
	t.switchOffForGood(code)
}

func (t *turn) switchOffForGood(code directory.OfficeCode) {
	t.wipeStandby(code)
	t.off(t.machines[string(code)])
	if !t.wasRetiredFirst(code) {
		askAdmin[any](t.world, "dir-1", "/revoke", server.RevokeRequest{Office: code, Reason: "Đã bàn giao"})
	}
	t.reforms.retired = append(t.reforms.retired, code)
	t.repairAll()
	for _, other := range t.running() {
		t.discardImages(other, time.Time{})
		t.try(func() { t.makeFirstBackup(other) })
	}
	t.say("%s is switched off", code)
}
