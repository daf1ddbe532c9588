package offer

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/offer"
	"motcua/node/catalogue/contact"
	"motcua/node/document/layout"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/letter"
	"motcua/node/web/site"
)

// letters prints those of a batch, or of one case, that still await an answer. They come in the order of addresses.
func (p deskPages) letters(c *site.Request, a directory.Account) error {
	_, all, err := p.offers.Items(c.R.Context(), a)
	if err != nil {
		return err
	}
	batch := c.R.PathValue("batch")
	all = slices.DeleteFunc(all, func(it offer.Item) bool {
		printable := it.State == offer.Asked && it.Offer.Way == offer.ByLetter && !it.Paused
		return !printable || it.Offer.Batch != batch && it.ID != batch
	})
	if len(all) == 0 {
		return site.ErrNotFound
	}
	sorting.SortStableFunc(all, func(a, b offer.Item) int { return strings.Compare(a.To.Address, b.To.Address) })
	head := letter.HeadAt(p.offers.Code, p.offers.Now(), contact.Finder(p.offers.Env))
	var sheets []layout.Sheet
	for _, it := range all {
		sheets = append(sheets, letterOf(head, it, p.offers.Link(it)))
	}
	return site.SendPrinted(c, "thu-moi", func() ([]byte, error) { return layout.MailMerge(sheets) })
}

// letterOf writes to the addressee of a case, in Vietnamese. It has no identity number: its digits open the offer.
func letterOf(h letter.Head, it offer.Item, link string) layout.Sheet {
	const l = i18n.VI
	r, day := it.Rule, it.Offer.Day.Time()
	s := layout.Sheet{
		Issuer: strings.ToUpper(h.Name), Nation: strings.ToUpper(l.T("sheet.nation")), Motto: l.T("sheet.motto"),
		Place: i18n.Upper(l.T("sheet.place", h.Place, day.Day(), int(day.Month()), day.Year())), At: day.Unix(),
		Title: l.T("offers.letter"), Subtitle: r.Name.VI,
		Signs: []layout.Sign{{Role: l.T("offers.letter_by"), Name: it.Offer.By}},
		Notes: []string{l.T("offers.basis") + ": " + r.Basis + ".", sources(l, it.Case) + ". " + l.T("offers.letter_note")},
	}
	add := func(label, value string, bold bool) {
		if value != "" {
			s.Blocks = append(s.Blocks, layout.Block{Label: label, Text: value, Bold: bold})
		}
	}
	add(l.T("offers.dear"), addressee(l, it.Case), true)
	add(l.T("offers.column.address"), it.To.Address, false)
	add("", r.Text.VI, false)
	add(l.T("offers.why_written"), reason(l, it.Case), false)
	add(checkLabel(l, r), r.Check.VI, false)
	online, closing := "offers.letter_more", "offers.letter_never"
	if r.Action == eligibility.Prepare {
		online, closing = "offers.letter_online", "offers.letter_no"
		add("", l.T("offers.letter_ready"), true)
		add("", l.T("offers.letter_counter", cmp.Or(h.Address, h.Name)), false)
	}
	if link != "" {
		s.QR, s.Caption = link, l.T("offers.letter_scan")
		add("", l.T(online, strings.Replace(link, "/"+it.Offer.Code, "", 1), digitsOf(l, it)), false)
	}
	add(l.T("offers.code"), it.Offer.Code, true)
	add("", l.T(closing), false)
	add(l.T("offers.letter_phone"), h.Phone, false)
	return s
}

func checkLabel(l i18n.Lang, r *eligibility.Rule) string {
	if r.Action == eligibility.Prepare {
		return l.T("offers.condition")
	}
	return ""
}

// digitsOf says whose number opens an offer.
func digitsOf(l i18n.Lang, it offer.Item) string {
	if it.To.Identity == "" {
		return it.Cause.Person.Name
	}
	return l.T("offers.you")
}
