//go:build e2e

package web

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/store/numbering"
	"motcua/node/testkit/chromium"
	"motcua/node/testkit/officetest"
	"motcua/replication/replicationtest"
)

const (
	oldDay directory.Date = "2026-12-31"
	newDay directory.Date = "2027-01-01"
	// lastOnPaper is where the paper book of copies ends.
	lastOnPaper = 7430
)

// certifyingDay is a day at three counters, and what the clerks were told on it.
type certifyingDay struct {
	t       *testing.T
	machine *wardMachine
	clerks  []*clerk
	today   directory.Date

	mu      sync.Mutex
	visits  int
	given   map[certentry.Ref]*givenPaper
	codes   map[string]bool
	resends int
}

// givenPaper is a paper that somebody has taken home with a number.
type givenPaper struct {
	title, code  string
	day          directory.Date
	lost, struck bool
}

// clerk works at a browser of her own.
type clerk struct {
	*keyboard
	day   *certifyingDay
	login string
	cash  map[directory.Date]int64 // đồng in her drawer
}

// TestADayOfThreeHundredCertifications has three clerks work at once, with the line cut, while the year ends. The
// node's process is killed five times: three times during a post, and once its disk is then put back to a copy.
func TestADayOfThreeHundredCertifications(t *testing.T) {
	if dir := os.Getenv(wardFolder); dir != "" {
		beWard(t, dir)
		return
	}
	m := newWardMachine(t, oldDay.Time().Add(14*time.Hour))
	d := &certifyingDay{t: t, machine: m, today: oldDay, given: map[certentry.Ref]*givenPaper{}, codes: map[string]bool{}}
	first := chromium.Start(t)
	for _, login := range wardClerks {
		k := (&node{url: m.url}).inTab(t, first.NewPerson()).open(certifyPath).signIn(login)
		d.clerks = append(d.clerks, &clerk{k, d, login, map[directory.Date]int64{}})
	}
	lan := d.clerks[0]
	d.openBooks()
	d.round()
	m.killWhen(whileItStores, certifyPath)
	d.round()
	lan.makesAgain(certentry.Ref{Series: seriesOn(oldDay, certentry.Copies), Number: lastOnPaper + 1})
	lostCash := d.loseARound()
	d.round()
	d.clerks[1].paysBack()
	d.round()
	d.closeCash(lostCash)

	d.crossMidnight()
	m.killWhen(onceItStored, certifyPath+"/deed")
	for range 5 {
		d.round()
	}
	for _, c := range d.clerks[1:] {
		c.makesAgain(c.oneCopy())
	}
	d.closeCash(nil)
	d.signAndClose()
	if t.Logf("%d papers in %d visits", len(d.given), d.visits); len(d.given) < 300 || m.kills != 5 || d.resends < 3 {
		t.Errorf("%d kills, %d forms sent again", m.kills, d.resends)
	}
	m.kill()
	n := openWard(t, m.dir, m.now)
	d.checkBooks(n)
	d.checkMoney(n, oldDay, lostCash)
	d.checkMoney(n, newDay, nil)
}

func seriesOn(day directory.Date, book certentry.Book) certentry.Series {
	return certentry.Series{Year: day.Time().Year(), Book: book}
}

func seriesPage(s certentry.Series) string { return certifyPath + "/books/" + s.String() }

const wardTranslator = "056080000002"

// openBooks begins three books at 01. That of copies goes on from paper in the first visit, whose answer is lost.
func (d *certifyingDay) openBooks() {
	lan := d.clerks[0]
	for _, book := range certentry.Books()[1:] {
		lan.open(seriesPage(seriesOn(oldDay, book))+"/last").sendsForm("last", "0")
	}
	d.machine.killWhen(onceItStored, certifyPath)
	v := d.nextVisit(certentry.Copy)
	v.fields["copies-last"] = strconv.Itoa(lastOnPaper)
	lan.serves(v)
	(&node{url: d.machine.url}).officer(d.t, wardSigner).get(certifyPath+"/settings/translator").
		enter("name", "Lê Văn Ba", "identity", wardTranslator, "languages", "Anh", "basis", "5/QĐ-STP").sees("Lê Văn Ba")
}

// wardVisit is what a clerk types for one person.
type wardVisit struct {
	path   string
	fields map[string]string
	titles map[certentry.Book][]string
}

// nextVisit makes up a person with some papers. Each title is unique.
func (d *certifyingDay) nextVisit(kinds ...certentry.Kind) wardVisit {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.visits++
	card := strings.Replace(haiCard, haiNumber, numberOf(d.visits), 1)
	v := wardVisit{certifyPath, map[string]string{"identity": card}, map[certentry.Book][]string{}}
	for i, kind := range kinds {
		title := fmt.Sprintf("Giấy %d của lượt %d", i+1, d.visits)
		v.titles[kind.Book()] = append(v.titles[kind.Book()], title)
		line := map[string]string{
			"paper": title, "pages": strconv.Itoa(1 + d.visits%4), "copies": strconv.Itoa(1 + (d.visits+i)%3),
		}
		switch kind {
		case certentry.Transaction:
			maps.Copy(line, map[string]string{
				"sheets": "1", "a1-identity": card, "b1-identity": baCard, "plot1-serial": fmt.Sprint("CS ", 100000+d.visits),
			})
			return wardVisit{certifyPath + "/deed", line, v.titles}
		case certentry.Translation:
			maps.Copy(line, map[string]string{"kind": string(kind), "from": "Anh", "to": "Việt", "translator": wardTranslator})
		case certentry.Signature:
			line["kind"] = string(kind)
		}
		for name, value := range line {
			v.fields[fmt.Sprintf("p%d-%s", i+1, name)] = value
		}
	}
	return v
}

// atOnce has all clerks do something at the same time.
func (d *certifyingDay) atOnce(do func(i int, c *clerk)) {
	var all sync.WaitGroup
	for i, c := range d.clerks {
		all.Go(func() {
			d.t.Run(c.login, func(t *testing.T) {
				defer c.reportsTo(c.t)
				c.reportsTo(t)
				do(i, c)
			})
		})
	}
	if all.Wait(); d.t.Failed() {
		d.t.FailNow()
	}
}

// round is ten papers at each counter.
func (d *certifyingDay) round() {
	const one = certentry.Copy
	d.atOnce(func(i int, c *clerk) {
		rare := []certentry.Kind{certentry.Transaction, certentry.Translation, certentry.Signature}[i]
		two := []certentry.Kind{one, one}
		for _, kinds := range [][]certentry.Kind{two, {one, certentry.Signature}, {rare}, two, two, {one}} {
			c.serves(d.nextVisit(kinds...))
		}
	})
}

// setsFields types into the fields that the page has, and returns how many it lacks. The last has the focus.
func (k *keyboard) setsFields(fields map[string]string) int {
	typed, _ := json.Marshal(fields)
	var left []string
	must(k.t, json.Unmarshal([]byte(k.eval(fmt.Sprintf(`JSON.stringify(Object.entries(%s).filter(([name, value]) => {
		const field = document.querySelector("main [name='" + name + "']");
		if (field) field.value = value;
		if (field?.type == "text") field.focus();
		return !field;
	}).map(([name]) => name))`, typed))), &left))
	maps.DeleteFunc(fields, func(name, _ string) bool { return !slices.Contains(left, name) })
	return len(left)
}

// sendsForm fills in a small form, with names and values, and presses its button.
func (k *keyboard) sendsForm(typed ...string) *keyboard {
	k.t.Helper()
	fields := map[string]string{}
	for pair := range slices.Chunk(typed, 2) {
		fields[pair[0]] = pair[1]
	}
	if k.setsFields(fields) > 0 {
		k.t.Fatalf("no fields %v: %s", fields, k.eval("document.body.innerText"))
	}
	k.eval(`document.querySelector("main form[method=post] button").focus()`)
	return k.asks("\n")
}

const (
	noAnswer = `(document.querySelector("#state")?.textContent.includes("Nhấn Enter để gửi lại") &&
		!document.querySelector("[aria-busy]"))`
	hasScript = `document.querySelector("body > p.hide[aria-live]") != null`
	isReady   = `document.querySelector("form.counter .totals b") != null`
)

// enter presses Enter until the node answers. A clerk who gets no answer has the node started, and does what the page
// says.
func (c *clerk) enter() {
	for {
		c.eval(`document.querySelector("main").old = true, document.querySelector("#state").textContent = ""`)
		c.press("\n").await(noAnswer + " || " + answered)
		if c.eval(noAnswer) != "true" {
			return
		}
		c.day.machine.start(c.t)
		c.day.mu.Lock()
		c.day.resends++
		c.day.mu.Unlock()
	}
}

// types types a visit until the page shows its sums.
func (c *clerk) types(v wardVisit) {
	if c.eval(`location.pathname + Boolean(document.querySelector("form.counter"))`) != v.path+"true" {
		c.goTo(v.path)
	}
	for i := 0; len(v.fields) > 0 || c.eval(isReady) != "true"; i++ {
		if i == 4 {
			c.t.Fatalf("the form is never complete: %v\n%s", v.fields, c.eval("document.body.innerText"))
		}
		c.setsFields(v.fields)
		c.enter()
	}
}

// goTo opens a screen, and again if the node was down.
func (c *clerk) goTo(path string) {
	for range 3 {
		if c.TryOpen(c.base+path) == nil && c.eval(hasScript) == "true" {
			return
		}
		c.day.machine.start(c.t)
	}
	c.t.Fatalf("%s does not open", path)
}

func (c *clerk) serves(v wardVisit) {
	c.types(v)
	c.stores(v)
}

var (
	givenWords = regexp.MustCompile(`(?m)^(.+): số ([\d, ]+) (H32\S+)$`)
	paidWords  = regexp.MustCompile(`Đã thu ([\d.]+)`)
)

// stores presses the last Enter, and notes the numbers and the money that the page names.
func (c *clerk) stores(v wardVisit) (paid int64) {
	c.eval(`document.querySelector("form.counter").action += "?` + storing + `"`)
	c.enter()
	page, d := c.eval(`document.querySelector("#given")?.innerText ?? document.body.innerText`), c.day
	d.mu.Lock()
	defer d.mu.Unlock()
	lines := givenWords.FindAllStringSubmatch(page, -1)
	if len(lines) != len(v.titles) {
		c.t.Fatalf("%v are not given: %s", v.titles, page)
	}
	for _, line := range lines {
		book := certentry.Books()[slices.IndexFunc(certentry.Books(), func(b certentry.Book) bool {
			return i18n.VI.T("certify.book."+string(b)) == line[1]
		})]
		numbers, code := strings.Split(line[2], ", "), line[3]
		if isAgain := v.fields == nil; d.codes[code] != isAgain || len(numbers) != len(v.titles[book]) {
			c.t.Fatalf("a code is given twice, or %v have other numbers: %s", v.titles, page)
		}
		d.codes[code] = true
		for i, number := range numbers {
			ref := certentry.Ref{Series: seriesOn(d.today, book), Number: uint32(officetest.MustOf(strconv.Atoi(number)))}
			if d.given[ref] != nil {
				c.t.Fatalf("%s is given twice", ref)
			}
			d.given[ref] = &givenPaper{title: v.titles[book][i], code: code, day: d.today}
		}
	}
	for _, m := range paidWords.FindAllStringSubmatch(page, -1) {
		n, _ := input.Money(m[1])
		paid += int64(n)
	}
	if v.fields != nil { // what is made again was paid before
		c.cash[d.today] += paid
	}
	return paid
}

// oneCopy serves a person with one paper, and returns its number.
func (c *clerk) oneCopy() (ref certentry.Ref) {
	v := c.day.nextVisit(certentry.Copy)
	c.serves(v)
	for r, p := range c.day.given {
		if p.title == v.titles[certentry.Copies][0] {
			ref = r
		}
	}
	return ref
}

func (c *clerk) strikes(ref certentry.Ref) {
	c.open(certifyPath+"/entries/"+ref.String()+"/strike").sendsForm("why", "Ghi sai").sees("Đã gạch bỏ")
	c.day.given[ref].struck = true
}

func (c *clerk) link(part string) string {
	return c.eval(`document.querySelector("main a[href*='` + part + `']").getAttribute("href")`)
}

// makesAgain strikes the only entry of a visit out, and enters the paper under another title.
func (c *clerk) makesAgain(ref certentry.Ref) {
	c.strikes(ref)
	title := c.day.given[ref].title + ", đã sửa"
	c.open(c.link("/certify?dossier=")).setsFields(map[string]string{"p1-paper": title})
	c.enter()
	c.stores(wardVisit{titles: map[certentry.Book][]string{ref.Book: {title}}})
}

// paysBack serves a person who then does not want the copy.
func (c *clerk) paysBack() {
	before := c.cash[c.day.today]
	c.strikes(c.oneCopy())
	c.open(c.link("/desk/dossiers/")).open(c.link("/refund"))
	c.eval(`document.querySelector("[name=payment]").checked = true`)
	c.sendsForm("reason", "Không lấy bản sao").sees("cần cán bộ thứ hai")
	signer := (&node{url: c.day.machine.url}).inTab(c.t, c.NewPerson()).open("/vi/desk/confirmations")
	signer.signIn(wardSigner).sendsForm()
	c.sendsForm().sees("Không lấy bản sao")
	c.cash[c.day.today] = before
}

// loseARound copies the disk, works on, and puts the copy back. It returns what each clerk has taken meanwhile.
func (d *certifyingDay) loseARound() (cash map[string]int64) {
	m, copied := d.machine, filepath.Join(d.t.TempDir(), "copy")
	m.kill()
	must(d.t, replicationtest.Freeze(m.dir, copied))
	m.start(d.t)
	kept, cash := maps.Clone(d.given), map[string]int64{}
	for _, c := range d.clerks {
		cash[c.login] = -c.cash[d.today]
	}
	d.round()
	m.kill()
	must(d.t, os.RemoveAll(m.dir), os.Rename(copied, m.dir))
	m.start(d.t)
	last := map[certentry.Series]uint32{}
	for ref, p := range d.given {
		p.lost, last[ref.Series] = kept[ref] == nil, max(last[ref.Series], ref.Number)
	}
	for _, c := range d.clerks {
		cash[c.login] += c.cash[d.today]
		c.open(certifyPath)
	}
	for s, n := range last {
		d.clerks[0].open(seriesPage(s)+"/last").sees(fmt.Sprintf("một quầy đã thấy số %d ", n)).
			sendsForm("last", fmt.Sprint(n))
	}
	return cash
}

// crossMidnight has each clerk type a visit in the old year, and store it in the next.
func (d *certifyingDay) crossMidnight() {
	d.machine.advanceTo(newDay.Time().Add(-5 * time.Minute))
	d.atOnce(func(_ int, c *clerk) { c.open("/vi/desk/sign-in?next=" + certifyPath).signIn(c.login) }) // it has locked
	visits := make([]wardVisit, len(d.clerks))
	d.atOnce(func(i int, c *clerk) { visits[i] = d.nextVisit(certentry.Copy); c.types(visits[i]) })
	d.machine.advanceTo(newDay.Time())
	d.today = newDay
	d.atOnce(func(i int, c *clerk) { c.stores(visits[i]) })
}

// closeCash has each clerk count her drawer. The node takes a difference only with a reason.
func (d *certifyingDay) closeCash(lost map[string]int64) {
	d.atOnce(func(_ int, c *clerk) {
		reason := map[bool]string{true: "Phí của các việc bị mất khi khôi phục"}[lost[c.login] > 0]
		c.open("/vi/desk/cash").sendsForm("counted", fmt.Sprint(c.cash[d.today]), "to", "Thủ quỹ", "reason", reason)
		if !strings.HasPrefix(c.eval("location.pathname"), "/vi/desk/cash/") {
			c.t.Fatalf("%d đồng do not close the day: %s", c.cash[d.today], c.eval("document.body.innerText"))
		}
	})
}

// tally counts the papers of a series as the clerks know them.
func (d *certifyingDay) tally(s certentry.Series) (holding, struck int) {
	for ref, p := range d.given {
		switch {
		case ref.Series != s || p.lost:
		case p.struck:
			struck++
		default:
			holding++
		}
	}
	return holding, struck
}

// signAndClose has the signer confirm the pile, close the old year, and read its report.
func (d *certifyingDay) signAndClose() {
	k := (&node{url: d.machine.url}).inTab(d.t, d.clerks[0].NewPerson()).open(certifyPath + "/pile").signIn(wardSigner)
	for _, words := range []string{"Đã ghi nhận văn bản", "Không có văn bản nào"} {
		k.eval(`document.querySelector("button[name=all]").focus()`)
		k.asks("\n").sees(words)
	}
	for _, book := range certentry.Books() {
		s := seriesOn(oldDay, book)
		holding, struck := d.tally(s)
		k.open(seriesPage(s)+"/close").sees(fmt.Sprintf(" %d việc, từ số", holding), fmt.Sprintf("; %d số gạch bỏ", struck))
		k.sendsForm().sees("Đã khóa sổ ngày 01/01/2027")
	}
	k.open(certifyPath+"/report?from=2026-01-01&to=2026-12-31").shot("certify-report").
		sees("“Bản sao” ghi trên giấy từ 01/01/2026 đến 31/12/2026", "“Giao dịch” có thể thiếu")
	k.open(k.eval(`document.querySelector("main td a").getAttribute("href")`)).shot("certify-counted")
	holding, _ := d.tally(seriesOn(oldDay, certentry.Copies))
	k.sees(fmt.Sprintf(" %d việc, ", holding)).open("/vi/desk/figures").shot("certify-figures")
}

// checkBooks finds every number from 01 on accounted for, each with the paper that a clerk gave it to.
func (d *certifyingDay) checkBooks(n *realNode) {
	books, found := n.Office().Certification, 0
	for _, day := range []directory.Date{oldDay, newDay} {
		for _, book := range certentry.Books() {
			s, next := seriesOn(day, book), uint32(1)
			for _, l := range officetest.MustOf(books.Month(wardAccount(wardSigner), s, int(day.Time().Month()))) {
				first, last := l.Ref.Number, l.Ref.Number
				if l.Run.Cause != "" {
					first, last = l.Run.First, l.Run.Last
				}
				if first != next {
					d.t.Errorf("%s goes on at %d, want %d", s, first, next)
				}
				next = last + 1
				if l.Run.Cause == numbering.Paper && last == lastOnPaper {
					continue
				}
				for number := first; number <= last; number++ {
					p := d.given[certentry.Ref{Series: s, Number: number}]
					if found++; p == nil || p.lost != (l.Run.Cause == numbering.Lost) || !p.lost &&
						(l.Paper != p.title || l.Code != p.code || l.Day() != p.day || p.struck != (l.Struck != nil) ||
							p.struck != (l.SignedAt == 0)) {
						d.t.Fatalf("%s has at %d %+v, and the clerk gave %+v", s, number, l, p)
					}
				}
			}
			holding, _ := d.tally(s)
			if c := officetest.MustOf(books.Standing(s)).Closing; (c != nil) != (day == oldDay) ||
				c != nil && int(c.Tally.Entries) != holding {
				d.t.Errorf("%s has %d entries, and is closed with %+v", s, holding, c)
			}
		}
	}
	if found != len(d.given) {
		d.t.Errorf("the books account for %d of %d papers", found, len(d.given))
	}
}

// checkMoney compares a day's books, payments, receipts and closings with the clerks' drawers.
func (d *certifyingDay) checkMoney(n *realNode, day directory.Date, lost map[string]int64) {
	o, head := n.Office(), wardAccount(wardSigner)
	sums, unpaid := map[string]int64{}, map[string]bool{}
	for _, c := range d.clerks {
		sums["drawers"] += c.cash[day] - lost[c.login]
		sums["counted"] -= lost[c.login]
	}
	for _, book := range certentry.Books() {
		sums["books"] += int64(officetest.MustOf(o.Certification.Months(seriesOn(day, book))).Sum().Fees)
	}
	for _, p := range d.given {
		if p.day == day && !p.lost {
			unpaid[p.code] = true
		}
	}
	takings, _, errTakings := o.Till.Takings(head, day, day)
	receipts, _, errReceipts := o.Receipts.OfDay(head, day)
	closed, open, err := o.Cash.Day(head, day)
	must(d.t, errTakings, errReceipts, err)
	numbers := map[string]bool{}
	for _, x := range takings {
		if sums["payments"] += x.Sum; x.Sum > 0 && (!unpaid[x.Code] || numbers[x.Number]) {
			d.t.Errorf("%s is paid twice, has no entry, or shares receipt %s", x.Code, x.Number)
		}
		numbers[x.Number] = true
		delete(unpaid, x.Code)
	}
	for _, r := range receipts {
		if r.CancelledAt == 0 {
			sums["receipts"] += int64(r.Amount)
		}
	}
	for _, c := range closed {
		sums["closings"] += c.Sum(dossier.Cash)
		sums["counted"] += int64(c.Count.Amount)
	}
	amounts := slices.Collect(maps.Values(sums))
	if d.t.Log(day, sums); len(amounts) != 6 || len(slices.Compact(amounts)) != 1 || len(unpaid)+len(open) > 0 {
		d.t.Errorf("they differ, or %v are unpaid, or %d drawers are open", unpaid, len(open))
	}
}
