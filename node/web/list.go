package web

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/handover"
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/stamp"
	"motcua/node/store"
	"motcua/node/text"
	"motcua/node/view"
)

// listPages show the desk its work of today and its lists of dossiers.
type listPages struct {
	menu  *deskMenu
	giver interface {
		Closure() (handover.Closure, bool, error)
	}
	lists interface {
		List(context.Context, directory.Account, view.Filter) (view.Page, error)
		Today(context.Context, directory.Account) (view.Today, error)
	}
	rights interface {
		SeesOnlyOwn(directory.Account) bool
	}
	receipts receiptStanding
	searches *repeats
	taker    interface {
		TookOver() bool
	}
}

func listURL(c *call, view string) string { return c.base() + "/desk/list?view=" + view }

func (h *listPages) today(c *call, a directory.Account) error {
	v, err := h.lists.Today(c.r.Context(), a)
	if err != nil {
		return err
	}
	out := page.Today{Attention: h.menu.waiting(c, a), Menu: h.menu.of(c, a)}
	for _, q := range queues {
		if n := q.count(v); n >= 0 {
			out.Counts = append(out.Counts, page.Count{
				Label: c.l.T(q.label), URL: listURL(c, q.name), N: n, Alarm: q.overdue,
			})
		}
	}
	out.Counts = append(out.Counts, page.Count{Label: c.l.T("today.sync"), URL: c.base() + "/desk/outbox", N: v.Parcels + len(v.Untold), Alarm: len(v.Untold) > 0 || v.Alarming})
	first := func(label, empty, view string, buckets ...ledger.Bucket) page.Worklist {
		w := page.Worklist{Title: c.l.T(label), Empty: c.l.T(empty), Rows: caseRows(c, urgent(v, buckets))}
		if len(w.Rows) > 0 {
			w.More = page.Link{URL: listURL(c, view), Label: c.l.T("today.all")}
		}
		return w
	}
	out.Lists = []page.Worklist{
		first("today.new", "today.no_new", "new", ledger.BucketNew),
		first("today.requests", "today.no_requests", "requests", ledger.BucketArrived),
		first("today.due_first", "today.no_due", "work", ledger.BucketWork, ledger.BucketReturn),
		first("today.waiting", "today.no_waiting", "waiting", ledger.BucketWait),
	}
	receipts, err := h.receipts.Standing()
	if err != nil {
		return err
	}
	out.Receipts = receipts.Warnings(c.l)
	if err := h.closing(c, &out); err != nil {
		return err
	}
	return c.show(out)
}

func caseRows(c *call, ls []view.Line) (out []page.Case) {
	for _, l := range ls {
		k := page.Case{
			Code: l.Code, URL: c.base() + "/desk/dossiers/" + l.Chain.String(), Applicant: l.Applicant,
			Who: apartWords(c, l), Procedure: c.in(l.Procedure),
			Tag: page.StateTag(c.l, l.Status), Due: l.Due, Late: l.Overdue,
		}
		if l.Kind == store.RowSubmission {
			k.URL = c.base() + "/desk/submissions/" + l.Code
		}
		if l.Owed > 0 {
			k.Owed = c.l.T("fee.owing", c.l.Money(l.Owed))
		}
		if l.Holder.Code != c.here {
			k.Holder = c.name(l.Holder)
		}
		if !l.Due.IsZero() && !ended(l.Status) {
			k.Left = c.l.Left(l.Due, c.now())
		}
		if l.Status == dossier.StatusSupplement {
			k.Left = c.l.T("ask.reply") + ": " + k.Left
		}
		out = append(out, k)
	}
	return out
}

// lookFor remembers what an officer looks for under the form's token and goes to the list that shows it: people are looked for
// by name, and names belong in no address, history or log.
func (h *listPages) lookFor(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	at := listURL(c, queues[queueNamed(v.Get("view"))].name)
	words := input.Plain(stamp.CodeIn(v.Get("q")))
	if faults := searchFaults(c.l, words); faults != nil {
		return c.show(page.List{Form: page.Form{Once: newOnce(), Problems: faults}, View: v.Get("view"), Query: words})
	}
	if words == "" {
		http.Redirect(c.w, c.r, at, http.StatusSeeOther)
		return nil
	}
	h.searches.put(c.token(a, v), words)
	http.Redirect(c.w, c.r, at+"&find="+url.QueryEscape(v.Get("once")), http.StatusSeeOther)
	return nil
}

func (h *listPages) list(c *call, a directory.Account) error {
	q := c.r.URL.Query()
	i, all := queueNamed(q.Get("view")), q.Get("scope") == "all"
	v, err := h.lists.Today(c.r.Context(), a)
	if err != nil {
		return err
	}
	find := q.Get("find")
	words, _ := h.searches.get(string(a.ID) + "/" + find)
	found, err := h.find(c, a, queues[i], words, all, store.Cursor(q.Get("from")))
	if err != nil {
		return err
	}
	out := page.List{
		Form: page.Form{Once: newOnce()}, View: queues[i].name, Query: words, Total: totalWords(c.l, found),
		Rows: caseRows(c, found.Lines),
	}
	for j, x := range queues {
		if x.taken && !h.taker.TookOver() {
			continue
		}
		out.Views = append(out.Views, page.View{
			Label: c.l.T(x.label), URL: listURL(c, x.name), N: x.count(v), Here: i == j,
		})
	}
	if queues[i].bucket != ledger.BucketNone && words == "" && !h.rights.SeesOnlyOwn(a) {
		at := listURL(c, queues[i].name)
		out.Scopes = []page.View{{Label: c.l.T("list.scope_mine"), URL: at, N: -1, Here: !all}, {Label: c.l.T("list.scope_all"), URL: at + "&scope=all", N: -1, Here: all}}
	}
	if found.Next != "" {
		more := url.Values{"view": {out.View}, "from": {string(found.Next)}}
		if all {
			more.Set("scope", "all")
		}
		if words != "" {
			more.Set("find", find)
		}
		out.More = c.base() + "/desk/list?" + more.Encode()
	}
	return c.show(out)
}

// find is a part of a queue, or what a search finds.
func (h *listPages) find(
	c *call, a directory.Account, q queue, search string, whole bool, from store.Cursor,
) (view.Page, error) {
	return h.lists.List(c.r.Context(), a, view.Filter{
		Bucket: q.bucket, Search: search, All: whole, Taken: q.taken, Overdue: q.overdue, From: from,
	})
}

// totalWords says how many dossiers a list has.
func totalWords(l text.Lang, p view.Page) string {
	switch {
	case p.Over:
		return l.N("list.over", p.Total)
	case p.Total == 0:
		return ""
	}
	return l.N("list.total", p.Total)
}

// apartWords tells people of one name apart.
func apartWords(c *call, l view.Line) string {
	born := ""
	if l.Born > 0 {
		born = c.l.T("list.born", strconv.Itoa(l.Born))
	}
	return text.Address(born, l.Place)
}

// closing says on the desk's first page that the office closes.
func (h *listPages) closing(c *call, out *page.Today) error {
	v, closes, err := h.giver.Closure()
	if err != nil || !closes {
		return err
	}
	out.Closing = c.l.T("handover.notice", c.l.Day(v.Closed), c.l.Number(int64(v.Left)))
	out.HandOver = c.base() + "/desk/hand-over"
	return nil
}
