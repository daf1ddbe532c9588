package party

import (
	"slices"
	"strings"
	"testing"

	"motcua/node/dossier"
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
		`{"husband": ` + tho + `, "wife": ` + sen + `}`:              {"Sen", "Thọ, Sen Bên nữ"},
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
		for _, p := range About(s) {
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
