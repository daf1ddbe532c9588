package payment

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/finder"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const RatesPath = "/desk/rates"

// ratePages let an office enter, once, the amount of a fee that the catalogue does not know.
type ratePages struct {
	till       *payment.Service
	procedures site.ProcedureTables
	finder     *finder.Finder
	inCharge   func(directory.Procedure, directory.OfficeCode) bool
}

// feeID names a fee in a form: the procedure's code, and for any but its first fee the place.
func feeID(p directory.Procedure, place int) string {
	if place == 0 {
		return p.Code
	}
	return p.Code + "/" + strconv.Itoa(place)
}

func feeURL(c *site.Request, p directory.Procedure, place int) string {
	return c.Base() + RatesPath + "?" + url.Values{"fee": {feeID(p, place)}}.Encode()
}

// rateURL is where the office enters the amount that a proposal leaves to a rule, "" if it leaves none.
func rateURL(c *site.Request, p directory.Procedure, offer tariff.Proposal) string {
	for _, l := range offer.Lines {
		if l.Open && l.Fee.ByRule {
			return feeURL(c, p, l.Place)
		}
	}
	return ""
}

func (h *ratePages) list(c *site.Request, a directory.Account) error {
	in := url.Values{"fee": {c.Param("fee")}, "from": {c.Lang.Day(c.Date())}}
	return h.show(c, a, in, nil)
}

// asked returns the rows of a form: the one fee that it names, if the catalogue leaves that to a rule, or else all.
func (h *ratePages) asked(c *site.Request, in url.Values) (rows []feeRow, single bool) {
	code, _, _ := strings.Cut(in.Get("fee"), "/")
	p, _ := h.procedures.Current(code, c.Date())
	for place, fee := range p.Fees {
		if fee.ByRule && feeID(p, place) == in.Get("fee") {
			return []feeRow{h.rowOf(c, p, fee)}, true
		}
	}
	return h.rows(c), false
}

var (
	rateUnits    = []tariff.Unit{tariff.Once, tariff.PerCopy, tariff.PerCase}
	rateChannels = []tariff.Channel{"", tariff.Direct, tariff.Online, tariff.Postal}
)

func perWords(l i18n.Lang, u tariff.Unit) string {
	return cmp.Or(unitWords(l, tariff.Rate{Per: u}), l.T("own_rate.per_dossier"))
}

func rateChannelWords(l i18n.Lang, ch tariff.Channel) string {
	return l.T(map[tariff.Channel]string{
		"": "own_rate.any_channel", tariff.Direct: "till.direct", tariff.Online: "till.online", tariff.Postal: "till.postal",
	}[ch])
}

func (h *ratePages) show(c *site.Request, a directory.Account, in url.Values, faults []ui.Problem) error {
	all, err := h.till.OwnRates()
	if err != nil {
		return err
	}

	rows, single := h.asked(c, in)
	page := ui.Grid{
		Form:    site.NewForm(faults...),
		Heading: c.Lang.T("own_rate.title"), Text: c.Lang.T("own_rate.text"), Action: c.Base() + RatesPath,
		Groups: h.groups(c, a, rows, in),
		Below:  ui.TillPage{Lists: []ui.TillList{h.entered(c, a, all)}},
	}
	if single {
		page.Back = c.Base() + RatesPath
		page.Hidden = []ui.Row{{Label: "fee", Value: in.Get("fee")}}
	}

	if len(page.Groups) == 0 {
		page.Text = c.Lang.T("own_rate.open_none")
	} else if h.till.MaySetRates(a) {
		page.Button = c.Lang.T("own_rate.save")
		page.Fields = []ui.Field{basisField(c.Lang, in), ui.DayField(c.Lang, "from", "own_rate.from", in.Get("from"))}
	}
	return c.Show(page)
}

func basisField(l i18n.Lang, in url.Values) ui.Field {
	return ui.Field{
		Name: "basis", Label: l.T("own_rate.basis"), Hint: l.T("own_rate.basis_hint"), Kind: ui.TextField,
		Value: in.Get("basis"), Max: payment.MaxBasis,
	}
}

// entered lists all rates that the office has ever entered.
func (h *ratePages) entered(c *site.Request, a directory.Account, all []payment.OwnRate) ui.TillList {
	list := ui.TillList{
		Title: c.Lang.T("own_rate.entered"), Empty: c.Lang.T("own_rate.none"),
		Heads: ui.Heads(c.Lang,
			"label.procedure", "own_rate.from", "own_rate.basis", "own_rate.by", "own_rate.amount"),
	}
	for i, r := range all {
		p, _ := h.procedures.Current(r.Procedure, c.Date())
		state := ""
		if slices.ContainsFunc(all[:i], r.Replaces) {
			state = c.Lang.T("own_rate.replaced")
		} else if h.overridden(c, p, r) {
			state = c.Lang.T("own_rate.overridden")
		}
		list.Rows = append(list.Rows, []ui.Cell{
			{Text: c.Short(p), Small: r.Procedure + " – " + r.Fee, URL: h.againURL(c, a, p, r)},
			{Text: c.Lang.Day(r.From), Small: rateChannelWords(c.Lang, r.Channel)}, {Text: r.Basis, Small: state},
			{Text: r.By, Small: c.Lang.Time(time.UnixMilli(r.At))},
			{Text: c.Lang.Money(r.Amount), Small: perWords(c.Lang, r.Per)},
		})
	}
	return list
}

// againURL is where a rate is replaced, "" if the officer may not or the fee is gone.
func (h *ratePages) againURL(c *site.Request, a directory.Account, p directory.Procedure, r payment.OwnRate) string {
	i := slices.IndexFunc(p.Fees, func(f directory.Fee) bool { return f.ByRule && f.Name.VI == r.Fee })
	if i < 0 || !h.till.MaySetRates(a) {
		return ""
	}
	return feeURL(c, p, i)
}

// overridden tells whether the province's rates hold wherever an office's rate would.
func (h *ratePages) overridden(c *site.Request, p directory.Procedure, r payment.OwnRate) bool {
	on := max(c.Date(), r.From)
	published := func(l tariff.Line) bool { return l.Fee.Name.VI == r.Fee && l.Listed && !l.Own }
	for _, ch := range rateChannels[1:] {
		lines := terms.Rates(h.till.Routes.Tariffs(on), p, on, ch).Lines
		if (r.Channel == "" || r.Channel == ch) && !slices.ContainsFunc(lines, published) {
			return false
		}
	}
	return true
}

// set stores the rows in which something was typed, or none if one of them is wrong.
func (h *ratePages) set(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	if !h.till.MaySetRates(a) {
		return directory.Errorf("set rates", directory.Denied, "rates are entered by the desk, a signatory or the admin")
	}

	basis := site.Typed(in, "basis")
	from, badDay := site.TypedDay(c.Lang, in, "from")
	rates, badRows := h.typedRates(c, in)
	faults := slices.Concat(site.FaultIf(basis == "", "basis", c.Lang.T("own_rate.need_basis")), badDay, badRows)
	if len(faults) > 0 {
		return h.show(c, a, in, faults)
	}

	c.Once(in) // a used page compares with the rates of before, and would miss a rate that is changed back

	// A crash leaves the first rates stored. Sending the form again adds only the others.
	for _, rate := range rates {
		rate.Basis = basis
		rate.From = from
		err := h.till.SetRate(c.R.Context(), a, rate)
		if faults := ruleFaults(c, err, map[dossier.RuleCode]string{payment.RuleRateBasis: "basis"}); faults != nil {
			return h.show(c, a, in, faults)
		}
		if err != nil {
			return err
		}
	}
	return c.RedirectDone(RatesPath, "own_rate")
}

func (h *ratePages) typedRates(c *site.Request, in url.Values) (rates []payment.OwnRate, faults []ui.Problem) {
	rows, _ := h.asked(c, in)
	for _, row := range rows {
		typed, wrong := row.read(c.Lang, in)
		rates = append(rates, typed...)
		faults = append(faults, wrong...)
	}
	if len(faults) > 0 {
		return nil, faults
	}

	amounts := 0
	for name := range in {
		column, _, _ := strings.Cut(name, "-")
		isAmount := column == "amount" || column == "online"
		if isAmount && site.Typed(in, name) != "" {
			amounts++
		}
	}
	if amounts > len(rates) { // a fee has left the table since the page was made
		return nil, ui.FaultAt(c.Lang, "", "own_rate.row_gone")
	}
	return rates, site.FaultIf(amounts == 0, "", c.Lang.T("own_rate.no_row"))
}
