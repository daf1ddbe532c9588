package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/dossier/form"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// entryItem is the published state of a draft's procedure. One that the draft adds has no card and no marks.
func entryItem(e entryRequest, items []console.Record) console.Record {
	i := slices.IndexFunc(items, func(i console.Record) bool { return i.Code == e.entry.Code && !i.Listed })
	if i < 0 {
		return console.Record{Procedure: e.entry.Procedure}
	}
	return items[i]
}

func editCard(e entryRequest) error {
	t, err := tablesInForce(e.stewardRequest)
	if err != nil {
		return err
	}
	items := console.Records(t)
	item := entryItem(e, items)
	edit, _ := e.draft.Edits.Of(item.Code)
	c := *cmp.Or(edit.Card, &item.Card)
	f := draftForm{
		Board: e.heading("editor.card"), names: "short? short_en? purpose? purpose_en? online? to_filer? result_codes?",
		lists: optionLists{}, values: url.Values{
			"short": {c.Short.VI}, "short_en": {c.Short.EN}, "purpose": {c.Purpose.VI}, "purpose_en": {c.Purpose.EN},
			"online": {string(c.Why)}, "result_codes": {strings.Join(c.ResultCodes, ", ")},
		},
	}
	if c.ToFiler {
		f.values.Set("to_filer", "true")
	}
	for _, why := range summary.Reasons() {
		o := ui.Option{Value: string(why), Label: onlineWords(e.stewardRequest, why)}
		f.lists["online"] = append(f.lists["online"], o)
	}
	if item.Unconfirmed() && !edit.Confirmed {
		f.names += " confirmed?"
		open := markWords(e.stewardRequest, c.ModelWritten, item.Marks)
		f.Sections = []ui.BoardSection{{Text: e.Lang.T("editor.to_confirm", open)}}
	}
	f.apply = func(v url.Values) (string, error) {
		next := typedCard(c, v)
		if err := checkCard(e, next, items); err != nil {
			return "", err
		}
		edit.Card = &next
		if e.draft.Edits.Put(edit); v.Has("confirmed") {
			e.draft.Confirm(item)
		}
		return e.below, nil
	}
	return e.ask(f)
}

func typedCard(c summary.Summary, v url.Values) summary.Summary {
	line := func(name string) string { return strings.Join(strings.Fields(site.Multiline(v, name)), " ") }
	c.Short = directory.Text{VI: line("short"), EN: line("short_en")}
	c.Purpose = directory.Text{VI: line("purpose"), EN: line("purpose_en")}
	c.ToFiler = v.Has("to_filer")
	c.Why = summary.Why(line("online"))
	c.Online, c.ResultCodes = c.Why.Online(), nil
	for code := range strings.FieldsSeq(strings.NewReplacer(",", " ", ";", " ").Replace(line("result_codes"))) {
		c.ResultCodes = append(c.ResultCodes, strings.ToUpper(input.Code(code)))
	}
	return c
}

// checkCard names each fault at its field.
func checkCard(e entryRequest, c summary.Summary, items []console.Record) error {
	var faults form.Problems
	pair := func(name string, t directory.Text, most int) {
		if t.VI == "" && t.EN != "" {
			faults = append(faults, form.Wrong(name, "centre.missing", e.Lang.T("centre.f."+name))...)
		}
		for i, s := range []string{t.VI, t.EN} {
			if n := utf8.RuneCountInString(s); n > most {
				faults = append(faults, form.Wrong(name+[]string{"", "_en"}[i], "editor.too_long", n, most)...)
			}
		}
	}
	pair("short", c.Short, summary.MaxShort)
	pair("purpose", c.Purpose, summary.MaxPurpose)
	if (summary.Summary{ResultCodes: c.ResultCodes}).Validate() != nil {
		faults = append(faults, form.Wrong("result_codes", "editor.bad_code")...)
	}
	key := normalize.Key(c.Short.VI)
	taken := slices.IndexFunc(items, func(i console.Record) bool {
		edit, _ := e.draft.Edits.Of(i.Code)
		return i.Code != e.entry.Code && normalize.Key(edit.Apply(i.Card).Short.VI) == key
	})
	if key != "" && taken >= 0 {
		faults = append(faults, form.Wrong("short", "editor.taken", items[taken].Code)...)
	}
	if faults != nil {
		return faults
	}
	return c.Validate()
}
