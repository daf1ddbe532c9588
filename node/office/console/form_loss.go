package console

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/formbuilder"
	"motcua/node/catalogue/formprint"
	"motcua/node/dossier/form"
	"motcua/node/dossier/terms"
)

// lostCase is the loss of an answer that tells the case or the place of a dossier.
const lostCase formbuilder.Loss = "case"

var gravestFirst = []formbuilder.Loss{
	formbuilder.LostMeaning, lostCase, formbuilder.LostSensitivity, formbuilder.LostCondition, formbuilder.LostEnglish,
}

// lostWithForms warns of all that the forms of an order lose of the forms before them.
func lostWithForms(o admin.Order, t catalogue.Tables) (out []catalogue.Finding) {
	newest := t.Newest()
	o.Procedures = slices.DeleteFunc(slices.Clone(o.Procedures), func(p directory.Procedure) bool {
		return newest[p.Code].Form == nil || bytes.Equal(newest[p.Code].Form, p.Form)
	})

	annex, _ := directory.AnnexOn(t.Annexes, terms.Annex, max(t.On, o.Terms.From))
	if i := annexIndex(o.Annexes, terms.Annex); i >= 0 {
		annex = o.Annexes[i]
	}
	cases, _ := terms.Read(annex.Body) // without the table no answer tells a case

	for _, p := range o.Procedures {
		losses := lossesOf(newest[p.Code], p, cases)
		for _, loss := range gravestFirst {
			if parts := losses[loss]; len(parts) > 0 {
				args := []string{lossWords(i18n.VI, loss, parts), lossWords(i18n.EN, loss, parts)}
				out = append(out, catalogue.Finding{Code: catalogue.FormLoses, Procedure: p.Code, Path: "form", Args: args})
			}
		}
	}
	return append(usedByAnnexes(o, t), out...)
}

func lossesOf(before, after directory.Procedure, cases terms.Book) map[formbuilder.Loss][]form.Field {
	old, errOld := form.Compile(before.Form)
	now, errNow := form.Compile(after.Form)
	if errOld != nil || errNow != nil {
		return nil
	}

	losses := formbuilder.Losses(old, now)
	oldFile, _ := formprint.OriginalOf(before.Form)
	file, _ := formprint.OriginalOf(after.Form)
	if file == oldFile || !catalogue.HasOwnForm(before) { // the list of changes has what an editor changes one by one
		delete(losses, formbuilder.LostCondition)
		delete(losses, formbuilder.LostEnglish)
	}

	for _, rules := range cases.Procedures {
		if rules.Procedure == after.Code {
			losses[lostCase] = lostReadings(rules, old, now)
		}
	}
	return losses
}

// lostReadings are the questions that some rules read, and that a form lacks, or asks without an option
// that they read.
func lostReadings(rules terms.Rules, old, now *form.Form) (lost []form.Field) {
	read := map[string][]string{}
	for _, longer := range rules.Longer {
		read[longer.Field] = nil
	}
	for _, reading := range slices.Concat(slices.Collect(maps.Values(rules.FromForm))...) {
		for id, values := range reading.When {
			read[id] = append(read[id], values...)
		}
	}

	for _, id := range sorting.Keys(read) {
		q, had := old.Field(id)
		kept, _ := now.Field(id)
		isGone := func(o form.Option) bool {
			stays := slices.ContainsFunc(kept.Options, func(k form.Option) bool { return k.Value == o.Value })
			return !stays && slices.Contains(read[id], o.Value)
		}
		if had && (kept.Kind != q.Kind || slices.ContainsFunc(q.Options, isGone)) {
			lost = append(lost, q)
		}
	}
	return lost
}

func lossWords(l i18n.Lang, loss formbuilder.Loss, parts []form.Field) string {
	var labels []string
	for _, q := range parts {
		labels = append(labels, "“"+q.FullLabel().In(string(l))+"”")
	}
	return l.T("word.loses."+string(loss), strings.Join(labels, ", "))
}
