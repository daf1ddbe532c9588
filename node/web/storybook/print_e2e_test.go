//go:build e2e

package storybook_test

import (
	"strings"
	"testing"

	"motcua/node/testkit/chromium"
)

// onSheets lays a page out in columns as wide as the text of an A4 sheet: browsers break columns as they break pages.
// It moves the end of the sheet through the text, and answers with the heights at which the signatures are alone.
const onSheets = `(() => {
	const main = document.querySelector("main"), sign = document.querySelector(".sheet-sign"), alone = [];
	const sheet = e => Math.floor([...e.getClientRects()].pop().left / 700);
	for (let height = 450; height < 1100; height += 10) {
		main.style.cssText = "margin:0; width:660px; columns:660px; gap:40px; column-fill:auto";
		main.style.height = height + "px";
		if (sheet(sign.previousElementSibling) != sheet(sign)) alone.push(height);
	}
	return alone.join();
})()`

// TestSignaturesAreNeverAloneOnASheet, wherever the sheet ends; and an ordinary slip or letter takes one sheet.
func TestSignaturesAreNeverAloneOnASheet(t *testing.T) {
	const a4, room = 1009, 40 // pixels between the margins, and those to spare for a longer address or note
	pages, signed := render(t), 0
	base, b := serve(t, pages), chromium.Start(t)
	b.Resize(660, a4)
	b.ShowAsPrinted()
	for name, html := range pages {
		if !strings.HasPrefix(name, "vi-") || !strings.Contains(html, "sheet-sign") {
			continue
		}
		signed++
		b.Open(base + "/" + name)
		high := b.EvalInt(`document.querySelector("main").offsetHeight`)
		if high > a4-room && strings.Contains(html, `class="sheet"`) {
			t.Errorf("%s is %d pixels high, a sheet %d", name, high, a4-room)
		}
		if alone := b.Eval(onSheets); alone != "" {
			t.Errorf("%s: the signatures are alone on sheets of %s pixels", name, alone)
		}
	}
	if signed < 7 {
		t.Errorf("only %d samples are signed", signed)
	}
}
