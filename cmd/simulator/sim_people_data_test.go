package simulator_test

import (
	"archive/zip"
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"motcua/directory"
)

const ownDataPage, deskDataPage = "/account/data", "/desk/personal"

func (t *turn) askForDataOnline() {
	who := t.somebody()
	t.signInByPassword(t.someCommune(), who).get(ownDataPage).checkData(who)
}

// signInByPassword is slow, but an account's history and its changes need it.
func (t *turn) signInByPassword(code directory.OfficeCode, who *person) *browser {
	return t.guest(code).get("/sign-in").fill("/sign-in", "login", who.Login, "password", password).ok()
}

func (t *turn) askForDataAtDesk() {
	who := t.somebody()
	t.showCard(who).checkData(who)
}

// showCard has a clerk open the data of somebody who stands at her desk.
func (t *turn) showCard(who *person) *browser {
	b := t.desk(t.someCommune(), clerk).get(deskDataPage)
	return b.fill(deskDataPage, "identity", who.Identity, "name", who.Name, "seen", "true").seconded()
}

// checkSomebodysData asks for one person, in both ways: a download is costly.
func (t *turn) checkSomebodysData() {
	who := t.somebody()
	if i := slices.IndexFunc(t.dossiers, (*toldDossier).isFollowedOnline); i >= 0 {
		who = t.dossiers[i].applicant
	}
	t.portal(t.someCommune(), who).get(ownDataPage).checkData(who)
	t.showCard(who).checkData(who)
}

// personalData is the file data.json of a download.
type personalData struct {
	text string

	NotAnswered []dataGap `json:"not_answered"`
	NoDirectory bool      `json:"directory_not_answered"`
	InPart      []string  `json:"answered_in_part"`
	ByNumber    bool      `json:"sought_by_number"`
	Account     *struct{}
}

// A dataGap is an office that has not answered.
type dataGap struct {
	Why      string
	Dossiers []string
}

// lostBeforeClosing tells whether a gap names only dossiers that a closed office did not have to hand over any more.
func (t *turn) lostBeforeClosing(g dataGap) bool {
	for _, code := range g.Dossiers {
		gone := func(d *toldDossier) bool { return (d.code == code || d.alias == code) && t.mayBeGone(d) }
		if !slices.ContainsFunc(t.dossiers, gone) {
			return false
		}
	}
	return g.Why == "closed" && len(g.Dossiers) > 0
}

func (p personalData) allAnswered() bool {
	return len(p.NotAnswered)+len(p.InPart) == 0 && !p.NoDirectory
}

func (p personalData) has(words string) bool { return words != "" && strings.Contains(p.text, words) }

func (b *browser) downloadData() (data personalData) {
	b.ok().fill(b.url.Path).ok()
	files, err := zip.NewReader(strings.NewReader(b.body), int64(len(b.body)))
	b.t.fatal(err)
	content, err := fs.ReadFile(files, "data.json")
	b.t.fatal(err)
	b.t.fatal(json.Unmarshal(content, &data))
	data.text = strings.Join(strings.Fields(string(content)), " ")
	return data
}

// checkData wants nothing of others in a download, and all of the person's own unless it says that it is incomplete.
func (b *browser) checkData(who *person) {
	t, data := b.t, b.downloadData()
	data.NotAnswered = slices.DeleteFunc(data.NotAnswered, t.lostBeforeClosing)
	t.say("%s at %s, complete: %v", who.Name, b.office, data.allAnswered())
	if t.mended && !data.allAnswered() {
		t.fail("the data of %s are incomplete: %.500s", who.Name, data.text)
	}
	for _, d := range t.dossiers {
		listed := data.has(d.code) || data.has(d.alias)
		sought := data.ByNumber || d.hasAccount && data.Account != nil
		switch {
		case d.applicant != who && listed && d.isCasework():
			t.fail("%s gets %s of %s", who.Name, d.name(), d.applicant.Name)
		case d.applicant == who && !listed && sought && data.allAnswered() && d.isCasework() && !t.mayBeGone(d):
			t.fail("the data of %s lack %s: %.3000s", who.Name, d.name(), data.text)
		}
	}
	online := strings.HasSuffix(b.url.Path, ownDataPage) // a clerk may not read complaints
	for _, c := range t.lives.complaints {
		switch listed := data.has(c.words); {
		case listed && (c.sender != who || !online):
			t.fail("the data of %s give away %s", who.Name, c.code)
		case !listed && c.sender == who && online && data.allAnswered() && !t.complaintMayBeGone(c):
			t.fail("the data of %s lack %s", who.Name, c.code)
		}
	}
}

// openAccount registers a newcomer, also offline.
func (t *turn) openAccount(office directory.OfficeCode) {
	digits := fmt.Sprintf("%06d", t.dice%1e6)
	b := t.guest(office).get("/register")
	b.fill("/register", "name", "Lê Thị Yến", "identity", "056191"+digits, "phone", "0906"+digits,
		"login", "yen"+digits, "password", password).ok()
	b.get("/account").shows("yen" + digits)
}

// proveIdentity shows the card at a desk, which adds the dossiers of all counters to the account.
func (t *turn) proveIdentity(who *person, office directory.OfficeCode) {
	t.portal(office, who).get("/account").ok()
	b := t.desk(office, clerk).get("/desk/counter/account")
	b.fill(b.url.Path, "identity", who.Identity, "account", who.Login, "seen", "true").seconded()
	t.say("%s at %s", who.Name, office)
}

// serveAccountsOffline has people register, and show their cards, at an office that is cut off.
func (t *turn) serveAccountsOffline(office directory.OfficeCode) {
	t.try(func() { t.openAccount(office) })
	for _, who := range t.persons {
		if !who.dead && !who.closed && t.try(func() { t.proveIdentity(who, office) }) {
			return
		}
	}
}

// moveDraft begins an application at one portal, and continues it at another.
func (t *turn) moveDraft() {
	who, first := t.somebody(), t.someCommune()
	b := t.portal(first, who).get("/procedures/1.001193/start?a-abandoned=no")
	b.fill("/start", "office", string(first)).ok().draftPath()
	t.runJobs()
	others := slices.DeleteFunc(t.openOffices(), func(code directory.OfficeCode) bool { return code == first })
	b = t.portal(oneOf(t, others...), who).get("/dossiers").fill("/bring").ok()
	t.say("%s from %s to %s", b.draftPath(), first, b.office)
}
