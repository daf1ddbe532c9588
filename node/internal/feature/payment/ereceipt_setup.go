package payment

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/ereceipt"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/people"
	"motcua/node/text"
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

func (h *issuerPages) setup(c *site.Request, a directory.Account) error {
	s, err := h.standing.Standing()
	if err = cmp.Or(h.rights.RequireAdmin("set up receipts", a), err); err != nil {
		return err
	}
	is, help := s.Setup.Issuer, c.Lang.T("giro.set_by", s.Setup.By, c.Lang.Time(time.UnixMilli(s.Setup.At)))
	chosen := cmp.Or(string(s.Provider.Name), ownChoice)
	if !s.SetUp {
		o, _ := h.offices.Office(c.Here)
		is, help, chosen = ereceipt.IssuerOf(o, c.Date()), "", ""
	}
	return askIssuer(c, url.Values{
		"name": {is.Party.Name}, "tax_code": {is.Party.TaxCode}, "address": {is.Party.Address},
		"phone": {is.Party.Phone}, "letters": {is.Letters}, "provider": {chosen},
		"first": {fmt.Sprint(is.First)}, "last": {fmt.Sprint(is.Last)},
	}, help, nil)
}

// ownChoice is the value of the option that stands for [ereceipt.Own].
const ownChoice = "own"

func providerField(l text.Lang, chosen string) ui.Field {
	f := ui.Field{Name: "provider", Label: l.T("bl.provider"), Kind: ui.RadioField, Options: []ui.Option{
		{Value: string(ereceipt.VNPT), Label: ereceipt.VNPT.Words(l), Hint: l.T("bl.online_hint")},
		{Value: string(ereceipt.Viettel), Label: ereceipt.Viettel.Words(l), Hint: l.T("bl.online_hint")},
		{Value: string(ereceipt.Typed), Label: l.T("bl.choose_typed"), Hint: l.T("bl.typed_hint")},
		{Value: ownChoice, Label: l.T("bl.choose_own"), Hint: l.T("bl.unconfirmed")},
	}}
	for i, o := range f.Options {
		f.Options[i].Chosen = o.Value == chosen
	}
	return f
}

// chosenProvider is nil if none is chosen: then it stays as it is.
func chosenProvider(in url.Values) *ereceipt.Provider {
	switch chosen := in.Get("provider"); chosen {
	case "":
		return nil
	case ownChoice:
		return new(ereceipt.Own)
	default:
		return new(ereceipt.Provider(chosen))
	}
}

func askIssuer(c *site.Request, in url.Values, help string, faults []ui.Problem) error {
	out := ui.Ask{
		Heading: c.Lang.T("bl.setup"), Text: c.Lang.T("bl.setup_text"), Button: c.Lang.T("bl.save"), Help: help,
		Back: c.Base() + "/desk/receipts", Fields: []ui.Field{providerField(c.Lang, in.Get("provider"))},
	}
	for _, x := range issuerFields {
		f := ui.Field{
			Name: x.name, Label: c.Lang.T(x.label), Kind: ui.TextField, Value: in.Get(x.name), Width: x.width,
			Auto: "off", Optional: x.name == "phone",
		}
		if x.hint != "" {
			f.Hint = c.Lang.T(x.hint)
		}
		out.Fields = append(out.Fields, f)
	}
	return c.AskForm(out, faults)
}

func (h *issuerPages) setupDo(c *site.Request, a directory.Account) error {
	in, err := c.Post()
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
			Name: site.Typed(in, "name"), TaxCode: typedTaxCode(in), Address: site.Typed(in, "address"),
			Phone: site.Typed(in, "phone"),
		},
		Letters: strings.ToUpper(input.Plain(in.Get("letters"))), First: number("first"), Last: number("last"),
	}
	var used *uint32
	if site.Typed(in, "used") != "" {
		used = new(number("used"))
	}
	err = h.till.SetUp(c.R.Context(), a, till.Change{Issuer: is, Used: used, Provider: chosenProvider(in)})
	if faults, _ := site.FieldFaults(c, err); faults != nil {
		return askIssuer(c, in, "", faults)
	}
	if err != nil {
		return err
	}
	return c.Redirect("/desk/receipts")
}
