package tariff

import (
	"testing"

	"motcua/directory"
)

func fee(amount uint64, note string) directory.Fee {
	return directory.Fee{
		Name: directory.Text{VI: "Lệ phí"}, Amount: amount, ByRule: amount == 0, Note: directory.Text{VI: note},
	}
}

func TestWhatIsProposed(t *testing.T) {
	b, err := Parse([]byte(`{"rates": [
		{"procedures": ["1"], "amount": 50000, "valid": {"from": "2025-01-01"}},
		{"procedures": ["1"], "amount": 0, "channels": ["online"], "valid": {"to": "2026-12-31"}},
		{"procedures": ["1"], "amount": 80000, "valid": {"from": "2027-01-01"}},
		{"procedures": ["2"], "amount": 3000, "per": "page", "from_page": 3, "later": 1000, "most": 9000},
		{"procedures": ["3"], "amount": 3000, "per": "hectare"}
	], "reliefs": [
		{"procedures": ["1"], "id": "half", "percent": 50, "valid": {"to": "2026-12-31"}},
		{"procedures": ["1"], "id": "poor", "percent": 100}
	]}`))
	if err != nil {
		t.Fatal(err)
	}
	const open, last, first = 1, "2026-12-31", "2027-01-01"
	rule := []directory.Fee{fee(0, "HĐND")}
	ways := []directory.Fee{fee(2000, "/trang (nộp trực tiếp)"), fee(9000, "Nộp trực tuyến")}
	either := []directory.Fee{fee(9000, "Cấp mới"), fee(5000, "Cấp lại")}
	for name, c := range map[string]struct {
		code string
		fees []directory.Fee
		Case
		want uint64
	}{
		"before any rate":       {"1", rule, Case{On: "2024-12-31"}, open},
		"exempt without a rate": {"1", rule, Case{On: "2024-12-31", Relief: "poor"}, 0},
		"at the counter":        {"1", rule, Case{On: last, Channel: Direct}, 50_000},
		"zero is a rate":        {"1", rule, Case{On: last, Channel: Online}, 0},
		"on 1 January":          {"1", rule, Case{On: first, Channel: Online}, 80_000},
		"reduced":               {"1", rule, Case{On: last, Relief: "half"}, 25_000},
		"a relief that ended":   {"1", rule, Case{On: first, Relief: "half"}, 80_000},
		"a rate counts once":    {"1", ways, Case{On: first, Channel: Direct}, 80_000},
		"pages":                 {"2", rule, Case{Pages: 4, Copies: 2}, 16_000},
		"the ceiling":           {"2", rule, Case{Pages: 40, Copies: 2}, 18_000},
		"an unknown unit":       {"3", rule, Case{}, open},
		"channel by the note":   {"9", ways, Case{Channel: Direct, Pages: 3}, 6000},
		"a channel not named":   {"9", ways, Case{Channel: Postal}, open},
		"cases":                 {"9", []directory.Fee{fee(10_000, "Mỗi trường hợp")}, Case{Cases: 3}, 30_000},
		"steps in other words":  {"9", []directory.Fee{fee(2000, "/trang, từ trang thứ ba 1.000")}, Case{}, open},
		"by the product":        {"9", []directory.Fee{fee(9000, "9.000 đồng/lần/sản phẩm")}, Case{}, open},
		"for the dossier":       {"9", []directory.Fee{fee(9000, "Mỗi lần; Thông tư 47/2019/TT-BTC")}, Case{}, 9000},
		"alternatives":          {"9", either, Case{}, open},
		"another case's fee":    {"9", either, Case{Spared: 1}, 5000},
		"cases with a ceiling":  {"9", []directory.Fee{fee(9000, "Mỗi trường hợp, tối đa 20.000")}, Case{Cases: 3}, open},
		"the largest count":     {"2", rule, Case{Pages: 1, Copies: MaxCount}, 3000 * MaxCount},
	} {
		p := b.Propose(directory.Procedure{Code: c.code, Fees: c.fees}, c.Case)
		if p.Open() != (c.want == open) || !p.Open() && p.Total() != c.want {
			t.Errorf("%s: %d, open %v; want %d", name, p.Total(), p.Open(), c.want)
		}
	}
}

func TestPagesAreAskedForOnlyWhereTheyChangeThePrice(t *testing.T) {
	for name, c := range map[string]struct {
		line Line
		want bool
	}{
		"not counted": {Line{Rate: Rate{Per: PerPage}, Amount: 2000}, true},
		"counted":     {Line{Rate: Rate{Per: PerPage}, Amount: 2000, Pages: 1}, false},
		"exempt":      {Line{Rate: Rate{Per: PerPage}, Full: 2000}, false},
		"by the copy": {Line{Rate: Rate{Per: PerCopy}, Amount: 2000}, false},
	} {
		if got := c.line.LacksPages(); got != c.want {
			t.Errorf("%s: lacks pages = %v, want %v", name, got, c.want)
		}
	}
}

func TestALineIsFoundByThePlaceOfItsFee(t *testing.T) {
	fees := []directory.Fee{fee(9000, "Nộp trực tiếp"), fee(5000, "Nộp trực tuyến")}
	p := Book{}.Propose(directory.Procedure{Fees: fees}, Case{Channel: Online})

	if _, found := p.Line(0); found {
		t.Error("an online dossier has the fee of the counter")
	}
	if l, found := p.Line(1); !found || l.Amount != 5000 {
		t.Errorf("online fee = %d, found %v; want 5000", l.Amount, found)
	}
}
