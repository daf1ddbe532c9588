//go:build e2e

package web

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"motcua/node/dossier"
	"motcua/node/testkit/chromium"
)

// controlsJS counts the fields, choices, buttons and links that the page shows beside its frame.
const controlsJS = `[...document.querySelectorAll("main :is(input, select, textarea, button, summary, a)")]
	.filter(e => e.checkVisibility({visibilityProperty: true}) && !e.closest(".hide")).length`

// TestAWardsMorningByKeyboardAndScanner plays the commonest dossiers, with the slips that clerks make.
func TestTheCounterFollowsWhatIsTypedWithoutAnEnter(t *testing.T) {
	_, n := officialProvince(t)
	n.makeReceipts()
	k := n.keyboard(t, "xa").onOfficeScreen()

	// A price that stands on the screen needs no second press.
	k.types(sauCard + "\n\n2.000635\n").press("3\t").sees("24.000")
	k.clicksThrough(".send > button").sees("In giấy tiếp nhận")

	// A card replaces the person wherever the caret is.
	k.types(groomCard + "\n\n" + marriageCode + "\n" + hoaCard + "\n")
	k.eval(`(e => (e.focus(), e.setSelectionRange(3, 3)))(document.querySelector("[name='form-wife.name']"))`)
	k.types(brideCard + "\n")
	if got := k.eval(`document.querySelector("[name='form-wife.name']").value`); !strings.Contains(got, "Yến") {
		t.Errorf("the bride is %s, want her of the second card", got)
	}
}

func TestAWardsMorningByKeyboardAndScanner(t *testing.T) {
	p, n := officialProvince(t)
	n.makeReceipts()
	k := n.keyboard(t, "xa").onOfficeScreen()
	const button = "Đủ giấy tờ, tiếp nhận"

	k.types(hoaCard + "\n\n" + statusCode + "\n").shot("status").onOfficeScreen()
	const most = 20 // with the tick that asks other offices
	if n, _ := strconv.Atoi(k.eval(controlsJS)); n == 0 || n > most {
		t.Errorf("marital status shows %d controls, want at most %d", n, most)
	}
	k.tabTo("phone").types("0905123456\n").press("\n\n").sees("Chưa xác nhận giấy tờ", button)
	k.clicksThrough(".send > button").sees("In giấy tiếp nhận")

	k.types(groomCard + "\n\n" + marriageCode + "\n" + brideCard + "\n").shot("marriage").onOfficeScreen()
	k.types(accept).sees("In giấy tiếp nhận")

	k.types(sauCard + "\n\n2.000635\n").types("3\n").sees("24.000")
	if k.eval(`document.querySelector("[name=form-_keep]").checkVisibility()`) != "false" {
		t.Error("the number of copies has unfolded the whole form")
	}
	k.open(counterPath).types(sauCard + "\n\n" + funeral + "\n")
	k.clicks("#f-has-death_record").tabTo("lacks-has-death_record").asks(" ")
	k.sees("Thiếu giấy tờ, vẫn tiếp nhận").types(accept).sees("In giấy tiếp nhận")

	// Tab leads through what is folded.
	k.types(haiCard + "\n").press("\thai@example.com\t\t").asks(chromium.ArrowRight)
	k.types("\tRB123456789VN\n" + funeral + "\n" + accept).sees("In giấy tiếp nhận")

	all := p.nodes[n.code].roots()
	if len(all) != 4 {
		t.Fatalf("%d dossiers, want 4", len(all))
	}
	for i, s := range all {
		if got := recordedDocuments(s); got == nil && i != 2 || i == 2 && slices.Contains(got, "death_record") {
			t.Errorf("%s has the documents %v", s.Code, got)
		}
	}
	answers := string(all[1].Submission.Answers)
	if !strings.Contains(answers, "Yến") || !strings.Contains(answers, "Hùng") {
		t.Errorf("the couple is %s", answers)
	}
	if s := all[3].Submission; s.Applicant.Email != "hai@example.com" || s.Intake.Channel != dossier.Postal {
		t.Errorf("the letter came as %+v, by %v", s.Applicant, s.Intake.Channel)
	}
}
