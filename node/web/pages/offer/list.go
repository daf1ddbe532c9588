package offer

import (
	"cmp"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/offer"
	"motcua/node/casework/offer/residents"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// listPage shows who is due, and sends offers.
type listPage struct {
	ui.Form
	Action   string
	Tools    []ui.Link
	Views    ui.Chips
	Rules    ui.Pop
	Words    string // that are searched for
	Warnings []string
	Sent     string  // what the order before has done
	Letters  ui.Link // of that order
	Rows     []listRow
	Pages    ui.Pager
	Empty    string
	Toggle   string // the address that ticks all rows or none; "" where nothing can be sent
	Ticked   bool
	Messages bool // some row can get one
}

func (listPage) PageFile() string             { return "offers" }
func (listPage) PageTitle(l i18n.Lang) string { return l.T("offers.title") }

type listRow struct {
	Tick                     string
	Who, Service, Why, State ui.Cell
}

func states() []offer.State {
	return []offer.State{offer.Due, offer.Asked, offer.Filed, offer.Doubtful, offer.Closed}
}

// query is what the list shows. Words are looked for in all states.
type query struct {
	state       offer.State
	rule, words string
}

func queryOf(v url.Values) query {
	q := query{offer.State(v.Get("view")), v.Get("rule"), site.Typed(v, "q")}
	if !slices.Contains(states(), q.state) {
		q.state = offer.Due
	}
	return q
}

func (q query) path() string {
	v := url.Values{"view": {string(q.state)}}
	if q.rule != "" {
		v.Set("rule", q.rule)
	}
	if q.words != "" {
		v.Set("q", q.words)
	}
	return listPath + "?" + v.Encode()
}

// choose returns the cases that a query shows: tasks first and reminders last, and those that lapse soonest first.
func (q query) choose(all []offer.Item) []offer.Item {
	code, _ := dossier.ParseSubmissionCode(path.Base(q.words)) // a scanner types the letter's whole link
	name := normalize.Name(q.words)
	out := slices.DeleteFunc(slices.Clone(all), func(it offer.Item) bool {
		switch {
		case code != "":
			return it.Offer.Code != code
		case name != "":
			return !strings.Contains(normalize.Name(it.Cause.Person.Name+" "+it.To.Name+" "+it.Cause.Person.Address), name)
		}
		return it.State != q.state || q.rule != "" && it.Rule.ID != q.rule
	})
	rank := map[eligibility.Action]int{eligibility.Prepare: 1, eligibility.Remind: 2}
	sorting.SortStableFunc(out, func(a, b offer.Item) int {
		const never = "9999"
		return cmp.Or(rank[a.Rule.Action]-rank[b.Rule.Action], cmp.Compare(cmp.Or(a.Until, never), cmp.Or(b.Until, never)))
	})
	return out
}

func (p deskPages) list(c *site.Request, a directory.Account) error {
	posted, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	asked := c.R.URL.Query()
	q := queryOf(asked)
	c.LogSearch(q.words)
	faults := site.SearchFaults(c.Lang, q.words)
	if ticks := posted["tick"]; len(ticks) > 0 {
		batch, err := p.offers.Send(c.R.Context(), a, ticks, offer.Way(posted.Get("way")), c.Once(posted))
		if err != nil {
			return err
		}
		return c.Redirect(q.path() + "&batch=" + batch)
	} else if posted != nil {
		faults = append(faults, ui.Problem{Text: c.Lang.T("offers.none_ticked")})
	}
	survey, all, err := p.offers.Items(c.R.Context(), a)
	if err != nil {
		return err
	}
	shown, pages := site.Paged(c, listPath, "page", q.choose(all))
	page := pageOfList(c.Lang, q, all, shown, p.offers.MaySend)
	page.Form, page.Pages = site.NewForm(faults...), pages
	page.Tools, page.Warnings = p.tools(c.Lang, survey, a), warnings(c.Lang, survey, p.offers.MayBring(a))
	page.tellSent(c.Lang, asked.Get("batch"), all)
	if page.Ticked = asked.Has("all"); page.Toggle != "" {
		page.Toggle = toggle(c.Lang, asked)
	}
	return c.Show(page)
}

func toggle(l i18n.Lang, v url.Values) string {
	if v.Del("batch"); v.Has("all") {
		v.Del("all")
	} else {
		v.Set("all", "1")
	}
	return address(l, listPath+"?"+v.Encode())
}

func (p deskPages) tools(l i18n.Lang, v *offer.Survey, a directory.Account) (out []ui.Link) {
	add := func(may bool, key, path string) {
		if may {
			out = append(out, ui.Link{Label: l.T(key), URL: address(l, path)})
		}
	}
	add(p.offers.MayBring(a), "offers.residents", residentsPath)
	add(p.offers.MaySilence(v, a), "offers.silence", silencePath)
	add(p.offers.Rights.Leads(a), "offers.figures_short", figuresPath)
	return out
}

func pageOfList(
	l i18n.Lang, q query, all, shown []offer.Item, maySend func(offer.Item, offer.Way) bool,
) listPage {
	page := listPage{
		Views: ui.Chips{Label: l.T("offers.state")}, Rules: ruleFilter(l, q, all), Words: q.words,
		Action: address(l, q.path()),
		Empty:  l.T("offers.empty." + string(q.state)),
	}
	if q.words != "" {
		page.Empty = l.T("offers.no_match")
	}
	for _, state := range states() {
		page.Views.Views = append(page.Views.Views, ui.View{
			Label: l.T("offers.view." + string(state)), URL: address(l, query{state: state}.path()),
			N:    count(all, func(it offer.Item) bool { return it.State == state }),
			Here: state == q.state && q.words == "", Alarm: state == offer.Doubtful,
		})
	}
	for _, it := range shown {
		row := rowOf(l, it)
		if maySend(it, offer.ByLetter) {
			row.Tick, page.Toggle = it.ID, address(l, q.path())
			row.State.Small = l.T("offers.letter_only")
		}
		if maySend(it, offer.ByMessage) {
			row.State.Small, page.Messages = l.T("offers.reachable"), true
		}
		page.Rows = append(page.Rows, row)
	}
	return page
}

func count(all []offer.Item, is func(offer.Item) bool) (n int) {
	for _, it := range all {
		if is(it) {
			n++
		}
	}
	return n
}

// communeOn matches the end of an address, for which a row has no room.
var communeOn = regexp.MustCompile(`(?i), (xã|phường|đặc khu) .*`)

func rowOf(l i18n.Lang, it offer.Item) listRow {
	subject := it.Cause.Person
	street := communeOn.ReplaceAllString(cmp.Or(subject.Address, it.To.Address), "")
	row := listRow{
		Who:     ui.Cell{Text: subject.Name, URL: address(l, listPath+"/"+it.ID), Small: street},
		Service: ui.Cell{Text: it.Rule.Name.In(string(l))},
		Why:     ui.Cell{Text: why(l, it.Case), Small: sources(l, it.Case)}, State: standing(l, it),
	}
	if it.Rule.Action != eligibility.Task && it.To != subject {
		row.Service.Small = l.T("offers.to", cmp.Or(it.To.Name, l.T("offers.the_family")))
	}
	return row
}

func ruleFilter(l i18n.Lang, q query, all []offer.Item) ui.Pop {
	pop := ui.Pop{Label: l.T("offers.all_services"), Chip: true, Set: q.rule != ""}
	pop.Items = []ui.PopItem{{Label: pop.Label, URL: address(l, query{state: q.state}.path()), Here: q.rule == ""}}
	places := map[string]int{}
	for _, it := range all {
		id, name := it.Rule.ID, it.Rule.Name.In(string(l))
		if id == q.rule {
			pop.Label = name
		}
		if it.State == q.state && places[id] == 0 {
			places[id] = len(pop.Items)
			at := address(l, query{state: q.state, rule: id}.path())
			pop.Items = append(pop.Items, ui.PopItem{Label: name, URL: at, Here: id == q.rule})
		}
		if it.State == q.state {
			pop.Items[places[id]].N++
		}
	}
	return pop
}

// tellSent says what an order has done.
func (p *listPage) tellSent(l i18n.Lang, batch string, all []offer.Item) {
	by := func(way offer.Way) int {
		return count(all, func(it offer.Item) bool {
			return it.Offer.Batch == batch && it.Offer.Way == way && it.State == offer.Asked
		})
	}
	switch letters, messages := by(offer.ByLetter), by(offer.ByMessage); {
	case batch == "":
	case letters > 0:
		p.Sent = l.N("offers.letters_made", letters)
		p.Letters = ui.Link{Label: l.T("offers.print"), URL: address(l, lettersPath+batch)}
	case messages > 0:
		p.Sent = l.N("offers.messages_made", messages)
	default:
		p.Warnings = append(p.Warnings, l.T("offers.none_sent"))
	}
}

// warnings say what the office does not know, and so where the list may be wrong.
func warnings(l i18n.Lang, v *offer.Survey, mayBring bool) (out []string) {
	if v.Pause().Loss {
		out = append(out, l.T("offers.paused_loss"))
	}
	if office := v.Pause().Office; office != "" {
		out = append(out, l.T("offers.paused_merger", string(office)))
	}
	if !v.Usable {
		out = append(out, l.T("offers.unusable"))
	}
	if n := len(v.Unnamed); n > 0 {
		const named = 5
		out = append(out, l.N("offers.unnamed", n, strings.Join(v.Unnamed[:min(n, named)], ", ")))
	}
	if lacks := lacking(l, v.List); lacks != "" {
		out = append(out, lacks)
	}
	if v.List.Day == "" && mayBring {
		out = append(out, l.T("offers.no_list"))
	}
	return out
}

// lacking names the columns without which a list has people written to who are not due.
func lacking(l i18n.Lang, list offer.List) string {
	var names []string
	for _, c := range []residents.Column{residents.Insured, residents.Pension, residents.Died} {
		has := slices.Contains(list.Columns, c) || c == residents.Died && list.Dead > 0
		if list.Day != "" && !has {
			names = append(names, l.T("offers.column."+string(c)))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return l.T("offers.lacks", strings.Join(names, "; "))
}

// silence notes that somebody wants no offers, or wants them again.
func (p deskPages) silence(c *site.Request, a directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	wish := v.Get("wish")
	faults := site.FaultIf(v != nil && wish != "never" && wish != "again", "wish", c.Lang.T("offers.no_wish"))
	if v != nil && faults == nil {
		if err = p.offers.Silence(c.R.Context(), a, v.Get("identity"), wish == "never"); err == nil {
			return c.RedirectDone(listPath, "offer_noted")
		}
		if faults, err = site.FieldFaults(c, err); err != nil {
			return err
		}
	}
	return c.AskForm(silencePage(c.Lang, site.Typed(v, "identity"), wish), faults)
}

func silencePage(l i18n.Lang, identity, wish string) ui.Ask {
	return ui.Ask{
		Heading: l.T("offers.silence"), Text: l.T("offers.silence_text"), Button: l.T("offers.note"),
		Back: address(l, listPath),
		Fields: []ui.Field{
			{Name: "identity", Label: l.T("offers.column.number"), Kind: ui.TextField, Value: identity, Width: "m"},
			{Name: "wish", Label: l.T("offers.wish"), Kind: ui.RadioField, Options: []ui.Option{
				{Value: "never", Label: l.T("offers.wish_never"), Chosen: wish == "never"},
				{Value: "again", Label: l.T("offers.wish_again"), Chosen: wish == "again"},
			}},
		},
	}
}
