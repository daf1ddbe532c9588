package web

import (
	"testing"

	"motcua/node/internal/feature/desk"
	"motcua/node/internal/ui"
	"motcua/node/text"
)

func TestADossierThatWaitsIsNotIdle(t *testing.T) {
	waits, good := ui.Tag{Tone: text.Wait}, ui.Tag{Tone: text.Good}
	for name, c := range map[string]struct {
		state, fee ui.Tag
		idle       bool
	}{
		"unsigned": {waits, good, false},
		"overpaid": {good, waits, false},
		"finished": {good, good, true},
	} {
		p := desk.DeskDossier{Bar: ui.Bar{Tag: c.state}, Bill: &ui.Bill{State: c.fee}}
		if got := p.Menu(text.VI, nil).Idle; got != c.idle {
			t.Errorf("%s: idle is %t", name, got)
		}
	}
}
