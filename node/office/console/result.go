package console

import (
	"encoding/json"
	"slices"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier/resultkind"
)

// PutResult takes in the result template of a procedure, in place of the one that the draft has. A template with
// errors is refused with [Findings], and changes nothing.
func (d *Draft) PutResult(code string, template resulttemplate.Template, t catalogue.Tables) error {
	body, err := json.Marshal(template)
	if err != nil {
		return err
	}
	a := directory.Annex{Name: resulttemplate.TemplateAnnex(code), Body: body}
	if a.Validate() != nil {
		return ErrTooLarge
	}
	t.On = max(t.On, d.Terms.From)
	t.Annexes = slices.Concat(t.Annexes, d.Annexes)
	if err := errorsAmong(lintResult(code, body, t)); err != nil {
		return err
	}
	d.Remove(a.Name)
	d.Annexes = append(d.Annexes, a)
	return nil
}

// PublishedResult is the result template that a procedure has on the draft's day; zero for none.
func (d *Draft) PublishedResult(code string, t catalogue.Tables) resulttemplate.Template {
	template, _ := resulttemplate.ReadTemplate(resultKind(code).BodyOn(t, max(t.On, d.Terms.From)))
	return template
}

// ResultKinds says where results come from on a day.
func ResultKinds(t catalogue.Tables, on directory.Date) resultkind.Book {
	return resultkind.On(annexList(t.Annexes), on)
}

// resultKind is the annex that has the result template of one procedure.
func resultKind(code string) AnnexKind {
	return AnnexKind{
		Name: resulttemplate.TemplateAnnex(code), Dated: true,
		builtin: func() []byte { return []byte("{}") },
		lint:    func(body []byte, t catalogue.Tables) []catalogue.Finding { return lintResult(code, body, t) },
	}
}

// resultItems are the sources of the result templates of an order's procedures, as they will be after it.
func resultItems(o admin.Order, t catalogue.Tables) (out []annexItem) {
	t.Annexes = slices.Concat(t.Annexes, o.Annexes)
	for _, p := range o.Procedures {
		kind := resultKind(p.Code)
		template, _ := resulttemplate.ReadTemplate(kind.BodyOn(t, max(t.On, o.Terms.From)))
		for _, b := range template.Blanks {
			out = append(out, annexItem{kind.Name, p.Code + "{" + b.From + "}"})
		}
	}
	return out
}

func lintResult(code string, body []byte, t catalogue.Tables) []catalogue.Finding {
	found := resulttemplate.LintTemplate(body)
	template, ok := resulttemplate.ReadTemplate(body)
	if !ok {
		return found
	}
	if _, known := t.Newest()[code]; !known {
		found = append(found, catalogue.Finding{Code: catalogue.NotInCatalogue, Args: []string{code}})
	}
	kinds := ResultKinds(t, t.On)
	system, imitates := kinds.Issuer(template.Title)
	if r := kinds.Of(code); r.Kind == resultkind.Register && r.Step == "" {
		system, imitates = r.System, true
	}
	if imitates {
		why := "only " + system.Name.VI + " issues this result: it takes no template"
		found = append(found, badAnnex("", why))
	}
	return found
}
