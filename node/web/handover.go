package web

import (
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/handover"
	"motcua/node/page"
	"motcua/node/sheet"
)

// handOverPages show and order the hand-over of an office that closes.
type handOverPages struct {
	giver  *handover.Giver
	rights admins
}

// handOver shows how far the hand-over of an office that closes has come.
func (h *handOverPages) handOver(c *call, a directory.Account) error {
	v, closes, err := h.giver.Closure()
	if err != nil {
		return err
	}
	if !closes {
		return errNotFound
	}
	out := page.HandOver{Lead: c.l.T("handover.lead", c.l.Day(v.Closed), v.Decision)}
	add := func(label, value string) { out.Rows = append(out.Rows, page.Row{Label: c.l.T(label), Value: value}) }
	for _, to := range successors(v) {
		add("handover.to", c.name(to))
	}
	add("handover.left", c.l.Number(int64(v.Left)))
	if v.Submissions > 0 {
		add("handover.submissions", c.l.Number(int64(v.Submissions)))
		out.Submissions = true
	}
	add("handover.under_way", c.l.Number(int64(v.UnderWay)))
	add("handover.taken", c.l.Number(int64(v.Taken)))
	if v.Ended+v.EndedTaken > 0 {
		add("handover.ended", c.l.Number(int64(v.Ended)))
		add("handover.ended_taken", c.l.Number(int64(v.EndedTaken)))
	}
	switch moves := v.Ordered.Code != "" || v.Planned; {
	case len(v.To) == 0:
		out.State = c.l.T("handover.nobody")
	case !v.Past && v.Planned:
		out.State = c.l.T("reform.by_itself", c.l.Day(v.Closed))
	case !v.Past:
		out.State = c.l.T("handover.wait", c.l.Day(v.Closed))
	case moves && v.Left+v.UnderWay+v.Ended == 0:
		out.State = c.l.T("handover.done")
	case moves && v.Hindrance != "":
		out.State, out.Hindrance = c.l.T("handover.hindered"), v.Hindrance
		if v.Ordered.Code == "" && h.rights.IsAdmin(a) { // so that they can go on a stick
			out.Order = c.base() + "/desk/hand-over/order"
		}
	case moves && v.Left+v.UnderWay == 0:
		out.State = c.l.T("handover.follows")
	case moves:
		out.State = c.l.T("handover.ordered")
	case !h.rights.IsAdmin(a):
		out.State = c.l.T("handover.admin")
	default:
		out.Order = c.base() + "/desk/hand-over/order"
	}
	return c.show(out)
}

// successors are the office that takes over, or those that may while nobody has said which.
func successors(v handover.Closure) []sheet.Ref {
	if v.Ordered.Code != "" {
		return []sheet.Ref{v.Ordered}
	}
	return v.To
}

// orderHandOver asks to which office, and whether it is meant.
func (h *handOverPages) orderHandOver(c *call, _ directory.Account) error {
	return h.askHandOver(c, "", nil)
}

func (h *handOverPages) askHandOver(c *call, codes string, faults []page.Problem) error {
	v, closes, err := h.giver.Closure()
	if err != nil {
		return err
	}
	if !closes || !v.Past || len(v.To) == 0 {
		return c.see("/desk")
	}
	to := page.Field{Name: "to", Label: c.l.T("handover.to"), Kind: page.RadioField}
	for _, r := range v.To {
		to.Options = append(to.Options, page.Option{Value: string(r.Code), Label: c.name(r), Chosen: len(v.To) == 1})
	}
	fields := []page.Field{to}
	if len(v.To) > 1 {
		fields = append(fields, page.Field{
			Name: "codes", Label: c.l.T("handover.codes"), Hint: c.l.T("handover.codes_hint"), Kind: page.AreaField,
			Optional: true, Value: codes,
		})
	}
	return c.askForm(page.Ask{
		Heading: c.l.T("handover.title"), Text: c.l.T("handover.ask", c.l.Number(int64(v.Left))),
		Warning: c.l.T("handover.how"), Button: c.l.T("handover.do"),
		Back: c.base() + "/desk/hand-over", Fields: fields,
	}, faults)
}

func (h *handOverPages) orderHandOverDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	to := directory.OfficeCode(typed(v, "to"))
	codes := multiline(v, "codes")
	if to == "" {
		return h.askHandOver(c, codes, []page.Problem{{Field: "to", Text: c.l.T("fault.heir")}})
	}
	list := strings.Fields(input.Plain(codes))
	if len(list) == 0 {
		err = h.giver.Order(c.r.Context(), a, to)
	} else if err = h.giver.Give(c.r.Context(), a, to, list); directory.CodeOf(err) == directory.Invalid {
		return h.askHandOver(c, codes, []page.Problem{{Field: "codes", Text: c.l.T("fault.codes")}})
	}
	if err != nil {
		return err
	}
	return c.seeDone("/desk/hand-over", "hand_over")
}
