package web

import (
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/text"
)

// historyPages list the changes of an account.
type historyPages struct {
	accounts *people.Accounts
	lookup   *lookup
	members  *members
	staff    *people.Staff
}

// changes shows the history of one's own account in plain words.
func (h *historyPages) changes(c *call, a directory.Account) error {
	list, err := h.accounts.History(c.r.Context(), a)
	if directory.CodeOf(err) == directory.Denied {
		return c.askWho(signInPath(c))
	}
	if err != nil {
		return err
	}
	out := page.History{Back: c.base() + c.account()}
	out.Cut = len(list) >= directory.MaxHistory
	list, out.Pages = paged(c, c.account()+"/history", "page", list)
	for _, x := range list {
		out.Lines = append(out.Lines, page.HistoryLine{
			At: time.UnixMilli(x.At), What: h.changed(c, x), By: h.by(c, a, x), Why: x.Reason,
		})
	}
	return c.show(out)
}

// by says who made a change. One that rests on an office's word names that office.
func (h *historyPages) by(c *call, a directory.Account, x directory.Change) string {
	switch x.Act {
	case directory.ActProved, directory.ActRecovered, directory.ActNumberLost:
		return h.lookup.officeName(c, x.By.Office)
	}
	return h.members.changedBy(c, a, x.By)
}

// changed says one change.
func (h *historyPages) changed(c *call, x directory.Change) string {
	key := "history." + string(x.Act)
	switch x.Act {
	case directory.ActProved, directory.ActRecovered:
		return c.l.T(key, c.l.T("proof.by."+x.Is))
	case directory.ActEdited, directory.ActConfirmed:
		return c.l.T(key, fieldNames(c.l, x.Fields))
	case directory.ActRenamed:
		return c.l.T(key, x.Was, x.Is)
	case directory.ActFactorAdded, directory.ActPasskeyAdded, directory.ActPasskeyGone:
		return c.l.T(key, x.Is)
	case directory.ActFactorGone:
		return c.l.T(key, x.Was)
	case directory.ActGranted, directory.ActUngranted:
		return c.l.T(key, h.lookup.grants(c, x.Grants))
	case directory.ActDelegated:
		return c.l.T(key, h.staff.NameOf(x.Other), h.lookup.grants(c, x.Grants))
	case directory.ActDelegateEnd:
		return c.l.T(key, h.staff.NameOf(x.Other))
	}
	if s, err := c.l.Message(key); err == nil {
		return s
	}
	return c.l.T("history.other")
}

func fieldNames(l text.Lang, fields []string) string {
	var out []string
	for _, f := range fields {
		if s, err := l.Message("history.field." + f); err == nil {
			out = append(out, s)
		}
	}
	return strings.Join(out, ", ")
}
