package result

import (
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/result/approval"
	"motcua/node/store"
	"motcua/node/web/site"
)

// choose makes each line of a queue lead to its draft on the same page, and returns the place of the line whose draft
// is shown: that of the address, or else the first. It is -1 without lines.
func choose(c *site.Request, at string, lines []QueueLine, cases []*approval.Case) int {
	q := c.R.URL.Query()
	shown := slices.IndexFunc(cases, func(k *approval.Case) bool { return k.State.Chain.String() == q.Get("show") })
	for _, ticks := range []string{"all", "none"} {
		if q.Has(ticks) {
			at += "&" + ticks
		}
	}
	for i, k := range cases {
		lines[i].Show = at + "&show=" + k.State.Chain.String() + "#draft"
	}
	if len(lines) == 0 {
		return -1
	}
	shown = max(shown, 0)
	lines[shown].Shown = true
	return shown
}

// draftOf shows a proposal as it would be signed.
func (h *signingPages) draftOf(
	c *site.Request, a directory.Account, line QueueLine, k *approval.Case, by approval.Signatory,
) *QueueDraft {
	out := &QueueDraft{QueueLine: line, Memos: memoLinks(c, h.queue.Drafts, k)}
	switch p := k.Proposal; {
	case p.Source == approval.FromRegister: // its review page shows the file
		out.NoDraft = c.Lang.T("origin.as_it_is", k.Origin.Entry.Reference())
	case !p.HasDocument():
		out.NoDraft = c.Lang.T("proposal.no_draft")
	default:
		pages, err := h.queue.Drafts.Drawings(c.R.Context(), a, k, by)
		unprintable, err := proposalFault(c, err)
		if err != nil { // one draft must not keep the others from being signed
			c.Log.Error("a draft of the queue is not drawn", "chain", k.State.Chain.Short(), "err", err)
		}
		if unprintable != nil && err == nil {
			out.NoDraft = unprintable[0].Text
		} else if out.PDF = line.Draft.URL; len(pages) <= maxDrawn {
			out.Pages = pages
		}
	}
	c.Embeds, c.InlinePictures = true, true // the script may bring another row's draft
	return out
}

// signable counts what each signatory can sign. That takes the whole chain of each proposal, and the rail asks on
// every page. So it remembers the rows that were found signable: the store replaces a row when its dossier changes.
type signable struct {
	queue *approval.Queue

	known cache.Map[directory.AccountID, signableRows]
}

type signableRows struct {
	since time.Time
	rows  map[*store.Row]bool // never changed once it is remembered
}

// signableFor bounds how long a row is not looked at again: rights and other offices' chains change without it.
const signableFor = time.Minute

func (s *signable) count(a directory.Account, all []approval.Waiting, now time.Time) (int, error) {
	before, _ := cache.Load(&s.known, a.ID)
	if now.Sub(before.since).Abs() > signableFor {
		before = signableRows{since: now}
	}
	rows := map[*store.Row]bool{}
	for i, w := range all {
		n := 1
		if !w.Signable() || !before.rows[w.Row] {
			var err error
			if n, err = s.queue.ToSign(a, all[i:i+1]); err != nil {
				return 0, err
			}
		}
		if n > 0 {
			rows[w.Row] = true
		}
	}
	cache.Store(&s.known, a.ID, signableRows{before.since, rows})
	return len(rows), nil
}
