package account

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/account/staff"
	"motcua/node/base/i18n"
	"motcua/node/casework/dualcontrol"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// colleaguePages let the office's admin make accounts, and print their first passwords.
type colleaguePages struct {
	maker   staff.Maker
	behalf  *dualcontrol.Service
	made    *site.Downloads
	offices site.OfficeTables

	previews site.Previews[staff.List]
	importer *site.Importer

	mu     sync.Mutex
	recent []madeAccount // in memory alone
	last   map[directory.AccountID]lastList
}

// lastList is what an admin's last list has left out.
type lastList struct {
	known  int // people who had an account
	hidden []staff.Fault
}

// madeAccount is what became of one account that an admin asked for.
type madeAccount struct {
	staff.Entry
	by directory.AccountID
	at time.Time
}

const (
	ColleaguesPath = "/desk/colleagues"
	// lettersLast is how long first passwords can be printed: a printer may jam.
	lettersLast = 30 * time.Minute
)

func (h *colleaguePages) showForm(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	may, err := h.maker.Allowance(a)
	if err != nil {
		return err
	}
	fields := c.Lookup.OwnFieldOptions(c, v["field"])
	out := AddColleague(c.Lang, v, may.Roles, fields, may.Room)
	if strings.Contains(site.PathOf(c), "/workbook") {
		c.OwnPath = ColleaguesPath + "/workbook"
		out = AddColleagues(c.Lang, may.Roles, fields, may.Room)
		out.Meanings = h.importer.Questions(c, a)
	}
	out.Form, out.Ask.Fields = site.NewForm(faults...), ui.Beside(out.Ask.Fields, faults)
	if may.Room == 0 || len(may.Roles) == 0 {
		out.Ask, out.Text = nil, c.Lang.T("colleague.no_room", "0")
	}
	if len(h.of(c, a)) > 0 {
		out.Links = append(out.Links,
			c.Link(ColleaguesPath+"/letters", "colleague.done"))
	}
	return c.Show(out)
}

func (h *colleaguePages) addOne(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}

	cells := site.TypedAll(v)
	cells["field"] = strings.Join(v["field"], ";")
	return h.add(c, a, v, staff.List{Rows: []staff.Row{{Cells: cells}}})
}

// addMany makes the accounts of a list without a preview.
func (h *colleaguePages) addMany(c *site.Request, a directory.Account) error {
	return h.withList(c, a, func(v url.Values, _ []byte, list staff.List) error { return h.add(c, a, v, list) })
}

// withList reads the file of a post. It shows what is wrong with it, or passes it on.
func (h *colleaguePages) withList(
	c *site.Request, a directory.Account, use func(url.Values, []byte, staff.List) error,
) error {
	file, err := h.importer.File(c, a)
	if err != nil {
		return err
	}

	v, b := file.Typed, file.Body
	var list staff.List
	err = h.importer.Read(c, a, file, func(m *catalogue.Meanings) (err error) {
		list, err = h.maker.ReadAsking(b, h.offices.Offices(c.Date()), m)
		return err
	})
	if refusal, ok := errors.AsType[*spreadsheet.Refusal](err); ok {
		err = staff.Fault{Column: "file", Key: "colleague.refused", Detail: refusal.Why.In(string(c.Lang))}
	}
	if fault, ok := errors.AsType[staff.Fault](err); ok {
		return h.showForm(c, a, v, colleagueFaults(c, append(list.Hidden, fault)...))
	}
	if err != nil {
		return err
	}
	return use(v, b, list)
}

func colleagueFaults(c *site.Request, all ...staff.Fault) []ui.Problem {
	return site.AnswerFaults(c, "", staff.Problems(all...))
}

func (h *colleaguePages) add(c *site.Request, a directory.Account, v url.Values, list staff.List) error {
	may, err := h.maker.Allowance(a)
	if err != nil {
		return err
	}
	all, faults := h.maker.Plan(may, list.Rows)
	if len(faults) > 0 {
		return h.showForm(c, a, v, colleagueFaults(c, append(faults, list.Hidden...)...))
	}

	// If the browser goes away, no account is left without its letter.
	c.Once(v)
	h.maker.Make(context.WithoutCancel(c.R.Context()), a, all)
	if len(all) == 1 && all[0].Err != nil {
		return h.showForm(c, a, v, []ui.Problem{{Text: unmadeWords(c, all[0].Err)}})
	}

	h.keep(c, a, all, list.Hidden)
	var made []directory.Account
	for _, e := range all {
		if e.Password != "" {
			made = append(made, e.Account)
		}
	}
	if err := h.behalf.NoteNewStaff(context.WithoutCancel(c.R.Context()), a, made); err != nil {
		return err
	}
	return c.Redirect(ColleaguesPath + "/letters")
}

func unmadeWords(c *site.Request, err error) string {
	if faults, _ := changeFault(c, "", err); len(faults) > 0 {
		return faults[0].Text
	}
	return c.Lang.T("fault.refused", plain(err))
}

// keep adds to the letters that wait for the printer. Of earlier tries, only the accounts that were made stay.
func (h *colleaguePages) keep(c *site.Request, a directory.Account, all []staff.Entry, hidden []staff.Fault) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.recent = slices.DeleteFunc(h.recent, func(m madeAccount) bool { return m.by == a.ID && m.Password == "" })
	last := lastList{hidden: hidden}
	for _, e := range all {
		waits := func(m madeAccount) bool { return m.by == a.ID && m.Account.Login == e.Account.Login }
		if !slices.ContainsFunc(h.recent, waits) {
			h.recent = append(h.recent, madeAccount{e, a.ID, c.Now()})
		}
		if e.Known {
			last.known++
		}
	}
	h.last[a.ID] = last
}

// leftOut says who of an admin's last list got no account from it: those who had one, and those who are hidden.
func (h *colleaguePages) leftOut(c *site.Request, a directory.Account) (out []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	last := h.last[a.ID]
	if last.known > 0 {
		out = append(out, c.Lang.N("colleague.had", last.known))
	}
	for _, p := range colleagueFaults(c, last.hidden...) {
		out = append(out, p.Text)
	}
	return out
}

// of are the accounts that an admin has asked for lately.
func (h *colleaguePages) of(c *site.Request, a directory.Account) (out []staff.Entry) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.recent = slices.DeleteFunc(h.recent, func(m madeAccount) bool { return c.Now().Sub(m.at) > lettersLast })
	for _, m := range h.recent {
		if m.by == a.ID {
			out = append(out, m.Entry)
		}
	}
	return out
}

func (h *colleaguePages) forget(c *site.Request, a directory.Account) error {
	if _, err := c.Post(); err != nil {
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.recent = slices.DeleteFunc(h.recent, func(m madeAccount) bool { return m.by == a.ID })
	return c.Redirect("/desk/staff")
}

func (h *colleaguePages) outcome(c *site.Request, a directory.Account) error {
	var rows [][]ui.Cell
	var made, failed int
	for _, e := range h.of(c, a) {
		said := ui.Cell{Text: c.Lang.T("colleague.known")}
		if e.Err != nil {
			said, failed = ui.Cell{Text: c.Lang.T("colleague.unmade"), Small: unmadeWords(c, e.Err)}, failed+1
		} else if !e.Known {
			said.Text, made = c.Lang.T("colleague.made"), made+1
		}
		rows = append(rows, h.accountRow(c, e, said))
	}
	out := AddedColleagues(c.Lang, rows, made, failed)
	out.Once = site.NewOnce()
	if len(rows) > 0 {
		out.Warnings = append(out.Warnings, h.leftOut(c, a)...)
	}
	return c.Show(out)
}

func (h *colleaguePages) letters(c *site.Request, a directory.Account) error {
	all := h.of(c, a)
	if !slices.ContainsFunc(all, func(e staff.Entry) bool { return e.Password != "" }) {
		return c.Redirect(ColleaguesPath + "/letters")
	}
	own, _ := h.offices.Node(c.Here)
	b, err := h.maker.Letters(a, all, cmp.Or(strings.TrimSuffix(own.Portal, "/"), c.R.Host)+"/vi/desk")
	if err != nil {
		return err
	}
	return site.SendPDF(c, "thu-cap-tai-khoan.pdf", b)
}

func (h *colleaguePages) blank(c *site.Request, _ directory.Account) error {
	b, err := staff.Blank(c.Lang)
	if err != nil {
		return err
	}
	return h.made.Send(c, "danh-sach-can-bo.xlsx",
		"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", b)
}

// wide are the colleagues whose role of the desk reaches beyond what the manual gives it.
func (h *colleaguePages) wide(a directory.Account) ([]directory.Account, error) {
	all, err := h.maker.Staff.Members(a)
	narrow := func(x directory.Account) bool { return x.ID == a.ID || len(h.maker.Staff.WideDesk(x)) == 0 }
	return slices.DeleteFunc(all, narrow), err
}

func (h *colleaguePages) showRoles(c *site.Request, a directory.Account, faults []ui.Problem) error {
	all, err := h.wide(a)
	if err != nil {
		return err
	}
	var ticks []ui.Field
	for _, x := range all {
		ticks = append(ticks, ui.Field{
			Name: "of-" + string(x.ID), Label: x.Name, Hint: c.Lookup.Grants(c, grantsHere(c, x)),
			Kind: ui.CheckField, Value: "true",
		})
	}
	out := NarrowRoles(c.Lang, ticks)
	out.Form = site.NewForm(faults...)
	return c.Show(out)
}

func (h *colleaguePages) narrow(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	all, err := h.wide(a)
	for _, x := range all {
		if err == nil && v.Has("of-"+string(x.ID)) {
			err = h.maker.Staff.NarrowDesk(c.R.Context(), a, x, i18n.VI.T("colleague.roles"))
		}
	}
	if err != nil {
		return h.showRoles(c, a, []ui.Problem{{Text: unmadeWords(c, err)}})
	}
	return c.RedirectDone("/desk/staff", "granted")
}
