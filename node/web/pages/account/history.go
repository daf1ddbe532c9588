package account

import (
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/dualcontrol"
	"motcua/node/web/site"
)

// historyPages list the changes of an account.
type historyPages struct {
	behalf   *dualcontrol.Service
	accounts *account.Accounts
	*members
}

// changes shows the history of one's own account in plain words.
func (h *historyPages) changes(c *site.Request, a directory.Account) error {
	list, err := h.accounts.History(c.R.Context(), a)
	if directory.CodeOf(err) == directory.Denied {
		return c.SendToSignIn(signInPath(c))
	}
	if err != nil {
		return err
	}
	out := History{Back: c.Base() + c.AccountPath()}
	out.Cut = len(list) >= directory.MaxHistory
	actions, err := h.behalf.Of(a)
	if err != nil {
		return err
	}
	lines := h.lines(c, a, list)
	for _, r := range actions {
		lines = append(lines, HistoryLine{At: time.UnixMilli(r.At), What: r.Kind.In(c.Lang), By: r.By(c.Lang)})
	}
	sorting.SortStableFunc(lines, func(x, y HistoryLine) int { return y.At.Compare(x.At) })
	out.Lines, out.Pages = site.Paged(c, c.AccountPath()+"/history", "page", lines)
	return c.Show(out)
}

func (h *historyPages) lines(c *site.Request, a directory.Account, list []directory.Change) (out []HistoryLine) {
	for _, x := range list {
		out = append(out, HistoryLine{At: time.UnixMilli(x.At), What: h.changed(c, x), By: h.by(c, a, x), Why: x.Reason})
	}
	return out
}

func (h *historyPages) all(c *site.Request, a directory.Account) ([]HistoryLine, error) {
	list, err := h.accounts.History(c.R.Context(), a)
	return h.lines(c, a, list), err
}

// by says who made a change. One that rests on an office's word names that office.
func (h *historyPages) by(c *site.Request, a directory.Account, x directory.Change) string {
	switch x.Act {
	case directory.ActProved, directory.ActRecovered, directory.ActNumberLost:
		return c.Lookup.OfficeName(c, x.By.Office)
	}
	if x.Reason == verdict.RestrictedAgain.Words() && x.By.Account == "" {
		return c.Lookup.OfficeName(c, x.By.Office)
	}

	confirms := x.Act == directory.ActGranted && len(x.Grants) == 1 && x.Grants[0].Role == directory.Signatory
	if x.By.Office == c.Here && (confirms || x.Act == command.ActDeclined) {
		return h.staff.NameOf(x.By.Account) // who need not be an admin
	}
	return h.changedBy(c, a, x.By)
}

// changed says one change.
func (h *historyPages) changed(c *site.Request, x directory.Change) string {
	key := "history." + string(x.Act)
	switch x.Act {
	case directory.ActProved, directory.ActRecovered:
		return c.Lang.T(key, c.Lang.T("proof.by."+x.Is))
	case directory.ActEdited, directory.ActConfirmed:
		return c.Lang.T(key, fieldNames(c.Lang, x.Fields))
	case directory.ActRenamed:
		return c.Lang.T(key, x.Was, x.Is)
	case directory.ActFactorAdded, directory.ActPasskeyAdded, directory.ActPasskeyGone:
		return c.Lang.T(key, x.Is)
	case directory.ActFactorGone:
		return c.Lang.T(key, x.Was)
	case directory.ActGranted, directory.ActUngranted, command.ActProposed, command.ActDeclined:
		return c.Lang.T(key, c.Lookup.Grants(c, x.Grants))
	case directory.ActDelegated:
		return c.Lang.T(key, h.staff.NameOf(x.Other), c.Lookup.Grants(c, x.Grants))
	case directory.ActDelegateEnd:
		return c.Lang.T(key, h.staff.NameOf(x.Other))
	}
	if s, err := c.Lang.Message(key); err == nil {
		return s
	}
	return c.Lang.T("history.other")
}

func fieldNames(l i18n.Lang, fields []string) string {
	var out []string
	for _, f := range fields {
		if s, err := l.Message("history.field." + f); err == nil {
			out = append(out, s)
		}
	}
	return strings.Join(out, ", ")
}
