package web

import (
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/web/pages/desk"
	"motcua/node/web/ui"
)

func TestADossierThatWaitsIsNotIdle(t *testing.T) {
	waits, good := ui.Tag{Tone: i18n.Wait}, ui.Tag{Tone: i18n.Good}
	for name, c := range map[string]struct {
		state, fee ui.Tag
		idle       bool
	}{
		"unsigned": {waits, good, false},
		"overpaid": {good, waits, false},
		"finished": {good, good, true},
	} {
		p := desk.DeskDossier{Bar: ui.Bar{Tag: c.state}, Bill: &ui.Bill{State: c.fee}}
		if got := p.Menu(i18n.VI, nil).Idle; got != c.idle {
			t.Errorf("%s: idle is %t", name, got)
		}
	}
}
