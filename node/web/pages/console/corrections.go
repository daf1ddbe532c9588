package console

import (
	"strings"

	"motcua/directory"
	"motcua/directory/admin"
	editing "motcua/directory/catalogue"
	"motcua/directory/catalogue/law"
	"motcua/directory/catalogue/tariff"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// correctionsFor are those of the program's corrections that a steward may propose.
func correctionsFor(s stewardRequest, t editing.Tables) admin.Order {
	o := console.Corrections(t, t.On)
	if !s.has(directory.Editor) {
		o.Annexes = nil
	}
	if !s.has(directory.CalendarKeeper) {
		o.Calendar = nil
	}
	return o
}

// offerCorrections goes by the node's own copy of the tables, which spares the first page a download of the catalogue.
func offerCorrections(s stewardRequest) []ui.BoardSection {
	t := editing.Tables{On: s.Date(), Procedures: s.Lookup.Procedures.Procedures(s.Date())}
	if days, ok := s.centre.Catalogue.Calendar(); ok {
		t.Calendar = &days
	}
	for _, name := range []string{law.Annex, tariff.Annex} {
		if a, ok := s.centre.Catalogue.Annex(name, "9999-12-31"); ok {
			t.Annexes = append(t.Annexes, a)
		}
	}
	o := correctionsFor(s, t)
	if o.Empty() {
		return nil
	}

	var parts []string
	if o.Calendar != nil {
		parts = append(parts, s.of(directory.CalendarKeeper))
	}
	for _, a := range o.Annexes {
		parts = append(parts, annexName(s.Lang, a.Name))
	}
	return []ui.BoardSection{{
		Title: s.Lang.T("centre.corrections"), Text: s.Lang.T("centre.corrections_text", strings.Join(parts, "; ")),
		Action: s.url("/corrections"), Button: s.Lang.T("centre.corrections_do"),
	}}
}

func beginCorrections(s stewardRequest) error {
	v, err := s.Post()
	if err != nil {
		return err
	}
	t, err := tablesInForce(s)
	if err != nil {
		return err
	}
	o := correctionsFor(s, t)
	if o.Empty() {
		return s.Redirect(site.ProvincePath)
	}

	id, err := s.centre.BeginCorrecting(s.ctx, s.who, o, s.Once(v))
	if err != nil {
		return err
	}
	return s.redirect("/drafts/" + id)
}
