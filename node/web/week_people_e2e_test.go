//go:build e2e

package web

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/signing/signer"
	"motcua/node/testkit/chromium"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
)

// The logins of the week. The commune's people have one role each.
const (
	weekDesk       = "quay"
	weekSpecialist = "chuyenvien"
	weekChairman   = "chutich"
	weekDistrict   = "huyen"
	weekIsland     = "dao"
)

// weekPeople are the staff of three offices, who take turns at one Chromium.
type weekPeople struct {
	*province
	chromium *keyboard
	seated   string              // who is signed in at it
	forms    map[string]*browser // today's sessions without Chromium, by login
	midnight time.Time           // with which the day began
}

func newWeekPeople(t *testing.T) *weekPeople {
	p := newProvince(t)
	p.later(4 * 24 * time.Hour) // a Sunday
	hire := func(login, name string, role directory.Role, steps ...string) {
		p.staff(login, commune)
		a := p.Accounts[login]
		a.Name, a.Grants = name, []directory.Grant{{Office: commune, Role: role, Steps: steps}}
		p.putAccount(a)
	}
	hire(weekDesk, "Cán bộ một cửa", directory.DeskOfficer, "accept", "return")
	hire(weekSpecialist, "Chuyên viên phường", directory.Specialist)
	hire(weekChairman, "Chủ tịch phường", directory.Signatory)
	p.staff(weekDistrict, district)
	p.staff(weekIsland, island)
	ca, n := p.signing(t), p.nodes[commune]
	own := ca.Issue("Chủ tịch phường", trustmock.ECDSA()).Slot("id-" + weekChairman)
	own.Title = "TM. ỦY BAN NHÂN DÂN\nCHỦ TỊCH"
	n.Signing.Connect(ca.Program(own, ca.Issue("UBND phường", trustmock.RSA()).Slot(signer.Office)))
	officetest.Trust(t, &n.Signing, ca)
	n.makeReceipts()
	return &weekPeople{province: p, chromium: n.inChromium(t), midnight: n.Today().Time()}
}

// nextMorning begins a day. Yesterday's sessions have ended.
func (w *weekPeople) nextMorning() {
	w.midnight, w.seated, w.forms = w.midnight.AddDate(0, 0, 1), "", map[string]*browser{}
	w.until(8)
}

// until lets the day go on to an hour. The nodes do what they do by themselves.
func (w *weekPeople) until(hour time.Duration) {
	w.carry()
	w.sweepAfter(w.t, w.midnight.Add(hour*time.Hour).Sub(w.clock()))
}

func (w *weekPeople) nodeOf(login string) *node { return w.nodes[w.Accounts[login].Grants[0].Office] }

// atPortal gives Chromium to somebody without an account.
func (w *weekPeople) atPortal(n *node) *keyboard {
	w.chromium.ClearCookies()
	w.chromium.base, w.seated = n.url, ""
	return w.chromium
}

// as gives Chromium to a member of staff, and opens a page.
func (w *weekPeople) as(login, path string) *keyboard {
	w.t.Helper()
	if w.seated == login {
		return w.chromium.open(path)
	}
	k := w.atPortal(w.nodeOf(login)).open(path).submits("login", login, "password", password)
	w.seated = login
	return k
}

// byForms is a member of staff who sends the pages' forms without Chromium.
func (w *weekPeople) byForms(login string) *browser {
	if w.forms[login] == nil {
		w.forms[login] = w.nodeOf(login).officer(w.t, login)
	}
	return w.forms[login]
}

// focus goes to the first match of a selector that can be seen.
func (k *keyboard) focus(selector string) *keyboard {
	k.t.Helper()
	const first = `[...document.querySelectorAll(%q)].find(e => (e.focus(), document.activeElement == e))`
	k.Focus(chromium.Element{Name: selector, Find: fmt.Sprintf(first, selector)})
	return k
}

func (k *keyboard) path() string { return k.eval("location.pathname") }

// activates presses a link or a button.
func (k *keyboard) activates(selector string) *keyboard {
	k.t.Helper()
	return k.focus(selector).asks("\n")
}

// follows follows a link by a part of its address.
func (k *keyboard) follows(part string) *keyboard {
	k.t.Helper()
	return k.activates(fmt.Sprintf("a[href*=%q]", part))
}

// mainAct follows an act of a dossier, and fails unless its button is the one that stands out.
func (k *keyboard) mainAct(name string) *keyboard {
	k.t.Helper()
	return k.activates(fmt.Sprintf(".case-main[href$=%q]", name))
}

// menuAct opens the menu of a dossier's acts, and follows one.
func (k *keyboard) menuAct(name string) *keyboard {
	k.t.Helper()
	return k.focus("#acts > summary").press("\n").activates(fmt.Sprintf("#acts a[href$=%q]", name))
}

// act follows an act of a dossier, wherever it stands.
func (k *keyboard) act(name string) *keyboard {
	k.t.Helper()
	if k.eval(fmt.Sprintf(`!!document.querySelector('.case-main[href$=%q]')`, name)) == "true" {
		return k.mainAct(name)
	}
	return k.menuAct(name)
}

// fills takes pairs of a control's name and a value. That of a file is its path.
func (k *keyboard) fills(typed ...string) *keyboard {
	k.t.Helper()
	for pair := range slices.Chunk(typed, 2) {
		control := fmt.Sprintf("main [name=%q]", pair[0])
		switch k.focus(control).eval("document.activeElement.type") {
		case "radio":
			k.focus(fmt.Sprintf("%s[value=%q]", control, pair[1])).press(" ")
		case "select-one":
			k.eval(fmt.Sprintf("document.activeElement.value = %q", pair[1]))
		case "file":
			k.Upload(chromium.CSS(control), pair[1])
		default:
			k.eval("document.activeElement.select()")
			k.press(pair[1])
		}
	}
	return k
}

// submits fills the page's form and presses its main button.
func (k *keyboard) submits(typed ...string) *keyboard {
	k.t.Helper()
	return k.fills(typed...).activates("main form[method=post] button:not(.second)")
}
