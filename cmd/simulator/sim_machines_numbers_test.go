package simulator_test

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/store"
)

const questionPage = "/desk/numbers/check"

// closeForWeekend shuts an office down in good order. On Monday it starts without its connection.
func (t *turn) closeForWeekend() {
	monday := nextDayThat(isFriday).AddDays(3)
	t.stopUntil(t.someCommune(), monday, func(m *machine) { t.off(m) })
}

// sufferStorm takes power and connection from an office. The power is back first.
func (t *turn) sufferStorm() {
	day := today().AddDays(oneOf(t, 0, 1, 4))
	t.stopUntil(t.someCommune(), day, func(m *machine) { t.replaceDisk(m, t.freezeDisk(m), true) })
}

// stopUntil stops an office, and starts it offline on a day. It numbers before and after that.
func (t *turn) stopUntil(code directory.OfficeCode, day directory.Date, stop func(*machine)) {
	if !t.hasCounter(code) || t.hasStandby(code) {
		t.pass("%s has no counter, or would fail over", code)
	}
	t.hits(code)
	t.serveVisitors(code, 0)

	hasBackup := t.nodeStatus(code).Backup.Segments > 0 // without one, nothing could end the doubt
	stop(t.machines[string(code)])
	if day > today() {
		t.sleepUntil(day)
	}

	t.cut(string(code))
	t.beginOutage(code, "the connection", 1, func(t *turn) { t.heal(string(code)) })
	t.bootNode(code)
	if hasBackup && !t.asksNumbers(code) {
		t.fail("%s has started offline, and asks nothing", code)
	}
	t.serveVisitors(code, 1)
}

// asksNumbers reads the store, which spares the stories a page at each visit.
func (s *simulation) asksNumbers(code directory.OfficeCode) bool {
	var d store.Doubt
	if s.isOn(code) {
		s.fatal(s.node(code).Store.View(func(t *store.Tx) (err error) { d, err = store.DoubtOf(t); return err }))
	}
	return d.Gap > d.Passed[""]
}

// compareNumbers has the first officer answer from the paper, if the desk asks.
func (t *turn) compareNumbers(code directory.OfficeCode) {
	for _, p := range []post{clerk, head} {
		if t.asksNumbers(code) && !t.hardware.inHaste && t.hasTime(code) {
			t.try(func() { t.answerFromPaper(t.guest(code).signIn("motcua-desk-"+string(code), p.at(code).ID)) })
		}
	}
	if t.asksNumbers(code) {
		t.hardware.unanswered = append(t.hardware.unanswered, code)
	}
}

func (t *turn) compareAllNumbers() {
	for _, code := range t.running() {
		t.compareNumbers(code)
	}
}

func (t *turn) answerFromPaper(b *browser) {
	paper := t.numbersOnPaper(b.office)
	b.get(questionPage).ok()

	say := "agrees"
	var typed []string
	for _, s := range paper {
		last, shown := slices.Max(s.numbers), amountIn(b.find(s.label+` (\d+)`))
		if last > shown {
			say = "differs"
		}
		if s.field != "" && t.dice%2 == 0 { // else nobody finds the last numbers
			typed = append(typed, s.field, fmt.Sprint(max(last, shown)))
		}
	}
	if say == "differs" && !t.hasLostWork(b.office) {
		t.fail("%s has lost nothing, and shows less than the paper %v: %s", b.office, typed, b.text())
	}

	t.say("the paper %s", say)
	b.fill("/check", "say", say).ok()
	if say == "differs" && typed != nil {
		t.say("last on paper: %v", typed)
		b.fill("/numbers", typed...).shows("Đã lưu số cuối")
	}
}

// paperSeries is the numbers of one series that people have in their hands.
type paperSeries struct {
	label   string // a pattern for its name on the page
	field   string // of its last number; "" for none
	numbers []int
}

// numbersOnPaper reads this year's from the record. It asks no machine.
func (t *turn) numbersOnPaper(code directory.OfficeCode) []*paperSeries {
	year := today().Time().Year()
	all := map[string]*paperSeries{}
	add := func(label, kind, digits string) {
		n, err := strconv.Atoi(digits)
		if err != nil {
			return
		}
		if all[label] == nil {
			all[label] = &paperSeries{label: label}
		}
		if kind != "" {
			all[label].field = "last-" + kind
		}
		all[label].numbers = append(all[label].numbers, n)
	}

	books := map[string]string{
		"copies": "ản sao", "signatures": "điểm chỉ", "translations": "người dịch", "transactions": "iao dịch",
	}
	kinds := map[string]string{"QĐ": "Quyết định", "TB": "Thông báo", "GPXD": "phép xây dựng", "GXN": "xác nhận"}
	for _, e := range t.money.entries {
		if e.office == code && e.year == year {
			add(fmt.Sprint(books[e.visit.book], `\D*`, year), fmt.Sprint(year, "-", e.visit.book), fmt.Sprint(e.number))
		}
	}
	for _, x := range t.cases.outgoing {
		if digits, _, _ := strings.Cut(x.Number, "/"); x.issuer == code && x.year == year {
			add(kinds[x.kind], x.kind, digits)
		}
	}
	for _, x := range t.money.bookings {
		series, digits, _ := strings.Cut(x.receipt, " ")
		if x.office == code && x.sum > 0 && x.page != "" && strings.HasPrefix(series, fmt.Sprint(year%100, "T")) {
			add("Biên lai "+series, series, digits)
		}
	}
	for _, d := range t.dossiers {
		if digits, ok := strings.CutPrefix(d.code, string(code)+today().Time().Format("-060102-")); ok {
			add("mã hồ sơ hôm nay", "", digits)
		}
	}

	var out []*paperSeries
	for _, label := range slices.Sorted(maps.Keys(all)) {
		out = append(out, all[label])
	}
	return out
}

// checkNoGaps wants every number of the registers given, at offices that have lost nothing and have always answered.
// A dossier code is no register: after a power cut, a node that is online skips those that it had reserved.
func (t *turn) checkNoGaps() {
	for _, code := range t.running() {
		if t.hasLostWork(code) || slices.Contains(t.hardware.unanswered, code) || !t.hasCounter(code) {
			continue
		}

		t.try(func() { t.noteOutgoing(code) })
		for _, s := range t.numbersOnPaper(code) {
			given := slices.Compact(slices.Sorted(slices.Values(s.numbers)))
			if s.field != "" && slices.Max(given) != len(given) {
				t.fail("%s has a gap in %s: %v", code, s.field, given)
			}
		}
	}
}
