package printing

import (
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/catalogue/contact"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (h *registerPages) phone(c *site.Request, a directory.Account) error {
	if err := h.rights.RequireAdmin("phone", a); err != nil {
		return err
	}
	phone, err := h.press.Phone()
	if err != nil {
		return err
	}
	return c.AskForm(PhoneForm(c.Lang, phone, c.Base()+registersPath), nil)
}

func (h *registerPages) phoneDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	phone := input.Plain(v.Get("phone"))
	if phone != "" && !contact.IsPhone(phone) {
		faults := ui.FaultAt(c.Lang, "phone", "registers.bad_phone")
		return c.AskForm(PhoneForm(c.Lang, phone, c.Base()+registersPath), faults)
	}
	if err := h.press.SetPhone(c.R.Context(), a, phone); err != nil {
		return err
	}
	return c.Redirect(registersPath)
}
