//go:build e2e

package page_test

import (
	"context"
	"errors"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/chromedp"
)

// TestThePortalIsReadInOrder walks the accessibility tree of each sample of the portal, as a screen reader does.
func TestThePortalIsReadInOrder(t *testing.T) {
	chromium, _ := tools(t)
	pages := render(t)
	pages["bad"] = `<main><h1>a</h1><h3>b</h3><p><a href=x>c</a></p><button style="position:fixed;top:0"></button>`
	base, ctx := serve(t, pages), browser(t, chromium)
	if faults := misread(t, ctx, base+"/bad"); len(faults) != 4 {
		t.Errorf("of four faults, these are found: %q", faults)
	}
	for name, src := range pages {
		chosen := name[:2] == "vi" && strings.Contains(name, os.Getenv("MOTCUA_SHOT")) // English has the same templates
		if chosen && strings.Contains(src, `<body class="portal"`) {
			for _, fault := range misread(t, ctx, base+"/"+name) {
				t.Errorf("%s: %s", name, fault)
			}
		}
	}
}

// jumpsUp lists what is read after something that stands wholly below it.
const jumpsUp = `[...document.querySelectorAll("main :is(h1, h2, h3, a, button, input, select, textarea)")]
	.filter(e => e.checkVisibility() && !e.closest(".hide"))
	.filter((e, i, all) => i > 0 && e.getBoundingClientRect().bottom < all[i-1].getBoundingClientRect().top)
	.map(e => "read too late: " + e.outerHTML)`

func misread(t *testing.T, ctx context.Context, url string) []string {
	t.Helper()
	errOpen := chromedp.Do(ctx, chromedp.EmulateViewport(320, 800), chromedp.Navigate(url))
	faults, errRun := chromedp.Run(ctx, chromedp.Evaluate[[]string](jumpsUp))
	tree, err := chromedp.Call(ctx, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
	if err := errors.Join(errOpen, errRun, err); err != nil {
		t.Fatal(err)
	}
	landmarks, depth := "", 0
	for _, n := range spoken(tree.Nodes, tree.Nodes[0].NodeID) {
		switch role := valueOf(n.Role); role {
		case "banner", "main", "contentinfo":
			landmarks += " " + role
		case "button", "link", "textbox", "combobox", "radio", "checkbox", "image":
			if valueOf(n.Name) == "" {
				faults = append(faults, role+" without a name")
			}
		case "heading":
			i := slices.IndexFunc(n.Properties, func(p *accessibility.Property) bool { return p.Name == "level" })
			level, _ := strconv.Atoi(valueOf(n.Properties[i].Value))
			if level > max(depth, 1)+1 { // the list of errors stands before the title
				faults = append(faults, "a level is skipped before "+valueOf(n.Name))
			}
			depth = level
		}
	}
	if landmarks != " banner main contentinfo" {
		faults = append(faults, "landmarks:"+landmarks)
	}
	return faults
}

// spoken lists a node and all below it in the order of reading.
func spoken(all []*accessibility.Node, id accessibility.NodeID) (out []*accessibility.Node) {
	i := slices.IndexFunc(all, func(n *accessibility.Node) bool { return n.NodeID == id })
	if i < 0 {
		return nil
	}
	if !all[i].Ignored {
		out = append(out, all[i])
	}
	for _, child := range all[i].ChildIDs {
		out = append(out, spoken(all, child)...)
	}
	return out
}

func valueOf(v *accessibility.Value) string {
	if v == nil {
		return ""
	}
	return strings.Trim(string(v.Value), `" `)
}
