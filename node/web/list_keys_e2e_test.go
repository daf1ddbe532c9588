//go:build e2e

package web

import (
	"strings"
	"testing"
)

// alt presses an access key, and waits for the page that it leads to.
func (k *keyboard) alt(key string) *keyboard {
	k.t.Helper()
	return k.getsAnswer(func() { k.PressAlt(key) })
}

func TestAListIsWorkedByItsKeys(t *testing.T) {
	p, an, binh, _ := threeAccepted(t)
	first := an.get(workList).link("/dossiers/").path
	binh.get(workList).tickAll("assign").fill(binh.path, "to", "id-an", "note", "Làm trước thứ Sáu").get(first)
	k := p.nodes[commune].keyboard(t, "an")
	k.open("/vi/desk").shot("today").open("/en/desk/team").shot("team").open(workList + "&ticked=all").shot("list")
	k.open(first).shot("dossier")
	shown := k.eval(`getComputedStyle(document.querySelector("[href$=step]"), "::after").content`)
	if !strings.Contains(shown, "Alt+") {
		t.Errorf("beside the step stands %s", shown)
	}
	k.alt("b").alt("x").sees("Đã ghi nhận bước", "-0002").alt("j").sees("-0003").alt("l").sees("3 hồ sơ")
	k.ShowAsPrinted()
	k.shot("printed").sees("Vĩnh Hòa", "-0001", "Cán bộ an")
	if n := k.eval(`[...document.querySelectorAll("input, button, nav")].filter(e => e.offsetWidth).length`); n != "0" {
		t.Errorf("%s controls are printed", n)
	}
}
