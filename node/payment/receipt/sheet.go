package receipt

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier"
)

// Sheet shows the receipt with the fields of form 01/PLPĐT. Portal is the office's address, "" if it has none.
func (r Receipt) Sheet(portal string) layout.Sheet {
	return r.SheetWith(letterhead.Reachable(LookupAt(portal)))
}

// SheetWith is Sheet with the address of the page that takes lookup codes. For "" it names the desk.
func (r Receipt) SheetWith(page string) layout.Sheet {
	where := cmp.Or(page, letterhead.Desk(i18n.VI, r.Issuer.Phone))
	if r.AtProvider() {
		return r.advice(where)
	}
	vi, s := i18n.VI, r.body()
	s.Form, s.Number = vi.T("bl.form", Form), vi.T("bl.numbered", r.Ref.Series, r.Ref.Digits())
	s.Subtitle = vi.T("bl.shown")
	s.Signs = []layout.Sign{{Role: strings.ToUpper(vi.T("bl.issuer")), Hint: r.Signature(vi), Name: r.Signer}}
	s.Notes = []string{vi.T("bl.lookup_note", where, Grouped(r.Lookup))}
	return s
}

// advice is what a payer gets where a provider issues the receipts. It says how each of them stands, and that it is
// none itself.
func (r Receipt) advice(where string) layout.Sheet {
	vi := i18n.VI
	s := r.heading("bl.advice")
	s.Number, s.Subtitle = i18n.Upper(NameWords(vi, r.Name())), vi.T("bl.advice_is")
	s.Blocks = slices.Concat(s.Blocks, r.Payer.blocks("bl.payer"), []layout.Block{
		{Label: vi.T("bl.dossier"), Text: r.Code},
		{Label: vi.T("bl.total"), Text: vi.T("bl.dong", vi.Number(int64(r.Amount))), Bold: true},
		{Label: vi.T("bl.means"), Text: r.meansWords(), Beside: true},
		{Label: vi.T("bl.in_words"), Text: InWords(r.Amount)},
	})
	for _, p := range r.Parts {
		s.Blocks = append(s.Blocks, layout.Block{Label: p.Fees(), Text: vi.T("bl.dong", vi.Number(int64(p.Amount())))},
			layout.Block{Text: p.State(vi), Bold: true})
		if lookup := p.Lookup(vi); lookup != "" {
			s.Blocks = append(s.Blocks, layout.Block{Text: lookup})
		}
	}
	if r.IsAwaited() && r.CancelledAt == 0 {
		s.Blocks = append(s.Blocks, layout.Block{Text: vi.T("bl.advice_awaited")})
	}
	s.Signs = []layout.Sign{{Role: strings.ToUpper(vi.T("takings.by")), Name: r.Cashier}}
	s.Notes = []string{vi.T("bl.advice_lookup", where, Grouped(r.Lookup))}
	return s
}

// LookupAt says where a lookup code is typed. Portal is the office's address, "" if it has none.
func LookupAt(portal string) string {
	if portal == "" {
		return i18n.VI.T("bl.own_portal")
	}
	return strings.TrimSuffix(portal, "/") + "/vi/receipts"
}

func (r Receipt) body() layout.Sheet {
	vi := i18n.VI
	s := r.heading("bl.name")
	items := &layout.Table{Columns: []layout.Column{
		{Head: vi.T("bl.row"), Width: 2, Align: layout.Centre}, {Head: vi.T("bl.fee"), Width: 8},
		{Head: vi.T("takings.sum"), Width: 4, Align: layout.Right},
	}}
	for i, it := range r.Items {
		items.Rows = append(items.Rows, []string{strconv.Itoa(i + 1), it.Name, vi.Number(int64(it.Amount))})
	}
	s.Blocks = slices.Concat(s.Blocks, r.Issuer.blocks("bl.issuer"), r.Payer.blocks("bl.payer"), []layout.Block{
		{Label: vi.T("bl.dossier"), Text: r.Code, Table: items},
		{Label: vi.T("bl.total"), Text: vi.T("bl.dong", vi.Number(int64(r.Amount))), Bold: true},
		{Label: vi.T("bl.in_words"), Text: InWords(r.Amount)},
		{Label: vi.T("bl.means"), Text: r.meansWords()},
		{Label: vi.T("takings.by"), Text: r.Cashier, Beside: true},
	})
	return s
}

// Letterhead begins a sheet about money. At is in Unix milliseconds.
func Letterhead(issuer, title string, at int64) layout.Sheet {
	vi, day := i18n.VI, time.UnixMilli(at).In(directory.Zone)
	return layout.Sheet{
		Issuer: strings.ToUpper(issuer), Nation: vi.T("sheet.nation"), Motto: vi.T("sheet.motto"),
		Place: vi.T("bl.dated", day.Format("02"), day.Format("01"), day.Format("2006")), Title: strings.ToUpper(title),
	}
}

func (p Party) blocks(key string) []layout.Block {
	vi := i18n.VI
	return slices.DeleteFunc([]layout.Block{
		{Label: vi.T(key), Text: p.Name, Bold: true}, {Label: vi.T("bl.tax_code"), Text: p.TaxCode},
		{Label: vi.T("bl.address"), Text: p.Address}, {Label: vi.T("bl.phone"), Text: p.Phone},
		{Label: vi.T("giro.number"), Text: p.Account, Beside: p.Phone != ""},
	}, func(b layout.Block) bool { return b.Text == "" })
}

func (r Receipt) meansWords() string {
	if r.Means == dossier.Transfer {
		return i18n.Upper(i18n.VI.T("method.transfer"))
	}
	return i18n.Upper(i18n.VI.T("method.cash"))
}

// Signature says whether and when the receipt was signed.
func (r Receipt) Signature(l i18n.Lang) string {
	if r.SignedAt == 0 {
		return l.T("bl.unsigned")
	}
	return l.T("bl.signed", l.Time(time.UnixMilli(r.SignedAt)))
}

// Remarks say what a reader must know before relying on the receipt.
func (r Receipt) Remarks(l i18n.Lang) (out []string) {
	if r.CancelledAt > 0 {
		out = append(out, l.T("bl.cancelled_at", l.Time(time.UnixMilli(r.CancelledAt)), r.Reason))
	}
	if r.ReplacedBy.Number > 0 {
		out = append(out, l.T("bl.replaced_by", r.ReplacedBy.String()))
	}
	if r.Replaces.Number > 0 {
		out = append(out, l.T("bl.replaces", Form+" "+r.Replaces.String()))
	}
	if r.Recovered {
		out = append(out, l.T("bl.recovered"))
	}
	return out
}

// Grouped writes a lookup code for reading.
func Grouped(code string) string {
	return code[:4] + "-" + code[4:8] + "-" + code[8:12] + "-" + code[12:]
}

// TypedCode reads a lookup code as people type it. A code has no 0, 1 or 8: they are taken for O, I and B.
func TypedCode(s string) string {
	return strings.NewReplacer("-", "", " ", "", "0", "O", "1", "I", "8", "B").Replace(strings.ToUpper(input.Plain(s)))
}

// heading begins a sheet with the title of that key, and with the remarks.
func (r Receipt) heading(key string) layout.Sheet {
	s := Letterhead(r.Issuer.Name, i18n.VI.T(key), r.At)
	for _, remark := range r.Remarks(i18n.VI) {
		s.Blocks = append(s.Blocks, layout.Block{Text: remark, Bold: true, Centre: true})
	}
	return s
}
