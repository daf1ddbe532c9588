package consultation

import (
	"cmp"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/course"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
)

// LintCourses checks the body of the annex that an editor has written.
func LintCourses(body []byte, t catalogue.Tables) (out []catalogue.Finding) {
	var book course.Book
	if err := catalogue.DecodeStrictly(body, &book); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	found := func(code catalogue.Fault, path, why string) {
		if why != "" {
			out = append(out, catalogue.Finding{Code: code, Path: path, Args: []string{why}})
		}
	}
	for _, id := range book.DutyFields {
		if !slices.ContainsFunc(t.Fields, func(f directory.Field) bool { return f.ID == id }) {
			found(catalogue.NotInCatalogue, "duty_fields", id)
		}
	}
	for i, c := range book.Courses {
		path := fmt.Sprintf("courses[%d]", i)
		found(catalogue.BadAnnex, path, courseFault(c, book.Courses[:i]))
		if !slices.ContainsFunc(t.Procedures, func(p directory.Procedure) bool { return p.Code == c.Procedure }) {
			found(catalogue.NotInCatalogue, path+".procedure", c.Procedure)
			continue
		}
		for j, s := range c.Steps {
			at := fmt.Sprintf("%s.steps[%d]", path, j)
			if route := routeUpTo(t, c.Procedure, s.ID); route == nil {
				found(catalogue.NotInCatalogue, at+".id", c.Procedure+"/"+s.ID)
			} else {
				found(catalogue.BadAnnex, at, cmp.Or(stepFault(s, c.Steps[:j]), placeFault(s, route)))
			}
		}
	}
	return out
}

// routeUpTo is the route up to a step, in the newest version of a procedure that has the step; nil if none has.
func routeUpTo(t catalogue.Tables, code, step string) (route []directory.Step) {
	var newest uint32
	for _, p := range t.Procedures {
		i := status.StepIndex(p.Route, step)
		if p.Code == code && i >= 0 && p.Version > newest {
			route, newest = p.Route[:i+1], p.Version
		}
	}
	return route
}

func courseFault(c course.Course, earlier []course.Course) string {
	switch {
	case c.Procedure == "",
		slices.ContainsFunc(earlier, func(o course.Course) bool { return o.Procedure == c.Procedure }):
		return "each course names a procedure of its own"
	case c.Consult.Silence != "" && c.Consult.Limit.Amount == 0:
		return "silence is consent only after a time: give consult.limit"
	case len(c.Consult.Silence) > dossier.MaxName:
		return "consult.silence is too long: name the law and its article alone"
	}
	return limitFault(c.Consult.Limit)
}

func limitFault(l directory.Limit) string {
	inDays := l.Unit == directory.Day || l.Unit == directory.WorkingDay
	if l == (directory.Limit{}) || inDays && l.Amount <= 200 {
		return ""
	}
	return `a limit is at most 200 of the unit "day" or "working_day"`
}

func stepFault(s course.Step, earlier []course.Step) string {
	switch {
	case slices.ContainsFunc(earlier, func(o course.Step) bool { return o.ID == s.ID }):
		return "the step is named twice"
	case s.Outside == "" && (s.Duty || s.Limit.Unit != ""), len(s.Outside) > dossier.MaxName:
		return "duty and limit are those of an outside body: give its name in outside, in at most 200 letters"
	case s.Result.VI == "" && s.Result.EN != "":
		return "the result has no Vietnamese name"
	}
	return limitFault(s.Limit)
}

// placeFault judges how a step runs by the route that ends with it.
func placeFault(s course.Step, route []directory.Step) string {
	step, before := route[len(route)-1], route[max(0, len(route)-2)]
	switch {
	case step.Kind == directory.StepReturn:
		return "the return is always the desk's own last step"
	case s.Parallel && len(route) == 1:
		return "the first step has none before it: mark the second as parallel"
	case s.Nested && (!step.Elsewhere() || !before.Elsewhere()):
		return "a nested step and the step before it are both other offices'"
	case s.Duty && step.Kind != directory.StepCheck:
		return "a duty is a step of the kind check"
	case s.Result.VI != "" && step.Kind != directory.StepDecide:
		return "only a step of the kind decide gives a result"
	}
	return ""
}
