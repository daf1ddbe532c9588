package codelist_test

import (
	"cmp"
	"strings"
	"testing"

	"motcua/node/base/codelist"
)

func TestSplitAddressResolvesOnlyWhatIsSure(t *testing.T) {
	communes, _ := codelist.Named(codelist.Communes)
	const ward = "Phường Nha Trang, tỉnh Khánh Hòa"
	for address, want := range map[string][2]string{
		"12 Trần Phú, Lộc Thọ, Nha Trang, Khánh Hòa":         {"12 Trần Phú", ward},
		"Tổ 3, 12 Trần Phú, P. Lộc Thọ, TP. Nha Trang":       {"Tổ 3, 12 Trần Phú", ward},
		"12 Trần Phú, phường Nha Trang, Khánh Hòa, Việt Nam": {"12 Trần Phú", ward},
		"Lộc Thọ, Nha Trang, Khánh Hòa":                      {"", ward},
		"5 Hàng Bông, Cửa Nam, Hoàn Kiếm, Hà Nội":            {"5 Hàng Bông", "Cửa Nam, Hoàn Kiếm, Hà Nội"}, // split
		"5 Lê Lợi, Xương Huân, Nha Trang, Khánh Hòa":         {"5 Lê Lợi", ward},
		"Thôn 1, xã Tân Thành":                               {"Thôn 1", "xã Tân Thành"},
		"Thôn Văn Đăng, Vĩnh Lươngg, Nha Trang, Khánh Hòa":   {"Thôn Văn Đăng, Vĩnh Lươngg, Nha Trang, Khánh Hòa", ""},
		"12 Trần Phú, Nha Trang, Khánh Hòa":                  {"12 Trần Phú, Nha Trang, Khánh Hòa", ""},
		"12, Lộc Thọ":                                        {"12, Lộc Thọ", ""},
		"":                                                   {},
	} {
		if street, commune := communes.SplitAddress(address); [2]string{street, commune} != want {
			t.Errorf("%q is %q in %q, want %q", address, street, commune, want)
		}
	}
}

func TestAnAddressNamesThePresentCommune(t *testing.T) {
	lists, err := codelist.Read(codelist.Builtin())
	if err != nil {
		t.Fatal(err)
	}
	for read, want := range map[string][2]string{ // "" for an address that stays; what is unsure
		"Thôn 1, Diên An, Diên Khánh, Khánh Hòa":         {"Thôn 1, xã Diên Khánh, tỉnh Khánh Hòa"},
		"Thôn 1, Diên Lạc, Diên Khánh, Khánh Hòa":        {"Thôn 1, xã Diên Lạc, tỉnh Khánh Hòa"},
		"P. Lộc Thọ, TP. Nha Trang":                      {"phường Nha Trang, tỉnh Khánh Hòa"},
		"Tổ 2, Mỹ Bình, Phan Rang-Tháp Chàm, Ninh Thuận": {"Tổ 2, phường Đông Hải, tỉnh Khánh Hòa"},
		"5 Hàng Bông, Cửa Nam, Hoàn Kiếm, Hà Nội":        {"", "Cửa Nam, Hoàn Kiếm, Hà Nội"},
		"Thôn 1, Xã Diên Khánh, Khánh Hòa":               {},
		"Thôn 1, xã Tân Thành":                           {},
		"12 Trần Phú, Nha Trang, Khánh Hòa":              {},
		"":                                               {},
	} {
		want[0] = cmp.Or(want[0], read)
		if address, unsure := lists.Address(read); [2]string{address, unsure} != want {
			t.Errorf("%q is %q, unsure of %q; want %q", read, address, unsure, want)
		}
		if again, _ := lists.Address(want[0]); again != want[0] {
			t.Errorf("%q is converted again, to %q", want[0], again)
		}
	}
}

func FuzzSplitAddress(f *testing.F) {
	communes, _ := codelist.Named(codelist.Communes)
	f.Add("12 Trần Phú, P.1, Q.3, TP HCM")
	f.Fuzz(func(t *testing.T, address string) {
		if street, _ := communes.SplitAddress(address); !strings.HasPrefix(strings.TrimSpace(address), street) {
			t.Errorf("%q has the street %q", address, street)
		}
	})
}
