package state_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/reform"
	"motcua/directory/state"
)

const (
	planDay directory.Date       = "2026-12-01"
	newWard directory.OfficeCode = "H32.900"
)

// division gives the commune to the other one, which is renamed, and to one that opens.
func division() reform.Plan {
	return reform.Plan{On: planDay, Offices: []reform.Change{
		{Office: commune, Decision: "NQ 1", Closes: true, To: []directory.OfficeCode{other, newWard}},
		{Office: other, Decision: "NQ 2", Name: text("Bắc"), Contact: reform.Contact{Phone: "1022"}},
		{Office: newWard, Decision: "NQ 1", Opens: true, Name: text("Nam"), Level: "commune"},
	}}
}

func planned(act reform.Act, plans ...reform.Plan) *command.Reform {
	return &command.Reform{Act: act, Decision: "QĐ " + string(act), Plans: plans}
}

// reforming applies commands, and after them all that follows.
type reforming struct{ *tables }

func (s reforming) today() directory.Date { return directory.DateOf(time.Unix(s.at, 0)) }

func (s reforming) does(all ...command.Command) {
	s.t.Helper()
	for _, c := range all {
		s.fine(c)
	}
	for range 10 {
		if d, _ := state.ReformDuties(s); !d.Due(s.today()) {
			return
		}
		s.fine(&command.FollowReform{})
	}
	s.t.Fatal("what follows a plan has no end")
}

func (s reforming) comes(day directory.Date) { s.at = day.Time().Unix(); s.does() }

// has checks the roles that somebody has outside the commune.
func (s reforming) has(id directory.AccountID, want string) {
	s.t.Helper()
	var got []string
	for _, g := range s.account(id).Grants {
		if g.Office != commune {
			got = append(got, fmt.Sprint(g.Role, " ", g.Office, " ", g.Valid.From))
		}
	}
	if strings.Join(got, ", ") != want {
		s.t.Errorf("%s has %q, want %q", id, got, want)
	}
}

// stands checks the names and telephones of the offices of a day.
func (s reforming) stands(on directory.Date, want string) {
	s.t.Helper()
	var got []string
	for _, o := range s.chart().Open(on) {
		got = append(got, o.NameOn(on).VI+o.Phone)
	}
	if strings.Join(got, ", ") != want {
		s.t.Errorf("on %s there are %q, want %q", on, got, want)
	}
}

const unreformed = "UBND H32.22327, UBND H32.22330"

func atCommune(r directory.Role, fields ...string) directory.Grant {
	return directory.Grant{Office: commune, Role: r, Fields: fields}
}

func TestStaffFollowAPlanThatIsPutOffAndTakenBack(t *testing.T) {
	s, p := reforming{enrolled(t).upgradeToProofs()}, division()
	var clerk directory.AccountID
	for i := range 39 { // with the clerk who is there, more than one entry moves
		clerk = s.hire(fmt.Sprintf("clerk%02d", i), atCommune("desk"))
	}
	head := s.hire("head", atCommune("signatory"), atCommune("specialist"))
	expert, leaver := s.hire("expert", atCommune("specialist", "civil")), s.hire("leaver", atCommune("desk"))
	p.Shares = []reform.Share{{Office: commune, Field: "civil", To: newWard}}
	p.Postings = []reform.Posting{
		{Login: s.account(head).Login, To: newWard, Roles: []directory.Role{"specialist"}},
		{Login: s.account(leaver).Login},
	}
	v, err := state.PreviewReform(s, planned(reform.Publish, p), s.at*1000, nil)
	if err != nil || fmt.Sprint(v[0].Offices[0].After.Staff) != "map[:1 H32.22330:40 H32.900:2]" ||
		!slices.Contains(v[0].Gaps, reform.Gap{Kind: reform.NoNode, About: string(newWard)}) ||
		!slices.Contains(v[0].Gaps, reform.Gap{Kind: reform.NoSignatory, About: string(other)}) {
		t.Fatalf("%+v: %v", v, err)
	}
	s.does(planned(reform.Publish, division()), planned(reform.Publish, p))
	s.stands(planDay, "Bắc, Nam")
	s.has(clerk, "desk H32.22330 2026-12-01")
	s.has(head, "specialist H32.900 2026-12-01")
	s.has(expert, "specialist H32.900 2026-12-01")
	s.has(leaver, "")

	late := s.hire("late", atCommune("desk"))
	s.does(&command.ChangeGrants{ID: clerk, Remove: []directory.Grant{atCommune("desk")}, Reason: "nghỉ"})
	s.has(late, "desk H32.22330 2026-12-01")
	s.has(clerk, "")

	later := planned(reform.Postpone, reform.Plan{On: planDay})
	later.To = "2027-01-01"
	s.does(later)
	s.comes(planDay)
	s.stands(planDay, unreformed)
	s.has(late, "desk H32.22330 2027-01-01")
	s.does(planned(reform.Cancel, reform.Plan{On: later.To}))
	s.comes(later.To)
	s.stands(later.To, unreformed)
	s.has(late, "")
	s.has(head, "")
}

func TestAPlanIsMendedAndUndoneAfterItsDay(t *testing.T) {
	for _, day := range []directory.Date{planDay, planDay.AddDays(3)} {
		s, p := reforming{enrolled(t).upgradeToProofs()}, division()
		clerk := s.hire("clerk", atCommune("desk"))
		admin := s.hire("admin", directory.Grant{Office: other, Role: directory.Admin})
		edit := &command.CloseAccount{ID: s.hire("second", atCommune("desk")), By: s.as(admin, other), Reason: "nghỉ"}
		s.does(planned(reform.Publish, p))
		s.fails(directory.Denied, edit)
		s.comes(day)
		s.stands(day, "Bắc1022, Nam")
		s.does(edit, &command.ChangeGrants{ID: clerk, Remove: []directory.Grant{atCommune("desk")}, Reason: "dọn"})
		s.has(clerk, "desk H32.22330 2026-12-01")

		p.Offices[0].To, p.Offices[1].Name, p.Offices[2].Name = p.Offices[0].To[1:], text("Tây"), text("Đông")
		s.does(planned(reform.Mend, p))
		s.stands(day, "Tây1022, Đông")
		s.has(clerk, "desk H32.900 2026-12-01")
		if !slices.Contains(directory.Holders(commune, "", day, s.chart().Find), other) {
			t.Error("the first successor may not keep what it was handed")
		}
		s.does(planned(reform.Undo, reform.Plan{On: planDay}))
		s.stands(day, unreformed)
		s.has(clerk, "")
		chart := s.chart()
		if all, _ := state.Reforms(s); len(all[0].Steps) != 3 || len(chart.Offices[newWard].Successors) != 1 ||
			day > planDay && chart.Offices[other].NameOn(planDay).VI != "Bắc" {
			t.Errorf("%+v\n%+v", all, chart)
		}
	}
}

func TestPlansOfTwoDaysCarryARoleTwice(t *testing.T) {
	s := reforming{enrolled(t).upgradeToProofs()}
	clerk := s.hire("clerk", atCommune("desk"))
	s.does(planned(reform.Publish, division(), reform.Plan{On: "2027-01-01", Offices: []reform.Change{
		{Office: other, Decision: "NQ 3", Closes: true, To: []directory.OfficeCode{newWard}},
	}}))
	s.has(clerk, "desk H32.22330 2026-12-01, desk H32.900 2027-01-01")
	if s.apply(planned(reform.Cancel, reform.Plan{On: planDay})).Err() == nil {
		t.Error("the second plan has lost its successor")
	}
}

func TestAPlanIsRefusedWhole(t *testing.T) {
	s := reforming{enrolled(t).upgradeToProofs()}
	login := s.account(s.hire("clerk", atCommune("desk"))).Login
	for want, change := range map[string]func(*reform.Plan){
		"has come": func(p *reform.Plan) { p.On = s.today() },
		"H32.404":  func(p *reform.Plan) { p.Offices[2].Parent = "H32.404" },
		"ghost":    func(p *reform.Plan) { p.Postings = []reform.Posting{{Login: "ghost"}} },
		"signatory": func(p *reform.Plan) {
			p.Postings = []reform.Posting{{Login: login, Roles: []directory.Role{"signatory"}}}
		},
	} {
		p := division()
		change(&p)
		_, err := state.PreviewReform(s, planned(reform.Publish, p), s.at*1000, nil)
		if !strings.Contains(fmt.Sprint(err), want) || s.apply(planned(reform.Publish, p)).Err() == nil {
			t.Errorf("%s: %v", want, err)
		}
		s.stands(planDay, unreformed)
	}
	s.does(planned(reform.Publish, division()))
	s.fails(directory.Conflict, planned(reform.Publish, division()))
	s.fails(directory.Conflict, planned(reform.Undo, reform.Plan{On: planDay}))
	s.fails(directory.Conflict, &command.ChangeOffices{On: planDay, Decision: "CV", All: directory.ActCancel})
	s.fails(directory.Denied, &command.Publish{Annexes: []directory.Annex{{Name: reform.Annex, Body: []byte("{}")}}})
	s.comes(planDay)
	s.fails(directory.Conflict, planned(reform.Cancel, reform.Plan{On: planDay}))
}
