package simulator_test

import (
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/i18n"
	"motcua/node/dossier/deadline"
	webclient "motcua/node/testkit/browser"
	"motcua/node/testkit/mock/trustmock"
)

// plainActions take one form each. Each has the events that may record it.
var plainActions = map[string][]string{
	"accept":        {"accepted"},
	"refuse":        {"refused"},
	"receive":       {"received"},
	"step":          {"step_done"},
	"undo_step":     {"step_undone"},
	"forward":       {"requested"},
	"ask":           {"asked"},
	"extend":        {"extended", "apologised"},
	"review":        {"decided", "memo_issued"},
	"decide":        {"decided"},
	"undo_decision": {"decision_undone"},
	"recall":        {"recalled"},
	"serve":         {"served"},
	"return":        {"returned"},
	"stop":          {"stopped", "stop_asked"},
	"discontinue":   {"discontinued", "stop_asked"},
	"reopen":        {"reopened"},
}

func eventsOf(action string) []string {
	return append(slices.Clip(plainActions[action]), eventOf(action))
}

func isSignature(action string) bool { return action == "review" || action == "decide" }

func (c *casePage) plainOffers() []string {
	return slices.DeleteFunc(c.offered(), func(action string) bool { return plainActions[action] == nil })
}

// A filledForm is on an officer's screen, ready to be sent.
type filledForm struct {
	*casePage
	action   string
	filled   webclient.Form
	recorded signedLine // once it is found in the history
}

// fillIn opens and fills in the form of a plain action, a payment or a refund.
func (c *casePage) fillIn(action string) *filledForm {
	f := &filledForm{casePage: c, action: action, filled: c.openForm(action)}
	note := c.t.uniqueNote()
	typed := append(c.choices(f.filled), "note", note, "reason", note, "pay-means", "0")

	switch action {
	case "ask":
		typed = append(typed, "title-0", "Giấy xác nhận", "other-0", "Còn thiếu")
	case "extend":
		typed = append(typed, "until", i18n.VI.Day(c.laterDueDay()))
	case "review":
		typed = append(typed, "pin", trustmock.PIN)
	case "decide": // an approval needs the fields of its result
		typed = append(typed, "outcome", "rejected", "pin", trustmock.PIN)
	case "return":
		typed = append(typed, c.cardIfAsked(c.dossier)...)
	case "pay":
		typed = append(typed, "means", "1")
	case "refund":
		typed = append(typed, "payment", f.filled.Choices.Get("payment"), "whole", "true")
	}
	f.filled.Fill(typed...)
	return f
}

// laterDueDay is a day that an apology may promise.
func (c *casePage) laterDueDay() directory.Date {
	due := max(today(), directory.DateOf(c.chain.Due), directory.DateOf(c.t.lookUp(c.dossier).Due))
	days, err := deadline.New(khanhhoa.Calendar()) // it also knows the holidays of years that are not listed
	c.t.fatal(err)

	day := firstWorkingDay(due.AddDays(7))
	for !days.Working(day) {
		day = day.AddDays(1)
	}
	return day
}

func (c *casePage) openForm(action string) webclient.Form {
	switch {
	case action == "pay" || action == "refund":
		return c.get(c.chain.page() + "/" + action).ok().form("/" + action)
	case c.offers[action] == "":
		c.t.pass("%s is not among %v", action, c.offered())
	case action == "accept":
		return c.get(c.chain.page()).form("/accept")
	case action == "review":
		return c.get(c.offers[action]).ok().form("/desk/signing")
	}
	return c.get(c.offers[action]).ok().form("/" + action)
}

// lacksAnswer tells whether a form has come back for what was typed into one of its controls.
func (b *browser) lacksAnswer() bool {
	objections := b.objections()
	delete(objections, "")
	return len(objections) > 0
}

// refusal is the errors above a form, or else the page.
func (b *browser) refusal() string {
	if objections := b.objections(); len(objections) > 0 {
		return fmt.Sprint(objections)
	}
	return b.String()
}
