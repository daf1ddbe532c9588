package simulator_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"motcua/node/testkit/mock/trustmock"
)

type toldReport struct {
	told
	address, file string
}

func (t *turn) signReport() {
	const signed = "/desk/report/"
	b := t.desk(t.someCommune(), head).get(fmt.Sprintf("/desk/report?from=%s&to=%s", today().AddDays(-60), today()))
	before := b.links(signed)
	b.complete(b.form("/report"), nil, "do", "sign", "role", "Chủ tịch", "pin", trustmock.PIN)
	added := slices.DeleteFunc(b.links(signed), func(address string) bool { return slices.Contains(before, address) })
	if len(added) != 1 {
		t.fail("signing adds %d reports: %v", len(added), b)
	}
	t.lives.reports = append(t.lives.reports, toldReport{t.toldAt(b.office), added[0], b.get(added[0]).shows().body})
}

// checkReports reads each at its own office: a merger leaves it there.
func (t *turn) checkReports() {
	for _, r := range t.lives.reports {
		if t.mayBeLost(r.told) || !slices.Contains(t.openOffices(), r.office) {
			continue
		}
		if b := t.desk(r.office, head).get(r.address); b.body != r.file {
			t.fail("the report of %v has changed: %v", r.at, b)
		}
	}
}

// A toldMonth is a row of the open data.
type toldMonth struct {
	told

	Office, Month string
	Signed        string `json:"signed_at"`
	Versions      int
	Figures       json.RawMessage
}

func (t *turn) checkMonths() {
	if t.lives.months == nil {
		t.lives.months = map[string]toldMonth{}
	}
	for _, portal := range t.openOffices() {
		var data struct{ Rows []toldMonth }
		t.whereReadable(func() { t.guest(portal).get("/figures/data.json").decode(&data) })
		for _, m := range data.Rows {
			if m.Office != "" { // the sum of the province grows as months arrive
				m.told = t.toldAt(portal)
				t.compareMonth(m)
			}
		}
	}
}

func (t *turn) compareMonth(m toldMonth) {
	name := fmt.Sprintf("%s of %s at %s", m.Month, m.Office, m.office)
	was, known := t.lives.months[name]
	t.lives.months[name] = m
	if !known || t.mayBeLost(was.told) || bytes.Equal(was.Figures, m.Figures) {
		return
	}
	if m.Signed <= was.Signed || m.Versions <= was.Versions {
		t.fail("%s was %s in version %d, and is %s in version %d", name, was.Figures, was.Versions, m.Figures, m.Versions)
	}
}
