package golive

import (
	"fmt"
	"maps"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/catalogue/contact"
	"motcua/node/payment/receipt"
	"motcua/node/result/certification"
	"motcua/node/signing"
	"motcua/node/web/pages/payment"
	signingpages "motcua/node/web/pages/signing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const detailsPath = "/desk/office"

// detailsPages ask for what the office's documents say of it: address, telephone, signers' titles and receipts.
type detailsPages struct {
	keys     *signing.Keys
	books    *certification.Books
	receipts *payment.IssuerPages
	contact  *contact.Service
}

func mountDetails(h *site.Host, fees *payment.Feature) *detailsPages {
	p := &detailsPages{
		keys: &h.Office.Signing, books: h.Office.Certification, receipts: fees.Issuer, contact: &h.Office.Contact,
	}
	h.Desk("GET POST "+detailsPath, site.Reauthenticated(p.edit))
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 6, Label: "golive.details", Path: detailsPath, Icon: "printer",
		About: "golive.details_about", For: h.Office.Rights.IsAdmin,
	})
	return p
}

func titleControl(a directory.Account) string { return "title-" + string(a.ID) }

// load returns the stored details by their controls, and who signs results or certifies.
func (p *detailsPages) load(c *site.Request) (url.Values, []directory.Account, error) {
	stored, _, err := p.receipts.Stored(c)
	if err != nil {
		return nil, nil, fmt.Errorf("load the setup of receipts: %w", err)
	}
	own := c.Lookup.Contact(c, c.Here)
	stored.Set("address", own.Address.VI)
	stored.Set("phone", own.Phone)

	signers, err := p.books.Colleagues()
	if err != nil {
		return nil, nil, fmt.Errorf("list the signers: %w", err)
	}
	signers = slices.DeleteFunc(signers, func(a directory.Account) bool {
		return !a.HasOwn(c.Here, directory.Signatory, c.Date()) && !p.books.MaySign(a)
	})
	for _, a := range signers {
		stored.Set(titleControl(a), p.keys.TitleOf(a.ID))
	}
	return stored, signers, nil
}

// check says which details are missing.
func (p *detailsPages) check(c *site.Request) (ui.Card, error) {
	card := ui.Card{Title: c.Lang.T("golive.details"), URL: c.Base() + detailsPath}
	stored, signers, err := p.load(c)
	need := func(control, missing string) {
		if stored.Get(control) == "" {
			card.Lines = append(card.Lines, missing)
		}
	}

	need("address", c.Lang.T("golive.no_address"))
	need("phone", c.Lang.T("golive.no_phone"))
	for _, a := range signers {
		need(titleControl(a), c.Lang.T("golive.no_title", a.Name))
	}
	need("provider", c.Lang.T("golive.no_receipts"))
	return card, err
}

func (p *detailsPages) edit(c *site.Request, admin directory.Account) error {
	if err := p.keys.Rights.RequireAdmin("office details", admin); err != nil {
		return err
	}
	in, signers, err := p.load(c)
	if err != nil {
		return err
	}
	typed, err := site.PostedForm(c)
	if err != nil {
		return err
	}

	maps.Copy(in, typed)
	page := detailsForm(c, in, signers)
	if typed == nil {
		return c.AskForm(page, nil)
	}

	faults := append(ui.Overlong(c.Lang, page.Fields...), p.faultsOf(c, in, signers)...)
	if len(faults) == 0 {
		faults, err = site.SettingFaults(c, p.save(c, admin, in, signers))
	}
	if err != nil {
		return err
	}
	if len(faults) > 0 {
		return c.AskForm(page, faults)
	}
	return c.RedirectDone(path, "details_saved")
}

// faultsOf accepts details that are not known yet. A title can be changed, but not removed.
func (p *detailsPages) faultsOf(c *site.Request, in url.Values, signers []directory.Account) []ui.Problem {
	phone := site.Typed(in, "phone")
	faults := site.FaultIf(phone != "" && !directory.IsOfficePhone(phone), "phone", c.Lang.T("registers.bad_phone"))
	for _, a := range signers {
		removed := site.Typed(in, titleControl(a)) == "" && p.keys.TitleOf(a.ID) != ""
		faults = append(faults, site.FaultIf(removed, titleControl(a), c.Lang.T("holder.need_title", a.Name))...)
	}
	return faults
}

// save begins with the receipts, which alone can still be refused. After a crash, the checklist names what is left.
func (p *detailsPages) save(
	c *site.Request, admin directory.Account, in url.Values, signers []directory.Account,
) error {
	if err := p.receipts.SaveShort(c, admin, in); err != nil {
		return err
	}

	ctx := c.R.Context()
	for _, a := range signers {
		if err := p.keys.SetTitle(ctx, admin, a.ID, in.Get(titleControl(a))); err != nil {
			return fmt.Errorf("set the title of %s: %w", a.ID, err)
		}
	}

	return p.contact.Set(ctx, directory.OfficeContact{Address: site.Typed(in, "address"), Phone: site.Typed(in, "phone")})
}

func detailsForm(c *site.Request, in url.Values, signers []directory.Account) ui.Ask {
	l := c.Lang
	fields := []ui.Field{
		{
			Name: "address", Label: l.T("bl.address"), Kind: ui.TextField, Value: in.Get("address"), Auto: "off",
			Max: receipt.MaxText,
		},
		{Name: "phone", Label: l.T("bl.phone"), Kind: ui.TextField, Value: in.Get("phone"), Auto: "off", Width: "m"},
	}

	for i, a := range signers {
		f := signingpages.TitleField(l, titleControl(a), in.Get(titleControl(a)))
		if i == 0 {
			f.Section = f.Label
		} else {
			f.Hint = ""
		}
		f.Label = a.Name
		fields = append(fields, f)
	}

	return ui.Ask{
		Heading: l.T("golive.details"), Text: l.T("golive.details_text"), Button: l.T("bl.save"), Back: c.Base() + path,
		Fields: append(fields, payment.ShortIssuerFields(l, in)...),
	}
}
