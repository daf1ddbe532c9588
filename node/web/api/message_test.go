package api

import (
	"testing"

	"motcua/node/account/apikey"
	"motcua/node/casework/messaging"
	ot "motcua/node/testkit/officetest"
)

func TestAProgramReadsAndAnswersMessagesUnderItsRights(t *testing.T) {
	p := ot.NewProvince(t)
	c, code, h, _ := p.UnderWay()
	g, at := newProgram(p, ot.Commune), "/dossiers/"+code+"/messages"
	counts := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Personal = "none" })
	reads := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Roles = nil })
	ask := func(text string) { ot.Must(t, g.node.Messages.Ask(t.Context(), c, code, messaging.Draft{Text: text})) }
	ask("Bao giờ xong?")
	g.get("/messages").is(200, "items.0.id", h.State.Chain.String(), "items.0.unanswered", "1")
	g.get(at).is(200, "seen", "1", "messages.0.text", "Bao giờ xong?", "messages.0.from", "applicant")
	counts.get(at).is(200, "messages.0.text", "", "messages.0.name", "", "messages.0.state", "unanswered")

	answer := `{"text": "Ngày 9/12", "seen": 1, "files": [{` + g.file(somePDF) + `}]}`
	counts.post(at, answer).is(403)
	reads.post(at, answer).is(403, "rule", "role")
	ask("Cảm ơn")
	sent := g.post(at, answer).is(200, "messages.0.state", "answered", "messages.2.from", "office", "unanswered", "1")
	g.get("/dossiers/" + code + "/files/" + sent.at("messages.2.files.0.id")).is(200)
	g.post(at+"/settle", `{"seen": 3}`).is(200, "messages.1.state", "settled")
	g.get("/messages").is(200, "items", "[]")
	g.get("/dossiers/"+code).is(200, "papers.1", "", "history.3.event", "message_received")
}
