package payment

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// IssuerPages let the office's admin set up electronic receipts.
type IssuerPages struct {
	standing *payment.Reporter
	rights   *account.Rights
	till     *payment.Service
}

// issuerFields are named as the errors of package receipt name them.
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

func (h *IssuerPages) setup(c *site.Request, a directory.Account) error {
	if err := h.rights.RequireAdmin("set up receipts", a); err != nil {
		return err
	}
	in, help, err := h.Stored(c)
	if err != nil {
		return err
	}
	return askIssuer(c, in, help, nil)
}

// Stored returns the setup by its controls, and says who made it. Before the first one, "provider" is empty.
func (h *IssuerPages) Stored(c *site.Request) (url.Values, string, error) {
	s, err := h.standing.Standing()
	if err != nil {
		return nil, "", err
	}

	is, help := s.Setup.Issuer, c.Lang.T("giro.set_by", s.Setup.By, c.Lang.Time(time.UnixMilli(s.Setup.At)))
	chosen := cmp.Or(string(s.Provider.Name), ownChoice)
	if !s.SetUp {
		is, help, chosen = receipt.IssuerOf(c.Lookup.Contact(c, c.Here), c.Date()), "", ""
	}
	return url.Values{
		"name": {is.Party.Name}, "tax_code": {is.Party.TaxCode}, "address": {is.Party.Address},
		"phone": {is.Party.Phone}, "letters": {is.Letters}, "provider": {chosen},
		"first": {fmt.Sprint(is.First)}, "last": {fmt.Sprint(is.Last)},
	}, help, nil
}

// ownChoice is the value of the option that stands for [receipt.Own].
const ownChoice = "own"

func providerField(l i18n.Lang, chosen string) ui.Field {
	f := ui.Field{Name: "provider", Label: l.T("bl.provider"), Kind: ui.RadioField, Options: []ui.Option{
		{Value: string(receipt.VNPT), Label: receipt.VNPT.Words(l), Hint: l.T("bl.online_hint")},
		{Value: string(receipt.Viettel), Label: receipt.Viettel.Words(l), Hint: l.T("bl.online_hint")},
		{Value: string(receipt.Typed), Label: l.T("bl.choose_typed"), Hint: l.T("bl.typed_hint")},
		{Value: ownChoice, Label: l.T("bl.choose_own"), Hint: l.T("bl.unconfirmed")},
	}}
	ui.Choose(f.Options, chosen)
	return f
}

// chosenProvider is nil if none is chosen: then it stays as it is.
func chosenProvider(in url.Values) *receipt.Provider {
	switch chosen := in.Get("provider"); chosen {
	case "":
		return nil
	case ownChoice:
		return new(receipt.Own)
	default:
		return new(receipt.Provider(chosen))
	}
}

func askIssuer(c *site.Request, in url.Values, help string, faults []ui.Problem) error {
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("bl.setup"), Text: c.Lang.T("bl.setup_text"), Button: c.Lang.T("bl.save"), Help: help,
		Back: c.Base() + "/desk/receipts", Fields: setupFields(c.Lang, in),
	}, faults)
}

func setupFields(l i18n.Lang, in url.Values) []ui.Field {
	out := []ui.Field{providerField(l, in.Get("provider"))}
	for _, x := range issuerFields {
		f := ui.Field{
			Name: x.name, Label: l.T(x.label), Kind: ui.TextField, Value: in.Get(x.name), Width: x.width,
			Auto: "off", Optional: x.name == "phone",
		}
		if x.hint != "" {
			f.Hint = l.T(x.hint)
		}
		out = append(out, f)
	}
	return out
}

// ShortIssuerFields are the part of the setup that the page of the office's details asks for.
func ShortIssuerFields(l i18n.Lang, in url.Values) []ui.Field {
	out := slices.DeleteFunc(setupFields(l, in), func(f ui.Field) bool {
		return !slices.Contains([]string{"provider", "tax_code", "letters", "used"}, f.Name)
	})
	out[0].Section = l.T("bl.setup")
	ui.Named(out, "used").Optional = true
	return out
}

// maxIssuerPhone is the longest number that a receipt takes, in bytes.
const maxIssuerPhone = 20

// SaveShort saves [ShortIssuerFields] if one of them has changed. Only the first setup takes "address" and "phone"
// too: from then on, they are what the tax office has registered.
func (h *IssuerPages) SaveShort(c *site.Request, a directory.Account, typed url.Values) error {
	in, _, err := h.Stored(c)
	if err != nil {
		return err
	}
	if in.Get("provider") == "" {
		in.Set("address", typed.Get("address"))
		in.Set("phone", typed.Get("phone"))
	}
	if len(in.Get("phone")) > maxIssuerPhone {
		in.Del("phone")
	}

	changed := false
	for _, f := range ShortIssuerFields(c.Lang, nil) {
		changed = changed || site.Typed(typed, f.Name) != in.Get(f.Name)
		in.Set(f.Name, typed.Get(f.Name))
	}
	switch {
	case !changed:
		return nil
	case in.Get("provider") == "":
		return form.Wrong("provider", "bl.bad_provider")
	}
	return h.save(c, a, in)
}

func (h *IssuerPages) setupDo(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}

	faults, err := site.SettingFaults(c, h.save(c, a, in))
	if err != nil {
		return err
	}
	if faults != nil {
		return askIssuer(c, in, "", faults)
	}
	return c.Redirect("/desk/receipts")
}

func (h *IssuerPages) save(c *site.Request, a directory.Account, in url.Values) error {
	number := func(name string) uint32 {
		if n, ok := input.Whole(in.Get(name)); ok && n >= 0 && n <= receipt.MaxNumber {
			return uint32(n)
		}
		return receipt.MaxNumber + 1 // which is refused
	}
	is := receipt.Issuer{
		Party: receipt.Party{
			Name: site.Typed(in, "name"), TaxCode: typedTaxCode(in), Address: site.Typed(in, "address"),
			Phone: site.Typed(in, "phone"),
		},
		Letters: strings.ToUpper(input.Plain(in.Get("letters"))), First: number("first"), Last: number("last"),
	}
	var used *uint32
	if site.Typed(in, "used") != "" {
		used = new(number("used"))
	}
	return h.till.SetUp(c.R.Context(), a, payment.Change{Issuer: is, Used: used, Provider: chosenProvider(in)})
}
