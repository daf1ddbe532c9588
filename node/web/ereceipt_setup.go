package web

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/ereceipt"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/till"
)

// issuerPages let the office's admin set up electronic receipts.
type issuerPages struct {
	standing *till.Reporter
	offices  interface {
		Office(directory.OfficeCode) (directory.Office, bool)
	}
	rights *people.Rights
	till   *till.Till
}

// issuerFields are named as the errors of package ereceipt name them.
var issuerFields = []struct{ name, label, hint, width string }{
	{"name", "bl.issuer", "", ""},
	{"tax_code", "bl.tax_code", "", "m"},
	{"address", "bl.address", "", ""},
	{"phone", "bl.phone", "", "m"},
	{"letters", "bl.letters", "bl.letters_hint", "s"},
	{"first", "bl.first", "bl.first_hint", "m"},
	{"last", "bl.last", "", "m"},
	{"used", "bl.used", "bl.used_hint", "m"},
}

func (h *issuerPages) setup(c *call, a directory.Account) error {
	s, err := h.standing.Standing()
	if err = cmp.Or(h.rights.RequireAdmin("set up receipts", a), err); err != nil {
		return err
	}
	is, help := s.Setup.Issuer, c.l.T("giro.set_by", s.Setup.By, c.l.Time(time.UnixMilli(s.Setup.At)))
	if !s.SetUp {
		o, _ := h.offices.Office(c.here)
		is, help = ereceipt.IssuerOf(o, c.date()), ""
	}
	return askIssuer(c, url.Values{
		"name": {is.Party.Name}, "tax_code": {is.Party.TaxCode}, "address": {is.Party.Address},
		"phone": {is.Party.Phone}, "letters": {is.Letters},
		"first": {fmt.Sprint(is.First)}, "last": {fmt.Sprint(is.Last)},
	}, help, nil)
}

func askIssuer(c *call, in url.Values, help string, faults []page.Problem) error {
	out := page.Ask{
		Heading: c.l.T("bl.setup"), Text: c.l.T("bl.setup_text"), Button: c.l.T("bl.save"), Help: help,
		Back: c.base() + "/desk/receipts",
	}
	for _, x := range issuerFields {
		f := page.Field{
			Name: x.name, Label: c.l.T(x.label), Kind: page.TextField, Value: in.Get(x.name), Width: x.width,
			Auto: "off", Optional: x.name == "phone",
		}
		if x.hint != "" {
			f.Hint = c.l.T(x.hint)
		}
		out.Fields = append(out.Fields, f)
	}
	return c.askForm(out, faults)
}

func (h *issuerPages) setupDo(c *call, a directory.Account) error {
	in, err := c.post()
	if err != nil {
		return err
	}
	number := func(name string) uint32 {
		if n, ok := input.Whole(in.Get(name)); ok && n >= 0 && n <= ereceipt.MaxNumber {
			return uint32(n)
		}
		return ereceipt.MaxNumber + 1 // which is refused
	}
	is := ereceipt.Issuer{
		Party: ereceipt.Party{
			Name: typed(in, "name"), TaxCode: typedTaxCode(in), Address: typed(in, "address"),
			Phone: typed(in, "phone"),
		},
		Letters: strings.ToUpper(input.Plain(in.Get("letters"))), First: number("first"), Last: number("last"),
	}
	var used *uint32
	if typed(in, "used") != "" {
		used = new(number("used"))
	}
	err = h.till.SetIssuer(c.r.Context(), a, is, used)
	if faults, _ := fieldFaults(c, err); faults != nil {
		return askIssuer(c, in, "", faults)
	}
	if err != nil {
		return err
	}
	return c.see("/desk/receipts")
}
