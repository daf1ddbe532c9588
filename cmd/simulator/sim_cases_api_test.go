package simulator_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
)

// callAPI is a program at an office: it posts a body, or gets where that is nil. The head makes it a key when it needs
// one. All posts of a step have one identity, so a second is a repeat.
func (t *turn) callAPI(code directory.OfficeCode, path string, body any) *browser {
	method, sent := http.MethodGet, []byte(nil)
	if body != nil {
		method = http.MethodPost
		sent, _ = json.Marshal(body) // of texts
	}
	call := func() *browser {
		return t.guest(code).request(method, "/api/v1"+path, sent, "Content-Type", "application/json",
			"Authorization", "Bearer "+t.cases.apiKeys[code], "Idempotency-Key", fmt.Sprintf("step-%016d", t.dice))
	}
	if b := call(); b.status != http.StatusUnauthorized {
		return b
	}
	t.makeAPIKey(code)
	return call()
}

func (t *turn) makeAPIKey(code directory.OfficeCode) {
	b := t.desk(code, head).get("/desk/keys/make").fill("/make", "name", "Sổ hồ sơ", "purpose", "Lập sổ",
		"personal", "all", "roles", "desk", "fields", "true", "until", i18n.VI.Day(today().AddDays(700)))
	if t.cases.apiKeys == nil {
		t.cases.apiKeys = map[directory.OfficeCode]string{}
	}
	t.cases.apiKeys[code] = b.ok().find(`(motcua_\w+_\w{48})`)
}

// decode reads an answer of the API, and passes if it is a refusal.
func (b *browser) decode(into any) {
	if b.refused() {
		b.t.pass("%s %s: %s", b.office, b.url.Path, b.body)
	}
	b.t.fatal(json.Unmarshal([]byte(b.body), into))
}

// A chainView is a dossier, or the part that an office was asked for, as the API shows it.
type chainView struct {
	at       directory.OfficeCode
	timeline []stampedLine
	warningsView

	ID, Root, Code, Step, Outcome string
	Phase, Post                   string
	HolderName                    string `json:"holder_name"`
	Version                       uint32 `json:"procedure_version"`
	Terms                         json.RawMessage
	Office, Holder                directory.OfficeCode
	Status                        dossier.Status
	Accepted, Due                 time.Time
	Bill                          billView
	Delivery                      struct{ Desk string }
	History                       []historyLine
	Results                       []struct {
		ID, Paper string
		Amended   *struct{}
	}
	Steps []struct {
		ID, Kind string
		Office   directory.OfficeCode
	}
}

type historyLine struct{ Event, Note string }

func (v chainView) page() string { return "/desk/dossiers/" + v.ID }

func (v chainView) count(events ...string) (n int) {
	for _, line := range v.History {
		if slices.Contains(events, line.Event) {
			n++
		}
	}
	return n
}

func (v chainView) validResults() (ids []string) {
	for _, r := range v.Results {
		if r.Amended == nil {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// chainAt reads a chain by its id or code.
func (t *turn) chainAt(code directory.OfficeCode, id string) (v chainView, found bool) {
	b := t.callAPI(code, "/dossiers/"+id, nil)
	if b.status == http.StatusNotFound || b.status == http.StatusGone {
		return v, false
	}

	var answer struct {
		chainView
		History []struct {
			stampedLine
			Note string
		}
	}
	b.decode(&answer)

	v = answer.chainView
	v.at = code
	for _, line := range answer.History {
		v.History = append(v.History, historyLine{line.Event, line.Note})
		v.timeline = append(v.timeline, line.stampedLine)
	}
	return v, true
}

// lookUp reads a dossier at its keeper, who must have it, and notes whether it has ended.
func (t *turn) lookUp(d *toldDossier) chainView {
	keeper, readable := t.booksOf(d.keeper)
	if !readable {
		t.pass("%s cannot be read", keeper)
	}
	v, found := t.chainAt(keeper, cmp.Or(d.chain, d.name()))
	onItsWay := (d.chain == "" || t.isRegaining(keeper)) && !t.mended
	switch {
	case !found && (onItsWay || t.mayBeGone(d)):
		t.pass("%s is not at %s", d.name(), keeper)
	case !found:
		t.fail("%s has lost %s", keeper, d.name())
	case !v.Status.Ended():
		d.ended = time.Time{}
	case d.ended.IsZero():
		d.ended = time.Now()
	}
	d.chain = v.ID
	d.seen = v
	return v
}

// chainsOf are the parts of a dossier that other offices were asked for, and at last its root.
func (t *turn) chainsOf(root chainView) (parts []chainView) {
	if root.count("requested", "consulted") == 0 {
		return []chainView{root}
	}
	time.Sleep(time.Second) // for a request to arrive
	for _, code := range t.running() {
		if t.successors[code] != "" {
			continue
		}
		t.try(func() {
			var found struct{ Items []chainView }
			t.callAPI(code, "/dossiers?q="+root.Code, nil).decode(&found)
			for _, v := range found.Items {
				if v.Root == root.ID {
					v.at = code
					parts = append(parts, v)
				}
			}
		})
	}
	return append(parts, root)
}
