package simulator_test

import (
	"math/rand/v2"
	"slices"
	"time"

	"motcua/directory"
)

// ordinaryDays is the first line of an ordinary story. Its dice choose the catalogue and the time of the founding.
const ordinaryDays = "ordinary"

// In an ordinary story these offices have a node too, and so has the centre.
const (
	committee         directory.OfficeCode = "H32"
	financeDepartment directory.OfficeCode = "H32.08"
)

// communeWithoutNode gets its dossiers on paper.
const communeWithoutNode directory.OfficeCode = "H32.22333"

// ordinaryTheme is the work of days on which nothing worse happens than an outage.
func ordinaryTheme() theme {
	return theme{ordinary: []move{
		{name: ordinaryDays, do: func(t *turn) { t.say("%d procedures", len(t.catalogue.procedures)) }},
		{name: "visit", weight: 22, do: applying(atCounter)},
		{name: "letter", weight: 6, do: applying(byPost)},
		{name: "apply-online", weight: 12, do: applying(online)},
		{name: "through-centre", weight: 4, do: (*turn).fileThroughCentre},
		{name: "through-inbox", weight: 4, do: (*turn).fileForDepartment},
		{name: "send-original", weight: 2, do: (*turn).sendOriginal},
		{name: "desk-work", weight: 14, do: (*turn).doDeskWork},
		{name: "ask-supplement", weight: 7, do: (*turn).askForSupplement},
		{name: "bring-supplement", weight: 7, do: (*turn).bringSupplement},
		{name: "extend-limit", weight: 4, do: whereOffered("extend", (*casePage).extendLimit)},
		{name: "correct-case", weight: 4, do: whereOffered("case", (*casePage).chooseAnotherCase)},
		{name: "change-procedure", weight: 2, do: (*turn).changeProcedure},
		{name: "add-scan", weight: 1, do: whereOffered("scan", (*casePage).addScan)},
		{name: "withdraw", weight: 2, do: whereOffered("stop", (*casePage).withdraw)},
		{name: "refuse", weight: 1, do: whereOffered("refuse", func(c *casePage) { c.mustDo("refuse") })},
		{name: "reject", weight: 2, do: whereOffered("draft", (*casePage).proposeRejection)},
	}}
}

// everydayMoves are the actions and upheavals that ordinary stories have too, with their weights there.
var everydayMoves = map[string]int{
	"two-officers": 6, "two-cashiers": 2,
	"wrong-officer": 4, "wrong-cashier": 2, "wrong-reader": 2, "wrong-citizen": 2, "wrong-key": 2, "wrong-second": 1,
	"jobs": 1, "repair": 4, "usb-drive": 1, "cut": 1, "kill": 1, "kill-server": 1, "bad-weather": 1,
	"weekend": 2, "storm": 2,
	"certify": 3, "sign-entries": 1, "pay": 4, "bank-statement": 2, "refund": 2, "close-cash": 3, "report-receipts": 1,
	"charge": 1, "replace-receipt": 1, "careless-transfer": 2, "report-all-receipts": 1,
	"book-appointment": 2, "change-appointment": 2, "file-listed": 4, "post-result": 3, "carrier-news": 2,
	"revise-procedure": 1, "void-slip": 3, "file-listed-online": 3,
}

func ordinaryMoves() (moves []move) {
	for _, th := range themes() {
		moves = append(moves, th.ordinary...)
	}
	return moves
}

// drawOrdinaryScript makes an ordinary story. No move is switched off.
func drawOrdinaryScript(seed uint64, steps int) script {
	moves := ordinaryMoves()
	for _, m := range slices.Concat(allMoves()) {
		m.weight = everydayMoves[m.name]
		moves = append(moves, m)
	}

	dice := rand.New(rand.NewPCG(seed, 0))
	s := script{{move: ordinaryDays, dice: dice.Uint32()}}
	for len(s) < steps {
		s = append(s, step{move: drawMove(dice, moves), dice: dice.Uint32()})
	}
	return s
}

func (s script) isOrdinary() bool { return len(s) > 0 && s[0].move == ordinaryDays }

// planOrdinaryDays comes before the founding, which it puts off until some day before Tết.
func (t *turn) planOrdinaryDays() {
	t.ordinary = true
	t.offices = append(t.offices, centre, committee, financeDepartment)
	t.drawCatalogue()

	day := firstWorkingDay(firstDay.AddDays(1 + t.IntN(70)))
	time.Sleep(time.Until(t.someHourOf(day)))
	t.ownInbox = oneOf(t, "", landDepartment, financeDepartment)
}

func (s *simulation) hasNode(code directory.OfficeCode) bool { return slices.Contains(s.offices, code) }

// signsByHand tells whether an office has only paper and a pen.
func (s *simulation) signsByHand(code directory.OfficeCode) bool {
	return s.ordinary && code == islandCommune
}

// insist does correct work at an office. It passes if that office is off or doubts its clock.
// Any other refusal fails the story.
func (t *turn) insist(code directory.OfficeCode, work func()) {
	if !t.isOn(code) || !t.hasTime(code) {
		t.pass("%s cannot work", code)
	}
	if !t.try(work) {
		t.fail("%s refuses correct work: %s", code, t.notes[len(t.notes)-1])
	}
}
