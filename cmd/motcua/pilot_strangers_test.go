//go:build e2e && linux

package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"motcua/node/dossier/action"
	"motcua/node/testkit/officetest"
	"motcua/node/web"
	"motcua/node/web/site"
)

// What only the owner of the dossier may read. A route that gives one of these has given too much.
const (
	privateAnswer = "Lê Văn Riêng Tư"
	privateResult = "quyet-dinh-rieng.pdf"
	privateSigned = "/ByteRange" // the result is the only signed file
	ownersPhone   = "0905111222"
)

var secretPattern = regexp.MustCompile(`\b[0-9A-Z]{5}-[0-9A-Z]{5}\b`)

// A knownDossier is what staff and neighbours know of somebody's dossier, or can find out.
type knownDossier struct {
	code, submission string
	chain, result    string // ids
	lostSecret       string
}

// TestWhatOthersKnowOpensNothing sends three people who know all but the secret against every route.
func TestWhatOthersKnowOpensNothing(t *testing.T) {
	t.Parallel()
	p := startPilot(t, nhaTrang, dienKhanh)
	clerk := p.officerWithoutBrowser(nhaTrang, "desk,specialist,signatory", "thu")
	d, finder, secret := p.grantsAfterALostSlip(clerk)
	own := p.program(nhaTrang)
	before := own.history(d)

	guest := p.fromAnywhere(nhaTrang).get("/guest").fill("/guest", ownersDetails...)
	account := p.fromAnywhere(dienKhanh).get("/register")
	account.fill("/register", append(ownersDetails, "login", "hong", "password", pilotPassword)...)
	otherClerk := p.officerWithoutBrowser(dienKhanh, "desk,specialist", "nam").roams()
	p.officerWithoutBrowser(dienKhanh, "signatory", "minh") // who confirms nothing

	routes := everyRoute(t)
	for who, b := range map[string]*formFiller{
		"a stranger as a guest":      guest,
		"a stranger with an account": account,
		"the finder of the slip":     finder,
		"a clerk of another ward":    otherClerk,
	} {
		for _, leak := range b.sweeps(routes, d) {
			t.Errorf("%s gets %s", who, leak)
		}
	}

	othersKey := p.program(dienKhanh)
	for _, office := range []string{nhaTrang, dienKhanh} {
		othersKey.portal = p.portalOf(office)
		for _, leak := range othersKey.sweeps(d) {
			t.Errorf("another ward's program gets %s", leak)
		}
	}

	if after := own.history(d); after != before {
		t.Errorf("the dossier has changed from\n%s\nto\n%s", before, after)
	}
	if opinions := clerk.get("/desk/opinions").page.Text(); strings.Contains(opinions, intrusion) {
		t.Errorf("somebody has rated it: %s", opinions)
	}

	// The owner, on a second phone, at another office's portal.
	owner := p.fromAnywhere(dienKhanh).get("/track").fill("/track", "code", d.code, "last", secret)
	if page := owner.page.Text(); !strings.Contains(page, grantedSays) || !strings.Contains(page, privateResult) {
		owner.fail("does not show the outcome")
	}

	// The sweeps can find something.
	if len(owner.sweeps(slices.DeleteFunc(routes, isPost), d)) == 0 || len(own.sweeps(d)) == 0 {
		t.Error("the owner, or her office's program, gets nothing either")
	}
}

var ownersDetails = []string{"name", everyApplicant.Name, "identity", everyApplicant.Number, "phone", ownersPhone}

func isPost(route string) bool { return strings.HasPrefix(route, http.MethodPost) }

// grantsAfterALostSlip takes a guest's dossier to its result. On the way somebody finds her receipt and opens it, and
// she gets another slip against her card.
func (p *plainPilot) grantsAfterALostSlip(clerk *formFiller) (d knownDossier, finder *formFiller, secret string) {
	const funeralGrant = "1.001731"
	owner := p.fromAnywhere(nhaTrang).get("/guest").fill("/guest", ownersDetails...)
	owner.get("/procedures/"+funeralGrant+"/start").fill("/start", "office", nhaTrang)
	draft := firstMatch(p.t, `/drafts/\w+`, owner.path)
	owner.get(draft+"/form").fill("/form", "deceased.name", privateAnswer)
	owner.get(draft + "/papers").fill("/papers").get(draft + "/check").fill("/submit")
	d.submission, d.lostSecret = path.Base(owner.path), secretPattern.FindString(owner.page.Text())

	clerk.awaitWords("/desk/submissions/"+d.submission, privateAnswer).fill("/accept")
	d.chain = firstMatch(p.t, `/dossiers/(\w+)`, clerk.path)
	d.code = firstMatch(p.t, nhaTrang+`-\d{6}-\d+`, clerk.page.Text())
	finder = p.fromAnywhere(nhaTrang).get("/track").fill("/track", "code", d.code, "last", d.lostSecret)
	finder.awaitWords("/dossiers/"+d.code, privateAnswer)

	at := "/desk/dossiers/" + d.chain
	clerk.get(at+"/new_slip").fill("/new_slip", "reason", "Mất biên nhận", "card", "true")
	secret = secretPattern.FindString(clerk.get("/desk/slips/" + d.code).page.Text())

	signed := writeSignedPDF(p.t, "UBND phường Nha Trang")
	result, err := os.ReadFile(signed)
	noError(p.t, err)
	p.output("node", "signing", "--data", p.nodeData(nhaTrang), "--roots", rootsOf(signed))

	clerk.get(at + "/step").fill("/step")
	decision := clerk.get(at + "/decide").form("/decide")
	decision.Fill("outcome", "approved")
	clerk.send(decision, privateResult, string(result))
	d.result = p.program(nhaTrang).resultOf(d)
	return d, finder, secret
}

// fromAnywhere is a browser whose every request comes from another loopback address. So no limit of tries answers in
// the place of a route.
func (p *plainPilot) fromAnywhere(office string) *formFiller { return p.fillerAt(office).roams() }

var addressesUsed atomic.Uint32

func (b *formFiller) roams() *formFiller {
	transport := b.client.Transport.(*http.Transport)
	transport.CloseIdleConnections()
	transport.DisableKeepAlives = true
	transport.DialContext = func(ctx context.Context, network, address string) (net.Conn, error) {
		n := addressesUsed.Add(1)
		from := net.IPv4(127, byte(2+n/250/256), byte(n/250), byte(1+n%250))
		return (&net.Dialer{LocalAddr: &net.TCPAddr{IP: from}}).DialContext(ctx, network, address)
	}
	return b
}

// everyRoute lists the pages of a node, those last that end a visit.
func everyRoute(t *testing.T) []string {
	p := officetest.NewProvince(t)
	h, err := site.NewHost(p.Offices[officetest.Commune].Office, site.Node{})
	noError(t, err)
	noError(t, web.MountFeatures(h))

	var first, last []string
	endsVisit := regexp.MustCompile(`^POST .*/(sign-out|sign-ins|kiosk|close|password|guest|register|sign-in)$`)
	for _, route := range h.Routes() {
		if endsVisit.MatchString(route) {
			last = append(last, route)
		} else {
			first = append(first, route)
		}
	}
	return append(first, last...)
}

// intrusion is what the others write wherever a form takes words.
const intrusion = "Lời của người lạ"

// tries are the ways in which one can fill any form with what one knows.
func (d knownDossier) tries() (all []url.Values) {
	for _, proof := range []string{ownersPhone[6:], ownersPhone, everyApplicant.Number, d.lostSecret} {
		v := url.Values{}
		for _, pair := range [][2]string{
			{"code", d.code}, {"dossier", d.chain}, {"q", d.code}, {"find", d.code},
			{"last", proof}, {"phone", proof}, {"number", proof}, {"digits", proof},
			{"name", everyApplicant.Name}, {"identity", everyApplicant.Number}, {"collector", everyApplicant.Number},
			{"method", "post"}, {"address", intrusion}, {"grade", "3"}, {"words", intrusion}, {"text", intrusion},
			{"reason", intrusion}, {"elsewhere", "true"}, {"card", "true"}, {"seen", "true"},
		} {
			v.Set(pair[0], pair[1])
		}
		if proof == d.lostSecret {
			v.Set("secret", proof)
		}
		all = append(all, v)
	}
	return all
}

// addresses fills the wildcards of a path with what is known.
func (d knownDossier) addresses(pattern string) []string {
	var acts []string
	for a := range action.All() {
		acts = append(acts, a.Name)
	}
	known := map[string][]string{
		"{$}": {""}, "{code}": {d.code, d.submission}, "{chain}": {d.chain}, "{id}": {d.chain, d.code},
		"{blob}": {d.result}, "{file}": {d.result}, "{kind}": {"receipt"}, "{act}": slices.Compact(acts),
	}

	wildcard := regexp.MustCompile(`\{[^}]*\}`).FindString(pattern)
	if wildcard == "" {
		return []string{pattern}
	}
	values, isKnown := known[wildcard]
	if !isKnown {
		values = []string{d.result}
	}

	var all []string
	for _, v := range values {
		all = append(all, d.addresses(strings.Replace(pattern, wildcard, v, 1))...)
	}
	return all
}

// sweeps asks every route, and returns what any has given of the dossier.
func (b *formFiller) sweeps(routes []string, d knownDossier) (leaks []string) {
	for _, route := range routes {
		method, pattern, _ := strings.Cut(route, " ")
		tries := d.tries()
		if strings.Contains(pattern, "{") || method == http.MethodGet {
			tries = tries[len(tries)-1:] // only forms without a dossier in their address ask for a proof
		}

		for _, address := range d.addresses(pattern) {
			for _, v := range tries {
				v.Set("once", site.NewOnce())
				r := b.request(method, "/vi"+address+"?"+v.Encode(), v.Encode())
				r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
				leaks = append(leaks, leaksIn(b.answer(r), method+" "+address)...)
			}
		}
	}
	return leaks
}

func (b *formFiller) request(method, address, body string) *http.Request {
	if method == http.MethodGet {
		body = ""
	}
	r, err := http.NewRequestWithContext(b.t.Context(), method, b.portal+address, strings.NewReader(body))
	noError(b.t, err)
	return r
}

// answer returns the beginning of what a request leads to.
func (b *formFiller) answer(r *http.Request) string {
	answer, err := b.client.Do(r)
	noError(b.t, err)
	defer answer.Body.Close()

	if answer.StatusCode == http.StatusInternalServerError || answer.StatusCode == http.StatusTooManyRequests {
		b.t.Errorf("%s %s answers %s", r.Method, r.URL.Path, answer.Status)
	}
	if answer.Header.Get("Content-Type") == "text/event-stream" {
		return "" // it never ends, and has what /events has
	}
	body, err := io.ReadAll(answer.Body)
	noError(b.t, err)
	return string(body)
}

func leaksIn(answer, route string) (leaks []string) {
	for _, private := range []string{privateAnswer, privateResult, privateSigned, grantedSays, `"approved"`} {
		if strings.Contains(answer, private) {
			leaks = append(leaks, fmt.Sprintf("%q from %s", private, route))
		}
	}
	return leaks
}

// A keyHolder is a program with all that a key of its office can have.
type keyHolder struct {
	*formFiller
	key string
}

func (p *plainPilot) program(office string) keyHolder {
	printed := p.output("node", "program-key", "--data", p.nodeData(office), "--name", "Sổ "+rand.Text(),
		"--purpose", "ghi sổ", "--fields", "all", "--roles", "desk,specialist", "--personal", "all")
	return keyHolder{p.fromAnywhere(office), firstMatch(p.t, `motcua_\S+`, printed)}
}

func (k keyHolder) asks(method, address, body string) string {
	r := k.request(method, "/api/v1"+address, body)
	r.Header.Set("Authorization", "Bearer "+k.key)
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Idempotency-Key", rand.Text())
	return k.answer(r)
}

// history is what has been recorded of a dossier, with its messages.
func (k keyHolder) history(d knownDossier) string {
	var detail struct{ History, Delivery json.RawMessage }
	noError(k.t, json.Unmarshal([]byte(k.asks(http.MethodGet, "/dossiers/"+d.chain, "")), &detail))
	return string(detail.History) + string(detail.Delivery) + k.asks(http.MethodGet, "/dossiers/"+d.chain+"/messages", "")
}

func (k keyHolder) resultOf(d knownDossier) string {
	var detail struct{ Results []struct{ ID string } }
	answer := k.asks(http.MethodGet, "/dossiers/"+d.chain, "")
	noError(k.t, json.Unmarshal([]byte(answer), &detail))
	if len(detail.Results) != 1 {
		k.t.Fatalf("no result: %s", answer)
	}
	return detail.Results[0].ID
}

// sweeps calls every operation of the API.
func (k keyHolder) sweeps(d knownDossier) (leaks []string) {
	text, err := os.ReadFile("../../deploy/openapi.json")
	noError(k.t, err)
	var description struct{ Paths map[string]map[string]any }
	noError(k.t, json.Unmarshal(text, &description))

	for pattern, operations := range description.Paths {
		for method := range operations {
			for _, address := range d.addresses(pattern) {
				answer := k.asks(strings.ToUpper(method), address, `{"reason": "`+intrusion+`"}`)
				leaks = append(leaks, leaksIn(answer, method+" "+address)...)
			}
		}
	}
	return leaks
}
