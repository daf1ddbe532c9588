package plots

import (
	"errors"
	"net/url"

	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
	"motcua/node/dossier/land"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Fields ask for a plot, best in a form of the class "dense". Each name is the prefix and the plot's JSON member. The
// first five fields identify the plot; address and area follow.
func Fields(l i18n.Lang, prefix string, p land.Plot) []ui.Field {
	field := func(name, label, value, width string) ui.Field {
		return ui.Field{
			Name: prefix + name, Label: l.T(label), Kind: ui.TextField, Value: value, Width: width,
			Auto: "off",
		}
	}
	return []ui.Field{
		field("serial", "plots.field.serial", p.Serial, "m"),
		field("book", "plots.field.book", p.Book, "m"),
		field("parcel", "plots.field.parcel", p.Parcel, "s"),
		field("sheet", "plots.field.sheet", p.Sheet, "s"),
		field("commune", "plots.field.commune", p.Commune, ""),
		field("address", "plots.field.address", p.Address, ""),
		field("area", "plots.field.area", p.Area, "s"),
	}
}

// identifying is how many of the [Fields] identify a plot.
const identifying = 5

// Typed reads what was typed into [Fields].
func Typed(v url.Values, prefix string) land.Plot {
	return land.Plot{
		Serial: v.Get(prefix + "serial"), Book: v.Get(prefix + "book"), Commune: v.Get(prefix + "commune"),
		Sheet: v.Get(prefix + "sheet"), Parcel: v.Get(prefix + "parcel"), Address: v.Get(prefix + "address"),
		Area: v.Get(prefix + "area"),
	}.Clean()
}

// Faults says what is wrong with a plot, beside its [Fields].
func Faults(c *site.Request, prefix string, p land.Plot) []ui.Problem {
	problems, _ := errors.AsType[form.Problems](p.Validate())
	return site.AnswerFaults(c, prefix, problems)
}
