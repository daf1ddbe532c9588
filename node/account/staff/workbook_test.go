package staff

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/directorytest/sheettest"
	"motcua/node/base/officematch"
)

func TestListsAsOfficesKeepThem(t *testing.T) {
	want := map[string]string{"name": "Lê Thị Hoa", "role": "Một cửa", "field": "Hộ tịch"}
	for _, file := range []string{
		"Họ và tên công chức,Vai trò trên hệ thống,Lĩnh vực được phân công\nLê Thị Hoa,Một cửa,Hộ tịch",
		"Họ và tên,Vai trò,Phụ trách lĩnh vực\nLê Thị Hoa,Một cửa,Hộ tịch",
		"Họ và tên,,Vai trò,Lĩnh vực\nLê Thị,Hoa,Một cửa,Hộ tịch",
		"Họ và tên đệm,Tên,Vai trò,Lĩnh vực\nLê Thị,Hoa,Một cửa,Hộ tịch",
		"STT,Họ tên,Vai trò,Lĩnh vực\n(1),(2),(3),(4)\n1,Lê Thị Hoa,Một cửa,Hộ tịch",
		"Họ tên,Vai trò,Lĩnh vực,Tài khoản ngân hàng\nLê Thị Hoa,Một cửa,Hộ tịch,0061001",
	} {
		if rows, err := Read([]byte(file)); err != nil || len(rows) != 1 || !maps.Equal(rows[0].Cells, want) {
			t.Errorf("%q: %v, %v", file, rows, err)
		}
	}
	_, err := Read([]byte("Họ tên,Vai trò,Lĩnh vực,Lĩnh vực cũ\nLê Thị Hoa,Một cửa,Hộ tịch,"))
	if f, _ := errors.AsType[Fault](err); f.Key != "colleague.two_columns" {
		t.Errorf("two columns of fields: %v", err)
	}
}

func TestColleaguesOfLikeNamesGetAnAccountEach(t *testing.T) {
	rows, err := Read([]byte("Họ tên,Vai trò,SĐT\nNguyễn Thị Hòa,Một cửa\nNgô Thị Hoa,Một cửa\n" +
		"Nguyễn Thị Hòa,Một cửa,0905000002"))
	if err != nil {
		t.Fatal(err)
	}
	may := Allowance{Roles: []directory.Role{directory.DeskOfficer}, Room: 2}
	may.staff = []directory.Account{
		{Name: "Nguyễn Thị Hoà", Login: "hoant.1", Phone: directory.NormalPhone("0905000001")},
	}
	for range 2 { // the same file again makes nobody
		all, faults := plan("H32.1", nil, may, rows)
		var logins []string
		for _, e := range all {
			if logins = append(logins, e.Account.Login); !e.Known {
				may.staff, may.Room = append(may.staff, e.Account), may.Room-1
			}
		}
		if faults != nil || !slices.Equal(logins, []string{"hoant.1", "hoant2.1", "hoant3.1"}) {
			t.Errorf("%v, %v", logins, faults)
		}
	}
	may.staff, may.Room = nil, 2
	if _, faults := plan("H32.1", nil, may, []Row{rows[0], rows[0]}); len(faults) != 1 {
		t.Errorf("one person twice: %v", faults)
	}
}

func TestAChangedPhoneMakesNoSecondAccount(t *testing.T) {
	staff := []directory.Account{
		{Name: "Lê An", Login: "anl.1"}, {Name: "Lê Hoa", Login: "hoal.1", Phone: directory.NormalPhone("0905000009")},
	}
	for rows, asked := range map[string]bool{
		"Lê An,desk\nLê Hoa,desk,0905000001":                         true,
		"Lê An,desk\nLê Hoa,desk,0905000001,hoal.1":                  false,
		"Lê An,desk\nLê Hoa,desk,0905000001,hoal2.1":                 false,
		"Lê An,desk\nLê Hoa,desk,0905000001\nLê Hoa,desk,0905000009": false,
		"Lê Bình,desk\nLê Hoa,desk,0905000001":                       false, // a list of newcomers
	} {
		list, err := ReadList([]byte("Họ tên,Vai trò,SĐT,Tên đăng nhập\n" + rows))
		_, faults := PlanForProvince("H32.1", nil, staff, list.Rows)
		var want []Fault
		if asked {
			want = []Fault{{"3", "login", "colleague.namesake", "hoal.1"}}
		}
		if err != nil || !slices.Equal(faults, want) {
			t.Errorf("%q: %+v, %v", rows, faults, err)
		}
	}
}

func TestALoginOfAHighlandName(t *testing.T) {
	if got := loginFor("Ƀuôn Y Ƀhĭ", "H32.22693"); got != "bhiby.22693" {
		t.Errorf("the login is %q", got)
	}
}

func TestWhoIsHiddenGetsNoAccount(t *testing.T) {
	const heads = "Họ tên;Vai trò;Lĩnh vực;Ghi chú"
	for format, write := range sheettest.Formats() {
		list, err := ReadList(write(
			sheettest.Sheet("#1", heads, "~An;desk", "Bình;desk;;~nghỉ phép", "~Chi;desk", "~Dũng;desk", "~;;"),
			sheettest.Sheet("~#2", heads, "Em;desk")))
		want := []Fault{
			{Key: "colleague.hidden_rows", Detail: "2, 4–5 · #1"}, {Key: "colleague.hidden_sheet", Detail: "#2"},
		}
		if err != nil || len(list.Rows) != 1 || list.Rows[0].Cells["name"] != "Bình" || !slices.Equal(list.Hidden, want) {
			t.Errorf("%s: %+v, %v", format, list, err)
		}
		_, err = ReadList(write(sheettest.Sheet("a", heads, "Bình;desk;~Hộ tịch")))
		if f, _ := errors.AsType[Fault](err); f.Key != "colleague.hidden_column" || f.Detail != "C" {
			t.Errorf("%s, a hidden field: %v", format, err)
		}
	}
}

func TestARepeatedOrDamagedRowIsNamed(t *testing.T) {
	for rows, want := range map[string]string{
		"Lê An,desk\nlê  an,desk": "colleague.same_person", "Lê An,desk\nL\uFFFD Bình,desk": "colleague.damaged",
	} {
		list, err := ReadList([]byte("Họ tên,Vai trò\n" + rows))
		_, faults := PlanForProvince("H32.1", nil, nil, list.Rows)
		if err != nil || len(faults) != 1 || faults[0].Key != want || faults[0].Place != "3" {
			t.Errorf("%q: %+v, %v", rows, faults, err)
		}
	}
}

func TestOldFontsAreReadAndHighlandNamesAreLeftAlone(t *testing.T) {
	want := map[string]string{"NguyÔn V¨n §øc": "Nguyễn Văn Đức"}
	for name := range strings.SplitSeq("Y Blô Êban|H'Mai Niê|Y Jút Êñuôl|Y Ngông Niê|Mlô Duôn Du|Y Tuê Byã|H Bê Ayun|"+
		"Rcom Sa Duyên|Nay Phôn|Ksor Ní|Y Ñin Hwing|A Dôk|Pi Nâng Thiên|Bo Bo Thê|Chamaléa Liên|Katô Chiêu|Y Dhê|"+
		"Y Kô Niê|Cao Xà Buôn|Ya Tiông|Y Luyên Êya|K' Brêo|Kpã Ôi|Siu Hôn|Y Thô Ê Nuôl|Niê|Y Bhiông Buôn Yá", "|") {
		want[name] = name
	}
	for typed, name := range want {
		rows, err := Read([]byte("Họ tên,Vai trò\n" + typed + ",desk"))
		if err != nil || rows[0].Cells["name"] != name {
			t.Errorf("%q: %v, %v", typed, rows, err)
		}
	}
}

func TestPeopleOfAnotherOfficeAreLeftOut(t *testing.T) {
	others := officematch.NewChart(officematch.Province{
		Own: "H32.1", Day: "2026-12-01", Offices: []directory.Office{{Code: "H32.1"}, {Code: "H32.2"}},
	})
	list, err := readList([]byte("Cơ quan,Họ tên,Vai trò\nH32.1,An,desk\nH32.2,Ba,desk\nnt,Chi,desk\n"+
		"Văn phòng,Dũng,desk\n,Em,desk"), others, nil)
	if len(list.Rows) != 3 {
		t.Errorf("rows = %v, want 3 (%v)", list.Rows, err)
	}
	if want := []Fault{{Key: "colleague.other_office", Detail: "3–4"}}; !slices.Equal(list.Hidden, want) {
		t.Errorf("left out = %#v", list.Hidden)
	}
}
