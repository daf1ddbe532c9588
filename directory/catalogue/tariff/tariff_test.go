package tariff

import (
	"testing"

	"motcua/directory"
)

func TestThePriceOfACopyOfFivePages(t *testing.T) {
	for note, want := range map[string]uint64{
		"cho mỗi bản sao":       2000,
		"Mỗi bản 2.000 đồng":    2000,
		"Cấp lại 2.000 VNĐ/bản": 2000,
		"/01 trang":             10_000,
		"/bản vẽ":               0,

		"/trang; từ trang thứ 3 thu 1.000 đồng": 7000,
		"/bản; từ bản thứ hai giảm một nửa":     0,
		"/bản sao đầu tiên":                     0,
	} {
		got, ok := Of(directory.Fee{Amount: 2000, Note: directory.Text{VI: note}})
		if ok != (want > 0) || ok && got.Price(5) != want {
			t.Errorf("%q: %d %v, want %d", note, got.Price(5), ok, want)
		}
	}
}

func TestTheLowerRateBeginsOnItsPage(t *testing.T) {
	tariff := Tariff{ByPage: true, rate: 2000, from: 3, later: 1000}
	for pages, want := range map[uint64]uint64{2: 4000, 3: 5000, 4: 6000} {
		if got := tariff.Price(pages); got != want {
			t.Errorf("%d pages cost %d, want %d", pages, got, want)
		}
	}
}
