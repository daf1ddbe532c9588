package simulator_test

import (
	"slices"
	"strings"
	"time"

	"motcua/directory"
)

// peopleTheme is what happens to citizens and staff, and the work of an office beside its dossiers.
func peopleTheme() theme {
	return theme{
		actions: []move{
			{name: "complain", weight: 2, do: (*turn).complain},
			{name: "handle-complaint", weight: 3, do: (*turn).handleSomeComplaint},
			{name: "write-message", weight: 2, do: (*turn).writeMessage},
			{name: "rate", weight: 1, do: (*turn).rateDossier},
			{name: "death-registered", weight: 2, do: dying((*turn).registerDeath)},
			{name: "death-noted", weight: 2, do: dying((*turn).noteDeath)},
			{name: "death-listed", weight: 1, do: dying((*turn).listDeath)},
			{name: "answer-offer", weight: 2, do: (*turn).answerOffer},
			{name: "refuse-offers", weight: 1, do: (*turn).refuseOffers},
			{name: "data-online", weight: 1, do: (*turn).askForDataOnline},
			{name: "data-at-desk", weight: 2, do: (*turn).askForDataAtDesk},
			{name: "move-draft", weight: 1, do: (*turn).moveDraft},
			{name: "open-account", weight: 1, do: func(t *turn) { t.openAccount(t.someCommune()) }},
			{name: "prove-identity", weight: 1, do: func(t *turn) { t.proveIdentity(t.somebody(), t.someCommune()) }},
			{name: "close-account", weight: 1, do: (*turn).closeAccount},
			{name: "give-mandate", weight: 1, do: (*turn).giveMandate},
			{name: "connect-program", weight: 1, do: (*turn).connectProgram},
			{name: "end-access", weight: 3, do: (*turn).endSomeAccess},
			{name: "assign", weight: 2, do: (*turn).assignWork},
			{name: "hand-over-sheet", weight: 1, do: (*turn).printHandOverSheet},
			{name: "go-on-leave", weight: 1, do: (*turn).goOnLeave},
			{name: "take-ticket", weight: 1, do: (*turn).takeTicket},
			{name: "book-appointment", weight: 2, do: (*turn).bookAppointments},
			{name: "change-appointment", weight: 2, do: (*turn).changeAppointment},
			{name: "administer", weight: 1, do: (*turn).administer},
			{name: "sign-report", weight: 1, do: (*turn).signReport},
		},
		laws: []law{
			{name: "a complaint is found with its answers", atRest: true, check: (*turn).checkComplaints},
			{name: "a message arrives once", atRest: true, check: (*turn).checkMessages},
			{name: "staff are shown a known death", check: (*turn).checkDeaths},
			{name: "who wants no offers gets none", check: (*turn).checkRefusals},
			{name: "access holds until it is ended", check: (*turn).checkAccess},
			{name: "a person's data are all theirs", atRest: true, check: (*turn).checkSomebodysData},
			{name: "an appointment is at the desk", check: (*turn).checkAppointments},
			{name: "a signed report stays", check: (*turn).checkReports},
			{name: "a month changes only by a further version", check: (*turn).checkMonths},
		},
		setUp: (*turn).hireTrainee,
	}
}

type peopleRecord struct {
	complaints []*toldComplaint
	messages   []toldMessage
	elders     []*person
	deaths     []*toldDeath
	refusals   []toldRefusal
	access     []*toldAccess
	tickets    map[string]told // by office, day and number

	appointments []*toldAppointment
	reports      []toldReport
	months       map[string]toldMonth // by portal, office and month
}

// toldText is something that was typed, and confirmed.
type toldText struct {
	told
	words string
}

// openOffices are those that run, and have not closed.
func (t *turn) openOffices() []directory.OfficeCode {
	return slices.DeleteFunc(t.running(), t.isClosed)
}

// somebodyToSpare leaves enough persons for the rest of the story.
func (t *turn) somebodyToSpare() *person {
	const fewest = 5
	left := slices.DeleteFunc(slices.Clone(t.persons), func(p *person) bool { return p.dead || p.closed })
	if len(left) <= fewest {
		t.pass("too few persons are left")
	}
	return t.somebody()
}

// seconded finishes what a clerk has asked to do in a person's name. She cannot do it alone: the deputy confirms it.
func (b *browser) seconded() *browser {
	proceed := func() {
		forms := b.page.Main().Forms()
		b.send(forms[len(forms)-1], nil)
	}
	b.ok()
	if b.waitsForSecond() {
		proceed()
	}
	if !b.waitsForSecond() {
		b.t.fail("a clerk acts alone in a person's name: %v", b)
	}
	const confirmations = "/desk/confirmations"
	colleague := b.t.desk(b.office, deputy).get(confirmations)
	for _, request := range colleague.page.Main().Forms() { // an earlier step may have left one
		colleague.send(request, nil).ok()
	}
	proceed()
	return b.ok()
}

func (b *browser) waitsForSecond() bool {
	return len(b.page.Root().Addresses("input", "name", "behalf-step")) > 0
}

func (x told) daysAgo() int { return int(time.Since(x.at) / (24 * time.Hour)) }

// waitsForColleague tells whether a step is refused until a second officer confirms it.
func (b *browser) waitsForColleague() bool {
	return strings.Contains(b.body, "cần cán bộ thứ hai") || strings.Contains(b.body, `"second_officer"`)
}

// confirmAll has the deputy, or else the head, confirm the steps that wait. It is false if neither has one.
func (t *turn) confirmAll(code directory.OfficeCode) (confirmed bool) {
	for _, p := range []post{deputy, head} {
		colleague := t.desk(code, p).get("/desk/confirmations")
		for _, f := range colleague.page.Main().Forms() {
			if f.Values.Has("request") {
				confirmed = !colleague.send(f, nil).refused() || confirmed
			}
		}
		if confirmed {
			break
		}
	}
	return confirmed
}
