//go:build e2e

package chromium

import (
	"strconv"
	"strings"

	"github.com/chromedp/cdproto/accessibility"

	"motcua/crypto/testenv"
)

const runAxe = `axe.run({resultTypes: ["violations"],
	runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]})
	.then(r => r.violations.flatMap(v => v.nodes.map(n => [v.id + ":", v.help, n.html, n.failureSummary].join(" "))))
	.then(lines => lines.join("\n"))`

// Violations runs axe with the rules of WCAG 2.0 to 2.2, A and AA. It returns "RULE: …" for each element that breaks
// one, and "" if none does.
func (b *Tab) Violations() string {
	b.T.Helper()
	if b.scriptsOff {
		b.SetScripts(true)
		defer b.SetScripts(false)
	}

	if b.Eval("typeof axe") == "undefined" {
		b.Eval(testenv.Axe(b.T) + ";0")
	}
	return b.Eval(runAxe)
}

// A Spoken is one thing that a screen reader announces.
type Spoken struct {
	Role, Name string
	Level      int // of a heading
}

// ReadAloud returns the page's accessibility tree in the order of reading.
func (b *Tab) ReadAloud() (all []Spoken) {
	b.T.Helper()
	tree := call(b, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{}).Nodes
	byID := map[accessibility.NodeID]*accessibility.Node{}
	for _, n := range tree {
		byID[n.NodeID] = n
	}

	var walk func(*accessibility.Node)
	walk = func(n *accessibility.Node) {
		if n == nil {
			return
		}
		if !n.Ignored {
			all = append(all, spokenOf(n))
		}
		for _, child := range n.ChildIDs {
			walk(byID[child])
		}
	}
	walk(tree[0])
	return all
}

func spokenOf(n *accessibility.Node) Spoken {
	spoken := Spoken{Role: valueOf(n.Role), Name: valueOf(n.Name)}
	for _, p := range n.Properties {
		if p.Name == "level" {
			spoken.Level, _ = strconv.Atoi(valueOf(p.Value))
		}
	}
	return spoken
}

func valueOf(v *accessibility.Value) string {
	if v == nil {
		return ""
	}
	return strings.Trim(string(v.Value), `" `)
}
