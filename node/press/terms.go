package press

import (
	"slices"
	"strings"

	"motcua/node/dossier"
	"motcua/node/formset"
	"motcua/node/internal/catalogue/terms"
	"motcua/node/text"
)

// addTerms adds to a receipt the typed form, the case and the place that gave its date and fee, and who must come.
func (p *Press) addTerms(d *draft, s dossier.State) {
	v := d.values
	t := p.Routes.Terms(p.procedure(s), terms.Recorded(s))
	d.rows = append(typedRows(t, s, d.rows), d.rows...)

	if p.Routes.DeliveryOf(s).Method == dossier.Electronic {
		v["delivery"] = text.VI.T("counter.return.electronic")
	}
	if v["delivery"] == "" && t.Delivery.InPerson.VI != "" {
		v["delivery"] = text.VI.T("delivery.at", p.officeName(d.office, d.at))
	}
	v["delivery"] = sentences(v["delivery"], t.Delivery.InPerson.VI)

	if e := s.Submission.Local; e != nil {
		v["subject"] = sentences(v["subject"], text.VI.T("letter.entered", e.Decision))
	}
	v["subject"] = sentences(v["subject"], strings.Join(t.Facts(), ". "))
}

// typedRows name the form of a dossier that has none on paper, unless it came as a file too.
func typedRows(t terms.Terms, s dossier.State, listed []formset.Values) (rows []formset.Values) {
	for _, doc := range t.Documents {
		came := slices.ContainsFunc(listed, func(row formset.Values) bool { return row["item"] == doc.Name.VI })
		if doc.Typed && !came && s.Submission.Earlier == nil {
			rows = append(rows, formset.Values{"item": doc.Name.VI, "remark": text.VI.T("papers.typed")})
		}
	}
	return rows
}

// sentences joins two texts, of which each may be empty.
func sentences(first, second string) string {
	if first == "" || second == "" {
		return first + second
	}
	return strings.TrimSuffix(first, ".") + ". " + second
}
