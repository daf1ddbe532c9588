package simulator_test

import (
	"fmt"
	"slices"
	"strings"
)

// A toldStop is a court's order that a land parcel must not be sold.
type toldStop struct {
	told
	number, plot, page string
	lifted             bool
}

// somePlot is the serial number of a land certificate.
func (t *turn) somePlot() string { return oneOf(t, "CS 100001", "CS 100002") }

func (t *turn) enterStop() {
	s := &toldStop{number: fmt.Sprintf("%010d/QĐ", t.dice), plot: t.somePlot()}
	b := t.desk(t.someCommune(), head).get("/desk/plots/stops/new")
	b.fill("/stops/new", "issuer", "Tòa án", "number", s.number, "day", today().Time().Format(bookDay),
		"reason", "Tranh chấp", "plot1-serial", s.plot).ok()
	s.told = t.toldAt(b.office)
	s.page = b.shows("Đang ngăn chặn").url.Path
	t.money.stops = append(t.money.stops, s)
	t.say("%s at %s", s.plot, s.office)
}

func (t *turn) liftStop() {
	s := pick(t, t.money.stops, func(s *toldStop) bool { return !s.lifted })
	keeper, _ := t.booksOf(s.office)
	t.desk(keeper, head).get(s.page).fill("/stops/", "ground", "Quyết định giải tỏa").ok().shows("Đã giải tỏa")
	s.lifted = true
	t.say("%s at %s", s.number, keeper)
}

func (t *turn) checkStops() {
	for _, code := range t.running() {
		if !t.mended && !t.hasTime(code) { // its desk asks for the time first
			continue
		}

		var plots []string
		for _, s := range t.money.stops {
			if t.successors[code] == "" && !slices.Contains(plots, s.plot) {
				plots = append(plots, s.plot)
				t.checkStopsShown(t.desk(code, head).get("/desk/plots").fill("/plots", "serial", s.plot).shows(), s.plot)
			}
		}
	}
}

// checkStopsShown holds a page about a parcel against the office's own stop notices, and at rest against all.
func (t *turn) checkStopsShown(b *browser, plot string) {
	for _, s := range t.money.stops {
		keeper, readable := t.booksOf(s.office)
		knows := t.mended || keeper == b.office && readable
		if s.plot != plot || !knows {
			continue
		}
		warns := false
		for row := range b.page.Main().All("tr") {
			warns = warns || strings.Contains(row.Text(), s.number) && strings.Contains(row.Text(), "Đang ngăn chặn")
		}
		if warns == s.lifted {
			t.fail("%s of %s (lifted: %t) reads at %s: %s", s.number, s.office, s.lifted, b.office, b.text())
		}
	}
}
