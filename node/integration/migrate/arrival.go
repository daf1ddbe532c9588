package migrate

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/officematch"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/form"
	"motcua/node/store/env"
)

// arrival is a dossier on its way into the store.
type arrival struct {
	*Dossier
	spot
	room   *Mover
	titles titles
	days   *deadline.Calendar

	submission dossier.Submission
	plan       dossier.Plan
	move       dossier.Move
	next       int        // the step at hand
	answers    []form.Row // as they were read
}

// replyDays is how long after the move an applicant may still supply what the system before asked for.
const replyDays = 30

// isOurs tells whether the row names this office, one that it has taken over from, or none.
func (a *arrival) isOurs(offices func() *officematch.Chart) bool {
	m := a.room
	code := cmp.Or(directory.OfficeCode(input.Code(a.Office)), m.Code)
	if _, known := m.Directory.Office(code); !known {
		if code = findOffice(offices(), a.spot, "office", a.Office); code == "" {
			return false
		}
	}
	if code = m.Routes.StandsFor(code); !m.Routes.IsOpen(code) {
		a.fail("office", "movein.no_office", a.Office)
	} else if code != m.Code {
		a.report.Elsewhere++
	}
	return code == m.Code
}

// prepare makes submission, plan and move. It is false where they cannot be made.
func (a *arrival) prepare(o Order) bool {
	by := a.room.System()
	a.Applicant.Address, _ = a.room.Routes.SharedLists().Address(a.Applicant.Address)
	a.submission = dossier.Submission{
		Version: 1, Code: a.alias(), Office: by.Office, Portal: by.Office, At: by.At, Edition: by.Edition,
		Applicant: a.Applicant, Answers: []byte("{}"), Lang: "vi",
		Intake: &dossier.Intake{Channel: dossier.InPerson, Officer: o.System},
		Earlier: &dossier.Earlier{
			System: o.System, Code: a.Code, By: o.By, Accepted: a.Accepted.UnixMilli(), Note: a.Note,
			History: a.History, Source: a.source(),
		},
	}
	if !a.findProcedure() || !a.findStep() {
		return false
	}
	a.setProgress()
	a.setClock()
	a.setFee()
	a.setAnswers()
	for _, p := range a.Papers {
		a.addPaper(p)
	}
	if err := a.submission.Validate(); err != nil {
		a.fail("", "movein.invalid", err.Error())
	}
	return true
}

// findProcedure takes the version of the day of acceptance, or else today's. A row may give the name.
func (a *arrival) findProcedure() bool {
	m, fault := a.room, "movein.no_procedure"
	for _, code := range []string{a.Procedure, nationalCode(a.Procedure), a.titles.code(a.Procedure)} {
		for _, day := range []directory.Date{directory.DateOf(a.Accepted), m.Today()} {
			p, ok := m.Catalogue.Current(code, day)
			if !ok {
				continue
			}
			fault, a.submission.Procedure, a.submission.ProcVersion = "movein.not_in_charge", p.Code, p.Version
			if plan, err := m.Routes.PlanNow(a.submission); err == nil && m.InCharge(p, m.Code) {
				a.plan = plan
				return true
			}
		}
	}
	a.fail("procedure", fault, a.Procedure)
	return false
}

// nationalCode cuts a province's suffix off the code of a procedure.
func nationalCode(code string) string {
	parts := strings.Split(code, ".")
	return strings.Join(parts[:min(2, len(parts))], ".")
}

// findStep reads the step at hand by its number, id or name. Only a status leads to the return of the result.
func (a *arrival) findStep() bool {
	route := a.plan.Procedure.Route
	if a.Status == approved || a.Status == rejected {
		a.next = len(route) - 1
		return true
	}
	steps, typed := route[:len(route)-1], cmp.Or(zeroFraction().ReplaceAllString(a.Step, ""), "1")
	found := stepsCalled(steps, typed, isWholly)
	if len(found) == 0 {
		found = stepsCalled(steps, typed, isOneOf)
	}
	if len(found) != 1 {
		var choices []string
		for i, s := range steps {
			choices = append(choices, strconv.Itoa(i+1)+" "+s.Name.VI)
		}
		a.fail("step", "movein.no_step", a.Step, strings.Join(choices, "; "))
		return false
	}
	if a.next = found[0]; a.plan.Places[a.next] != a.submission.Office {
		a.warn("step", "movein.step_elsewhere", a.plan.Places[a.next])
	}
	return true
}

// stepsCalled returns the indexes of the steps that a text may mean.
func stepsCalled(steps []directory.Step, typed string, is func(string, ...string) bool) (out []int) {
	for i, s := range steps {
		if n := strconv.Itoa(i + 1); is(typed, n, "buoc "+n, s.ID, s.Name.VI, s.Name.EN) {
			out = append(out, i)
		}
	}
	return out
}

func (a *arrival) setProgress() {
	e := a.submission.Earlier
	for _, s := range a.plan.Procedure.Route[:a.next] {
		if e.Done = s.ID; s.Kind == directory.StepDecide {
			e.Outcome = dossier.Approved
		}
	}
	if a.Status == rejected {
		e.Outcome = dossier.Rejected
	}
	if !a.Since.IsZero() {
		e.DoneAt = max(a.Since.UnixMilli(), e.Accepted)
	}
}

func (a *arrival) setClock() {
	due := a.Due
	if isMidnight(due) {
		due = a.days.End(directory.DateOf(due))
	}
	a.move.Due, a.move.Calendar = due.Unix(), a.days.Version()
	if a.Status == processing && due.Before(a.room.Now()) {
		a.warn("due", "movein.overdue")
	}
	if a.Status == supplement {
		last := directory.DateOf(a.days.Roll(a.room.Now().AddDate(0, 0, replyDays)))
		a.move.Asked = &dossier.Asked{
			Wants: []dossier.Want{{Title: i18n.VI.T("movein.wanted"), Reason: a.Note}},
			Until: a.days.End(last).Unix(), Since: a.submission.Earlier.DoneAt,
		}
	}
}

// setFee charges what is still owed. What was paid before is in no takings and on no receipt of this system.
func (a *arrival) setFee() {
	fees := a.plan.Procedure.Fees
	switch {
	case len(fees) == 0 && a.Owed > 0:
		a.fail("owed", "movein.free")
	case len(fees) > 0 && !a.FeeSaid:
		a.warn("paid", "movein.fee_unsaid")
	case len(fees) > 0 || a.Paid > 0:
		a.move.Charged = &dossier.Charged{Reason: i18n.VI.T("movein.paid", i18n.VI.Money(a.Paid))}
		if a.Owed > 0 {
			a.move.Charged.Items = []dossier.Charge{{Name: fees[0].Name.VI, Amount: a.Owed}}
		}
	}
}

func (a *arrival) addPaper(p Paper) {
	s := &a.submission
	h := dossier.Handed{Title: p.Title, Originals: p.Originals, Copies: p.Copies, Held: max(p.Originals, p.Copies) == 0}
	for _, q := range a.plan.Procedure.Requirements {
		if normalize.Fold(q.Name.VI) == normalize.Fold(p.Title) {
			h.Requirement, h.Title = q.ID, ""
		}
	}
	if !slices.Contains(s.Intake.Papers, h) { // a paper of several files has a row for each
		s.Intake.Papers = append(s.Intake.Papers, h)
	}
	if p.Sealed != nil {
		f := *p.Sealed
		f.Name, f.Requirement = env.FileName(path.Base(p.File), f.MediaType), h.Requirement
		s.Attachments = append(s.Attachments, f)
	}
}

// change says how the row was read.
func (a *arrival) change() Change {
	words := func(l i18n.Lang) string {
		who, p := a.Applicant, a.plan.Procedure
		parts := []string{
			who.Name, who.Identity, who.Phone, p.Code, l.Time(a.Accepted) + " → " + l.Time(time.Unix(a.move.Due, 0)),
			l.T("movein.status." + string(a.Status)), p.Route[a.next].Name.In(string(l)),
			l.T("movein.details", len(a.Papers), len(a.History)),
		}
		for _, row := range a.answers {
			if row.Value.VI != "" {
				parts = append(parts, row.Label.In(string(l))+": "+strings.ReplaceAll(row.Value.In(string(l)), "\n", " "))
			}
		}
		if a.move.Charged != nil {
			parts = append(parts, l.T("movein.fees", l.Money(a.Paid), l.Money(a.Owed)))
		}
		return joined(parts...)
	}
	return Change{a.Code, true, i18n.BothFrom(words)}
}
