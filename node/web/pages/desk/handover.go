package desk

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier/overview"
	"motcua/node/records/handover"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// handOverPages show and order the hand-over of an office that closes.
type handOverPages struct {
	giver  *handover.Giver
	rights site.Admins
}

// handOver shows how far the hand-over of an office that closes has come.
func (h *handOverPages) handOver(c *site.Request, a directory.Account) error {
	v, closes, err := h.giver.Closure()
	if err != nil {
		return err
	}
	if !closes {
		return site.ErrNotFound
	}
	rest, err := h.giver.Remainder()
	if err != nil {
		return err
	}
	out := HandOver{Lead: c.Lang.T("handover.lead", c.Lang.Day(v.Closed), v.Decision)}
	add := func(label, value string) { out.Rows = append(out.Rows, ui.Rows(c.Lang, label, value)...) }
	count := func(label string, n int) { add(label, c.Lang.Number(int64(n))) }
	for _, to := range successors(v) {
		add("handover.to", c.OfficeName(to))
	}
	count("handover.left", v.Left)
	if v.Submissions > 0 {
		count("handover.submissions", v.Submissions)
		out.Submissions = true
	}
	count("handover.under_way", v.UnderWay)
	count("handover.taken", v.Taken)
	if v.Ended+v.EndedTaken > 0 {
		count("handover.ended", v.Ended)
		count("handover.ended_taken", v.EndedTaken)
	}
	if v.Keeper.Code != "" {
		add("handover.keeper", c.OfficeName(v.Keeper))
	}
	out.addRemainder(c, rest)
	dossiers := v.Left + v.UnderWay + v.Ended
	switch moves := v.Ordered.Code != "" || v.Planned; {
	case len(v.To) == 0:
		out.State = c.Lang.T("handover.nobody")
	case !v.Past && v.Planned:
		out.State = c.Lang.T("reform.by_itself", c.Lang.Day(v.Closed))
	case !v.Past:
		out.State = c.Lang.T("handover.wait", c.Lang.Day(v.Closed))
	case moves && dossiers+rest.Tasks() == 0:
		out.State = c.Lang.T("handover.done")
	case moves && v.Hindrance != "" && !h.rights.IsAdmin(a):
		out.State = c.Lang.T("handover.tell_admin")
	case moves && v.Hindrance != "":
		out.State, out.Hindrance = c.Lang.T("handover.hindered"), v.Hindrance
		if v.Ordered.Code == "" { // so that they can go on a stick
			out.Order = c.Base() + "/desk/hand-over/order"
		}
	case moves && dossiers == 0 && rest.BooksLeft:
		out.State = c.Lang.T("handover.books_left")
	case moves && dossiers == 0:
		out.State = c.Lang.T("handover.unsettled")
	case moves && v.Left+v.UnderWay == 0:
		out.State = c.Lang.T("handover.follows")
	case moves:
		out.State = c.Lang.T("handover.ordered")
	case !h.rights.IsAdmin(a):
		out.State = c.Lang.T("handover.admin")
	default:
		out.Order = c.Base() + "/desk/hand-over/order"
	}
	return c.Show(out)
}

func (p *HandOver) addRemainder(c *site.Request, rest handover.Remainder) {
	lang := string(c.Lang)
	for _, s := range rest.Stays {
		p.Stays = append(p.Stays, ui.Row{Label: s.Title.In(lang), Value: s.Advice.In(lang)})
	}
	for _, work := range slices.Concat(rest.Unsettled, rest.Reminders) {
		p.Warnings = append(p.Warnings, work.In(lang))
	}
	if rest.DamagedRows+rest.LostFiles > 0 {
		p.Warnings = append(p.Warnings, c.Lang.T("handover.left_out", rest.DamagedRows, rest.LostFiles))
	}
	for _, office := range rest.NeedUpgrade {
		p.Warnings = append(p.Warnings, c.Lang.T("handover.upgrade", string(office)))
	}
}

// successors are the office that takes over, or those that may while nobody has said which.
func successors(v handover.Closure) []overview.Ref {
	if v.Ordered.Code != "" {
		return []overview.Ref{v.Ordered}
	}
	return v.To
}

// orderHandOver asks to which office, and whether it is meant.
func (h *handOverPages) orderHandOver(c *site.Request, _ directory.Account) error {
	return h.askHandOver(c, "", nil)
}

func (h *handOverPages) askHandOver(c *site.Request, codes string, faults []ui.Problem) error {
	v, closes, err := h.giver.Closure()
	if err != nil {
		return err
	}
	if !closes || !v.Past || len(v.To) == 0 {
		return c.Redirect("/desk")
	}
	to := ui.Field{Name: "to", Label: c.Lang.T("handover.to"), Kind: ui.RadioField}
	for _, r := range v.To {
		to.Options = append(to.Options, ui.Option{Value: string(r.Code), Label: c.OfficeName(r), Chosen: len(v.To) == 1})
	}
	fields := []ui.Field{to}
	if len(v.To) > 1 {
		fields = append(fields, ui.Field{
			Name: "codes", Label: c.Lang.T("handover.codes"), Hint: c.Lang.T("handover.codes_hint"), Kind: ui.AreaField,
			Optional: true, Value: codes,
		})
	}
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("handover.title"), Text: c.Lang.T("handover.ask", c.Lang.Number(int64(v.Left))),
		Warning: c.Lang.T("handover.how"), Button: c.Lang.T("handover.do"),
		Back: c.Base() + "/desk/hand-over", Fields: fields,
	}, faults)
}

func (h *handOverPages) orderHandOverDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	to := directory.OfficeCode(site.Typed(v, "to"))
	codes := site.Multiline(v, "codes")
	if to == "" {
		return h.askHandOver(c, codes, ui.FaultAt(c.Lang, "to", "fault.heir"))
	}
	list := strings.Fields(input.Plain(codes))
	if len(list) == 0 {
		err = h.giver.Order(c.R.Context(), a, to)
	} else if err = h.giver.Give(c.R.Context(), a, to, list); directory.CodeOf(err) == directory.Invalid {
		return h.askHandOver(c, codes, ui.FaultAt(c.Lang, "codes", "fault.codes"))
	}
	if err != nil {
		return err
	}
	return c.RedirectDone("/desk/hand-over", "hand_over")
}
