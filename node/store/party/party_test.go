package party

import (
	"slices"
	"strings"
	"testing"

	"motcua/node/dossier"
	"motcua/node/dossier/land"
	"motcua/node/store"
)

func TestWhoMustBeAlive(t *testing.T) {
	const tho = `{"name": "Thọ", "paper": {"number": "056045007777"}}`
	for answers, want := range map[string]string{
		`{}`:                              "applicant",
		`{"person": ` + tho + `}`:         "applicant person",
		`{"deceased": ` + tho + `}`:       "",
		`{"deceased_id": "056045007777"}`: "",
		`{"deceased": {"name": "Tám"}}`:   "applicant",
		`{"request_kind": "end"}`:         "",
		`{"father": {"name": "Tám"}, "wife": {"name": "Sen"}}`:                        "applicant wife",
		`{"requester": {"name": "Hiếu", "relation": "child"}, "person": ` + tho + `}`: "requester",
	} {
		s := dossier.Submission{Answers: []byte(answers)}
		s.Applicant = dossier.Applicant{Name: "Thọ", Identity: "056045007777"}
		var roles []string
		for _, p := range Of(s) {
			if p.Acts {
				roles = append(roles, string(p.Role))
			}
		}
		if got := strings.Join(roles, " "); got != want {
			t.Errorf("%s: parties = %q, want %q", answers, got, want)
		}
	}
}

func TestAllAlsoReadsListsAndOtherGroups(t *testing.T) {
	s := dossier.Submission{Answers: []byte(`{"wife": {"name": "Sen"}, "shop_name": "Quán Gió", "witness": "056045007777",
		"members": [{"name": "Tám", "paper": {"number": "B1234567"}}], "note": "Hiếu"}`)}
	want := []Person{
		{Role: "wife", Name: "Sen", Acts: true}, {Name: "Tám", Identity: "B1234567"}, {Name: "Quán Gió"},
		{Identity: "056045007777"},
	}
	if got := All(s); !slices.Equal(got, want) {
		t.Errorf("All = %v, want %v", got, want)
	}
	if got := Of(s); !slices.Equal(got, want[:1]) {
		t.Errorf("Of = %v, want %v", got, want[:1])
	}
}

func TestWhomADossierIsAboutAndWhoMayCollect(t *testing.T) {
	const (
		tho = `{"name": "Thọ", "paper": {"number": "056045007777"}}`
		sen = `{"name": "Sen", "paper": {"number": "056195001111"}}`
	)
	for answers, want := range map[string][2]string{
		`{}`: {"", "Thọ"},
		`{"husband": ` + tho + `, "wife": ` + sen + `}`:              {"Sen, Thọ", "Thọ, Sen Bên nữ"},
		`{"requester": ` + sen + `, "wife": ` + sen + `}`:            {"Sen", "Thọ, Sen Người yêu cầu"},
		`{"person": {"name": "Thọ"}}`:                                {"", "Thọ"},
		`{"child": {"name": "Thơ"}, "mother": ` + sen + `}`:          {"Thơ", "Thọ"},
		`{"deceased": ` + sen + `, "witness": {"name": "Tám"}}`:      {"Sen", "Thọ"},
		`{"deceased": ` + tho + `, "requester": ` + sen + `}`:        {"", "Sen Người yêu cầu"},
		`{"deceased": {"name": "Thọ", "paper": {"number": "B123"}}}`: {"Thọ", "Thọ"},
	} {
		s := dossier.Submission{Answers: []byte(answers)}
		s.Applicant = dossier.Applicant{Name: "Thọ", Identity: "056045007777"}

		var about, entitled []string
		for _, p := range About(s).Persons {
			about = append(about, p.Name)
		}
		for _, c := range Entitled(s) {
			entitled = append(entitled, strings.TrimSpace(c.Name+" "+c.Authority.Relation))
		}
		if got := [2]string{strings.Join(about, ", "), strings.Join(entitled, ", ")}; got != want {
			t.Errorf("%s: about and entitled = %q, want %q", answers, got, want)
		}
	}
}

func TestOneLineSaysWhatADossierIsAbout(t *testing.T) {
	const site = `{"street": "Thôn Trung", "commune": {"code": "22651", "name": "Xã Diên Khánh"}}`
	for answers, want := range map[string]string{
		``: "Thọ",
		`{"deceased": {"name": "Tám"}, "requester": {"name": "Thọ"}}`:    "Tám",
		`{"child_name": "Huy", "mother_name": "Sen"}`:                    "Huy",
		`{"wife": {"name": "Sen"}, "husband": {"name": "Thọ"}}`:          "Sen và Thọ",
		`{"business": {"name": "Quán Gió", "code": "41A8"}}`:             "Thọ · Quán Gió",
		`{"parcel": {"number": "Thửa số 214", "sheet": "37"}}`:           "Thọ · thửa 214, tờ bản đồ 37",
		`{"parcel": "214", "map_sheet": "37"}`:                           "Thọ · thửa 214, tờ bản đồ 37",
		`{"site": {"parcel": "214", "place": ` + site + `}}`:             "Thọ · thửa 214",
		`{"parcel": {"site": ` + site + `}}`:                             "Thọ · thửa đất tại Thôn Trung",
		`{"parcel": {"site": {"commune": {"code": "1", "name": "Xã"}}}}`: "Thọ",
		`{"old": [{"number": "5", "sheet": "9"}, {"number": "6"}]}`:      "Thọ · thửa 5, tờ bản đồ 9, …",
	} {
		m := About(dossier.Submission{Applicant: dossier.Applicant{Name: "Thọ"}, Answers: []byte(answers)})
		if got := m.String(); got != want {
			t.Errorf("%s: line = %q, want %q", answers, got, want)
		}

		row := store.Row{Applicant: "Thọ", Terms: append([]string{"tho", "~of a1"}, m.Terms()...)}
		if got := OfRow(row).String(); got != want {
			t.Errorf("%s: line of the row = %q, want %q", answers, got, want)
		}
	}
}

func TestPlotsAreReadWhole(t *testing.T) {
	s := dossier.Submission{Answers: []byte(`{"parcels": [{"number": "5", "sheet": "9", "area": 1250.5,
		"site": {"street": "Thôn Trung", "commune": {"code": "22651", "name": "Xã Diên Khánh"}}}, {"area": 80}]}`)}
	want := []land.Plot{
		{Parcel: "5", Sheet: "9", Area: "1250,5", Address: "Thôn Trung", Commune: "Xã Diên Khánh"}, {Area: "80"},
	}
	if got := About(s).Plots; !slices.Equal(got, want) {
		t.Errorf("Plots = %v, want %v", got, want)
	}
}

func TestANameThatWasOnlyTypedGivesNoRightToCollect(t *testing.T) {
	const asWife = `{"wife": {"name": "Sen", "paper": {"number": "056195001111"}}}`
	owner := dossier.Applicant{Account: "a1", Name: "Thọ", Identity: "056045007777"}
	stranger := dossier.Applicant{Account: "a1", Name: "Sen", Identity: "056195001111"}
	for how, s := range map[string]dossier.Submission{
		"as the filer": {Applicant: owner, Filer: &dossier.Filer{Person: stranger}},
		"in the form":  {Applicant: owner, Answers: []byte(asWife)},
	} {
		collects := func(who dossier.Applicant) bool {
			_, err := dossier.Collector{Identity: who.Identity}.Checked(Entitled(s))
			return err == nil
		}
		if collects(stranger) || !collects(owner) {
			t.Errorf("%s, unchecked: entitled = %v, want the owner alone", how, Entitled(s))
		}
		if s.Checked = dossier.Clerk; !collects(stranger) {
			t.Errorf("%s, checked: she does not collect", how)
		}
	}
}
