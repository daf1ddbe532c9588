package payment

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/base/i18n"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// feeRow is a fee whose amount the office enters.
type feeRow struct {
	procedure directory.Procedure
	fee       directory.Fee
	suffix    string // ends the names of its fields; "" where the form has only this fee
	common    bool   // its procedure is among the most used
	published bool   // the province has a rate for every channel
	inForce   map[tariff.Channel]tariff.Rate
}

func (h *ratePages) rowOf(c *site.Request, p directory.Procedure, fee directory.Fee) feeRow {
	row := feeRow{procedure: p, fee: fee, published: true, inForce: map[tariff.Channel]tariff.Rate{}}
	book := h.till.Routes.Tariffs(c.Date())
	for _, channel := range rateChannels[1:] {
		for _, line := range terms.Rates(book, p, c.Date(), channel).Lines {
			if line.Fee.Name.VI != fee.Name.VI {
				continue
			}
			if line.Listed {
				row.inForce[channel] = line.Rate
			}
			if !line.Listed || line.Own {
				row.published = false
			}
		}
	}
	return row
}

// rows lists the fees of the office's own procedures that the province leaves open, the most used first.
// A People's Committee also takes the fees of the most used procedures that it passes on, such as a mortgage.
func (h *ratePages) rows(c *site.Request) (all []feeRow) {
	here, _ := h.till.Directory.Office(h.till.Code)
	catalogue := h.finder.At(c.Date())
	for _, p := range catalogue.Procedures {
		common := catalogue.Cards.Of(p).Rank > 0
		takenHere := h.inCharge(p, c.Here) || common && here.Unit != ""
		for place, fee := range p.Fees {
			sharesRate := func(f directory.Fee) bool { return f.ByRule && f.Name.VI == fee.Name.VI }
			if slices.IndexFunc(p.Fees, sharesRate) != place || !takenHere {
				continue
			}
			row := h.rowOf(c, p, fee)
			row.suffix = "-" + feeID(p, place)
			row.common = common
			if !row.published {
				all = append(all, row)
			}
		}
	}
	return all
}

// FeeCount counts the fees that an office enters itself. An open one has no amount at the counter.
type FeeCount struct {
	Open               int
	Common, CommonOpen int // of the most used procedures
}

func (h *ratePages) count(c *site.Request) (n FeeCount) {
	for _, row := range h.rows(c) {
		_, known := row.inForce[tariff.Direct]
		if !known {
			n.Open++
		}
		if row.common {
			n.Common++
		}
		if row.common && !known {
			n.CommonOpen++
		}
	}
	return n
}

// groups makes a table of the most used fees, and a folded one for the rest of each field of work.
func (h *ratePages) groups(c *site.Request, a directory.Account, rows []feeRow, in url.Values) (out []ui.GridGroup) {
	for _, row := range rows {
		title := c.Lang.T("own_rate.common")
		if !row.common {
			title = c.Lookup.FieldName(c, row.procedure.Field)
		}
		shown := ui.GridRow{
			Name:   ui.Cell{Text: c.Short(row.procedure), Small: row.procedure.Code + " – " + c.In(row.fee.Name)},
			Stored: row.stored(c.Lang),
		}
		if note := c.In(row.fee.Note); note != "" {
			shown.Name.Small += ". " + note
		}
		if h.till.MaySetRates(a) {
			unseen := h.till.Rights.RequireSight("list rates", a, row.procedure.Code, row.procedure.Version)
			if unseen != nil && !h.till.Rights.Leads(a) {
				continue
			}
			shown.Fields = row.fields(c.Lang, in)
		}

		i := slices.IndexFunc(out, func(g ui.GridGroup) bool { return g.Title == title })
		if i < 0 {
			columns := ui.Heads(c.Lang, "own_rate.fee", "own_rate.in_force")
			for _, f := range shown.Fields {
				columns = append(columns, f.Label)
			}
			i = len(out)
			out = append(out, ui.GridGroup{Title: title, Heads: columns, Folded: i > 0})
		}
		out[i].Rows = append(out[i].Rows, shown)
	}
	return out
}

// stored says what the counter charges today, and below it the channels that differ.
func (r feeRow) stored(l i18n.Lang) ui.Cell {
	words := func(channel tariff.Channel) string {
		if rate, known := r.inForce[channel]; known {
			return l.Money(rate.Amount) + " " + perWords(l, rate.Per)
		}
		return l.T("own_rate.unknown")
	}

	var others []string
	for _, channel := range []tariff.Channel{tariff.Online, tariff.Postal} {
		if words(channel) != words(tariff.Direct) {
			others = append(others, rateChannelWords(l, channel)+": "+words(channel))
		}
	}
	return ui.Cell{Text: words(tariff.Direct), Small: strings.Join(others, "; ")}
}

// unitChoice is the value of a unit in the form, where "" stands for the row's usual unit.
func unitChoice(u tariff.Unit) string { return cmp.Or(string(u), "dossier") }

// usualUnit holds unless another is chosen. A row of the table keeps the unit that it has.
func (r feeRow) usualUnit() tariff.Unit {
	unit := r.inForce[tariff.Direct].Per
	if r.suffix == "" || !slices.Contains(rateUnits, unit) {
		return tariff.Once
	}
	return unit
}

func (r feeRow) fields(l i18n.Lang, in url.Values) []ui.Field {
	field := func(name, label string, kind ui.FieldKind) ui.Field {
		name += r.suffix
		return ui.Field{Name: name, Label: l.T(label), Kind: kind, Value: site.Typed(in, name), Width: "s"}
	}
	amount := field("amount", "own_rate.amount", ui.NumberField)

	per := field("per", "own_rate.per", ui.SelectField)
	per.Unchosen = perWords(l, r.usualUnit())
	for _, unit := range rateUnits {
		if unit != r.usualUnit() {
			value := unitChoice(unit)
			per.Options = append(per.Options, ui.Option{Value: value, Label: perWords(l, unit), Chosen: value == per.Value})
		}
	}
	if r.suffix != "" {
		return []ui.Field{amount, field("online", "own_rate.online", ui.NumberField), per}
	}

	channel := field("channel", "own_rate.channel", ui.SelectField)
	channel.Unchosen = rateChannelWords(l, "")
	for _, way := range rateChannels[1:] {
		channel.Options = append(channel.Options, ui.Option{
			Value: string(way), Label: rateChannelWords(l, way), Chosen: string(way) == channel.Value,
		})
	}
	return []ui.Field{amount, per, channel}
}

// leastAmount is the lowest fee that the table takes, in đồng. Who types 20 means 20.000.
const leastAmount = 1000

// read returns the rates that were typed in the row, without their basis and first day.
func (r feeRow) read(l i18n.Lang, in url.Values) (rates []payment.OwnRate, faults []ui.Problem) {
	typed := func(name string) string { return site.Typed(in, name+r.suffix) }
	need := func(ok bool, name, key string) {
		faults = append(faults, site.FaultIf(!ok, name+r.suffix, l.T(key))...)
	}

	choice := cmp.Or(typed("per"), unitChoice(r.usualUnit()))
	unit := slices.IndexFunc(rateUnits, func(u tariff.Unit) bool { return unitChoice(u) == choice })
	channel := tariff.Channel(typed("channel"))
	need(unit >= 0, "per", "own_rate.choose")
	need(slices.Contains(rateChannels, channel), "channel", "own_rate.choose")
	if len(faults) > 0 {
		return nil, faults
	}

	add := func(name string, channel tariff.Channel) {
		if typed(name) == "" {
			return
		}
		amount, ok := site.TypedMoney(in, name+r.suffix)
		abbreviated := 0 < amount && amount < leastAmount
		need(ok, name, "fault.money")
		need(!abbreviated || r.suffix == "", name, "own_rate.in_full")
		rates = append(rates, payment.OwnRate{
			Procedure: r.procedure.Code, Fee: r.fee.Name.VI, Amount: amount, Per: rateUnits[unit], Channel: channel,
		})
	}
	add("amount", channel)
	add("online", tariff.Online)

	need(len(rates) > 0 || typed("per") == "", "amount", "fault.money")
	return rates, faults
}
