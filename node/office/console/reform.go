package console

import (
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/command"
	"motcua/directory/reform"
	"motcua/directory/reform/workbook"
	"motcua/node/base/i18n"
)

// StandingPlans asks the directory for the plans that are published and not taken back.
func StandingPlans(ctx context.Context, t admin.Tool) (out []reform.Plan, _ error) {
	var all []reform.Record
	err := t.Get(ctx, "/reforms", &all)
	for _, r := range all {
		if r.Stands() {
			out = append(out, r.Plan)
		}
	}
	return out, err
}

// ReformOf is [ReadReform] for the plans of a workbook that has been read.
func ReformOf(
	ctx context.Context, tool admin.Tool, plans []reform.Plan, today directory.Date,
) (*command.Reform, error) {
	standing, err := StandingPlans(ctx, tool)
	last := plans[len(plans)-1].On
	if last <= today && slices.ContainsFunc(standing, func(p reform.Plan) bool { return p.On == last }) {
		return &command.Reform{Act: reform.Mend, Plans: plans}, err
	}
	decrees := strings.Join(reform.Decrees(plans...), "; ")
	if len(decrees) > directory.MaxDecision { // each office keeps its own whole
		decrees = strings.ToValidUTF8(decrees[:directory.MaxDecision-len("…")], "") + "…"
	}
	return &command.Reform{Act: reform.Publish, Decision: decrees, Plans: plans}, err
}

// ReformOrder is the order that carries out a command.
func ReformOrder(c command.Reform, terms directory.Terms) admin.Order {
	c.Decision, terms.From = terms.Decision, ""
	if c.Act != reform.Mend && c.Act != reform.Undo {
		terms.From = c.Plans[0].On
	}
	return admin.Order{Terms: terms, Reform: &c}
}

// ReformWorkbook returns the workbook of the plan of a day, and for "" one to fill in. With example it holds the
// reform of 1 July 2025 for that day, as far as the province has its offices. A province that has that reform behind
// it gets the whole of it, to be read.
func ReformWorkbook(
	ctx context.Context, tool admin.Tool, l i18n.Lang, today, on directory.Date, example bool,
) ([]byte, error) {
	t, _, err := RecentTables(ctx, tool, today)
	if err != nil {
		return nil, err
	}
	plans, err := StandingPlans(ctx, tool)
	switch plans = slices.DeleteFunc(plans, func(p reform.Plan) bool { return p.On != on }); {
	case err != nil:
		return nil, err
	case example:
		if !closesAny(khanhhoa.Reform(t.Offices, on), t) {
			t.Offices = khanhhoa.OfficesBeforeReform()
		}
		plans = []reform.Plan{khanhhoa.Reform(t.Offices, on)}
	case on != "" && len(plans) == 0:
		return nil, directory.Errorf("export reform", directory.NotFound,
			"no plan stands for %.10s: motcua reform status lists them", on)
	}
	return workbook.Write(plans, t, ReformGuide(l))
}

func closesAny(p reform.Plan, t catalogue.Tables) bool {
	return slices.ContainsFunc(t.Offices,
		func(o directory.Office) bool { return o.Valid.Contains(t.On) && p.Change(o.Code).Closes })
}

// ReformGuide says how a workbook is filled in.
func ReformGuide(l i18n.Lang) []string { return strings.Split(l.T("reform.guide"), "\n") }

// FaultWords says where a fault of a workbook is, and what to do.
func FaultWords(l i18n.Lang, f workbook.Fault) string {
	return f.Place.String() + ": " + l.T("reform.fault."+f.Code, f.Value)
}
