package present

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/party"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// FiledGroups show what was filed: what a counter has recorded, and the answers. Of a form on paper, only those that
// somebody has typed are shown.
func FiledGroups(c *site.Request, v query.Dossier) []ui.Group {
	in := v.Intake
	if in == nil {
		out := append(whomGroups(c, v), AnswerGroups(c, v.Procedure, v.Answers, "")...)
		if handed := handedGroup(c, v); len(handed.Rows) > 0 {
			out = append(out, handed)
		}
		return append(out, correctionGroups(c, v)...)
	}
	out := []ui.Group{{Title: c.Lang.T("counter.filer"), Rows: filerRows(c.Lang, in)}, intakeGroup(c, in)}
	if v.Earlier != nil {
		out = earlierGroups(c.Lang, v.Earlier)
	}
	out = slices.Concat(append(out, handedGroup(c, v)), typedAnswers(c, v), whomGroups(c, v), correctionGroups(c, v))
	for i := range out {
		out[i].Rows = slices.DeleteFunc(out[i].Rows, func(r ui.Row) bool { return r.Value == "" })
	}
	return slices.DeleteFunc(out, func(g ui.Group) bool { return len(g.Rows) == 0 })
}

func handedGroup(c *site.Request, v query.Dossier) ui.Group {
	out := ui.Group{Title: c.Lang.T("counter.papers")}
	for _, h := range v.Details().Papers {
		name := attachment.Requirement(v.Procedure, h.Requirement).Name
		serial := strings.TrimPrefix(party.WithSerial(name.VI, v.Details()), name.VI)
		out.Rows = append(out.Rows, ui.Row{
			Label: cmp.Or(h.Title, c.In(name), h.Requirement), Value: HandedWords(c.Lang, h) + serial,
		})
	}
	return out
}

func intakeGroup(c *site.Request, in *dossier.Intake) ui.Group {
	l, officer, inCharge := c.Lang, in.Officer, ""
	if in.CardSeen {
		officer += "\n" + l.T("counter.card")
	}
	if in.InCharge != "" {
		inCharge = c.Lookup.OfficeName(c, directory.OfficeCode(in.InCharge))
	}
	return ui.Group{Title: l.T("counter.title"), Rows: FilledRows(l,
		"counter.channel", l.T("counter.channel."+NameIn(Channels, in.Channel)),
		"counter.item", in.PostItem, "counter.officer", officer, "counter.helper", in.Helper.Name,
		"label.office", inCharge, "counter.matter", in.Subject, "counter.sets", strconv.Itoa(max(int(in.Sets), 1)),
	)}
}

// Channels and Grounds map the values of the counter's form to a dossier's channel and to the filer's authority. The
// values also end the keys of their labels.
var (
	Channels = map[string]dossier.Channel{
		"counter": dossier.InPerson, "post": dossier.Postal, "assisted": dossier.Assisted,
	}
	Grounds = map[string]dossier.AuthorityKind{
		"authorised": dossier.Authorised, "related": dossier.Related, "representing": dossier.Representing,
	}
)
