package web

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
)

// countingPages are where counts are looked for. Every page has the rail.
var countingPages = []string{
	"/vi/desk", "/vi/desk/list?view=todo", "/vi/desk/list?view=progress&scope=all", "/vi/desk/team",
	"/vi/desk/lead", "/vi/desk/figures",
	"/vi/desk/list?view=overdue&scope=all&procedure=" + funeral, "/vi/desk/list?view=open&holder=id-chief",
}

// mixedPages have a count that adds up several of their lists.
var mixedPages = []string{"/vi/desk", "/vi/desk/outbox"}

func TestEveryCountEqualsItsList(t *testing.T) {
	t.Parallel()
	countsEqualLists(t, testenv.Seed(), 30, 1, 1)
}

// countsEqualLists plays a random history in two offices with random staff. Now and then some of the staff follow
// every link that has a count, and count the rows behind it.
func countsEqualLists(t *testing.T, seed uint64, acts, audits, readers int) {
	h, followed := newRandomOffices(t, seed), map[bool]int{}
	for range audits {
		for range acts {
			h.act()
		}
		// Chance can give the others no work at all.
		for _, login := range slices.Compact(append([]string{"chief"}, h.logins[len(h.logins)-readers:]...)) {
			b, lengths := h.browserOf(login), map[string]int{}
			for _, page := range countingPages {
				for _, link := range countLinks(t, b.get(page)) {
					if _, known := lengths[link.to]; !known {
						lengths[link.to] = b.rowsBehind(link.to)
						followed[link.n > 0]++
					}
					if lengths[link.to] != link.n {
						t.Errorf("seed %d, %s at %s: %q leads to %d rows at %s", seed, login, page, link.text,
							lengths[link.to], link.to)
					}
				}
			}
		}
	}
	if followed[true] < 4*audits*readers || followed[false] == 0 {
		t.Errorf("seed %d: %d counts above 0 and %d of 0 show too little", seed, followed[true], followed[false])
	}
}

// countLink is a link with a count: an element of the class "n", a bare number, "(3)" or "3 hồ sơ".
type countLink struct {
	to, text string
	n        int
}

var countInWords = regexp.MustCompile(`^([\d.]+)$|\(([\d.]+)\)|^([\d.]+) hồ sơ`)

func countLinks(t *testing.T, b *browser) (out []countLink) {
	if b.status != http.StatusOK { // not for this role
		return nil
	}
	for _, a := range elements(parsed(b), func(n *html.Node) bool { return n.Data == "a" }) {
		link, words := countLink{to: attribute(a, "href"), text: wordsOf(a)}, wordsOf(a)
		for _, n := range elements(a, func(n *html.Node) bool { return hasClass(n, "n") }) {
			words = wordsOf(n)
		}
		if strings.HasPrefix(link.to, "#") {
			link.to = b.path + link.to
		}
		if m := countInWords.FindStringSubmatch(words); m != nil && !slices.Contains(mixedPages, link.to) {
			n, err := strconv.Atoi(strings.ReplaceAll(m[1]+m[2]+m[3], ".", ""))
			must(t, err)
			link.n = n
			out = append(out, link)
		}
	}
	return out
}

// rowsBehind counts the rows of the first list at an address, or in the part that it names, through all its pages.
func (b *browser) rowsBehind(address string) (rows int) {
	b.t.Helper()
	address, part, _ := strings.Cut(address, "#")
	for address != "" {
		page := parsed(b.at(&node{url: b.base}).get(address).sees())
		within := elements(page, func(n *html.Node) bool { return n.Data == "main" })
		if part != "" {
			within = elements(page, func(n *html.Node) bool { return attribute(n, "id") == part })
		}
		if address = ""; len(within) == 0 {
			break
		}
		lists := elements(within[0], func(n *html.Node) bool {
			return n.Data == "tbody" || hasClass(n, "cards") || hasClass(n, "plain-list")
		})
		for i := 0; i < min(len(lists), 1); i++ {
			rows += len(elements(lists[0], func(n *html.Node) bool {
				return n.Parent == lists[0] && !hasClass(n, "total") && !hasClass(n, "row-fault") // a warning below its row
			}))
		}
		for _, next := range elements(within[0], func(n *html.Node) bool { return attribute(n, "rel") == "next" }) {
			address, _, _ = strings.Cut(attribute(next, "href"), "#")
		}
	}
	return rows
}

func parsed(b *browser) *html.Node {
	page, err := html.Parse(strings.NewReader(b.body))
	must(b.t, err)
	return page
}

func elements(below *html.Node, is func(*html.Node) bool) (out []*html.Node) {
	for n := range below.Descendants() {
		if n.Type == html.ElementNode && is(n) {
			out = append(out, n)
		}
	}
	return out
}

func attribute(n *html.Node, name string) string {
	if i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name }); i >= 0 {
		return n.Attr[i].Val
	}
	return ""
}

func hasClass(n *html.Node, class string) bool {
	return slices.Contains(strings.Fields(attribute(n, "class")), class)
}

func wordsOf(n *html.Node) string {
	var words []string
	for x := range n.Descendants() {
		if x.Type == html.TextNode {
			words = append(words, strings.Fields(x.Data)...)
		}
	}
	return strings.Join(words, " ")
}

// randomOffices are a commune and its district. Each has a chief with every role, who does most of the work.
type randomOffices struct {
	*province
	rand    *rand.Rand
	logins  []string
	citizen directory.Account
	people  int
}

func newRandomOffices(t *testing.T, seed uint64) *randomOffices {
	h := &randomOffices{province: provinceOf(t, allOffices(), commune, district), rand: rand.New(rand.NewPCG(seed, 38))}
	h.nodes[commune].registered(t, "hai")
	h.citizen, h.logins = h.Accounts["hai"], []string{"chief", "chief2"}
	h.staff("chief", commune)
	h.staff("chief2", district)
	var fields []string
	for _, code := range []string{funeral, "1.004873"} {
		p, _ := h.full.Procedure(code)
		fields = append(fields, p.Field)
	}
	for i := range 3 {
		a := h.Accounts["chief"]
		a.Login = fmt.Sprint("staff", i)
		a.ID, a.Name, a.Grants = directory.AccountID("id-"+a.Login), "Cán bộ "+a.Login, slices.Clone(a.Grants)
		h.rand.Shuffle(len(a.Grants), func(i, j int) { a.Grants[i], a.Grants[j] = a.Grants[j], a.Grants[i] })
		a.Grants = a.Grants[:1+h.rand.IntN(2)]
		if i > 0 {
			a.Grants[0].Fields = []string{oneOf(h.rand, fields)}
		}
		h.Accounts[a.Login], h.logins = a, append(h.logins, a.Login)
	}
	for _, login := range h.logins { // an office knows an account once it has signed in
		h.nodes[h.Accounts[login].Grants[0].Office].officer(t, login)
	}
	return h
}

func oneOf[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

func (h *randomOffices) browserOf(login string) *browser {
	a := h.Accounts[login]
	n := h.nodes[a.Grants[0].Office]
	return n.forged(h.t, n, a, "motcua-desk-"+string(n.code))
}

// act does one thing that staff or applicants do, or lets time pass. Many acts are refused, which changes nothing.
func (h *randomOffices) act() {
	chief, n := h.browserOf("chief"), h.nodes[commune]
	switch die := h.rand.IntN(20); {
	case die < 4:
		h.people++
		chief.takesIn(h.people, oneOf(h.rand, []string{funeral, "1.004873", guardianCode, oldAgePension}))
	case die < 5:
		file(h.t, n.forged(h.t, n, h.citizen, site.CitizenCookie), "")
	case die < 7:
		h.sweepAfter(h.t, time.Duration(1+h.rand.IntN(40))*time.Hour)
	case die < 8:
		chief.post("/vi/desk/team", "officer", "id-"+oneOf(h.rand, h.logins), "deputy", "id-"+oneOf(h.rand, h.logins),
			"from", h.day(0), "until", h.day(h.rand.IntN(4)))
	case die < 10:
		h.workAt(h.browserOf("chief2"), h.nodes[district])
	default:
		h.workAt(chief, n)
	}
	h.carry()
}

func (h *randomOffices) day(ahead int) string {
	return h.clock().AddDate(0, 0, ahead).Format("02/01/2006")
}

// workAt does something to a dossier of an office: mostly what comes next.
func (h *randomOffices) workAt(b *browser, n *node) {
	rows, err := n.Ledger.InProgress()
	if must(h.t, err); len(rows) == 0 {
		return
	}
	slices.SortFunc(rows, func(a, b *store.Row) int { // codes of submissions, and chains, differ from run to run
		return strings.Compare(fmt.Sprint(a.Updated, a.Code, a.Applicant), fmt.Sprint(b.Updated, b.Code, b.Applicant))
	})
	r := oneOf(h.rand, rows)
	at := "/vi/desk/dossiers/" + r.Chain.String()
	// A draft stays proposed while the applicant is asked to supplement, and cannot be decided then.
	toDecide := r.Handling.Proposed == r.Step && b.get(at+"/decide").status != http.StatusConflict
	switch die := h.rand.IntN(10); {
	case die < 2:
		b.post("/vi/desk/work/"+r.Chain.String()+"/assign", "to", "id-"+oneOf(h.rand, h.logins))
	case r.Kind == store.RowSubmission:
		b.post("/vi/desk/submissions/" + ledger.LineCode(*r) + "/accept")
	case die < 3:
		b.post(at+"/ask", "title-0", "Giấy báo tử", "other-0", "Còn thiếu", "until", h.day(7))
	case die < 4:
		b.post(at+"/extend", "reason", "Chờ xác minh", "until", h.day(14))
	case toDecide && die < 6:
		b.get(at+"/review").post(at+"/review/back", "reason", "Sai tên", "pick", b.first(`name="pick" value="([^"]*)"`))
	case toDecide:
		b.attach(b.get(at+"/decide").form("/decide"), "", nil, "outcome", "rejected", "reason", "Không đủ điều kiện")
	case b.get(at+"/draft").status == http.StatusOK && die < 8 && b.form("/draft").values.Has("title"): // no memo
		b.proposes("", nil, "outcome", "rejected", "reason", "Không đủ điều kiện")
	default:
		for _, name := range []string{"receive", "step", "forward", "report"} {
			b.post(at + "/" + name)
		}
	}
}

// post sends a form without looking at its page first.
func (b *browser) post(action string, typed ...string) *browser {
	return b.send(formSeen{action: action, post: true, values: url.Values{"once": {site.NewOnce()}}}, "", nil, typed...)
}
