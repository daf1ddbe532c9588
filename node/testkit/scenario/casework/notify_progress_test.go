package casework_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/mail"
	"motcua/node/testkit/officetest"
)

func TestTheApplicantHearsOfProgressAtAnotherOffice(t *testing.T) {
	pl := dossier.Plan{
		Procedure: directory.Procedure{Route: []directory.Step{{ID: "birth"}, {ID: "return"}}},
		Course:    course.Course{Steps: []course.Step{{ID: "birth", Result: directory.Text{VI: "Giấy khai sinh"}}}},
	}
	p := officetest.NewProvince(t)
	tells(p)
	var before dossier.State
	for _, c := range []struct {
		told dossier.Progress
		want mail.News
	}{
		{dossier.Progress{Duties: []dossier.Duty{{From: 1}}}, mail.None},
		{dossier.Progress{Duties: []dossier.Duty{{From: 1, NoticeAt: 2}}}, mail.DutySet},
		{dossier.Progress{Duties: []dossier.Duty{{From: 1, NoticeAt: 2, To: 3}}}, mail.Resumed},
		{dossier.Progress{Ready: []string{"birth"}}, mail.PartReady},
		{dossier.Progress{Ready: []string{"birth"}, Holder: "H32.03"}, mail.None},
	} {
		next := dossier.State{Children: []dossier.Child{{First: "birth", Last: "birth", Progress: c.told}}}
		next.Submission.Applicant.Email = "anh@vidu.vn"
		got := mail.None
		for _, n := range p.Offices[xa].Notifier.Notices(before, next, pl, dossier.Event{Kind: action.Progressed}) {
			got = mail.News(n.News)
		}
		if got != c.want {
			t.Errorf("%+v: %q, want %q", c.told, got, c.want)
		}
		before = next
	}
}
