package web

import (
	"net/url"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/web/site"
)

func TestMomentsAsPeopleTypeThem(t *testing.T) {
	want := time.Date(2026, 11, 5, 8, 30, 0, 0, directory.Zone).UnixMilli()
	for s, want := range map[string]int64{
		"05/11/2026 08:30": want, "8h30, 5/11/2026": want, "2026-11-05 8 giờ 30": want, " ": 0,
		"5/11/2026": -1, "8:30": -1, "5/11/2026 25:00": -1, "5/11/2026 8:30 PM": -1, "5/11/2026 8:3": -1,
	} {
		if got := site.TypedMoment(s); got != want {
			t.Errorf("%q is %d, want %d", s, got, want)
		}
	}
}

func TestAmountsAreReadAsPeopleWriteThem(t *testing.T) {
	for typed, want := range map[string]uint64{
		"50000": 50_000, "50.000": 50_000, " 1,250,000 ₫": 1_250_000, "8 000 đồng": 8000, "8\u00a0000đ": 8000, "0": 0,
		"1.000.000.000.000": 1_000_000_000_000,
	} {
		if n, ok := site.TypedMoney(url.Values{"x": {typed}}, "x"); !ok || n != want {
			t.Errorf("%q is read as %d, %v", typed, n, ok)
		}
	}
	for _, typed := range []string{"", "-5", "5.00", "1.500,00", "1.500,000", "1,5 triệu", "50k", "1000.000",
		"2.000.000.000.000", "99999999999999999999"} {
		if n, ok := site.TypedMoney(url.Values{"x": {typed}}, "x"); ok {
			t.Errorf("%q is read as %d", typed, n)
		}
	}
}
