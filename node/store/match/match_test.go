package match

import "testing"

func TestRanksOfNames(t *testing.T) {
	for _, c := range []struct {
		typed, name string
		want        Rank
	}{
		{"Nguyễn Thị Thúy", "Nguyễn Thị Thúy", Whole},
		{"nguyễn  thị thuý", "NGUYỄN THỊ THÚY", Whole},
		{"Nguye\u0302\u0303n Thi\u0323 Thuy\u0301", "Nguyễn Thị Thúy", Whole},
		{"Phan Thanh Lam", "Phan Thanh Lam", Whole},
		{"Nguyễn Thị Thúy", "Nguyễn Thị Thúy Linh", Words},
		{"Thúy", "Nguyễn Thị Thuý", Words},
		{"nguyen thi Thúy", "Nguyễn Thị Thúy", Compatible},
		{"Nguyễn Thị Thú", "Nguyễn Thị Thúy", Compatible},
		{"nguyen thi thuy", "Nguyễn Thị Thủy", Compatible},
		{"Nguyễn Thị Thú", "Nguyễn Thị Thủy", OtherMarks},
		{"Nguyễn Thị Thúy", "Nguyễn Thị Thùy", OtherMarks},
		{"Đặng An", "Dặng An", OtherMarks},
		{"", "Lê An", Words},
	} {
		if got := Typed(c.typed).Rank(c.name); got != c.want {
			t.Errorf("rank of %q for %q = %d, want %d", c.name, c.typed, got, c.want)
		}
	}
}

func TestEndsOfACode(t *testing.T) {
	for typed, want := range map[string]bool{
		"0012": true, "-0012": true, "270103-0012": true, " 270103 0012": true, "270103-12": true,
		"22327-270103-0012": true, "-270103-0012": true,
		"12": false, "0013": false, "10012": false, "270104-0012": false, "22328-270103-0012": false, "": false,
		"056045000012": false,
	} {
		if end, _ := EndOfCode(typed); end.Ends("H32.22327-270103-0012") != want {
			t.Errorf("%q ends the code: %t, want %t", typed, !want, want)
		}
	}
}

func FuzzRank(f *testing.F) {
	f.Add("Nguyễn Thị Thú", "Nguyễn Thị Thúy")
	f.Add("thuy\u0301 \u0323", "")
	f.Fuzz(func(t *testing.T, typed, other string) {
		name := Typed(typed)
		if got := name.Rank(typed); got != Whole {
			t.Errorf("%q has the rank %d for itself", typed, got)
		}
		if got := name.Rank(other); got == OtherMarks && !name.HasMarks() {
			t.Errorf("%q has no mark, but contradicts those of %q", typed, other)
		}
	})
}
