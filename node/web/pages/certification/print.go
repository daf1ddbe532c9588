package certification

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/document/letterhead"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
	"motcua/node/payment/receipt"
	"motcua/node/result/certification"
	"motcua/node/result/certification/certprint"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// formulasPrint is the one print of a visit: the formulas of all entries of its dossiers that hold. Its page offers
// other layouts.
func formulasPrint(c *site.Request, chains ...digest.Digest) ui.Print {
	q := url.Values{}
	for _, chain := range chains {
		q.Add("dossier", chain.String())
	}
	return ui.Print{
		Label: c.Lang.T("certify.print"), A4: c.Base() + printPath + "?" + q.Encode(),
		Page: c.Base() + choosePath + "?" + q.Encode(),
	}
}

// printable reads the entries that an address names and that have a formula, and records the looks.
func (p *pages) printable(c *site.Request, a directory.Account) (out []certentry.Entry, err error) {
	q := c.R.URL.Query()
	if !p.books.MayRead(a) {
		return nil, certification.ErrDenied
	}
	if ref, ok := certentry.ParseRef(q.Get("entry")); ok {
		e, err := p.books.Entry(c.R.Context(), a, ref)
		return withFormula([]certentry.Entry{e}), err
	}
	ids := slices.Compact(sorting.Sorted(q["dossier"]))
	if len(ids) == 0 || len(ids) > certification.MaxPapers {
		return nil, site.ErrNotFound
	}
	for _, id := range ids {
		entries, err := p.entriesOf(c, a, id)
		if err != nil {
			return nil, err
		}
		out = append(out, withFormula(entries)...)
	}
	place := func(e certentry.Entry) int { return slices.Index(certentry.Books(), e.Ref.Book) }
	sorting.SortFunc(out, func(x, y certentry.Entry) int {
		return cmp.Or(place(x)-place(y), x.Ref.Year-y.Ref.Year, cmp.Compare(x.Ref.Number, y.Ref.Number))
	})
	return out, nil
}

func (p *pages) entriesOf(c *site.Request, a directory.Account, id string) ([]certentry.Entry, error) {
	chain, err := digest.Parse(id)
	if err != nil {
		return nil, site.ErrNotFound
	}
	held, err := p.books.CaseOf(chain)
	if err != nil || len(held.Entries) == 0 {
		return nil, cmp.Or[error](err, site.ErrNotFound)
	}
	books, err := p.books.Of(held.Entries[0].From)
	if err != nil {
		return nil, err
	}
	_, err = books.Entry(c.R.Context(), a, held.Entries[0].Ref) // it records the look
	return held.Entries, err
}

// withFormula leaves out what is struck, what was certified in the paper book, and what is only electronic.
func withFormula(all []certentry.Entry) []certentry.Entry {
	return slices.DeleteFunc(slices.Clone(all), func(e certentry.Entry) bool { return !hasFormula(e) })
}

// hasFormula reports whether an entry holds, and its formula is printed here.
func hasFormula(e certentry.Entry) bool { return e.Void() == nil && !e.Typed && onPaper(e) }

// printFormulas sends the formulas of a visit or of one entry. Where they cannot be printed as the address says, it
// shows the choices with the cause.
func (p *pages) printFormulas(c *site.Request, a directory.Account) error {
	entries, err := p.printable(c, a)
	if err != nil {
		return err
	}
	if len(entries) == 0 {
		return nothingToPrint(c)
	}
	settings, err := p.books.Settings()
	if err != nil {
		return err
	}
	in := c.R.URL.Query()
	job, faults := p.arrange(c.Lang, entries, settings.Layouts, in)
	lookup, err := p.lookup(c, a, entries)
	if err != nil {
		return err
	}

	for i, e := range entries {
		entries[i].Receipt = certification.ReceiptWords(i18n.VI, p.books.Numbered(e).Receipt)
	}
	first := entries[0]
	job.Slip = p.books.Wording(first.Day()).Slip(entries, p.headAt(first.From, first.Time()).Name, lookup)
	document, err := job.Document()
	if faults = append(faults, printFaults(c.Lang, err)...); len(faults) > 0 {
		return showChoices(c, entries, settings.Layouts, faults)
	}
	return site.SendPrinted(c, first.Ref.String(), document.PDF)
}

func nothingToPrint(c *site.Request) error {
	return &site.Refusal{Code: http.StatusGone, Page: ui.Trouble{
		Heading: c.Lang.T("certify.no_formula"), What: c.Lang.T("certify.no_formula_text"),
	}}
}

func (p *pages) headAt(from directory.OfficeCode, at time.Time) letter.Head {
	return letter.HeadAt(cmp.Or(from, p.books.Code), at, p.books.Directory.Office)
}

// arrange words each entry by its own day, in the layouts that were chosen for this print or else the usual ones.
func (p *pages) arrange(
	l i18n.Lang, entries []certentry.Entry, usual certification.Layouts, in url.Values,
) (job certprint.Print, faults []ui.Problem) {
	number := func(name string, least, most int64) int {
		if site.Typed(in, name) == "" {
			return 0
		}
		n, ok := input.Whole(in.Get(name))
		if !ok || n < least || n > most {
			faults = append(faults, ui.Problem{Field: name, Text: l.T("certify.between", least, most)})
			return 0
		}
		return int(n)
	}
	job.Top, job.Used = number("top", certprint.HighestStart, 297), number("used", 0, certprint.LabelsOnA4-1)
	each := number("each", 1, certprint.MaxFormulas)
	for _, e := range entries {
		layout := certprint.Layout(cmp.Or(in.Get(lengthOf(e.Kind)), string(usual.Of(e.Kind))))
		if layout.Valid() {
			job.Items = append(job.Items, certprint.Item{
				Passages: p.books.Wording(e.Day()).Formula(e, p.headAt(e.From, e.Time()).Name), Layout: layout,
				Count: cmp.Or(each, int(e.PaperCopies()), 1),
			})
		}
	}
	return job, append(faults, site.FaultIf(len(job.Items) == 0, lengthOf(entries[0].Kind), l.T("certify.no_layout"))...)
}

// printFaults word the errors of [certprint.Print.Document].
func printFaults(l i18n.Lang, err error) []ui.Problem {
	if lowest, ok := errors.AsType[certprint.TooLow](err); ok {
		return site.FaultIf(true, "top", l.T("certify.too_low", int(lowest)))
	}
	return site.FaultIf(err != nil, "each", l.T("certify.too_many_formulas", certprint.MaxFormulas))
}

// lookup says where the electronic receipts of some entries are found, "" where there is none that the reader may see.
func (p *pages) lookup(c *site.Request, a directory.Account, entries []certentry.Entry) (string, error) {
	var codes []string
	seen := map[digest.Digest]bool{}
	for _, e := range entries {
		if seen[e.Chain] {
			continue
		}
		seen[e.Chain] = true
		some, err := p.lookupCodes(c, a, e.Chain)
		if k := directory.CodeOf(err); err != nil && k != directory.Denied && k != directory.NotFound {
			return "", err
		}
		codes = append(codes, some...)
	}
	if len(codes) == 0 {
		return "", nil
	}

	page := p.receipts.LookupPage()
	desk := letterhead.Desk(i18n.VI, c.Lookup.Contact(c, c.Here).Phone)
	return i18n.VI.T("certify.lookup", cmp.Or(page, desk), strings.Join(codes, ", ")), nil
}

// payments are those of a dossier, also after its destruction.
func (p *pages) payments(c *site.Request, a directory.Account, chain digest.Digest) ([]dossier.Payment, error) {
	if !p.receipts.HasDossier(chain) {
		return p.receipts.KeptPayments(chain)
	}
	v, err := p.desk.Dossier(c.R.Context(), a, chain)
	if err != nil || v.Bill == nil {
		return nil, err
	}
	return v.Bill.Payments, nil
}

func (p *pages) lookupCodes(c *site.Request, a directory.Account, chain digest.Digest) (out []string, err error) {
	payments, err := p.payments(c, a, chain)
	if err != nil {
		return nil, err
	}
	for _, paid := range payments {
		r, err := p.receipts.AtDesk(c.R.Context(), a, paid.ID.String())
		if err != nil && directory.CodeOf(err) != directory.NotFound { // a receipt on paper is not kept
			return nil, err
		}
		if err == nil && paid.Back == 0 {
			out = append(out, receipt.Grouped(r.Lookup))
		}
	}
	return out, nil
}
