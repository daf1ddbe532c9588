package messaging

import (
	"cmp"
	"net/http"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/messaging"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store/env"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// portalPages are the applicant's side.
type portalPages struct {
	messages *messaging.Service
	auth     *site.Auth
}

func portalPath(code string) string { return "/dossiers/" + code + "/messages" }

// thread shows all messages of a dossier, and sends one.
func (h *portalPages) thread(c *site.Request, who env.Citizen) (err error) {
	code, ok := dossier.NormalCode(c.R.PathValue("code"))
	if !ok {
		return site.ErrNotFound
	}
	var last attempt
	if c.R.Method == http.MethodPost {
		ask := func(d messaging.Draft) error { return h.messages.Ask(c.R.Context(), who, code, d) }
		last, err = send(c, who.Account, ask)
		if err == nil && last.faults == nil {
			return done(c, portalPath(code), "message_sent")
		}
	}
	var v query.Dossier
	if err == nil {
		v, err = h.messages.Portal.MyDossier(c.R.Context(), who, code)
	}
	if directory.CodeOf(err) == directory.NoLeader {
		return h.unreached(c, code)
	}
	if err != nil {
		return err
	}
	t, shown, err := h.read(c, who, v)
	if err != nil {
		return err
	}
	talk := conversation{Thread: shown, Action: c.Base() + portalPath(code), Means: c.Lang.T("messages.for_applicant")}
	if v.Summary().Phase.Asked() {
		talk.Instead = ui.Link{URL: portal.DossierURL(c, v), Label: c.Lang.T("messages.reply_instead")}
	}
	talk.open(c, t, "messages.yours", last)
	return c.Show(threadPage{
		Problems: last.faults, Conversation: talk, About: portal.TitleOf(c, who, v),
		Code: cmp.Or(v.Code, v.Alias), Back: portal.DossierURL(c, v),
	})
}

// unreached answers where this portal knows nothing of a dossier and can ask nobody. What was typed stays in its form.
func (h *portalPages) unreached(c *site.Request, code string) error {
	if c.R.Method != http.MethodPost {
		return site.Unreached(c)
	}
	last := attempt{c.Parts.Values, ui.FaultAt(c.Lang, "text", "messages.unreached")}
	talk := conversation{Action: c.Base() + portalPath(code), Means: c.Lang.T("messages.for_applicant")}
	talk.open(c, messaging.Thread{}, "messages.yours", last)
	return c.ShowAs(http.StatusServiceUnavailable, threadPage{
		Problems: last.faults, Conversation: talk, Code: code, Back: c.Base() + "/dossiers",
	})
}

// read is the thread of a dossier, which its applicant has seen from here on. An agent's look leaves it unread.
func (h *portalPages) read(
	c *site.Request, who env.Citizen, v query.Dossier,
) (messaging.Thread, ui.Thread, error) {
	t, err := h.messages.ForApplicant(who, v)
	if err != nil {
		return t, ui.Thread{}, err
	}
	if who.Agent == nil {
		if err := h.messages.MarkRead(c.R.Context(), who, t); err != nil {
			c.Log.Warn("messages not marked as read", "err", err)
		}
	}
	link := func(blob digest.Digest) string { return portal.DossierURL(c, v) + "/files/" + blob.String() }
	shown := threadOf(c, t, link)
	if !v.Fresh && len(shown.Notes) == 0 && len(shown.Messages) > 0 {
		shown.Notes = []string{c.Lang.T("messages.stale", c.OfficeName(v.Office))}
	}
	return t, shown, nil
}

// onDossierPage is how many messages a dossier's page shows.
const onDossierPage = 3

// onDossier puts the last messages on a dossier's page, and the way to write one.
func (h *portalPages) onDossier(c *site.Request, s portal.DossierSlot) error {
	t, shown, err := h.read(c, s.Who, s.Dossier)
	if err != nil {
		return err
	}
	at, n := c.Base()+portalPath(cmp.Or(s.Dossier.Code, s.Dossier.Alias)), len(shown.Messages)
	if n > onDossierPage {
		shown.Earlier = ui.Link{URL: at, Label: c.Lang.T("messages.earlier", n)}
		shown.Messages = shown.Messages[n-onDossierPage:]
	}
	switch {
	case n == 0 && t.Closed == nil:
		s.Page.Buttons = append(s.Page.Buttons, portal.Button{URL: at, Label: c.Lang.T("messages.ask"), Icon: "message"})
	case n > 0 && t.Closed == nil:
		s.Page.Thread, s.Page.Write = shown, at+"#write"
	case n > 0:
		shown.Notes = append(shown.Notes, c.In(t.Closed.Message))
		s.Page.Thread = shown
	}
	return nil
}

// needs lists the dossiers with an answer that the citizen has not opened.
func (h *portalPages) needs(c *site.Request, s portal.NeedsSlot) error {
	for _, line := range s.All {
		if s.Who.Agent != nil && line.Status.Ended() { // an agent's look would never take it off the list
			continue
		}
		who := s.Who
		if who.ID.IsGuest() {
			who = h.auth.Guests.OwnerOfDossier(c.R.Context(), c.Visit, cmp.Or(line.Alias, line.Code))
		}
		last, unread, err := h.unread(who, line, s.Open)
		if err != nil {
			return err
		}
		if unread {
			*s.Needs = append(*s.Needs, portal.Need{
				Text: c.Lang.T("messages.need"), About: present.WithSubject(c.In(line.Procedure), line.Subject, s.Who),
				Detail: i18n.Address(c.OfficeName(last.Office), c.Lang.Time(last.At.Time())),
				Page:   c.Base() + portalPath(line.Code) + toLast, Button: c.Lang.T("messages.need_do"),
			})
		}
	}
	return nil
}

// unread prefers the messages of a dossier that was read to this portal's copy, which it may lack.
func (h *portalPages) unread(who env.Citizen, line query.Track, read []query.Dossier) (overview.Message, bool, error) {
	for _, v := range read {
		if len(v.Messages) > 0 && cmp.Or(v.Code, v.Alias) == line.Code {
			return h.messages.UnreadIn(who, v.Overview)
		}
	}
	return h.messages.Unread(who, line)
}
