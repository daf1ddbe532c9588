package web

import (
	"maps"
	"net/url"
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/store"
	"motcua/node/view"
)

// queue is a list of the desk: its name in addresses, the key of its title, and what it holds.
type queue struct {
	name, label string
	view.Filter
}

// queues are the lists in the order of the day.
var queues = []queue{
	{"news", "work.news", view.Filter{News: true}},
	{"new", "today.new", view.Filter{Bucket: ledger.BucketNew}},
	{"requests", "today.requests", view.Filter{Bucket: ledger.BucketArrived}},
	{"work", "today.work", view.Filter{Bucket: ledger.BucketWork}},
	{"overdue", "today.overdue", view.Filter{Overdue: true}},
	{"asked", "today.asked", view.Filter{Bucket: ledger.BucketAsked}},
	{"waiting", "today.waiting", view.Filter{Bucket: ledger.BucketWait}},
	{"return", "today.return", view.Filter{Bucket: ledger.BucketReturn}},
	{"open", "work.open", view.Filter{Open: true}},
	{"taken", "list.taken", view.Filter{Taken: true}},
	{"all", "list.all", view.Filter{}},
}

// queueNamed is the queue of that name, all dossiers for none.
func queueNamed(name string) queue {
	if i := slices.IndexFunc(queues, func(q queue) bool { return q.name == name }); i >= 0 {
		return queues[i]
	}
	return queues[len(queues)-1]
}

// count is how many dossiers a queue holds; -1 where nobody counts.
func (q queue) count(t view.Tally) int {
	switch {
	case q.News:
		return t.News
	case q.Overdue:
		return t.Overdue
	case q.Open:
		return t.Open
	case q.Bucket != "":
		return t.Buckets[q.Bucket]
	}
	return -1
}

func listURL(c *call, view string) string { return c.base() + "/desk/list?view=" + view }

// listAddress is the query of a list, without what is unknown or empty.
type listAddress struct{ url.Values }

// The parameters of a list: those that say which list it is, and those of the form of its filters.
var (
	listParameters   = []string{"view", "scope", "find", "rows"}
	filterParameters = []string{"procedure", "field", "step", "holder", "due", "since", "until", "sort"}
)

const maxParameter = 200 // bytes

func listAddressOf(q url.Values) listAddress {
	at := listAddress{url.Values{}}
	for _, name := range slices.Concat(listParameters, filterParameters, []string{"from"}) {
		if v := typed(q, name); v != "" {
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

func (at listAddress) firstPage() listAddress { return at.with("from", "") }

func (at listAddress) unfiltered() listAddress {
	for _, name := range filterParameters {
		at = at.with(name, "")
	}
	return at.firstPage()
}

func (at listAddress) path() string       { return "/desk/list?" + at.Encode() }
func (at listAddress) url(c *call) string { return c.base() + at.path() }

// dueChoices are the values of the filter "due": by the end of how many days from today.
var dueChoices = []string{"0", "1", "3", "7"}

// filter reads the address. A date that cannot be read is a fault: a list without that bound would mislead.
func (at listAddress) filter(c *call) (f view.Filter, faults []page.Problem) {
	f = queueNamed(at.Get("view")).Filter
	f.All, f.From = at.Get("scope") == "all", store.Cursor(at.Get("from"))
	f.Procedure, f.Field, f.Step = at.Get("procedure"), at.Get("field"), at.Get("step")
	f.Holder, f.Order = directory.AccountID(at.Get("holder")), view.ParseOrder(at.Get("sort"), string(c.l))
	f.N, _ = strconv.Atoi(at.Get("rows"))
	if slices.Contains(dueChoices, at.Get("due")) {
		days, _ := strconv.Atoi(at.Get("due"))
		f.DueBy = c.date().AddDays(days + 1).Time().Add(-time.Second)
	}
	day := func(name string) directory.Date {
		d, bad := typedDay(c.l, at.Values, name)
		if at.Has(name) {
			faults = append(faults, bad...)
		}
		return d
	}
	f.Received = directory.Period{From: day("since"), To: day("until")}
	if f.Received.To != "" && f.Received.To < f.Received.From {
		faults = append(faults, page.Problem{Field: "until", Text: c.l.T("work.until_before")})
	}
	return f, faults
}

// filterFields offers the values that occur in the list.
func (h *listPages) filterFields(c *call, at listAddress, in view.Choices) (out []page.Field) {
	choice := func(name, label string, options []page.Option) {
		if len(options) > 0 || at.Has(name) {
			out = append(out, selectField(name, c.l.T(label), at.Get(name), options))
		}
	}
	fields := map[string]directory.Text{}
	for id := range in.Fields {
		fields[id] = directory.Text{VI: h.lookup.fieldName(c, id)}
	}
	var due, orders []page.Option
	for _, days := range dueChoices {
		due = append(due, page.Option{Value: days, Label: c.l.T("work.due_" + days)})
	}
	for _, head := range page.NewWorkTable(c.l, nil).Heads {
		orders = append(orders, page.Option{Value: head.Name, Label: c.l.T("work.ascending", head.Label)},
			page.Option{Value: "-" + head.Name, Label: c.l.T("work.descending", head.Label)})
	}
	choice("procedure", "work.col_procedure", optionsByName(c, in.Procedures))
	choice("field", "work.field", optionsByName(c, fields))
	choice("step", "work.col_step", optionsByName(c, in.Steps))
	choice("holder", "work.col_holder", append(officerOptions(in.Holders), commonQueue(c)))
	choice("due", "work.col_due", due)
	out = append(out,
		page.Field{Name: "since", Label: c.l.T("work.since"), Kind: page.DateField, Value: at.Get("since")},
		page.Field{Name: "until", Label: c.l.T("work.until"), Kind: page.DateField, Value: at.Get("until")})
	choice("sort", "work.sort", orders)
	return out
}

// selectField is a list to choose from. A chosen value stays in it even where it is not offered.
func selectField(name, label, chosen string, options []page.Option) page.Field {
	if i := slices.IndexFunc(options, func(o page.Option) bool { return o.Value == chosen }); i >= 0 {
		options[i].Chosen = true
	} else if chosen != "" {
		options = append(options, page.Option{Value: chosen, Label: chosen, Chosen: true})
	}
	return page.Field{Name: name, Label: label, Kind: page.SelectField, Options: options}
}

func optionsByName(c *call, names map[string]directory.Text) (out []page.Option) {
	for _, value := range slices.Sorted(maps.Keys(names)) {
		out = append(out, page.Option{Value: value, Label: c.in(names[value])})
	}
	fold.Sort(out, func(o page.Option) string { return o.Label })
	return out
}

func officerOptions(all []directory.Account) (out []page.Option) {
	for _, a := range all {
		out = append(out, page.Option{Value: string(a.ID), Label: a.Name})
	}
	return out
}

func commonQueue(c *call) page.Option {
	return page.Option{Value: string(view.Nobody), Label: c.l.T("work.nobody")}
}
