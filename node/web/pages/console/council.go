package console

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/node/dossier/terms"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// leastAmount is the smallest amount but 0 that the lint of tariffs takes, in đồng.
const leastAmount = 500

// ruleFee is one row of the table of fees.
type ruleFee struct {
	item console.Record
	fee  directory.Fee
}

// id names its controls. It does not depend on the place of the fee, which the next version may change.
func (r ruleFee) id() string {
	return r.item.Code + "-" + digest.Of([]byte(r.fee.Name.VI)).String()[:6]
}

func (r ruleFee) is(x console.CouncilRate) bool {
	return x.Procedure == r.item.Code && x.Fee == r.fee.Name.VI
}

// councilFees is the table of all fees that procedures leave to a rule. What is entered becomes rates of the annex of
// tariffs.
func councilFees(k checkRequest) error {
	var fees []ruleFee
	for _, i := range k.filtered(k.items) {
		for _, f := range console.FeesByRule(i.Procedure) {
			fees = append(fees, ruleFee{i, f})
		}
	}
	values, faults := k.posts, []ui.Problem(nil)
	if values == nil {
		values = draftedRates(k, fees)
	} else if faults = takeRates(k, fees); faults == nil {
		err := k.centre.Save(k.ctx, k.who, k.draft)
		if err == nil {
			return k.Redirect(k.self("/fees"))
		}
		faults = k.faults(err)
	}
	kind, _ := console.AnnexKindOf(tariff.Annex) // it is one of the kinds
	book, err := tariff.Parse(kind.BodyOn(k.tables, k.tables.On))
	if err != nil {
		return err
	}
	out := feesPage{checkHead: k.head("/fees", faults), Terms: ui.Beside(k.fields("basis from", values, nil), faults)}
	out.Terms[1].Hint = "" // that of a draft's first day; a resolution's may have passed
	fees, out.Pages = site.Paged(k.Request, site.ProvincePath+"/fees", "page", fees)
	for _, r := range fees {
		out.Rows = append(out.Rows, feeRowOf(k, r, book, values, faults))
	}
	return k.Show(out)
}

// draftedRates fills the table with what the draft holds.
func draftedRates(k checkRequest, fees []ruleFee) url.Values {
	v := url.Values{"from": {k.Lang.Day(k.Date())}}
	for _, x := range k.draft.Edits.Rates {
		v.Set("basis", x.Basis)
		v.Set("from", k.Lang.Day(x.From))
		i := slices.IndexFunc(fees, func(r ruleFee) bool { return r.is(x) })
		if i < 0 {
			continue
		}
		v.Set("a-"+fees[i].id(), strconv.FormatUint(x.Amount, 10))
		v.Set("u-"+fees[i].id(), string(x.Per))
		if x.Online != x.Amount {
			v.Set("o-"+fees[i].id(), strconv.FormatUint(x.Online, 10))
		}
	}
	return v
}

// takeRates puts the rows that have changed into the draft, with the resolution above the table. A row that is as
// before keeps the resolution under which it was entered. An emptied row is taken out. If only the resolution has
// changed, it corrects the one that the form showed.
func takeRates(k checkRequest, fees []ruleFee) (faults []ui.Problem) {
	rates, changed := slices.Clone(k.draft.Edits.Rates), false
	for _, r := range fees {
		if !k.posts.Has("a-" + r.id()) { // the fee was published after the page was made
			continue
		}
		x, filled, wrong := typedRate(k, r)
		faults = append(faults, wrong...)
		same := func(y console.CouncilRate) bool {
			y.Basis, y.From = x.Basis, x.From
			return x == y
		}
		if filled && slices.ContainsFunc(rates, same) {
			continue
		}
		if rates = slices.DeleteFunc(rates, r.is); filled {
			rates, changed = append(rates, x), true
		}
	}
	if !changed && len(rates) > 0 && len(rates) == len(k.draft.Edits.Rates) {
		shown := rates[len(rates)-1]
		for i, x := range rates {
			if x.Basis == shown.Basis && x.From == shown.From {
				rates[i].Basis, rates[i].From = site.Typed(k.posts, "basis"), checkedDate(k.posts, "from")
			}
		}
		changed = true
	}
	if err := checkFilled(k.stewardRequest, k.fields("basis from", k.posts, nil)); changed && err != nil {
		faults = append(k.faults(err), faults...)
	}
	if faults == nil {
		k.draft.Edits.Rates = rates
	}
	return faults
}

func typedRate(k checkRequest, r ruleFee) (x console.CouncilRate, filled bool, faults []ui.Problem) {
	desk, online := site.Typed(k.posts, "a-"+r.id()), site.Typed(k.posts, "o-"+r.id())
	if desk+online == "" {
		return x, false, nil
	}
	wrong := func(prefix, key string) {
		faults = append(faults, ui.Problem{Field: prefix + r.id(), Text: k.Lang.T(key, r.item.Code)})
	}
	amount := func(prefix, typed string) uint64 {
		n, ok := input.Money(typed)
		if !ok || n > tariff.MaxAmount || n > 0 && n < leastAmount {
			wrong(prefix, "editor.bad_amount")
		}
		return n
	}
	x = console.CouncilRate{
		Procedure: r.item.Code, Fee: r.fee.Name.VI, Amount: amount("a-", desk), From: checkedDate(k.posts, "from"),
		Per: tariff.Unit(k.posts.Get("u-" + r.id())), Basis: site.Typed(k.posts, "basis"),
	}
	if x.Online = x.Amount; online != "" {
		x.Online = amount("o-", online)
	}
	if !slices.Contains(feeUnits(), x.Per) {
		wrong("u-", "editor.bad_unit")
	}
	return x, true, faults
}

func feeUnits() []tariff.Unit {
	return []tariff.Unit{tariff.Once, tariff.PerCopy, tariff.PerPage, tariff.PerCase}
}

func unitWords(s stewardRequest, u tariff.Unit) string {
	return s.Lang.T("editor.per." + cmp.Or(string(u), "dossier"))
}

func feeRowOf(k checkRequest, r ruleFee, book tariff.Book, v url.Values, faults []ui.Problem) feeRow {
	out := feeRow{
		Code: r.item.Code, Name: k.In(r.item.Card.Name(r.item.Name)), Fee: k.In(r.fee.Name), Note: k.In(r.fee.Note),
	}
	out.Published, out.Basis = publishedRate(k.stewardRequest, r, book)
	if i := slices.IndexFunc(k.draft.Edits.Rates, r.is); i >= 0 {
		x := k.draft.Edits.Rates[i]
		out.Drafted = k.Lang.T("editor.drafted", x.Basis, k.Lang.Day(x.From))
	}
	control := func(prefix, key string) ui.Field {
		f := ui.Field{
			Name: prefix + r.id(), Label: k.Lang.T(key) + ": " + out.Name + ", " + out.Fee, Kind: ui.NumberField,
			Value: v.Get(prefix + r.id()), Auto: "off",
		}
		return f.With(faults)
	}
	per := control("u-", "editor.per")
	per.Kind, per.Unchosen = ui.SelectField, unitWords(k.stewardRequest, tariff.Once)
	for _, u := range feeUnits()[1:] {
		o := ui.Option{Value: string(u), Label: unitWords(k.stewardRequest, u), Chosen: per.Value == string(u)}
		per.Options = append(per.Options, o)
	}
	out.Controls = []ui.Field{control("a-", "editor.amount"), control("o-", "editor.online"), per}
	return out
}

// publishedRate words the rates that hold today for a fee; "" if there are none.
func publishedRate(s stewardRequest, r ruleFee, book tariff.Book) (amounts, basis string) {
	var parts []string
	var desk uint64
	for _, channel := range []tariff.Channel{tariff.Direct, tariff.Online} {
		lines := terms.Rates(book, r.item.Procedure, s.Date(), channel).Lines
		i := slices.IndexFunc(lines, func(l tariff.Line) bool { return l.Listed && l.Fee.Name.VI == r.fee.Name.VI })
		if i < 0 {
			continue
		}
		rate := lines[i].Rate
		if channel == tariff.Direct {
			desk, parts = rate.Amount, append(parts, s.Lang.Money(rate.Amount)+" "+unitWords(s, rate.Per))
		} else if parts == nil || rate.Amount != desk {
			parts = append(parts, s.Lang.T("editor.online_is", s.Lang.Money(rate.Amount)))
		}
		basis = rate.Basis
	}
	return strings.Join(parts, "; "), basis
}
