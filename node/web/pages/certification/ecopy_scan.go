package certification

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/casework/customer"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/documentkind"
	"motcua/node/result/certification"
	"motcua/node/store/blob"
	"motcua/node/web/pages/scan"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// scanForm asks what the original of an entry is.
type scanForm struct {
	lang  i18n.Lang
	entry certentry.Entry
	kinds *documentkind.Book
	today directory.Date
}

// scan is the page on which the original of an entry is scanned.
func (p *pages) scan(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		c.Drain()
		return err
	}
	form := scanForm{c.Lang, e, p.kinds.Book(), c.Date()}
	next, back, query := entryPath(e.Ref), entryURL(c, e.Ref), ""
	if done := c.R.URL.Query()["done"]; len(done) > 0 {
		query = "?" + url.Values{"done": done}.Encode()
		next, back = visitPath+query, c.Base()+visitPath+query+"&"+laterKey
	}
	return p.scans.Serve(c, a, scan.Loose{
		Open: func(a directory.Account) (*attachment.Tray, error) { return p.books.Tray(a, e) },
		Page: form.page(back), Path: scanPath(e.Ref), Query: query, Fields: form.fields,
		Save: func(typed url.Values, chosen attachment.Paper) (faults []ui.Problem, err error) {
			if chosen.Particulars, faults = form.read(typed, len(chosen.Pages)); len(faults) > 0 {
				return faults, nil
			}
			if err = p.books.SaveScan(c.R.Context(), a, e, chosen); errors.Is(err, blob.ErrTooLarge) {
				return ui.FaultAt(c.Lang, "pages", "ecopy.too_large", c.Lang.Size(certification.MaxScan)), nil
			}
			return nil, err
		},
		Saved: func() error { return c.Redirect(next) },
	})
}

func (p *pages) trayPicture(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		return err
	}
	tray, err := p.books.Tray(a, e)
	if err != nil {
		return err
	}
	return scan.TrayPicture(c, tray)
}

func (f scanForm) page(back string) scan.Scan {
	l, e := f.lang, f.entry
	return scan.Scan{
		Bar:  ui.Bar{Procedure: l.T("ecopy.scan_over", certentry.Digits(e.Ref.Number)), Code: e.Code, Applicant: e.Names()},
		Back: back,
		Loose: &scan.LooseWords{
			Heading: l.T("ecopy.scan_title", e.Paper), Lead: l.T("ecopy.scan_lead", e.Pages),
			Save: l.T("ecopy.save"), Leave: l.T("ecopy.scan_later"),
		},
	}
}

// otherKind stands in the form for a paper of no kind that the catalogue names.
const otherKind = "-"

// fields propose the kind that the title names, and the requester as the owner.
func (f scanForm) fields(typed map[string]string, pages int) []ui.Field {
	if typed == nil {
		typed = map[string]string{"kind": cmp.Or(f.kinds.KindOf(f.entry.Paper), otherKind), "owner": f.entry.Names()}
	}
	field := func(name, label string, kind ui.FieldKind) ui.Field {
		return ui.Field{
			Name: name, Label: f.lang.T(label), Kind: kind, Value: typed[name], MaxBytes: dossier.MaxName, Auto: "off",
			Optional: kind == ui.DateField,
		}
	}
	kind, owner := field("kind", "ecopy.kind", ui.SelectField), field("owner", "scan.owner", ui.TextField)
	kind.Hint, owner.Hint = f.lang.T("ecopy.kind_how"), f.lang.T("ecopy.owner_how")
	for _, k := range f.kinds.Kinds {
		kind.Options = append(kind.Options, ui.Option{Value: k.ID, Label: f.kindName(k.ID), Chosen: k.ID == kind.Value})
	}
	kind.Options = append(kind.Options,
		ui.Option{Value: otherKind, Label: f.lang.T("ecopy.other_kind"), Chosen: kind.Value == otherKind})
	out := []ui.Field{kind, owner, field("date", "scan.date", ui.DateField), field("until", "scan.until", ui.DateField)}
	if pages > 0 && pages != int(f.entry.Pages) {
		out = append(out, field("whole", "ecopy.whole", ui.CheckField))
	}
	return out
}

func (f scanForm) kindName(id string) string { return i18n.Upper(f.kinds.NameOf(id)) }

// read returns the particulars by which the copy is offered. Offices know a kind by the beginning of a title, so a
// title that names another kind than the clerk has chosen follows that kind's name.
func (f scanForm) read(v url.Values, pages int) (p dossier.Particulars, faults []ui.Problem) {
	unless := func(holds bool, field, key string, args ...any) {
		faults = append(faults, site.FaultIf(!holds, field, f.lang.T(key, args...))...)
	}
	day := func(field string) directory.Date {
		d, ok := input.Date(site.Typed(v, field))
		unless(ok || site.Typed(v, field) == "", field, "fault.date")
		return directory.Date(d)
	}
	p = dossier.Particulars{Title: f.entry.Paper, Owner: site.Typed(v, "owner"), Date: day("date"), Until: day("until")}
	kind := v.Get("kind")
	if kind != cmp.Or(f.kinds.KindOf(p.Title), otherKind) {
		p.Title = cmp.Or(f.kindName(kind), i18n.VI.T("ecopy.other_kind")) + " (" + p.Title + ")"
	}
	p.Title = attachment.Title(p.Title)
	if who := f.entry.Persons[0]; customer.SameName(who.Name, p.Owner) {
		p.OwnerID = who.Identity
	}
	ages := f.kinds.Name(p.Title).TooOld(time.Time{}, f.today.Time())
	unless(kind == otherKind || f.kindName(kind) != "", "kind", "ecopy.need_kind")
	unless(p.Owner != "", "owner", "scan.fault_owner")
	unless(p.Date <= f.today, "date", "scan.fault_future")
	unless(!ages || site.Typed(v, "date") != "", "date", "ecopy.need_date")
	unless(p.Until == "" || p.Until >= p.Date, "until", "scan.fault_until")
	unless(pages == 0 || pages == int(f.entry.Pages) || v.Get("whole") != "", "whole", "ecopy.need_whole",
		pages, f.entry.Pages)
	return p, slices.Concat(faults, ui.Overlong(f.lang, f.fields(site.TypedAll(v), 0)...))
}
