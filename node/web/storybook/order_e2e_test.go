//go:build e2e

package storybook_test

import (
	"os"
	"strings"
	"testing"

	"motcua/node/testkit/chromium"
)

// TestThePortalIsReadInOrder walks the accessibility tree of each sample of the portal, as a screen reader does.
func TestThePortalIsReadInOrder(t *testing.T) {
	pages := render(t)
	pages["bad"] = `<main><h1>a</h1><h3>b</h3><p><a href=x>c</a></p><button style="position:fixed;top:0"></button>`
	base, b := serve(t, pages), chromium.Start(t)
	b.Resize(320, 800)
	if faults := misread(b, base+"/bad"); len(faults) != 4 {
		t.Errorf("of four faults, these are found: %q", faults)
	}
	for name, src := range pages {
		chosen := name[:2] == "vi" && strings.Contains(name, os.Getenv("MOTCUA_SHOT")) // English has the same templates
		if chosen && strings.Contains(src, `<body class="portal"`) {
			for _, fault := range misread(b, base+"/"+name) {
				t.Errorf("%s: %s", name, fault)
			}
		}
	}
}

// jumpsUp lists what is read after something that stands wholly below it.
const jumpsUp = `[...document.querySelectorAll("main :is(h1, h2, h3, a, button, input, select, textarea)")]
	.filter(e => e.checkVisibility() && !e.closest(".hide"))
	.filter((e, i, all) => i > 0 && e.getBoundingClientRect().bottom < all[i-1].getBoundingClientRect().top)
	.map(e => "read too late: " + e.outerHTML).join("\0")`

func misread(b *chromium.Tab, url string) []string {
	b.T.Helper()
	b.Open(url)
	faults := strings.FieldsFunc(b.Eval(jumpsUp), func(r rune) bool { return r == 0 })

	landmarks, depth := "", 0
	for _, n := range b.ReadAloud() {
		switch n.Role {
		case "banner", "main", "contentinfo":
			landmarks += " " + n.Role
		case "button", "link", "textbox", "combobox", "radio", "checkbox", "image":
			if n.Name == "" {
				faults = append(faults, n.Role+" without a name")
			}
		case "heading":
			if n.Level > max(depth, 1)+1 { // the list of errors stands before the title
				faults = append(faults, "a level is skipped before "+n.Name)
			}
			depth = n.Level
		}
	}
	if landmarks != " banner main contentinfo" {
		faults = append(faults, "landmarks:"+landmarks)
	}
	return faults
}
