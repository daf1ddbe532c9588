//go:build e2e

package web

import (
	"testing"

	"motcua/node/testkit/chromium"
)

func TestChoicesAtTheDeskShowTheirEffectAtOnce(t *testing.T) {
	p, _, b := onlyOffice(t, firstWard)
	at := b.beginsVisit(sauCard, "1.014027").confirms().stores().first(`(/vi/desk/dossiers/\w+)`)
	k := p.nodes[firstWard].keyboard(t, "xa").onOfficeScreen()

	begin := func(procedure string) *keyboard {
		return k.open(counterPath).types(hoaCard + "\n").focus("[name=q]").types(procedure + "\n")
	}
	choose := func(name, option string) *keyboard {
		k.eval(`document.getElementsByName("` + name + `")[0].value = "` + option + `"`)
		return k
	}

	begin("1.000656").showsControl("form-death.day", true).showsControl("form-death.cause", false).shot("counter-death")
	k.clicks("details:has(.q) > summary")
	k.showsControl("form-requester.relation_other", false)
	choose("form-requester.relation", "other").showsControl("form-requester.relation_other", true)

	begin("1.013225").sees("còn tùy").shot("counter-permit")
	k.press(chromium.ArrowDown).await(`!document.querySelector(".pane-end .tag-wait")`)

	k.open(at+"/draft").showsControl("field-account", false)
	choose("field-request", "grant")
	choose("field-payout", "account").showsControl("field-account", true).showsControl("field-wallet", false)
	k.shot("draft-choices")
	choose("field-payout", "cash").showsControl("field-account", false)

	k.open(at+"/rectify").showsControl("form-payout.bank", false)
	choose("form-payout.way", "account").showsControl("form-payout.bank", true)
}
