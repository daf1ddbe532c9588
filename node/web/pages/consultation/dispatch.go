package consultation

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/printing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The names of the two forms for an office without a node, and of their fields.
const (
	dispatch = "dispatch"
	cameBack = "came_back"
)

// taxNotice is the choice of the form cameBack that follows the verdicts.
const taxNotice = dossier.Lacks + 1

// maxListedName bounds the name of a listed document, in characters. The catalogue has whole paragraphs as names.
const maxListedName = 160

func (h *liaisonActs) mountDispatch(atDesk *desk.Feature) {
	out := action.Of(action.Referred)
	out.Name = dispatch
	out.Form.Fields = []action.Field{dispatch}
	atDesk.Acts.Field(dispatch, desk.ActField{Show: h.dispatchFields, Read: h.readAddressee})
	atDesk.Acts.Variant(out, desk.ActHandler{Do: h.dispatch, Lead: leadOfDispatch},
		func(x *desk.ActRequest) bool { return mayDispatch(x.Dossier) })

	back := action.Of(action.Answered)
	back.Name = cameBack
	back.Form.Fields = []action.Field{cameBack, action.Enclosure}
	atDesk.Acts.Field(cameBack, desk.ActField{Show: h.cameBackFields, Read: readCameBack})
	atDesk.Acts.Variant(back, desk.ActHandler{Do: h.recordAnswer, Fault: scanFault},
		func(x *desk.ActRequest) bool { return mayComeBack(x.Dossier) })

	atDesk.Slots.Dossier.Add(addDispatchButtons)
}

func mayDispatch(v query.Dossier) bool {
	return desk.May(v, action.Referred) && v.DispatchTo.Code != ""
}

func mayComeBack(v query.Dossier) bool {
	return desk.May(v, action.Answered) && lastDispatch(v).Answerable
}

func isDispatch(x overview.Exchange) bool {
	_, ok := dossier.DispatchList(x.Question)
	return ok
}

// lastDispatch is zero if the chain has none.
func lastDispatch(v query.Dossier) overview.Exchange {
	for _, x := range slices.Backward(v.Exchanges) {
		if x.Asker == v.Chain && isDispatch(x) {
			return x
		}
	}
	return overview.Exchange{}
}

func addDispatchButtons(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	v, page := s.Dossier, s.Page
	at := c.DeskURL(v.Chain) + "/"
	if sent := lastDispatch(v); page.Wish != nil && sent.Opinion.Verdict == dossier.Lacks {
		page.Wish.From = sent.Body
	}

	switch {
	case mayDispatch(v):
		label := c.Lang.T("act.by_letter", c.OfficeName(v.DispatchTo))
		addButton(page, ui.Act{Label: label, URL: at + dispatch, Main: len(v.Wished) == 0})
	case mayComeBack(v):
		another := func(x overview.Exchange) bool { return x.Answerable && !x.Duty && !isDispatch(x) }
		if !slices.ContainsFunc(v.Exchanges, another) {
			page.Acts = slices.DeleteFunc(page.Acts, func(a ui.Act) bool { return path.Base(a.URL) == "answer" })
		}

		clockRuns := v.Duty.From == 0 && v.Ask.ID.IsZero()
		addButton(page, ui.Act{Label: c.Lang.T("act.came_back"), URL: at + cameBack, Main: clockRuns})
		if c.Notice() == dispatch {
			printed := printing.DeskPrint(c, v.Chain, letter.Dispatch, 0)
			addButton(page, ui.Act{Label: c.Lang.T("liaison.print_dispatch"), URL: printed.A4, Main: true})
		}
	}
	return nil
}

// addButton puts a main button first, and any other second.
func addButton(page *desk.DeskDossier, button ui.Act) {
	if !button.Main {
		page.Acts = slices.Insert(page.Acts, min(1, len(page.Acts)), button)
		return
	}

	page.Acts = desk.Leading(page.Acts, button)
}

func leadOfDispatch(x *desk.ActRequest, key string) string {
	lead := x.Lang.T(key, i18n.Upper(x.OfficeName(x.Dossier.DispatchTo)))
	if next := x.Dossier.Next; next != nil && next.Office.Code == x.Here {
		lead += " " + x.Lang.T("liaison.finishes", x.In(next.Step.Name))
	}
	return lead
}

func (h *liaisonActs) dispatchFields(x *desk.ActRequest) []ui.Field {
	body := desk.LineField(x, "body", "liaison.body")
	body.Hint = x.Lang.T("liaison.branch_hint")
	body.Optional = false
	day := ui.DayField(x.Lang, "until", "liaison.day", x.Typed.Get("until"))
	list := wordsField(x, "note", "liaison.documents")
	list.Hint = x.Lang.T("liaison.documents_hint")

	if len(x.Typed) == 0 {
		to, _ := h.liaison.ProposeDispatch(x.Dossier.Chain) // without it the officer types both
		body.Value = to.Name
		if to.Day != "" {
			day.Value = x.Lang.Day(to.Day)
		}
		list.Value = documentsOf(x.Dossier)
	}

	fields := []ui.Field{body, list}
	if unlistedCertificate(x.Dossier) != "" {
		fields = append(fields, ui.Field{
			Name: "certificate", Label: x.Lang.T("liaison.with_certificate"), Kind: ui.CheckField,
			Value: x.Typed.Get("certificate"), Optional: true,
		})
	}
	return append(append(fields, day), lateFields(x)...)
}

// unlistedCertificate names a land certificate that the procedure asks for and intake has not kept; "" for none.
// The catalogue often has it as optional, and marks it only by its everyday name.
func unlistedCertificate(v query.Dossier) string {
	for _, r := range v.Procedure.Requirements {
		if strings.Contains(r.Name.VI, "Giấy chứng nhận (sổ đỏ") && !strings.Contains(documentsOf(v), r.Name.VI) {
			return party.WithSerial(r.Name.VI, v.Details())
		}
	}
	return ""
}

// documentsOf lists in Vietnamese what the office has kept on paper, and then what it has only as a file.
func documentsOf(v query.Dossier) string {
	names := map[string]string{}
	for _, r := range v.Procedure.Requirements {
		names[r.ID] = party.WithSerial(r.Name.VI, v.Details())
	}

	var lines []string
	listed := map[string]bool{}
	add := func(name, count string) {
		listed[name] = true
		name = strings.TrimRight(strings.Join(strings.Fields(name), " "), ".;:")
		if letters := []rune(name); len(letters) > maxListedName {
			name = string(letters[:maxListedName]) + "…"
		}
		lines = append(lines, name+": "+count)
	}

	for _, p := range v.Details().Papers {
		var counts []string
		for kind, n := range []uint8{p.Originals, p.Certified, p.Copies} {
			if n > 0 {
				counts = append(counts, i18n.VI.T(fmt.Sprintf("liaison.count_%d", kind), n))
			}
		}
		if len(counts) > 0 && !p.Shown {
			add(cmp.Or(names[p.Requirement], p.Title), strings.Join(counts, ", "))
		}
	}

	for _, f := range v.Papers {
		if name := cmp.Or(names[f.Requirement], f.Name); !listed[name] && !dossier.OfMemo(f.Requirement) {
			add(name, i18n.VI.T("liaison.count_file"))
		}
	}
	return strings.Join(lines, "\n")
}

func (h *liaisonActs) dispatch(ctx context.Context, x *desk.ActRequest, token string) error {
	list := x.Input.Note
	if name := unlistedCertificate(x.Dossier); name != "" && x.Typed.Get("certificate") != "" {
		list += "\n" + name + ": " + i18n.VI.T("liaison.count_0", 1)
	}
	return h.liaison.Dispatch(ctx, actOn(x, token), entered(x).addressees[0], list)
}

func (h *liaisonActs) cameBackFields(x *desk.ActRequest) []ui.Field {
	what := numberedField(x, "verdict", dossier.Lacks)
	what.Label = x.Lang.T("liaison.back")
	for i := range what.Options {
		what.Options[i].Label = backWords(x.Lang, dossier.Verdict(i+1))
	}
	number := desk.LineField(x, "number", "liaison.number")
	number.Optional = false
	reason := wordsField(x, "reason", "liaison.back_reason")

	held, _ := h.liaison.Ledger.Load("answer", x.Dossier.Chain) // the act meets the error too
	if !held.Plan.MayOweDuty() {
		return []ui.Field{what, number, reason}
	}

	tax := ui.Option{Value: fmt.Sprint(uint8(taxNotice)), Label: backWords(x.Lang, taxNotice)}
	tax.Chosen = x.Typed.Get("verdict") == tax.Value
	what.Options = append(what.Options, tax)
	return []ui.Field{what, number, reason, amountField(x)}
}

func backWords(l i18n.Lang, v dossier.Verdict) string { return l.T(fmt.Sprintf("liaison.back_%d", v)) }

func readCameBack(x *desk.ActRequest) []ui.Problem {
	in := entered(x)
	in.awaited = lastDispatch(x.Dossier).ID
	faults := readVerdictUpTo(x, taxNotice)

	explained := in.opinion.Verdict == dossier.Objects || in.opinion.Verdict == dossier.Lacks
	identified := explained || in.opinion.Number != "" || x.Input.File != nil
	return append(faults, x.FaultUnless(identified, "number", "liaison.need_number")...)
}
