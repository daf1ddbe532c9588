package simulator_test

import (
	"errors"
	"slices"
	"time"

	"motcua/crypto/escrow"
	"motcua/directory"
)

// machinesRecord is what province IT knows.
type machinesRecord struct {
	outages  []*outage
	repaired []*outage
	images   []*diskImage
	forked   []*toldDossier // that people have changed on both disks of a late backup
	shares   []escrow.Share
	bought   int // machines for moves and standbys

	inHaste    bool                   // nobody answers the question about the last numbers
	unanswered []directory.OfficeCode // may have given numbers before its answer
}

// machinesTheme breaks connections, clocks, disks and machines, and repairs them as the manual says.
func machinesTheme() theme {
	return theme{
		actions: []move{
			{name: "repair", weight: 10, basic: true, do: (*turn).repairOne},
			{name: "disk-image", weight: 6, basic: true, do: func(t *turn) { t.takeImage(t.someMachine()) }},
			{name: "usb-drive", weight: 3, do: (*turn).carryDrive},
			{name: "settle-loss", weight: 2, do: func(t *turn) { t.settleLoss(t.someMachine()) }},
		},
		upheavals: []move{
			{name: "bad-weather", weight: 2, do: (*turn).spoilWeather},
			{name: "cut", weight: 6, do: (*turn).cutOffice},
			{name: "kill", weight: 4, do: (*turn).killNode},
			{name: "weekend", weight: 3, do: (*turn).closeForWeekend},
			{name: "storm", weight: 3, do: (*turn).sufferStorm},
			{name: "kill-server", weight: 2, do: (*turn).killServers},
			{name: "wrong-clock", weight: 3, do: (*turn).spoilClock},
			{name: "old-disk", weight: 4, do: (*turn).rollBackDisk},
			{name: "old-disk-online", weight: 2, do: (*turn).rollBackOnline},
			{name: "late-backup", weight: 3, do: (*turn).takeLateBackup},
			{name: "restore", weight: 3, do: (*turn).restoreLatest},
			{name: "restore-directory", weight: 1, do: (*turn).restoreEarlierDirectory},
			{name: "restore-earlier", weight: 1, do: (*turn).restoreEarlier},
			{name: "loss-offline", weight: 3, do: (*turn).loseOffline},
			{name: "rotate-keys", weight: 1, do: (*turn).rotateKeys},
			{name: "move", weight: 2, do: (*turn).moveOffice},
			{name: "standby", weight: 1, do: func(t *turn) { t.runStandby(t.someMachine()) }},
			{name: "standby-dies", weight: 2, do: (*turn).killStandby},
			{name: "takeover", weight: 2, do: (*turn).forceTakeover},
		},
		laws: []law{
			{name: "no machine stops by itself", check: (*turn).checkMachinesRun},
			{name: "registers have no gaps", check: (*turn).checkNoGaps},
			{name: "the province comes to rest", atRest: true, check: (*turn).awaitRest},
			{name: "nothing is damaged", atRest: true, check: (*turn).checkDamage},
			{name: "the census", atRest: true, check: (*turn).checkCensus},
		},
		afterStep: (*turn).compareAllNumbers,
		morning:   (*turn).tendMachines,
		mend:      (*turn).mendMachines,
		explains:  (*turn).explainsByLoss,
	}
}

// An outage is an upheaval that lasts.
type outage struct {
	told        // without an office it hits all
	what string // is broken
	// until is the morning on which it ends. One that ends tomorrow may be repaired today.
	until directory.Date
	end   func(*turn)
	ended time.Time
}

func (o *outage) hits(code directory.OfficeCode) bool { return o.office == "" || o.office == code }

func (t *turn) beginOutage(code directory.OfficeCode, what string, days int, end func(*turn)) {
	o := &outage{told: t.toldAt(code), what: what, until: today().AddDays(days), end: end}
	t.hardware.outages = append(t.hardware.outages, o)
	t.say("%s is out until %s at most", what, o.until)
}

func (t *turn) endOutages(ends func(*outage) bool) {
	for _, o := range slices.Clone(t.hardware.outages) {
		if ends(o) {
			t.hardware.outages = slices.DeleteFunc(t.hardware.outages, func(other *outage) bool { return other == o })
			t.say("repaired %s %s", o.what, o.office)
			o.end(t)
			o.ended = time.Now()
			t.hardware.repaired = append(t.hardware.repaired, o)
		}
	}
}

func (t *turn) repairOne() {
	chosen := pick(t, t.hardware.outages, func(o *outage) bool { return o.until <= today().AddDays(1) })
	t.endOutages(func(o *outage) bool { return o == chosen })
}

// repairAll ends every outage, and waits until all nodes have the directory's edition and have reported to it.
func (t *turn) repairAll() {
	t.endOutages(func(*outage) bool { return true })
	time.Sleep(3 * time.Second) // a node pauses between two reports
	t.awaitMachines("the offices report", func() error {
		if i := slices.IndexFunc(t.running(), t.wasRetiredFirst); i >= 0 { // it gets no edition any more
			t.switchOffForGood(t.running()[i])
		}

		errs := []error{t.directoryRests()}
		for _, code := range t.running() {
			errs = append(errs, t.hasReported(code))
		}
		return errors.Join(errs...)
	})
}

// awaitMachines fails the story unless something comes about by itself. It cuts the pauses between retries short.
func (t *turn) awaitMachines(what string, holds func() error) {
	const rounds, round = 15, 5 * time.Second
	for range rounds {
		if eventually(round, what, holds) == nil {
			return
		}
		for _, code := range t.running() {
			askAdmin[any](t.world, string(code), "/line", map[string]bool{"up": true})
		}
		t.runJobs()
	}
	if err := holds(); err != nil {
		t.fail("waiting in vain until %s: %v", what, err)
	}
}

// isOnline tells whether an office runs, and no outage hits it.
func (s *simulation) isOnline(code directory.OfficeCode) bool {
	hits := func(o *outage) bool { return o.hits(code) }
	return s.isOn(code) && !slices.ContainsFunc(s.hardware.outages, hits)
}

// someMachine is an office whose node runs. Mostly it is an open commune.
func (t *turn) someMachine() directory.OfficeCode {
	code := t.someCommune()
	if t.oneIn(5) {
		code = oneOf(t, t.offices...)
	}
	if !t.isOn(code) {
		t.pass("%s is off", code)
	}
	t.hits(code)
	return code
}

func (t *turn) tendMachines() {
	t.endOutages(func(o *outage) bool { return o.until <= today() })
	for _, code := range t.running() {
		t.confirmTime(code)
		t.compareNumbers(code)
		if !t.isOnline(code) {
			t.checkCounter(code)
		}
	}
}

func (t *turn) mendMachines() {
	t.repairAll()
	for _, code := range t.running() {
		if t.reportsLoss(code) && !t.try(func() { t.settleLoss(code) }) { // a closed office may have no head
			askAdmin[any](t.world, string(code), "/settle", map[string]string{"kind": "old-copy", "reason": "compared"})
		}
	}
}
