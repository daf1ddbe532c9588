package console

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/refresh"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/office/console"
	"motcua/node/oversight/statistics/below"
	"motcua/node/result/certification/formula"
	"motcua/node/store/env"
	"motcua/node/web/pages/result"
	"motcua/node/web/ui"
)

func departmentsOf(all []console.Record, t editing.Tables) map[string]directory.OfficeCode {
	procedures := make([]directory.Procedure, len(all))
	for i := range all {
		procedures[i] = all[i].Procedure
	}
	return refresh.Departments(procedures, t)
}

func (s stewardRequest) departmentName(code directory.OfficeCode) string {
	if code == refresh.NoDepartment {
		return s.Lang.T("editor.no_department")
	}
	return s.officeName(code)
}

func (k checkRequest) department() directory.OfficeCode {
	return directory.OfficeCode(k.Param("department"))
}

func (k checkRequest) departmentFilter() ui.Field {
	f := ui.Field{
		Name: "department", Label: k.Lang.T("editor.department"), Kind: ui.SelectField,
		Unchosen: k.Lang.T("editor.all_departments"),
	}
	for _, code := range slices.Compact(sorting.Sorted(slices.Collect(maps.Values(k.departments)))) {
		o := ui.Option{Value: string(code), Label: k.departmentName(code), Chosen: code == k.department()}
		f.Options = append(f.Options, o)
	}
	return f
}

// receivedDays is the period whose dossiers order a department's list.
const receivedDays = 90

// receivedByProcedure asks this office and those below it. The note says how many of them are counted.
func receivedByProcedure(k checkRequest) (received map[string]int, note string) {
	offices := []directory.OfficeCode{k.Here}
	for _, o := range k.Lookup.OfficesBeneath(k.Request) {
		if _, hasNode := k.offices.Node(o.Code); hasNode {
			offices = append(offices, o.Code)
		}
	}

	received = map[string]int{}
	counted := 0
	q := below.Question{From: k.Date().AddDays(1 - receivedDays), To: k.Date(), List: below.ByProcedure}
	for _, o := range k.statistics.Ask(env.WithPatience(k.ctx, env.PortalGlance), offices, q) {
		if !o.AsOf.IsZero() {
			counted++
		}
		for code, n := range o.Numbers {
			received[code] += n
		}
	}
	return received, k.Lang.T("editor.counted", receivedDays, counted, len(offices))
}

// generalForm is in the form of a procedure that has none of its own.
const generalForm = `"Đơn đề nghị giải quyết thủ tục hành chính"`

// procedureFacts returns a function that words what an editor confirms of a procedure.
func procedureFacts(k checkRequest) func(directory.Procedure) []ui.Row {
	t := k.tables
	tables, results := terms.TablesOn(t.Annexes, t.On, khanhhoa.Cards(t.Annexes, t.On)), console.ResultKinds(t, t.On)
	formulas := new(formula.Cache).On(k.centre.Catalogue, t.On)
	return func(p directory.Procedure) []ui.Row {
		plain := terms.Of(tables.Define(p), terms.Situation{Day: t.On, Channel: dossier.InPerson})
		var fees, steps []string
		for _, l := range plain.Fees.Lines {
			if l.Fee.ByRule && !l.Listed {
				fees = append(fees, k.Lang.T("editor.no_rate"))
			} else {
				fees = append(fees, k.Lang.Money(l.Rate.Amount)+" "+unitWords(k.stewardRequest, l.Rate.Per))
			}
		}
		for _, s := range p.Route {
			steps = append(steps, k.In(s.Name))
		}
		form := k.Lang.T("editor.own_form")
		if bytes.Contains(p.Form, []byte(generalForm)) {
			form = k.Lang.T("editor.general_form")
		}
		outcome := result.ResultKindWords(k.Request, results, p)
		if _, certifies := formulas.KindOf(p.Code); certifies {
			outcome = k.Lang.T("editor.formula")
		}

		return ui.Rows(k.Lang,
			"procedure.limit", k.Lang.Limit(p.Limit),
			"procedure.fees", cmp.Or(strings.Join(slices.Compact(fees), "; "), k.Lang.Money(0)),
			"editor.steps", strings.Join(steps, " → "),
			"editor.form", form,
			"editor.result", outcome)
	}
}
