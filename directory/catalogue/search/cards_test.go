package search_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/search"
	"motcua/directory/catalogue/summary"
)

func TestCardsAndListedEntriesAreFound(t *testing.T) {
	vi := func(s string) directory.Text { return directory.Text{VI: s} }
	cards := summary.Body{Cards: []summary.Entry{{Procedure: "1.000002",
		Short: vi("Xóa thế chấp"), Purpose: vi("Khi đã trả xong nợ ngân hàng."), AlsoNamed: []string{"Giải chấp tài sản"}}}}
	ix := search.New(search.Source{
		Procedures: []directory.Procedure{
			{Code: "1.000001", Name: vi("Đăng ký khai sinh"), Field: "a"},
			{Code: "1.000002", Name: vi("Hủy biện pháp bảo đảm"), Field: "b"},
		},
		Listed: []summary.Listed{
			{Code: "L.000003", Name: vi("Cấp hộ chiếu"), Field: "b", Card: summary.Summary{Short: vi("Passport")}},
		},
		Cards: summary.Read(cards.Annexes(), "2026-11-25", nil),
	})
	for query, want := range map[string]string{
		"xoa the chap": "1.000002", "giải chấp": "1.000002", "trả xong nợ": "1.000002", "ho chieu": "L.000003",
		"passport": "L.000003",
	} {
		if r := ix.Search(query, ""); r.Near || r.Hits[0].Code() != want {
			t.Errorf("%q finds %s (near: %t), want %s", query, r.Hits[0].Code(), r.Near, want)
		}
	}
	if r := ix.Search("", "b"); len(r.Hits) != 2 || r.Hits[1].Listed == nil || len(r.Procedures) != 1 {
		t.Errorf("the field has %d hits, of which %d can be filed", len(r.Hits), len(r.Procedures))
	}
}
