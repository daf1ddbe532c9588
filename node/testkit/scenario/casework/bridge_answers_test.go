package casework_test

import (
	"encoding/json"
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/integration/national"
	ot "motcua/node/testkit/officetest"
)

func TestAnswersComeByTheirIDsOrNested(t *testing.T) {
	const want = `{"attached":[{"name":"Sổ"},{"name":"Ảnh"}],"parcel":{"area":12.5,"site":{"commune":` +
		`{"code":"22366","name":"Phường Nha Trang, tỉnh Khánh Hòa"}}},"requests":["other"]}`
	for _, answers := range []string{
		`{"attached.1.name": "Sổ", "attached.2.name": "Ảnh", "parcel.area": "12,5", "parcel.site.commune": "22366",
			"requests": "other"}`,
		`{"attached": [{"name": "Sổ"}, {"name": "Ảnh"}], "requests": ["other"],
			"parcel": {"area": 12.5, "site": {"commune": {"code": "22366", "name": "Nha Trang"}}}}`,
	} {
		w := newWorld(t)
		w.WithOfficialForms()
		w.Procedures = w.Procedures[1:]
		post := func(code, answers string) {
			w.nation.Post(national.KindFiling, string(ot.Commune), code, map[string]any{
				"MaTTHC": ot.FirstLandTitle, "ChuHoSo": "Người nộp thử", "NgayNopHoSo": "20261125080000",
				"ToKhai": json.RawMessage(answers),
			})
		}
		post("G01.000-261125-0001", answers)
		post("G01.000-261125-0002", `{"parcel": {"area": 1.255, "site": {"commune": "Tân An"}},
			"attached": [{"name": "Sổ"}, {"ten": "Ảnh"}]}`)
		d := w.pass(2)
		if len(d.Strays) != 1 {
			t.Fatalf("strays: %+v", d.Strays)
		}
		says(t, d.Strays[0].Words(i18n.EN), "attached.2.ten, parcel.area, parcel.site.commune")
		v, err := w.commune.Desk.Submission(t.Context(), w.officer, w.commune.Branch.FiledAs("G01.000-261125-0001"))
		ot.Must(t, err)
		equal(t, "answers", string(v.Answers), want)
	}
}
