package web

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/tariff"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/text"
	"motcua/node/till"
)

const ratesPath = "/desk/rates"

// ratePages let an office enter, once, the amount of a fee that the catalogue does not know.
type ratePages struct {
	till       *till.Till
	procedures ProcedureTables
	inCharge   func(directory.Procedure, directory.OfficeCode) bool
}

// feeID names a fee in a form: the procedure's code, and for any but its first fee the place.
func feeID(p directory.Procedure, place int) string {
	if place == 0 {
		return p.Code
	}
	return p.Code + "/" + strconv.Itoa(place)
}

// rateURL is where the office enters the amount that a proposal leaves to a rule, "" if it leaves none.
func rateURL(c *call, p directory.Procedure, offer tariff.Proposal) string {
	for _, l := range offer.Lines {
		if l.Open && l.Fee.ByRule {
			return c.base() + ratesPath + "?" + url.Values{"fee": {feeID(p, l.Place)}}.Encode()
		}
	}
	return ""
}

func (h *ratePages) list(c *call, a directory.Account) error {
	in := url.Values{"fee": {c.r.URL.Query().Get("fee")}, "from": {c.l.Day(c.date())}}
	return h.show(c, a, in, nil)
}

// fees offers the fees that are left to a rule, those of the office's own procedures first.
func (h *ratePages) fees(c *call, chosen string) []page.Option {
	var own, others []page.Option
	for _, p := range h.procedures.Procedures(c.date()) {
		for i, f := range p.Fees {
			if !f.ByRule {
				continue
			}
			o := page.Option{Value: feeID(p, i), Label: p.Code + " – " + c.in(p.Name) + " – " + c.in(f.Name)}
			if o.Chosen = o.Value == chosen; h.inCharge(p, c.here) {
				own = append(own, o)
			} else {
				others = append(others, o)
			}
		}
	}
	return append(own, others...)
}

var (
	rateUnits    = []tariff.Unit{tariff.Once, tariff.PerCopy, tariff.PerCase}
	rateChannels = []tariff.Channel{"", tariff.Direct, tariff.Online, tariff.Postal}
)

func perWords(l text.Lang, u tariff.Unit) string {
	return cmp.Or(unitWords(l, tariff.Rate{Per: u}), l.T("own_rate.per_dossier"))
}

func rateChannelWords(l text.Lang, ch tariff.Channel) string {
	return l.T(map[tariff.Channel]string{
		"": "own_rate.any_channel", tariff.Direct: "till.direct", tariff.Online: "till.online", tariff.Postal: "till.postal",
	}[ch])
}

func (h *ratePages) fields(c *call, in url.Values) []page.Field {
	per := page.Field{Name: "per", Label: c.l.T("own_rate.per"), Kind: page.RadioField}
	for _, u := range rateUnits {
		per.Options = append(per.Options, page.Option{
			Value: string(u), Label: text.Upper(perWords(c.l, u)), Chosen: in.Get("per") == string(u),
		})
	}
	channel := page.Field{Name: "channel", Label: c.l.T("own_rate.channel"), Kind: page.RadioField}
	for _, ch := range rateChannels {
		channel.Options = append(channel.Options, page.Option{
			Value: string(ch), Label: text.Upper(rateChannelWords(c.l, ch)), Chosen: in.Get("channel") == string(ch),
		})
	}
	return []page.Field{
		{Name: "fee", Label: c.l.T("label.procedure"), Kind: page.SelectField, Options: h.fees(c, in.Get("fee"))},
		{
			Name: "amount", Label: c.l.T("own_rate.amount"), Hint: c.l.T("own_rate.amount_hint"), Kind: page.NumberField,
			Value: in.Get("amount"), Width: "m", Auto: "off",
		},
		{
			Name: "basis", Label: c.l.T("own_rate.basis"), Hint: c.l.T("own_rate.basis_hint"), Kind: page.TextField,
			Value: in.Get("basis"), Max: till.MaxBasis,
		},
		page.DayField(c.l, "from", "own_rate.from", in.Get("from")), per, channel,
	}
}

func (h *ratePages) show(c *call, a directory.Account, in url.Values, faults []page.Problem) error {
	all, err := h.till.OwnRates()
	if err != nil {
		return err
	}
	list := page.TillList{Title: c.l.T("own_rate.entered"), Empty: c.l.T("own_rate.none"), Heads: []string{
		c.l.T("label.procedure"), c.l.T("own_rate.from"), c.l.T("own_rate.basis"), c.l.T("own_rate.by"),
		c.l.T("own_rate.amount"),
	}}
	for i, r := range all {
		p, _ := h.procedures.Current(r.Procedure, c.date())
		state := ""
		if slices.ContainsFunc(all[:i], r.Replaces) {
			state = c.l.T("own_rate.replaced")
		} else if h.overridden(c, p, r) {
			state = c.l.T("own_rate.overridden")
		}
		list.Rows = append(list.Rows, []page.TillCell{
			{Text: r.Procedure + " – " + c.in(p.Name), Small: r.Fee},
			{Text: c.l.Day(r.From), Small: rateChannelWords(c.l, r.Channel)}, {Text: r.Basis, Small: state},
			{Text: r.By, Small: c.l.Time(time.UnixMilli(r.At))}, {Text: c.l.Money(r.Amount), Small: perWords(c.l, r.Per)},
		})
	}
	out := page.TillPage{
		Heading: c.l.T("own_rate.title"), Back: c.base() + "/desk", Text: c.l.T("own_rate.text"),
		Lists: []page.TillList{list},
	}
	if h.till.MaySetRates(a) {
		out.Ask = &page.TillForm{Title: c.l.T("own_rate.enter"), Button: c.l.T("own_rate.save"), Fields: h.fields(c, in)}
	}
	return showTill(c, out, faults)
}

// overridden tells whether the province's rates hold wherever an office's rate would.
func (h *ratePages) overridden(c *call, p directory.Procedure, r till.OwnRate) bool {
	on := max(c.date(), r.From)
	published := func(l tariff.Line) bool { return l.Fee.Name.VI == r.Fee && l.Listed && !l.Own }
	for _, ch := range rateChannels[1:] {
		lines := h.till.Routes.Tariffs(on).Propose(p, tariff.Case{On: on, Channel: ch}).Lines
		if (r.Channel == "" || r.Channel == ch) && !slices.ContainsFunc(lines, published) {
			return false
		}
	}
	return true
}

func (h *ratePages) set(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	in, faults := h.typedRate(c, v)
	if len(faults) == 0 || !h.till.MaySetRates(a) {
		err = h.till.SetRate(c.r.Context(), a, in)
		faults = ruleFaults(c, err, map[dossier.RuleCode]string{till.RuleRateFee: "fee", till.RuleRateBasis: "basis"})
	}
	switch {
	case len(faults) > 0:
		return h.show(c, a, v, faults)
	case err != nil:
		return err
	}
	return c.seeDone(ratesPath, "own_rate")
}

func (h *ratePages) typedRate(c *call, v url.Values) (in till.OwnRate, faults []page.Problem) {
	need := func(ok bool, field, key string) {
		if !ok {
			faults = append(faults, page.Problem{Field: field, Text: c.l.T(key)})
		}
	}
	in = till.OwnRate{Basis: typed(v, "basis"), Per: tariff.Unit(v.Get("per")), Channel: tariff.Channel(v.Get("channel"))}
	in.Procedure, _, _ = strings.Cut(v.Get("fee"), "/")
	p, _ := h.procedures.Current(in.Procedure, c.date())
	for i, f := range p.Fees {
		if feeID(p, i) == v.Get("fee") {
			in.Fee = f.Name.VI
		}
	}
	amount, ok := typedMoney(v, "amount")
	from, badDay := typedDay(c.l, v, "from")
	need(in.Fee != "", "fee", "own_rate.not_unknown")
	need(ok, "amount", "fault.money")
	need(in.Basis != "", "basis", "own_rate.need_basis")
	in.Amount, in.From, faults = amount, from, append(faults, badDay...)
	need(slices.Contains(rateUnits, in.Per), "per", "own_rate.choose")
	need(slices.Contains(rateChannels, in.Channel), "channel", "own_rate.choose")
	return in, faults
}

// basisWords is the legal basis of a listed rate. An office's own names the office.
func basisWords(c *call, l tariff.Line) string {
	if !l.Own {
		return l.Rate.Basis
	}
	return c.l.T("own_rate.at_office", c.lookup.officeName(c, c.here)) + "; " + l.Rate.Basis
}
