package plots

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"motcua/node/base/codelist"
	"motcua/node/dossier/form"
	"motcua/node/dossier/land"
)

func homeCommunes() *codelist.List {
	set, _ := codelist.Read(codelist.Builtin())
	list, _ := set.Named(codelist.Communes)
	return list
}

// meets tells whether a lookup of b finds a mention of a.
func meets(a, b land.Plot) bool {
	a, b = a.Clean(), b.Clean()
	noted := notedTerms(a, scopesOf(homeCommunes(), a.Commune))
	return slices.ContainsFunc(soughtTerms(b, scopesOf(homeCommunes(), b.Commune)),
		func(t term) bool {
			return !t.older && slices.ContainsFunc(noted, func(n term) bool { return n.text == t.text })
		})
}

func in(commune string) land.Plot { return land.Plot{Parcel: "12", Sheet: "5", Commune: commune} }

func TestWaysToWriteAPlotMeet(t *testing.T) {
	for _, ways := range [][]land.Plot{
		{
			{Serial: "CS 123456"}, {Serial: "cs123456"}, {Serial: "Số: CS-123.456"}, {Serial: "ＣＳ\u00a0１２３４５６\u200b"},
			{Serial: "số phát hành CS 123 456"},
		},
		{{Serial: "AĐ 012345"}, {Serial: "ad12345"}},
		{{Serial: "SO 123456"}, {Serial: "so123456"}, {Serial: "số SO 123456"}},
		{
			{Book: "CH01234", Commune: "Vĩnh Lương"}, {Book: "số vào sổ: ch 1234", Commune: "Bắc Nha Trang"},
			{Book: "CH–01234", Commune: "22333"},
		},
		{
			in("xã Vĩnh Lương"), in("vinh luong"), in(norm.NFD.String("X. VĨNH LƯƠNG")), in("phường Vĩnh Lương"),
			in("xã Vĩnh Lương, thành phố Nha Trang, tỉnh Khánh Hoà"), in("Vĩnh Lương (cũ)"),
			in("Phường Bắc Nha Trang, tỉnh Khánh Hòa"), in("Bắc Nha Trang, TP Nha Trang"),
			{Parcel: "12", Commune: "Vĩnh Lương"}, // the paper names no sheet
			{Parcel: "thửa 012", Sheet: "tờ bản đồ số 05", Commune: "Vĩnh Lương"},
			{Parcel: norm.NFD.String("Thửa đất số 12"), Sheet: "5 (2010)", Commune: "Vĩnh Lương"},
		},
		{in("xã Cam Tân"), in("xã Cam Lâm")}, // it was split
		{in("xã Cam Tân"), in("xã Suối Dầu")},
		{in("Phước Hải"), in("phường Nam Nha Trang")}, // two communes of the province had the name
		{in("phường Vạn Thắng, Nha Trang"), in("phường Vạn Thạnh"), in("phường Nha Trang")},
		{in("phường Tân Lập, thành phố Nha Trang, tỉnh Khánh Hòa"), in("Tân Lập"), in("phường Nha Trang")},
		{in("xã Suối Cát, huyện Diên Khánh"), in("xã Suối Cát, huyện Cam Lâm")},
		{in("xã Chưa Có Tên"), in("chua co ten, huyện Nào")},
	} {
		for _, a := range ways {
			if err := a.Validate(); err != nil {
				t.Errorf("%#v: %v", a, err)
			}
			for _, b := range ways {
				if !meets(a, b) {
					t.Errorf("%#v is not found by %#v", a, b)
				}
			}
		}
	}
}

func TestOtherPlotsDoNotMeet(t *testing.T) {
	for _, pair := range [][2]land.Plot{
		{{Serial: "CS 123456"}, {Serial: "CT 123456"}},
		{{Serial: "CS 123456"}, {Book: "CS 123456", Commune: "Vĩnh Lương"}},
		{in("Vĩnh Lương"), {Parcel: "5", Sheet: "12", Commune: "Vĩnh Lương"}},
		{in("Vĩnh Lương"), {Parcel: "12", Sheet: "6", Commune: "Vĩnh Lương"}},
		{in("Vĩnh Lương"), {Parcel: "12a", Sheet: "5", Commune: "Vĩnh Lương"}},
		{in("Vĩnh Lương"), {Parcel: "1-2", Sheet: "5", Commune: "Vĩnh Lương"}},
		{in("Vĩnh Lương"), in("Vĩnh Phương")}, // both are in Bắc Nha Trang, each with its own sheets
		{in("phường Vạn Thắng, Nha Trang"), in("xã Vạn Thắng, huyện Vạn Ninh")},
		{in("phường Vạn Thắng"), in("phường Xương Huân")},
		{in("Bắc Nha Trang"), in("Nam Nha Trang")},
		{in("Phước Hải, Nha Trang"), in("Phước Hải, Ninh Phước")},
	} {
		if meets(pair[0], pair[1]) || meets(pair[1], pair[0]) {
			t.Errorf("%#v meets %#v", pair[0], pair[1])
		}
	}
}

func TestANamesakeDoesNotPlaceACommune(t *testing.T) {
	for commune, want := range map[string]bool{
		"phường Phước Tiến, thành phố Nha Trang": true, "Vĩnh Lương": true, "xã Ninh Diêm, huyện Ninh Hòa": true,
		"phường Bến Nghé, quận 1": true, "phường Bến Nghé": false, "phường Bến Nghé, Nha Trang": false,
		"xã Vĩnh Lương, huyện Vạn Ninh": false, "xã Vĩnh Lượng": false, "xã Phước Diêm, huyện Ninh Phước": false,
	} {
		if got := scopesOf(homeCommunes(), commune).known; got != want {
			t.Errorf("%q is placed: %v, want %v", commune, got, want)
		}
	}
}

// Offices keep each other's tags for ever, so the terms behind them must stay as they are.
func TestTermsNeverChange(t *testing.T) {
	p := land.Plot{Serial: "CS 012345", Book: "CH01234", Parcel: "12a", Sheet: "05", Commune: "xã Vĩnh Lương"}
	var got []string
	for _, term := range notedTerms(p, scopesOf(homeCommunes(), p.Commune)) {
		got = append(got, term.text)
	}
	want := []string{
		"plot serial\ncs 12345",
		"plot parcel\npart of 22333\n5\n12 a",
		"plot parcel\npart of 22333\n(any)\n12 a",
		"plot book\npart of 22333\nch 1234",
		"plot parcel\nunit vinh luong in nha trang \n5\n12 a",
		"plot parcel\nunit vinh luong in nha trang \n(any)\n12 a",
		"plot book\nunit vinh luong in nha trang \nch 1234",
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestAWrongPlotNamesItsField(t *testing.T) {
	for p, field := range map[land.Plot]string{
		{}: "serial", {Address: "Thôn Văn Đăng", Sheet: "5"}: "serial", {Serial: "CS"}: "serial",
		{Serial: "СЅ 123456"}: "serial", {Serial: "CS 123456, CS 123457"}: "serial", {Parcel: "12"}: "commune",
		{Book: "không rõ", Commune: "Nha Trang"}: "book", {Parcel: "12, 13", Commune: "Nha Trang"}: "parcel",
		{Parcel: "12 và 13", Commune: "Nha Trang"}: "parcel", {Serial: "CS 1", Sheet: "5+6"}: "sheet",
		{Serial: "CS 1", Area: "rộng"}: "area", {Serial: "CS 1", Address: strings.Repeat("ơ", 301)}: "address",
	} {
		if problems, _ := errors.AsType[form.Problems](p.Validate()); len(problems) != 1 || problems[0].Field != field {
			t.Errorf("%#v: %+v, want a problem with %s", p, problems, field)
		}
	}
}

func TestAPlotInAFormula(t *testing.T) {
	for want, p := range map[string]land.Plot{
		"thửa đất số 12, tờ bản đồ số 5, diện tích 120,5 m², tại thôn Văn Đăng, xã Vĩnh Lương, " +
			"theo Giấy chứng nhận số CS 123456, số vào sổ CH01234": {
			Serial: "cs 123456", Book: "ch01234", Commune: "xã Vĩnh Lương", Sheet: "tờ 5", Parcel: "thửa số 12",
			Address: "thôn Văn Đăng", Area: "120,5m2",
		},
		"thửa đất theo Giấy chứng nhận số CS 123456": {Serial: "CS 123456"},
		"thửa đất số 12, tại thôn 1, xã Vạn Ninh":    {Parcel: "12", Commune: "xã Vạn Ninh", Address: "thôn 1, xã Vạn Ninh"},
		"thửa đất số 12, tại 5 Ninh Hòa, Ninh Hòa 2": {Parcel: "12", Commune: "Ninh Hòa 2", Address: "5 Ninh Hòa"},
		"thửa đất số 12, tại 5 Ninh Hòa, Tân Định":   {Parcel: "12", Commune: "Tân Định", Address: "5 Ninh Hòa"},
	} {
		if got := p.String(); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func FuzzAValidPlotFindsItself(f *testing.F) {
	f.Add("số CS 123456", "CH01234", "xã Vĩnh Lương", "tờ 5 (2010)", "thửa 012")
	f.Add("", "", "(", "", "số số 0")
	f.Add("\xff", "٣", "P.01", "tt", "1 2")
	f.Fuzz(func(t *testing.T, serial, book, commune, sheet, parcel string) {
		p := land.Plot{Serial: serial, Book: book, Commune: commune, Sheet: sheet, Parcel: parcel}
		if p.Validate() == nil && (!meets(p, p) || !meets(p, p.Clean()) || p.String() != p.Clean().String()) {
			t.Errorf("%#v, cleaned %#v", p, p.Clean())
		}
	})
}
