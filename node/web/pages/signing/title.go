package signing

import (
	"cmp"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/letterhead"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// TitleField asks for a signer's title.
func TitleField(l i18n.Lang, name, title string) ui.Field {
	return ui.Field{
		Name: name, Label: l.T("holder.role"), Hint: l.T("holder.role_how"), Kind: ui.TextField,
		Value: letterhead.OneLine(title), Max: 120, Auto: "off",
	}
}

// TitleURL is the page where signatories enter their own title. It leads on to next.
func TitleURL(c *site.Request, next string) string {
	return c.Base() + titlePath + "?next=" + url.QueryEscape(next)
}

func (h holderPages) ownTitle(c *site.Request, a directory.Account) error {
	if !h.keys.Rights.Leads(a) {
		return directory.Errorf("title", directory.Denied, "only a signatory or admin of office %s may", c.Here)
	}
	typed, err := site.PostedForm(c)
	if err != nil {
		return err
	}

	next := cmp.Or(c.Next(c.Param("next")), c.Base()+"/desk")
	page := ui.Ask{
		Heading: c.Lang.T("holder.own_title"), Button: c.Lang.T("holder.save"), Back: next, Action: c.R.URL.RequestURI(),
		Fields: []ui.Field{TitleField(c.Lang, "title", h.keys.TitleOf(a.ID))},
	}
	if typed == nil {
		return c.AskForm(page, nil)
	}

	title := TitleField(c.Lang, "title", typed.Get("title"))
	page.Fields[0] = title
	faults := site.FaultIf(title.Value == "", "title", c.Lang.T("holder.need_title", a.Name))
	faults = append(faults, ui.Overlong(c.Lang, title)...)
	if len(faults) > 0 {
		return c.AskForm(page, faults)
	}

	if err := h.keys.SetTitle(c.R.Context(), a, a.ID, title.Value); err != nil {
		return err
	}
	return c.Redirect(strings.TrimPrefix(next, c.Base()))
}
