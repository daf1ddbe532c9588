package messaging

import (
	"errors"
	"net/url"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/messaging"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// threadOf puts a thread into words for the side that the request is of. Link is the address of a file.
func threadOf(c *site.Request, t messaging.Thread, link func(digest.Digest) string) ui.Thread {
	var out ui.Thread
	waits := false
	for _, e := range t.Entries() {
		out.Messages = append(out.Messages, messageOf(c, e, link))
		waits = waits || e.State == messaging.Waiting
	}
	if waits {
		out.Notes = append(out.Notes, c.Lang.T("messages.waits", c.OfficeName(t.Root)))
	}
	return out
}

func messageOf(c *site.Request, e messaging.Entry, link func(digest.Digest) string) ui.Message {
	byApplicant, atDesk := e.Kind == action.MessageReceived, c.Site == ui.Desk
	if !e.OnChain {
		link = nil
	}
	m := ui.Message{
		By: e.Name, Text: e.Text, At: e.At.Time(), Own: byApplicant != atDesk, Why: c.In(e.Why),
		Files: present.FileRows(c, e.Files, link),
	}
	if !byApplicant && (!atDesk || e.Office.Code != c.Here) {
		m.Where = c.OfficeName(e.Office)
	}
	if e.State != messaging.Answered && (e.State != messaging.Recorded || byApplicant) {
		m.State = stateTag(c.Lang, e.State)
	}
	return m
}

func stateTag(l i18n.Lang, s messaging.State) ui.Tag {
	switch s {
	case messaging.Waiting:
		return site.Tag(l, "messages.state.waiting", i18n.Wait)
	case messaging.Declined:
		return site.Tag(l, "messages.state.declined", i18n.Bad)
	case messaging.Unanswered:
		return site.Tag(l, "messages.state.unanswered", i18n.Wait)
	case messaging.Settled:
		return site.Tag(l, "messages.state.settled", i18n.Quiet)
	}
	return site.Tag(l, "messages.state.recorded", i18n.Quiet)
}

// attempt is a form that was sent and refused. Its zero value is a form that is yet to be filled in.
type attempt struct {
	typed  url.Values
	faults []ui.Problem
}

// open gives a conversation its form. A thread that takes no more messages still shows what was typed for it.
func (v *conversation) open(c *site.Request, t messaging.Thread, label string, last attempt) {
	if t.Closed != nil && last.typed == nil {
		v.Closed = c.In(t.Closed.Message)
		return
	}
	if t.Until.After(c.Now()) {
		v.Notes = append(v.Notes, c.Lang.T("messages.until", c.Lang.Date(t.Until)))
	}
	fields := ui.Beside(formFields(c.Lang, label, last.typed.Get("text")), last.faults)
	v.Once, v.Seen, v.Text, v.File = site.NewOnce(), t.Seen(), fields[0], fields[1]
}

func formFields(l i18n.Lang, label, typed string) []ui.Field {
	return []ui.Field{
		{Name: "text", Label: l.T(label), Kind: ui.AreaField, Value: typed},
		{
			Name: site.FileControl, Label: l.T("messages.files"),
			Hint: l.T("messages.files_hint", messaging.MaxFiles, messaging.MaxFile>>20),
		},
	}
}

// send reads the posted form and has write send it. It returns the form with its faults if the writer can try again.
func send(c *site.Request, by directory.Account, write func(messaging.Draft) error) (attempt, error) {
	typed, files, err := c.Uploads()
	if err != nil {
		return attempt{}, err
	}
	// The back button brings a used form back. Another text in it is another message.
	token := c.Token(by, typed) + "/" + c.PostID()
	err = write(messaging.Draft{Text: typed.Get("text"), Files: files, Seen: seen(typed), Token: token})
	if err == nil {
		return attempt{}, nil
	}
	if words, other := c.FileFault(err, messaging.MaxFile); other == nil {
		return attempt{typed, []ui.Problem{{Field: site.FileControl, Text: words}}}, nil
	}
	rule, refused := errors.AsType[*dossier.Rule](err)
	switch {
	case refused && rule.Code == messaging.RuleFiles:
		return attempt{typed, site.RefusedAt(c, err, site.FileControl)}, nil
	case refused:
		return attempt{typed, site.RefusedAt(c, err, "text")}, nil
	}
	return attempt{}, err
}

// toLast scrolls a page to the last message.
const toLast = "#last-message"

// done leads back to the end of a thread, with a notice.
func done(c *site.Request, path, notice string) error {
	c.SetNotice(c.Base()+path, notice)
	return c.Redirect(path + toLast)
}

// seen is 0 for a form that does not say it: its answer then settles nothing.
func seen(typed url.Values) int {
	n, _ := strconv.Atoi(typed.Get("seen"))
	return n
}
