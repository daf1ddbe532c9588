package simulator_test

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	node "motcua/node/server"
	"motcua/replication/bundle"
	"motcua/replication/replicationtest"
)

// spoilWeather has packets lost, doubled and overtaken.
func (t *turn) spoilWeather() {
	t.net.SetWeather(replicationtest.Weather{
		Loss:      0.05 + 0.15*t.Float64(),
		Duplicate: 0.1 * t.Float64(),
		Latency:   time.Duration(t.IntN(40)) * time.Millisecond,
		Jitter:    30 * time.Millisecond,
	})
	t.beginOutage("", "the network", oneOf(t, 1, 2), func(t *turn) { t.net.SetWeather(fairWeather) })
}

// cutOffice takes an office offline, or only away from the directory. It still reaches its standby.
func (t *turn) cutOffice() {
	code := t.someMachine()
	what, others := "the way to the directory", slices.Clone(servers)
	if !t.oneIn(4) {
		what = "the connection"
		for _, other := range t.offices {
			others = append(others, string(other))
		}
	}
	eachWay := func(change func(a, b string)) {
		for _, name := range others {
			change(t.machines[string(code)].addr, t.machines[name].addr)
		}
	}
	eachWay(t.net.Part)
	t.beginOutage(code, what, oneOf(t, 1, 1, 3, 400), func(*turn) { eachWay(t.net.Meet) })
	t.checkCounter(code)
	if t.oneIn(3) && t.hasCounter(code) {
		t.serveAccountsOffline(code)
	}
}

// carryDrive takes the waiting transfers of an office to all others. Each reads the drive twice.
func (t *turn) carryDrive() {
	isIdle := func(code directory.OfficeCode) bool { return t.nodeStatus(code).Waiting == 0 }
	from := oneOf(t, slices.DeleteFunc(t.running(), isIdle)...)
	t.hits(from)
	drive, err := t.ask(string(from), http.MethodGet, "/bundle", nil)
	t.fatal(err)
	for _, to := range t.running() {
		first := askAdmin[bundle.Summary](t.world, string(to), "/bundle", drive)
		again := askAdmin[bundle.Summary](t.world, string(to), "/bundle", drive)
		if again.Parcels > 0 && t.isOnline(from) { // a relay forgets a transfer once its sender has the receipt
			again = askAdmin[bundle.Summary](t.world, string(to), "/bundle", drive)
		}
		if again.Parcels > len(first.Faults) { // a transfer may have had to wait for another
			t.fail("%s takes transfers twice: %+v, then %+v", to, first, again)
		}
		if first.Parcels > 0 {
			t.say("%d to %s", first.Parcels, to)
		}
	}
}

// killNode takes the power from a node. Mostly it is back at once.
func (t *turn) killNode() {
	code := t.someMachine()
	m := t.machines[string(code)]
	if t.oneIn(2) && t.isOnline(code) {
		t.beginTransfer(code)
	}
	t.cut(m.name)
	t.replaceDisk(m, t.freezeDisk(m), true)
	if t.oneIn(4) {
		t.beginOutage(code, "the power", 1, func(t *turn) { t.bootNode(code) })
		return
	}
	t.bootNode(code)
	t.checkCounter(code)
}

// beginTransfer sends a submission from or to an office over a slow network, and returns while it travels.
func (t *turn) beginTransfer(code directory.OfficeCode) {
	portal, keeper := code, t.someCommune()
	if t.oneIn(2) && t.hasCounter(code) {
		portal, keeper = keeper, portal
	}
	t.net.SetWeather(replicationtest.Weather{Latency: time.Duration(150+t.IntN(350)) * time.Millisecond})
	defer t.net.SetWeather(fairWeather)
	t.try(func() {
		d := &toldDossier{applicant: t.somebody(), keeper: keeper}
		d.hasAccount = true
		t.fileDraft(d, t.portal(portal, d.applicant))
		t.dossiers = append(t.dossiers, d)
		t.say("%s for %s, %d under way", d.alias, keeper, t.nodeStatus(portal).Waiting)
	})
}

// bootNode starts a node that is off, and waits for its pages.
func (t *turn) bootNode(code directory.OfficeCode) {
	m := t.machines[string(code)]
	if !m.on() {
		t.start(m)
	}
	time.Sleep(time.Second)
}

// killServers takes the power from a minority of the directory, a majority, or all of it.
func (t *turn) killServers() {
	for _, i := range t.Perm(len(servers))[:oneOf(t, 1, 2, 3)] {
		if m := t.machines[servers[i]]; m.on() {
			t.powerCut(servers[i])
			t.beginOutage("", m.name, oneOf(t, 1, 1, 3), func(t *turn) { t.start(m) })
		}
	}
	t.checkCounter(t.someCommune())
}

// spoilClock starts a node with a wrong clock. Offline it is wrong by years, because a node that can ask nobody
// believes a clock that is some days ahead.
func (t *turn) spoilClock() {
	const day, year = 24 * time.Hour, 365 * 24 * time.Hour
	code := t.someMachine()
	m := t.machines[string(code)]
	ahead := oneOf(t, -20*year, 5*year)
	if t.isOnline(code) {
		ahead = oneOf(t, ahead, -day, 7*time.Hour, 40*day)
		t.repairAll()
	}
	t.say("ahead by %v", ahead)
	t.off(m)
	m.ahead = ahead
	t.bootNode(code)
	m.ahead = 0 // IT sets it before the next start
	if !t.hasTime(code) && t.oneIn(2) {
		t.beginOutage(code, "the clock", 1, func(t *turn) { t.confirmTime(code) })
		return
	}
	t.checkCounter(code)
}

// hasTime is false while a running office doubts its clock, and so dates nothing.
func (s *simulation) hasTime(code directory.OfficeCode) bool {
	return s.node(code).Clock.Ready() == nil
}

const clockPage = "/desk/clock"

// confirmTime has a clerk enter the time, if the desk asks for it.
func (t *turn) confirmTime(code directory.OfficeCode) {
	if !t.isOn(code) || t.hasTime(code) {
		return
	}
	now := time.Now().In(directory.Zone).Format("2/1/2006 15:04")
	b := t.desk(code, clerk).get(clockPage)
	for range 2 { // an unusual time is asked for again
		if strings.HasSuffix(b.url.Path, clockPage) {
			b.fill("", "time", now)
		}
	}
	if !t.hasTime(code) {
		t.fail("the time cannot be confirmed: %v", b)
	}
	t.say("time confirmed")
}

// rotateKeys gives a node other keys. Offline, that ends when the directory is back.
func (t *turn) rotateKeys() {
	code := t.someMachine()
	t.discardImages(code, time.Time{})
	askAdmin[node.KeyStatus](t.world, string(code), "/rotate", struct{}{})
	t.checkCounter(code)
}
