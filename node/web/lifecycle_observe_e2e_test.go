//go:build e2e

package web

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/integration/dataset"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/printtest"
)

// source is something that somebody reads.
type source struct {
	reader  string // "head", "api", "export", or a citizen's login
	address string
}

func deskPage(path string) source          { return source{"head", "/vi/desk" + path} }
func portalPage(login, path string) source { return source{login, "/vi" + path} }
func apiCall(path string) source           { return source{"api", "/api/v1" + path} }
func exported(table string) source         { return source{"export", "/export/" + table} }
func ownData(login string) source          { return source{login, ownDataFile} }

const ownDataFile = "/data.zip"

// fact is a record of a table, as a source shows it.
type fact struct {
	table string
	source
	words string
}

func (w *fullProvince) expect(table string, s source, words ...string) {
	for _, word := range words {
		w.facts = append(w.facts, fact{table, s, word})
	}
}

// observation is what each source says.
type observation map[source]string

// observer reads the sources of one office. Citizens read at the district's portal.
type observer struct {
	*fullProvince
	at       *node
	browsers map[string]*browser
	export   observation
}

func (w *fullProvince) observerAt(code directory.OfficeCode) *observer {
	o := &observer{fullProvince: w, at: w.nodes[code], export: observation{}}
	o.browsers = map[string]*browser{"head": w.head(code)}
	for _, login := range []string{"hai", "sau"} {
		o.browsers[login] = w.nodes[district].browser(w.t).get("/vi/sign-in").signInAs(login)
	}
	o.readExport()
	return o
}

func (o *observer) readExport() {
	from := dataset.Source{Env: o.at.Env, Ledger: &o.at.Ledger, Looks: &o.at.Looks}
	request := dataset.Request{Terms: dataset.Terms{Purpose: dataset.Register, Recipient: "Sở Tư pháp", Basis: "12/QĐ"}}
	rows := map[source][]string{}
	for more := true; more; {
		batch, err := from.Next(o.t.Context(), request)
		must(o.t, err)
		for _, table := range batch.Tables {
			rank := slices.IndexFunc(table.Columns, func(c dataset.Column) bool { return c.Name == dataset.RankColumn })
			for _, row := range table.Rows {
				if rank >= 0 && rank < len(row) {
					row[rank] = "" // it says which office's row wins, and rises with each hand-over
				}
				rows[exported(table.Name)] = append(rows[exported(table.Name)], strings.Join(row, " "))
			}
		}
		request.Cursor = batch.Cursor
		more = batch.More
	}
	for s, all := range rows {
		slices.Sort(all)
		o.export[s] = strings.Join(all, "\n")
	}
}

// timeOfDay includes the day on which a signature was checked: a node checks again after its start.
var timeOfDay = regexp.MustCompile(`chưa bị thu hồi, tính đến \S+|\d\d:\d\d(:\d\d)?|\d+ giờ \d+ phút|\d+ phút`)

// read returns what a source says, without times of day, and its links.
func (o *observer) read(s source) (string, []string) {
	b := o.browsers[s.reader]
	switch {
	case s.reader == "export":
		return o.export[s], nil
	case s.reader == "api":
		b = o.callAPI(o.at, http.MethodGet, s.address, "")
	case s.address == ownDataFile:
		if b.get("/vi/account/data").path == "/vi/account/data" { // a closed account is asked to sign in
			b.fill("/account/data")
		}
	default:
		b.get(s.address)
	}
	return fmt.Sprint(b.status, " ", timeOfDay.ReplaceAllString(contentOf(b), "TIME")), b.links
}

var mainPart = regexp.MustCompile(`(?s)<main.*</main>`)

// dossierButtons lead from a record to its dossier, and go with that.
var dossierButtons = regexp.MustCompile(` (Mở hồ sơ|Lập biên lai thay thế|Hoàn tiền)`)

var (
	// queueFilters stand above every queue, and count all the others. They are compared on the first page.
	queueFilters = regexp.MustCompile(`(?s)<nav class="chips attention.*?</nav>`)
	// closedDays are shown only as the value of their field.
	closedDays = regexp.MustCompile(`<input[^>]* name="closed"[^>]*>`)
)

// contentOf is the text of a page's main part, of a sheet, or of the files in an archive.
func contentOf(b *browser) string {
	switch {
	case strings.Contains(b.body, "<main") && b.links != nil:
		main := browser{body: mainPart.FindString(b.body)}
		if b.path != "/vi/desk" {
			main.body = queueFilters.ReplaceAllString(main.body, "")
		}
		return dossierButtons.ReplaceAllString(main.text(), "") + closedDays.FindString(main.body)
	case strings.HasPrefix(b.body, "%PDF") && b.body != string(pdf) && b.body != string(officetest.PDF):
		return strings.Join(printtest.Pages(b.t, []byte(b.body)), " ")
	case strings.HasPrefix(b.body, "PK"):
		files := unzipped(b.t, b.body)
		for name, content := range files {
			files[name] = textOnly(content)
		}
		return fmt.Sprint(files)
	}
	return textOnly(b.body)
}

// textOnly leaves out other files, such as evidence, which is signed afresh for each reader.
func textOnly(content string) string {
	if !utf8.ValidString(content) {
		return "(binary)"
	}
	return content
}

var (
	// crawled are the links that lead to records, and not to the catalogue.
	crawled = regexp.MustCompile(`^/vi/(desk|dossiers|papers|results|mandates|complaints|account|receipts)`)
	// ofSession are pages that differ with each sign-in.
	ofSession = regexp.MustCompile(`/account$|/account/factors/|/sign-in-log$`)
	// variable are the parts in which addresses of one kind differ.
	variable = regexp.MustCompile(`\?.*|[^/?]*\d[^/?]*`)
)

const pagesOfAKind = 2

// crawl reads the sources of all facts, the API and the export, and follows the links.
func (o *observer) crawl() observation {
	seen := maps.Clone(o.export)
	queue := []source{
		deskPage(""), deskPage("/menu"), deskPage("/settings"), portalPage("hai", "/dossiers"),
		portalPage("sau", "/dossiers"), apiCall("/certifications?year=2026"), apiCall("/books/2026-copies"),
		apiCall("/messages"), apiCall("/events"),
	}
	for _, f := range o.facts {
		if !slices.Contains(queue, f.source) {
			queue = append(queue, f.source)
		}
	}
	kinds := map[source]int{}
	for i := 0; i < len(queue); i++ {
		text, links := o.read(queue[i])
		seen[queue[i]] = text
		for _, link := range links {
			link, _, _ = strings.Cut(link, "#")
			next := source{queue[i].reader, link}
			kind := source{next.reader, variable.ReplaceAllString(link, "*")}
			ownSide := strings.HasPrefix(link, "/vi/desk") == (next.reader == "head")
			wanted := ownSide && crawled.MatchString(link) && !ofSession.MatchString(link)
			if wanted && kinds[kind] < pagesOfAKind && !slices.Contains(queue, next) {
				kinds[kind]++
				queue = append(queue, next)
			}
		}
	}
	return seen
}

// reread reads the sources of an earlier observation.
func (o *observer) reread(before observation) observation {
	after := maps.Clone(o.export)
	o.read(deskPage("/list?view=all")) // a dossier's page shows its place in the last list
	for _, s := range before.sources() {
		after[s], _ = o.read(s)
	}
	return after
}

func (o observation) sources() []source {
	return slices.SortedFunc(maps.Keys(o), func(a, b source) int {
		return strings.Compare(a.reader+a.address, b.reader+b.address)
	})
}

// difference quotes the words between the common beginning and the common end of two texts.
func difference(before, after string) string {
	a := strings.Fields(strings.ReplaceAll(before, `,"`, ` "`))
	b := strings.Fields(strings.ReplaceAll(after, `,"`, ` "`))
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return fmt.Sprintf("%.110q became %.110q", strings.Join(a, " "), strings.Join(b, " "))
}
