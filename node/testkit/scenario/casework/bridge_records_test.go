package casework_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/office/console"
	"motcua/node/testkit/mock/nationmock"
	ot "motcua/node/testkit/officetest"
)

func TestTheBridgeFetchesTheRecordsEachWeek(t *testing.T) {
	const week = 7 * 24 * time.Hour
	w := newWorld(t)
	for _, step := range []struct {
		name                        string
		after                       time.Duration
		listed, turns, fresh, ended int
	}{
		{"one turn", week, 20, 1, 10, 0},
		{"the rest", 0, 20, 3, 10, 0},
		{"within the week", week / 2, 19, 3, 0, 0},
		{"one has left", week, 19, 3, 19, 1},
		{"a list that is cut off", week, 5, 3, 5, 1},
		{"it is back", week, 20, 3, 20, 0},
	} {
		var all []directory.Procedure
		for i := range step.listed {
			p := w.procedures("")[0]
			p.Code = fmt.Sprintf("1.%06d", i)
			p.Name.VI = step.name
			all = append(all, p)
		}
		w.nation = nationmock.New(nationmock.Config{Secret: secret, Procedures: all, Now: w.bridge.Now})
		w.Now = w.Now.Add(step.after)
		w.pass(3)
		for _, j := range w.bridge.Jobs() {
			for i := 0; i < step.turns && j.Name == "national/records"; i++ {
				_, err := j.Step(t.Context())
				ot.Must(t, err)
			}
		}

		records, _, err := w.Offices[ot.District].Centre.PortalRecords(catalogue.Tables{})
		ot.Must(t, err)
		names, faults := map[string]int{}, map[catalogue.Fault]int{}
		for _, e := range records.Entries {
			names[e.Name.VI]++
			for _, f := range e.Found {
				faults[f.Code]++
			}
		}
		if got := names[step.name]; got != step.fresh {
			t.Errorf("%s: fetched = %d, want %d", step.name, got, step.fresh)
		}
		if got := faults[catalogue.NotInForce]; got != step.ended {
			t.Errorf("%s: ended = %d, want %d", step.name, got, step.ended)
		}
	}
}

// noProposals is a directory at which nothing waits.
type noProposals struct{ admin.Tool }

func (noProposals) Get(context.Context, string, any) error { return nil }

func TestOnlyTheRecordThatATariffWouldNotFitIsHeld(t *testing.T) {
	const rates = `{"rates": [{"procedures": ["1.099001", "1.099002"], "fee": "Phí", "amount": 9000,
		"basis": "Nghị quyết 1/2026/NQ-HĐND", "valid": {"from": "2020-01-01"}}]}`
	tables := catalogue.Tables{
		On: "2020-06-01", Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), Fields: khanhhoa.Fields(),
		Annexes: []directory.Annex{{Name: "tariffs", Body: []byte(rates)}},
	}
	fee := func(name string, amount uint64) directory.Fee {
		return directory.Fee{Name: directory.Text{VI: name}, Amount: amount}
	}

	var records catalogue.Catalogue
	for code, fees := range map[string][]directory.Fee{
		"1.099001": {fee("Thẩm định", 6000)},
		"1.099002": {fee("Thẩm định", 6000), fee("Cấp giấy", 7000)},
	} {
		p := khanhhoa.Procedures()[0]
		p.Code = code
		p.Fees = []directory.Fee{fee("Phí", 5000)}
		tables.Procedures = append(tables.Procedures, p)
		p.Fees = fees
		records.Entries = append(records.Entries, catalogue.Entry{Procedure: p})
	}

	r, err := console.RefreshOf(t.Context(), noProposals{}, tables, records, nil)
	ot.Must(t, err)
	for i, want := range []string{"1.099001 changed", "1.099002 held"} {
		if c := r.Changes[i]; c.Code+" "+string(c.Kind) != want {
			t.Errorf("%s is %s with %q, want %s", c.Code, c.Kind, c.Words("en"), want)
		}
	}
}
