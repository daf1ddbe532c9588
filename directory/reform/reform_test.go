package reform_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/reform"
)

type codes = []directory.OfficeCode

// district closes D in favour of its communes A and B. Its commune C is divided between them.
func district() (reform.Plan, reform.Map) {
	p := reform.Plan{
		On: "2025-07-01",
		Offices: []reform.Change{
			{Office: "C", Closes: true, To: codes{"B", "A"}}, {Office: "D", Closes: true, To: codes{"A", "B"}},
		},
		Shares: []reform.Share{{Office: "C", Area: "tổ 1", To: "A"}, {Level: "district", Field: "land", To: "L"}},
	}
	places := map[directory.OfficeCode]string{"A": "xã Cam An", "B": "xã Lộc Thọ", "C": "xã Cam An Nam"}
	find := func(code directory.OfficeCode) (directory.Office, bool) {
		o := directory.Office{Code: code, Parent: "D", Place: directory.Text{VI: places[code]}}
		if code == "D" {
			o.Level, o.Parent = "district", ""
		}
		if o.Successors = p.Successors(o); len(o.Successors) > 0 {
			o.Valid.To = "2025-06-30"
		}
		return o, code != ""
	}
	return p, reform.Map{Rules: reform.RulesOf(p), On: p.On, Find: find}
}

func TestADistrictsDossierFindsItsHeir(t *testing.T) {
	_, m := district()
	for x, want := range map[reform.Matter]directory.OfficeCode{
		{}:                                         "A",
		{Field: "land", Root: "B"}:                 "L",
		{Root: "B", Address: "xã Cam An"}:          "B",
		{Root: "C", Portal: "D"}:                   "B",
		{Address: "5 Trần Phú, X. LOC THO"}:        "B",
		{Address: "5 đường Lộc Thọ"}:               "A",
		{Address: "Tổ 12 xã Cam An Nam"}:           "B",
		{Address: "to 1, Cam An Nam", Portal: "B"}: "A",
		{Address: "Hà Nội", Portal: "C"}:           "B",
	} {
		if got := m.Heir("D", x); got != want {
			t.Errorf("%+v goes to %s, want %s", x, got, want)
		}
	}
	if m.Rules = (reform.Rules{}); m.Heir("D", reform.Matter{}) != "D" {
		t.Error("without a plan one of several successors is chosen")
	}
}

func TestAKeyIsRevokedOnlyWhenNobodyNeedsItsMachine(t *testing.T) {
	p, m := district()
	for why, change := range map[string]func(s *reform.Survey){
		"":                     func(*reform.Survey) {},
		"within the month":     func(s *reform.Survey) { s.On = "2025-07-30" },
		"a dossier is left":    func(s *reform.Survey) { *s.Seen["C"].Pulse.Unhanded = 1 },
		"it has not counted":   func(s *reform.Survey) { s.Seen["C"].Pulse.Unhanded = nil },
		"a parcel waits there": func(s *reform.Survey) { s.Seen["C"].Pulse.Unsent = 1 },
		"one is stuck":         func(s *reform.Survey) { s.Seen["A"].Pulse.OldestUnsent = 100_000 },
		"an office is unheard": func(s *reform.Survey) { delete(s.Seen, "A") },
	} {
		m.On = "2025-07-31"
		s := reform.Survey{Map: m, Nodes: map[directory.OfficeCode]directory.Node{"A": {}, "C": {}}}
		s.Seen = map[directory.OfficeCode]health.Sighting{
			"A": {Told: m.On.Time(), Pulse: &health.Pulse{}},
			"C": {Told: m.On.Time(), Pulse: &health.Pulse{Unhanded: new(0)}},
		}
		change(&s)
		if o := s.Status(reform.Record{Plan: p, Steps: []reform.Step{{}}}).Offices[0]; o.Retires != (why == "") {
			t.Errorf("%s: %+v", why, o)
		}
	}
}

func TestAProcedureWithoutAnOfficeGetsThatOfItsField(t *testing.T) {
	_, m := district()
	m.Departments = reform.ReadDepartments(directory.Annex{Body: []byte(`{"level": "department",
		"offices": [{"code": "A", "fields": ["trade"]}, {"code": "B", "procedures": ["1.000001"]},
			{"code": "D", "fields": ["land"]}]}`)})

	for name, c := range map[string]struct {
		p    directory.Procedure
		want directory.OfficeCode
	}{
		"by field":       {directory.Procedure{Level: "department", Field: "trade"}, "A"},
		"by code":        {directory.Procedure{Level: "department", Field: "trade", Code: "1.000001"}, "B"},
		"after a merger": {directory.Procedure{Level: "department", Field: "land"}, "L"},
		"its own office": {directory.Procedure{Level: "department", Field: "trade", Office: "B"}, "B"},
		"another level":  {directory.Procedure{Level: "commune", Field: "trade", Code: "1.000001"}, ""},
		"another field":  {directory.Procedure{Level: "department", Field: "sport"}, ""},
	} {
		if _, got := m.InCharge(c.p); got != c.want {
			t.Errorf("%s: office = %q, want %q", name, got, c.want)
		}
	}
}
