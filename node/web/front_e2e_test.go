//go:build e2e

package web

import (
	"slices"
	"testing"

	"motcua/directory/catalogue/khanhhoa"
)

// TestTheFrontFitsAPhone holds the heights with today's catalogue, for a citizen who is signed in at a portal that has
// all of its brand. The pages run no script.
func TestTheFrontFitsAPhone(t *testing.T) {
	const screen = 680
	state := khanhhoa.TwoTiers
	p := provinceOf(t, state.Offices(), ward)
	brand, _ := brandAnnex(t)
	p.full.Procedures = state.Procedures()
	p.full.Fields = state.Fields()
	p.Annexes = append(state.Annexes(), brand)
	p.nodes[ward].registered(t, "hai")
	k := p.nodes[ward].inChromium(t)
	k.open("/vi/sign-in").signIn("hai").sees("Đăng xuất")
	k.Resize(360, screen)
	endsAbove := func(path, selector string, most int) {
		js := "Math.ceil(document.querySelector('" + selector + "').getBoundingClientRect().bottom)"
		bottom := k.open(path).EvalInt(js)
		if t.Logf("%s: %d px", path, bottom); bottom > most {
			t.Errorf("%s: %s ends at %d px, at most %d", path, selector, bottom, most)
		}
	}
	// Beside the most used: the certifications, an entry that has only a name, and the longest list of papers.
	codes := slices.Concat(mostUsed, []string{"2.000815", "2.000884", "2.001035", "1.013709", "1.009646"})
	for _, lang := range []string{"/vi", "/en"} {
		endsAbove(lang+"/", "footer", 3*screen)
		for _, code := range codes {
			endsAbove(lang+"/procedures/"+code, ".facts", screen)
		}
	}
}
