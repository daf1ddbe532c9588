package oidc

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"motcua/directory"
)

func read(userInfo string) (Person, error) {
	var g given
	if err := json.Unmarshal([]byte(userInfo), &g); err != nil {
		return Person{}, err
	}
	s := National(NationalHost)
	s.Levels = []string{"2"}
	return s.person(g)
}

func TestTheNationalClaims(t *testing.T) {
	const an, firm = `"SoDinhDanh": "056190000123", "HoVaTen": " Le\u0302  An"`, `"TenDoanhNghiep": "Công ty A"`
	for claims, want := range map[string]string{
		`"LoaiTaiKhoan": "1", "loAs": "2", "TechID": "t-1", ` + an:                     "{056190000123 Lê An false t-1}",
		`"LoaiTaiKhoan": 1, "loAs": ["1", 2], ` + an:                                   "{056190000123 Lê An false }",
		`"LoaiTaiKhoan": 2, "loAs": 2, "MaSoThue": "0100109106", ` + firm + `,` + an:   "{0100109106 Công ty A",
		`"LoaiTaiKhoan": "2", "loAs": 2, "MaSoDoanhNghiep": "0100109106001", ` + firm:  "{0100109106-001 Công ty A",
		`"LoaiTaiKhoan": 2, "loAs": 2, "MaSoThue": "056190000123", ` + firm + `,` + an: ErrKind.Error(),
		`"LoaiTaiKhoan": 2, "loAs": 2, ` + firm + `,` + an:                             ErrKind.Error(),
		`"LoaiTaiKhoan": 3, "loAs": 2, "MaSoThue": "0100109106", ` + firm + `,` + an:   ErrKind.Error(),
		`"LoaiTaiKhoan": 2, "loAs": 2, "MaSoThue": "0100109106", ` + an:                `"TenDoanhNghiep" is missing`,
		`"LoaiTaiKhoan": 1, "loAs": 2, "SoDinhDanh": "0100109106", "HoVaTen": "A"`:     "holds no identity number",
		`"LoaiTaiKhoan": 1, "loAs": 2, "SoDinhDanh": 56190000123, "HoVaTen": "A"`:      "holds no identity number",
		`"LoaiTaiKhoan": 1, "loAs": 2, "SoCMND": "225123456", "HoVaTen": "A"`:          ErrOldCard.Error(),
		`"LoaiTaiKhoan": 1, "loAs": "1", ` + an:                                        `asked for: loAs is "1"`,
		`"LoaiTaiKhoan": 1, ` + an:                                                     `"loAs" is missing`,
		`"loAs": 2, ` + an:                                                             `"LoaiTaiKhoan" is missing`,
		`"LoaiTaiKhoan": 1, "loAs": 2, "citizenPid": "056190000123", "fullName": "Lê"`: "gave LoaiTaiKhoan, citizenPid,",
	} {
		p, err := read("{" + claims + "}")
		if got := fmt.Sprint(p, err); !strings.Contains(got, want) || err != nil && strings.Contains(got, "56190000123") {
			t.Errorf("%s: got %s, want %s", claims, got, want)
		}
	}
}

func FuzzClaims(f *testing.F) {
	f.Add(`{"LoaiTaiKhoan": [2], "loAs": 2, "MaSoThue": "0100109106", "TenDoanhNghiep": "A"}`)
	f.Fuzz(func(t *testing.T, userInfo string) {
		if p, err := read(userInfo); err == nil && (!directory.ValidIdentity(p.Identity) || p.Name == "") {
			t.Errorf("%+v", p)
		}
	})
}
