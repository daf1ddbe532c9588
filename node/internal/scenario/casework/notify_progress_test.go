package casework_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/course"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/notice"
	"motcua/node/office/officetest"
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
		want notice.News
	}{
		{dossier.Progress{Duties: []dossier.Duty{{From: 1}}}, notice.None},
		{dossier.Progress{Duties: []dossier.Duty{{From: 1, NoticeAt: 2}}}, notice.DutySet},
		{dossier.Progress{Duties: []dossier.Duty{{From: 1, NoticeAt: 2, To: 3}}}, notice.Resumed},
		{dossier.Progress{Ready: []string{"birth"}}, notice.PartReady},
		{dossier.Progress{Ready: []string{"birth"}, Holder: "H32.03"}, notice.None},
	} {
		next := dossier.State{Children: []dossier.Child{{First: "birth", Last: "birth", Progress: c.told}}}
		next.Submission.Applicant.Email = "anh@vidu.vn"
		got := notice.None
		for _, n := range p.Offices[xa].Notifier.Notices(before, next, pl, dossier.Event{Kind: act.Progressed}) {
			got = notice.News(n.News)
		}
		if got != c.want {
			t.Errorf("%+v: %q, want %q", c.told, got, c.want)
		}
		before = next
	}
}
