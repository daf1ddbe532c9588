package printing

import (
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
)

// addTerms adds to a receipt the typed form, the case and the place that gave its date and fee, and who must come.
func (p *Printer) addTerms(d *draft, s dossier.State) {
	v := d.values
	t := p.Routes.Terms(p.procedure(s), terms.Recorded(s))
	d.rows = append(typedRows(t, s, d.rows), d.rows...)

	if p.Routes.DeliveryOf(s).Method == dossier.Electronic {
		v["delivery"] = i18n.VI.T("counter.return.electronic")
	}
	if v["delivery"] == "" && t.Delivery.Visit().VI != "" {
		v["delivery"] = i18n.VI.T("delivery.at", p.officeName(d.office, d.at))
	}
	v["delivery"] = sentences(v["delivery"], t.Delivery.Visit().VI)

	if e := s.Submission.Local; e != nil {
		v["subject"] = sentences(v["subject"], i18n.VI.T("letter.entered", e.Decision))
	}
	v["subject"] = sentences(v["subject"], strings.Join(t.Facts(), ". "))
}

// typedRows name the form of a dossier that has none on paper, unless it came as a file too.
func typedRows(t terms.Terms, s dossier.State, listed []printtemplate.Values) (rows []printtemplate.Values) {
	for _, doc := range t.Documents {
		came := slices.ContainsFunc(listed, func(row printtemplate.Values) bool { return row["item"] == doc.Name.VI })
		if doc.Typed && !came && s.Submission.Earlier == nil {
			rows = append(rows, printtemplate.Values{"item": doc.Name.VI, "remark": i18n.VI.T("papers.typed")})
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
