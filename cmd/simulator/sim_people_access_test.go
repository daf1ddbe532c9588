package simulator_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// A toldAccess is a key, a webhook, a mandate or an account. Once it is ended it stays ended, whatever is lost.
type toldAccess struct {
	told
	what    string
	works   func(*turn) bool // it passes where that cannot be found out
	end     func(*turn)
	lapsed  func() bool // it may have stopped by itself
	asked   bool        // to end it; without an answer that may have happened or not
	endedAt time.Time
}

// accessDays is for how long keys and mandates are given at least.
const accessDays = 364

func (t *turn) giveAccess(a *toldAccess) {
	t.say("%s at %s", a.what, a.office)
	if !a.works(t) {
		t.fail("%s does not work", a.what)
	}
	t.lives.access = append(t.lives.access, a)
}

func (t *turn) endSomeAccess() {
	t.endAccess(pick(t, t.lives.access, func(a *toldAccess) bool { return a.endedAt.IsZero() }))
}

func (t *turn) endAccess(a *toldAccess) {
	t.say("ends %s at %s", a.what, a.office)
	a.asked = true
	a.end(t)
	a.endedAt = time.Now()
}

func (t *turn) checkAccess() {
	for _, a := range t.lives.access {
		t.try(func() {
			switch {
			case !a.endedAt.IsZero() && a.works(t):
				t.fail("%s at %s works, and was ended at %v", a.what, a.office, a.endedAt)
			case t.mended && !a.asked && !a.lapsed() && !a.works(t):
				t.fail("%s at %s does not work, and nobody has ended it", a.what, a.office)
			}
		})
	}
}

// trainee is the one member of staff whom no other move needs.
const trainee post = "trainee"

func (t *turn) hireTrainee(code directory.OfficeCode) {
	account := t.register(trainee.at(code))
	a := &toldAccess{
		told: t.toldAt(code), what: "the trainee's account",
		works: func(t *turn) bool {
			return t.opens(code, func() *browser { return t.desk(code, trainee).get("/desk/list") })
		},
		end: func(t *turn) {
			b := t.desk(code, head).get("/desk/staff/" + string(account.ID) + "/disable")
			b.fill("/disable", "reason", "Hết thời gian tập sự").ok()
		},
		lapsed: func() bool { return t.isClosed(code) },
	}
	a.dice = uint32(len(t.lives.access))
	t.giveAccess(a)
}

// opens tells whether somebody can sign in at a running office, and is shown a page.
func (t *turn) opens(code directory.OfficeCode, page func() *browser) bool {
	if !t.isOn(code) {
		t.pass("%s is off", code)
	}
	return t.try(func() { page().ok() })
}

func (t *turn) closeAccount() {
	const page = "/account/close"
	who, office := t.somebodyToSpare(), t.someCommune()
	a := &toldAccess{
		told: t.toldAt(office), what: "the account of " + who.Name,
		works: func(t *turn) bool {
			portals := []directory.OfficeCode{office}
			if t.mended {
				portals = t.running()
			}
			return slices.ContainsFunc(portals, func(code directory.OfficeCode) bool {
				return t.opens(code, func() *browser { return t.portal(code, who).get("/dossiers") })
			})
		},
		end: func(t *turn) {
			t.signInByPassword(office, who).get(page).fill(page, "password", password).ok()
		},
	}
	t.portal(office, who) // it passes where the office is offline and does not know her
	t.giveAccess(a)
	who.closed = true
	t.endAccess(a)
}

func (t *turn) giveMandate() {
	giver, office := t.somebody(), t.someCommune()
	agent := pick(t, t.persons, func(p *person) bool { return p != giver && !p.dead && !p.closed })
	b := t.portal(office, giver).get("/mandates/give")
	b.fill("/give", "name", agent.Name, "identity", agent.Identity, "matter", "*", "power", "send").ok()
	code := b.find(agent.Name + ` [^:]*` + giver.Name + ` [^:]*(UQ(?:-\w{4}){3})`)
	t.portal(office, agent).get("/mandates/take").fill("/take", "code", code).ok()
	given := t.toldAt(office)
	t.giveAccess(&toldAccess{
		told: given, what: "the mandate " + code,
		works: func(t *turn) bool {
			b := t.portal(office, agent).get("/mandates").ok()
			if b.says("Chưa kết nối được") {
				t.pass("the page says that it may be outdated")
			}
			return b.says("Đang có hiệu lực " + code)
		},
		end: func(t *turn) {
			t.portal(t.someCommune(), oneOf(t, giver, agent)).get("/mandates/" + code + "/end").fill("/end").ok()
		},
		lapsed: func() bool { return giver.closed || agent.closed || given.daysAgo() > accessDays },
	})
}

// connectProgram gives a program a key. The program sets a webhook, and uploads a file.
func (t *turn) connectProgram() {
	office := t.someCommune()
	b := t.desk(office, head).get("/desk/keys/make").fill("/make", "name", fmt.Sprint("Phần mềm ", t.dice),
		"purpose", "Lập sổ", "personal", "all", "roles", "desk", "fields", "true",
		"until", i18n.VI.Day(today().AddDays(accessDays+1))).ok()
	secret, id := b.find(`(motcua_\w+_\w{48})`), b.find(`motcua_(\w+)_\w{48}`)
	call := func(t *turn, method, path string, body []byte) *browser {
		return t.guest(office).request(method, "/api/v1"+path, body, "Authorization", "Bearer "+secret,
			"Content-Type", "application/json", "Idempotency-Key", fmt.Sprintf("call-%016d", t.Uint32()))
	}
	const webhook, receiver = "/events/webhook", "https://program.invalid"
	key := &toldAccess{
		told: t.toldAt(office), what: "the key " + id,
		works: func(t *turn) bool { return !call(t, http.MethodGet, "/dossiers", nil).refused() },
		end:   func(t *turn) { t.desk(office, head).get("/desk/keys/" + id + "/revoke").fill("/revoke").ok() },
	}
	key.lapsed = func() bool { return t.mayBeLost(key.told) || key.daysAgo() > accessDays || t.isClosed(office) }
	t.giveAccess(key)
	call(t, http.MethodPut, webhook, fmt.Appendf(nil, `{"after": "now", "url": %q}`, receiver)).ok()
	hook := &toldAccess{
		told: t.toldAt(office), what: "the webhook of " + id,
		works: func(t *turn) bool { return strings.Contains(call(t, http.MethodGet, webhook, nil).body, receiver) },
		end:   func(t *turn) { call(t, http.MethodDelete, webhook, nil).ok() },
	}
	hook.dice++
	hook.lapsed = func() bool { return key.asked || key.lapsed() || t.mayBeLost(hook.told) }
	t.giveAccess(hook)
	call(t, http.MethodPost, "/files", t.uniquePDF("").Content).ok()
}

// webhookReceiver takes the place of the network for all webhooks.
type webhookReceiver struct{}

func (webhookReceiver) RoundTrip(r *http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: http.StatusNoContent, Body: http.NoBody, Request: r}, r.Body.Close()
}
