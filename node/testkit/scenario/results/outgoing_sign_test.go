package results_test

import (
	"strings"
	"testing"

	"motcua/node/result/outgoing"
	"motcua/node/store/numbering"
)

func TestATypedNumberFindsItsSeries(t *testing.T) {
	for typed, want := range map[string]outgoing.Place{
		"125/QĐ-UBND":   {Kind: "QĐ", Number: 125},
		"007 / qd-ubnd": {Kind: "QĐ", Number: 7},
		"Số: 5/TB-STP":  {Kind: "TB", Number: 5},
		"125-QĐ/UBND":   {Kind: "QĐ", Number: 125},
		"12/2026/GPXD":  {Kind: "GPXD", Number: 12},
		"3/HĐ-UBND":     {Kind: "HĐ", Number: 3},
		"1/2026/GKS":    {Kind: "GKS", Number: 1},
		"9":             {Kind: "GXN", Number: 9},
		"9/STP-HCTP":    {Kind: "GXN", Number: 9},
		"9/UBND":        {Kind: "GXN", Number: 9},
		"12a/QĐ-UBND":   {Kind: "QĐ", Label: "12a qd ubnd"},
		"CS 123456":     {Kind: "GXN", Label: "cs 123456"},
		"1000000/QĐ":    {Kind: "QĐ", Label: "1000000 qd"},
	} {
		if got := outgoing.PlaceOf(typed, "GIẤY XÁC NHẬN khuyết tật", "STP"); got != want {
			t.Errorf("%q: %+v, want %+v", typed, got, want)
		}
	}
}

func TestSigns(t *testing.T) {
	for _, c := range [][3]string{
		{"Quyết định", "Ủy ban nhân dân xã Diên An", "/QĐ-UBND"}, {"Giấy phép xây dựng", "Sở Xây dựng", "/GPXD-SXD"},
		{"Giấy phép lao động", "Sở Nội vụ tỉnh Khánh Hòa", "/GP-SNV"},
		{"Văn bản chấp thuận", "Sở Nông nghiệp và Môi trường", "/SNNMT"},
	} {
		if got := outgoing.Sign(outgoing.KindOf(c[0]), outgoing.Abbreviate(c[1])); got != c[2] {
			t.Errorf("%q: %s", c, got)
		}
	}
}

func FuzzPlaceOf(f *testing.F) {
	f.Add("125/QĐ-UBND", "Quyết định")
	f.Add("0/2026/", "")
	f.Fuzz(func(t *testing.T, typed, title string) {
		p := outgoing.PlaceOf(typed, title, outgoing.Abbreviate(title))
		if p.Kind == "" || strings.Contains(p.Kind, "/") || p.Number > numbering.MaxNumber || p.Number > 0 && p.Label != "" {
			t.Errorf("%+v", p)
		}
	})
}
