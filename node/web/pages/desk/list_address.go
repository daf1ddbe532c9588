package desk

import (
	"maps"
	"net/url"
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// queue is a list of the desk: its name in addresses, the key of its title, and what it holds. [ledger.Bucket] defines
// the words.
type queue struct {
	name, label string
	query.Filter
}

// queues are the lists in the order of their chips. For "today" and "tomorrow", [listAddress.filter] sets the day.
var queues = []queue{
	{"todo", "list.todo", query.Filter{ToDo: true}},
	{"progress", "list.progress", query.Filter{InProgress: true, Personal: true}},
	{"overdue", "today.overdue", query.Filter{Overdue: true, Personal: true}},
	{"today", "list.due_today", query.Filter{Personal: true}},
	{"tomorrow", "list.due_tomorrow", query.Filter{Personal: true}},
	{"news", "work.news", query.Filter{News: true}},
	{"new", "today.new", query.Filter{Bucket: ledger.BucketNew}},
	{"requests", "today.requests", query.Filter{Bucket: ledger.BucketArrived}},
	{"work", "list.work", query.Filter{Bucket: ledger.BucketWork}},
	{"unclaimed", "work.nobody", query.Filter{Bucket: ledger.BucketWork, Unclaimed: true}},
	{"asked", "today.asked", query.Filter{Bucket: ledger.BucketAsked}},
	{"waiting", "today.waiting", query.Filter{Bucket: ledger.BucketWait}},
	{"return", "today.return", query.Filter{Bucket: ledger.BucketReturn}},
	{"open", "work.open", query.Filter{Open: true}},
	{"taken", "list.taken", query.Filter{Taken: true}},
	{"all", "list.ever", query.Filter{}},
}

// queueNamed is the queue of that name, all dossiers for none.
func queueNamed(name string) queue {
	if i := slices.IndexFunc(queues, func(q queue) bool { return q.name == name }); i >= 0 {
		return queues[i]
	}
	return queues[len(queues)-1]
}

// queueOf is the queue of a bucket, and the news for none.
func queueOf(b ledger.Bucket) queue {
	return queues[slices.IndexFunc(queues, func(q queue) bool { return q.Bucket == b && q.News == (b == "") })]
}

// title names a queue. Before days off, "tomorrow" is named by its date.
func (q queue) title(c *site.Request) string {
	if q.name == "tomorrow" {
		if day := nextWorkingDay(c); day != c.Date().AddDays(1) {
			return c.Lang.T("list.due_on", c.Lang.Day(day)[:len("31/12")])
		}
	}
	return c.Lang.T(q.label)
}

func nextWorkingDay(c *site.Request) directory.Date {
	const longestBreak = 31
	working := c.Lookup.WorkingDay()
	for n := 1; n <= longestBreak; n++ {
		if day := c.Date().AddDays(n); working(day) {
			return day
		}
	}
	return c.Date().AddDays(1)
}

// The addresses of a queue: the reader's own work in it, all that the reader may see, and what somebody holds.
func ownList(queue string) listAddress    { return listAddress{url.Values{"view": {queue}}} }
func officeList(queue string) listAddress { return ownList(queue).with("scope", "all") }
func heldList(queue string, holder directory.AccountID) listAddress {
	return ownList(queue).with("holder", string(holder))
}

// listAddress is the query of a list, without what is unknown or empty.
type listAddress struct{ url.Values }

// The parameters of a list: those that say which list it is, and those of the form of its filters.
var (
	listParameters   = []string{"view", "scope", "find", "rows", Division}
	filterParameters = []string{"procedure", "field", "step", "holder", "due", "since", "until", "sort"}
)

const maxParameter = 200 // bytes

func listAddressOf(q url.Values) listAddress {
	at := listAddress{url.Values{}}
	for _, name := range slices.Concat(listParameters, filterParameters, []string{"from"}) {
		if v := site.Typed(q, name); v != "" {
			at.Set(name, v[:min(len(v), maxParameter)])
		}
	}
	at.Set("view", queueNamed(at.Get("view")).name)
	return at
}

// with is the address with one value changed; "" removes it.
func (at listAddress) with(name, value string) listAddress {
	out := listAddress{maps.Clone(at.Values)}
	if out.Set(name, value); value == "" {
		out.Del(name)
	}
	return out
}

func (at listAddress) queue() queue { return queueNamed(at.Get("view")) }

func (at listAddress) firstPage() listAddress { return at.with("from", "") }

func (at listAddress) unfiltered() listAddress {
	for _, name := range filterParameters {
		at = at.with(name, "")
	}
	return at.firstPage()
}

func (at listAddress) path() string               { return "/desk/list?" + at.Encode() }
func (at listAddress) url(c *site.Request) string { return c.Base() + at.path() }

// dueChoices are the values of the filter "due": by the end of how many days from today.
var dueChoices = []string{"0", "1", "3", "7"}

// filter reads the address. A date that cannot be read is a fault: a list without that bound would mislead.
func (at listAddress) filter(c *site.Request) (f query.Filter, faults []ui.Problem) {
	switch f = at.queue().Filter; at.Get("view") {
	case "today":
		f.DueOn = c.Date()
	case "tomorrow":
		f.DueOn = nextWorkingDay(c)
	}
	f.All, f.From = at.Get("scope") == "all", store.Cursor(at.Get("from"))
	f.Procedure, f.Field, f.Step = at.Get("procedure"), at.Get("field"), at.Get("step")
	f.Holder, f.Order = directory.AccountID(at.Get("holder")), query.ParseOrder(at.Get("sort"), string(c.Lang))
	f.N, _ = strconv.Atoi(at.Get("rows"))
	if slices.Contains(dueChoices, at.Get("due")) {
		days, _ := strconv.Atoi(at.Get("due"))
		f.DueBy = c.Date().AddDays(days + 1).Time().Add(-time.Second)
	}
	day := func(name string) directory.Date {
		d, bad := site.TypedDay(c.Lang, at.Values, name)
		if at.Has(name) {
			faults = append(faults, bad...)
		}
		return d
	}
	f.Received = directory.Period{From: day("since"), To: day("until")}
	if f.Received.To != "" && f.Received.To < f.Received.From {
		faults = append(faults, ui.FaultAt(c.Lang, "until", "work.until_before")...)
	}
	return f, faults
}

// filterFields offers the values that occur in the list.
func filterFields(c *site.Request, at listAddress, in query.Choices) (out []ui.Field) {
	choice := func(name, label string, options []ui.Option) {
		if len(options) > 0 || at.Has(name) {
			out = append(out, selectField(name, c.Lang.T(label), at.Get(name), options))
		}
	}
	fields := map[string]directory.Text{}
	for id := range in.Fields {
		fields[id] = directory.Text{VI: c.Lookup.FieldName(c, id)}
	}
	var due, orders []ui.Option
	received := ColumnHead{Name: string(query.ByReceived), Label: c.Lang.T("work.col_received")}
	for _, days := range dueChoices {
		due = append(due, ui.Option{Value: days, Label: c.Lang.T("work.due_" + days)})
	}
	for _, head := range append(NewWorkTable(c.Lang, nil).Heads, received) {
		orders = append(orders, ui.Option{Value: head.Name, Label: c.Lang.T("work.ascending", head.Label)},
			ui.Option{Value: "-" + head.Name, Label: c.Lang.T("work.descending", head.Label)})
	}
	choice("procedure", "work.col_procedure", optionsByName(c, in.Procedures))
	choice("field", "work.field", optionsByName(c, fields))
	choice("step", "work.col_step", optionsByName(c, in.Steps))
	choice("holder", "work.col_holder", append(officerOptions(in.Holders), commonQueue(c)))
	choice("due", "work.col_due", due)
	out = append(out,
		ui.Field{Name: "since", Label: c.Lang.T("work.since"), Kind: ui.DateField, Value: at.Get("since")},
		ui.Field{Name: "until", Label: c.Lang.T("work.until"), Kind: ui.DateField, Value: at.Get("until")})
	choice("sort", "work.sort", orders)
	return out
}

// selectField is a list to choose from. A chosen value stays in it even where it is not offered.
func selectField(name, label, chosen string, options []ui.Option) ui.Field {
	if i := slices.IndexFunc(options, func(o ui.Option) bool { return o.Value == chosen }); i >= 0 {
		options[i].Chosen = true
	} else if chosen != "" {
		options = append(options, ui.Option{Value: chosen, Label: chosen, Chosen: true})
	}
	return ui.Field{Name: name, Label: label, Kind: ui.SelectField, Options: options}
}

func optionsByName(c *site.Request, names map[string]directory.Text) (out []ui.Option) {
	for _, value := range sorting.Keys(names) {
		out = append(out, ui.Option{Value: value, Label: c.In(names[value])})
	}
	normalize.Sort(out, func(o ui.Option) string { return o.Label })
	return out
}

func officerOptions(all []directory.Account) (out []ui.Option) {
	for _, a := range all {
		out = append(out, ui.Option{Value: string(a.ID), Label: a.Name})
	}
	return out
}

func commonQueue(c *site.Request) ui.Option {
	return ui.Option{Value: string(query.Nobody), Label: c.Lang.T("work.common")}
}
