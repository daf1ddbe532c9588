package oversight

import (
	"net/url"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/oversight/escalation/urge"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const urgePath = "/desk/raised/urge"

// urgeURL is the form that urges the holder of a dossier. The office is one below that has it, "" for this one.
func urgeURL(c *site.Request, code, office string) string {
	return c.Base() + urgePath + "?" + url.Values{"code": {code}, "office": {office}}.Encode()
}

// leads tells whether somebody is a signatory or a head of division.
func (h *EscalationPages) leads(a directory.Account) bool {
	if h.here.IsHead(a) {
		return true
	}
	fields, _ := h.urges.Team.Headed(a.ID)
	return len(fields) > 0
}

func (h *EscalationPages) askUrge(c *site.Request, a directory.Account) error {
	return h.showUrge(c, a, c.R.URL.Query(), nil)
}

func urgeText(c *site.Request, v url.Values) ui.Field {
	return ui.Field{
		Name: "text", Label: c.Lang.T("urge.text"), Kind: ui.AreaField, Value: site.Multiline(v, "text"), Max: urge.MaxText,
	}
}

func (h *EscalationPages) showUrge(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	code := v.Get("code")
	if code == "" {
		return site.ErrNotFound
	}
	if !h.leads(a) {
		return urge.ErrDenied
	}

	until := ui.Field{Name: "until", Label: c.Lang.T("urge.until"), Kind: ui.DateField, Value: v.Get("until"), Width: "m"}
	form := ui.Ask{
		Heading: c.Lang.T("urge.do"), Text: c.Lang.T("urge.how", code), Button: c.Lang.T("urge.do"),
		Back: c.Base() + "/desk/raised", Action: urgeURL(c, code, v.Get("office")),
		Fields: []ui.Field{urgeText(c, v), until},
	}
	if c.R.PathValue("chain") != "" {
		return h.urgeBeside(c, a, form, faults)
	}

	before, err := h.urges.List(a, code)
	if err != nil {
		return err
	}
	if len(before) > 0 {
		form.Warning = h.urgeWords(c, before[0])
	}
	return c.AskForm(form, faults)
}

// urgeBeside shows the form beside the dossier of the address.
func (h *EscalationPages) urgeBeside(c *site.Request, a directory.Account, form ui.Ask, faults []ui.Problem) error {
	v, err := h.dossiers.Load(c, a)
	if err != nil {
		return err
	}

	do := desk.NewDo(c, v, c.R.URL.RequestURI(), faults, form.Fields...)
	do.Heading, do.Text, do.Button, do.Stays = form.Heading, form.Text, form.Button, true
	return h.dossiers.ShowBeside(c, a, v, desk.NotesTab, do)
}

func (h *EscalationPages) sendUrge(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	code, at := c.Param("code"), c.Param("office")

	words := urgeText(c, v)
	until, faults := site.TypedDay(c.Lang, v, "until")
	if faults == nil && until < c.Date() {
		faults = append(faults, ui.FaultAt(c.Lang, "until", "urge.past")...)
	}
	if words.Value == "" {
		faults = append(faults, ui.FaultAt(c.Lang, "text", "urge.need_text")...)
	}
	faults = append(faults, ui.Overlong(c.Lang, words)...)
	if len(faults) > 0 {
		return h.showUrge(c, a, url.Values{"code": {code}, "office": {at}, "text": v["text"], "until": v["until"]}, faults)
	}

	if !c.Lookup.Enrolled(c, directory.OfficeCode(at)) {
		at = ""
	}
	err = h.urges.Send(c.R.Context(), a, at, urge.Urge{Code: code, Text: words.Value, Until: until}, c.Token(a, v))
	if err != nil {
		return err
	}
	return c.RedirectDone("/desk/raised", "urged")
}

func (h *EscalationPages) urgeWords(c *site.Request, u urge.Shown) string {
	at := c.Lang.Time(time.UnixMilli(u.At))
	words := c.Lang.T("urge.said", u.By, h.office(c, u.Office), at, c.Lang.Day(u.Until), u.Text)
	if u.Undelivered {
		words += " " + c.Lang.T("urge.waits")
	}
	return words
}

// urgeSection lists the urges for the reader, and to a leader also those that have gone to other offices.
func (h *EscalationPages) urgeSection(c *site.Request, a directory.Account) (ui.BoardSection, error) {
	all, err := h.urges.List(a, "")
	if !h.leads(a) {
		all = slices.DeleteFunc(all, func(u urge.Shown) bool { return !u.ForReader })
	}

	all, pages := site.PagedOrWhole(c, "/desk/raised", "urged", all)
	s := ui.BoardSection{
		ID: "urged", Title: c.Lang.T("urge.title"), Text: c.Lang.T("urge.inside"), Pages: &pages,
		Heads: ui.Heads(c.Lang, "col.code", "urge.text"),
	}
	for _, u := range all {
		code := ui.Cell{Text: u.Code, Code: true}
		if u.Row != nil {
			code.URL = c.Base() + "/desk/work/" + u.Row.Chain.String()
		}
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{code, {Text: h.urgeWords(c, u)}}})
	}
	return s, err
}

// firstUrges is how many urges the first page quotes.
const firstUrges = 2

func (h *EscalationPages) urgesToday(c *site.Request, s desk.StaffSlot[desk.Today]) error {
	all, err := h.urges.List(s.Actor, "")
	all = slices.DeleteFunc(all, func(u urge.Shown) bool { return !u.ForReader })

	for _, u := range all[:min(len(all), firstUrges)] {
		at := c.Base() + "/desk/work/" + u.Row.Chain.String()
		s.Page.Urges = append(s.Page.Urges, ui.Link{URL: at, Label: u.Code + ": " + h.urgeWords(c, u)})
	}
	if len(all) > firstUrges {
		more := ui.Count{Label: c.Lang.T("urge.title"), URL: c.Base() + "/desk/raised#urged", N: len(all), Alarm: true}
		s.Page.Attention = slices.Insert(s.Page.Attention, 0, more)
	}
	return err
}

func (h *EscalationPages) urgesOnDossier(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	row, err := h.urges.Team.Row(s.Actor, s.Dossier.Chain)
	if err != nil || row.Bucket == "" {
		return nil // it is no open work of this office
	}

	code := ledger.LineCode(row)
	if h.leads(s.Actor) {
		s.Page.Team.Urge = c.Base() + "/desk/work/" + row.Chain.String() + "/urge?code=" + url.QueryEscape(code)
	}
	all, err := h.urges.List(s.Actor, code)
	for _, u := range all {
		s.Page.News = append(s.Page.News, h.urgeWords(c, u))
	}
	return err
}
