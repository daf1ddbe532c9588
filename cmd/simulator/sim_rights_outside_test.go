package simulator_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"motcua/directory"
)

// tryOthersDossier has a guest track a dossier with a wrong digit, and another citizen open and withdraw it.
func (t *turn) tryOthersDossier() {
	online := slices.ContainsFunc(t.dossiers, (*toldDossier).isFollowedOnline) && !t.oneIn(3)
	d := pick(t, t.dossiers, func(d *toldDossier) bool { return d.isFollowedOnline() == online })
	v := t.lookUp(d)
	portal := oneOf(t, v.at, t.someCommune())
	if !t.isOnline(portal) || !t.isOnline(v.at) {
		t.pass("the portal could not ask")
	}
	t.say("%s at %s", d.name(), portal)

	digits := []byte(d.applicant.Identity[8:])
	i := t.IntN(len(digits))
	digits[i] = '0' + (digits[i]-'0'+5)%10
	b := t.guest(portal).get("/track").fill("/track", "code", d.name(), "last", string(digits))
	if b.says("đường truyền gián đoạn") { // a connection may just have been repaired
		time.Sleep(time.Minute)
		b.fill("/track")
	}
	if !b.says("Không có hồ sơ nào khớp") && !strings.HasSuffix(d.applicant.Phone, string(digits)) {
		t.fail("%s is tracked with the wrong digits %s: %v", d.name(), digits, b)
	}

	page := "/dossiers/" + d.name()
	pages := []string{page, page + "/messages", page + "/evidence", page + "/print"}
	neighbour := t.portal(portal, t.neighbour())
	if online {
		owner := t.portal(portal, d.applicant).get(page)
		pages = append(pages, owner.links("/files/")...)
		t.try(func() {
			neighbour.sendAsOwn(owner.link("/withdraw").form("/withdraw"), "reason", t.uniqueNote()).hides(d)
			t.checkNothingDone(v, "stop")
		})
	}
	for _, page := range pages {
		neighbour.get(page).hides(d)
	}
}

// neighbour is a citizen without dossiers or mandates. The account is registered when it is first needed.
func (t *turn) neighbour() *person {
	a := directory.Account{
		ID: "neighbour", Login: "hangxom", Kind: directory.Citizen, Name: "Lê Văn Bên", Identity: "056085007777",
	}
	if !slices.Contains(t.rights.hired, a.ID) {
		t.register(a)
		t.rights.hired = append(t.rights.hired, a.ID)
	}
	return &person{Account: a}
}

func (b *browser) hides(d *toldDossier) {
	b.t.reach.noteAnswer("rights", true)
	hidden := b.status == http.StatusNotFound || b.status == http.StatusForbidden
	if !hidden || b.says(d.applicant.Name) {
		b.t.fail("another citizen asks for %s, and gets: %v", d.name(), b)
	}
}

// A narrowKey is an API key with less than all permissions. See integration/api.md in the manual.
type narrowKey struct {
	t              *turn
	office         directory.OfficeCode
	secret         string
	role, personal string
}

// call posts a body, or gets where that is nil.
func (k narrowKey) call(path string, body map[string]any) *browser {
	method, sent := http.MethodGet, []byte(nil)
	if body != nil {
		method = http.MethodPost
		sent, _ = json.Marshal(body) // of texts and numbers
	}
	return k.t.guest(k.office).request(method, "/api/v1"+path, sent, "Content-Type", "application/json",
		"Authorization", "Bearer "+k.secret, "Idempotency-Key", fmt.Sprintf("call-%016d", k.t.Uint32()))
}

// isRefused fails the story unless a call is refused with one of some codes or rules.
func (k narrowKey) isRefused(path string, body map[string]any, reasons ...string) {
	var problem struct{ Code, Rule string }
	b := k.call(path, body)
	_ = json.Unmarshal([]byte(b.body), &problem) // any other answer has no reason

	k.t.reach.noteAnswer("rights", true)
	if !slices.Contains(reasons, problem.Code) && !slices.Contains(reasons, problem.Rule) {
		k.t.fail("a key (%s, %s) calls %s: %d %.300s, want %v", k.role, k.personal, path, b.status, b.body, reasons)
	}
}

// tryNarrowKey makes a key, uses it beyond its permissions, and revokes it.
func (t *turn) tryNarrowKey() {
	d := pick(t, t.dossiers, (*toldDossier).isOpenCase)
	v := t.lookUp(d)
	path := "/dossiers/" + v.ID
	k := narrowKey{t: t, office: v.at}
	k.role = oneOf(t, "read", "desk", "specialist")
	k.personal = oneOf(t, "none", "name", "all")
	fields := oneOf(t, "fields", "fields", "field-"+civilStatus)
	t.say("%s with %s, %s, %s", d.name(), k.role, k.personal, fields)

	b := t.desk(v.at, head).get("/desk/keys/make").fill("/make",
		"name", t.uniqueNote(), "purpose", "Lập sổ", "roles", k.role, "personal", k.personal, fields, "true").ok()
	k.secret = b.find(`(motcua_\w+_\w{48})`)

	if fields == "fields" || t.isCivilStatus(d) {
		k.checkPersonalData(d, v)
		k.tryActions(t.openCase(d, v, head))
	} else {
		k.isRefused(path, nil, "other_field")
		if strings.Contains(k.call("/dossiers?q="+v.Code, nil).body, v.ID) {
			t.fail("a key of another field finds %s", v.Code)
		}
	}

	b.get("/desk/keys/" + b.find(`motcua_(\w+)_\w{48}`) + "/revoke").fill("/revoke").ok()
	k.isRefused(path, nil, "key_revoked")
}

func (k narrowKey) checkPersonalData(d *toldDossier, v chainView) {
	path := "/dossiers/" + v.ID
	body := k.call(path, nil).shows().body
	hasName, hasNumber := strings.Contains(body, d.applicant.Name), strings.Contains(body, d.applicant.Identity)
	if hasName != (k.personal != "none") || hasNumber != (k.personal == "all") {
		k.t.fail("a key with the personal data %q reads: %s", k.personal, body)
	}

	if k.personal != "all" {
		k.isRefused(path+"/evidence", nil, "personal_data")
		for _, id := range v.validResults() {
			k.isRefused(path+"/files/"+id, nil, "personal_data")
		}
	}
}

// tryActions posts what the head is offered, and the key's role does not allow.
func (k narrowKey) tryActions(c *casePage) {
	const reason = "Theo đề nghị"
	v := c.chain
	bodies := map[string]map[string]any{
		"accept": {},
		"refuse": {"reason": reason},
		"step":   {"step": v.Step},
		"decide": {"step": v.Step, "outcome": "rejected", "reason": reason},
		"extend": {"due": c.laterDueDay(), "reason": reason},
		"stop":   {"cause": "withdrawn"},
		"return": {"method": "desk", "reason": reason},
	}

	for _, action := range c.offered() {
		isDesksCheck := action == "step" && k.role == "desk" // a key's role is not limited to steps
		if bodies[action] == nil || isDesksCheck || slices.Contains(whoMayDo[action], job(k.role)) {
			continue
		}
		k.isRefused("/dossiers/"+v.ID+"/"+action, bodies[action], "role", "denied")
		k.t.checkNothingDone(v, action)
	}
}
