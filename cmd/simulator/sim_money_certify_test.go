package simulator_test

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"motcua/cmd/simulator/model"
	"motcua/directory"
	"motcua/node/testkit/mock/trustmock"
)

// certifications are the procedures, by their books.
var certifications = map[string]string{"copies": "2.000815", "signatures": "2.000884", "transactions": "2.001035"}

// A toldEntry is a number in a book of certification.
type toldEntry struct {
	told
	visit        *certifiedVisit
	enteredBy    post
	year, number int
	month        time.Month
	title        string // no other document has it
	fee          int
	struck       bool
	recalled     bool // in a closed year, where its fee stays
	signed       told
	voided       told   // by the strike or the recall
	file         string // its signed electronic copy
	pickUpCode   string
}

// A certifiedVisit is a dossier of certification.
type certifiedVisit struct {
	*toldDossier
	book      string
	unsettled bool // an entry is struck out, and its fee is still on the bill
	settled   told
}

func (e *toldEntry) series() string { return fmt.Sprintf("%d-%s", e.year, e.visit.book) }
func (e *toldEntry) ref() string    { return fmt.Sprintf("%s-%d", e.series(), e.number) }
func (e *toldEntry) page() string   { return "/desk/certify/entries/" + e.ref() }
func (e *toldEntry) holds() bool    { return !e.struck && !e.recalled }

func (t *turn) documentTitle(line int) string {
	return fmt.Sprintf("Văn bản %010d/%d", t.dice, line)
}

// certifyPapers certifies copies of one or two documents, or the signatures on them.
func (t *turn) certifyPapers() {
	p := t.somebody()
	book := oneOf(t, "copies", "copies", "copies", "signatures")
	typed := []string{"identity", p.Identity, "name", p.Name}
	lengths := []int{1, 2}
	if t.ordinary { // the price falls with the third page, and has a ceiling
		lengths = append(lengths, 3, 9, 250)
	}

	price := 0
	for i := range oneOf(t, 1, 1, 2) {
		pages := oneOf(t, lengths...)
		copies := oneOf(t, 1, 2, 20)
		price += t.priceOfEntry(book, pages, copies)
		line := fmt.Sprintf("p%d-", i+1)
		typed = append(typed, line+"paper", t.documentTitle(i),
			line+"pages", fmt.Sprint(pages), line+"copies", fmt.Sprint(copies))
		if book == "signatures" {
			typed = append(typed, line+"kind", "signature")
		}
	}
	b := t.desk(t.someCommune(), t.someCashier()).get("/desk/certify")
	v := t.certifyVisit(b.fill("/certify", typed...), p, book)[0].visit
	t.reach.noteAnswer("fees", true)
	if paid := t.paidFor(v.toldDossier); paid != price {
		t.fail("%s has paid %d đồng, want %d for %q", v.code, paid, price, typed)
	}
}

// certifyContract certifies a sale of land, or only receives it: see [turn.enterAgain].
func (t *turn) certifyContract() {
	seller := t.somebody()
	plot := t.somePlot()
	b := t.desk(t.someCommune(), t.someCashier()).get("/desk/certify/deed")
	b.fill("/deed", "paper", t.documentTitle(0), "sheets", "2", "pages", "4", "copies", "3", "plot1-serial", plot,
		"a1-identity", seller.Identity, "a1-name", seller.Name, "b1-identity", "056080009876", "b1-name", "Lê Văn Mua")
	t.checkStopsShown(b.ok(), plot)
	if t.oneIn(4) {
		v := t.receiveVisit(b.fill("/deed", "outcome", "later"), seller, "transactions")
		t.noteBookings(b, v.toldDossier, nil, t.priceOfEntry(v.book, 0, 0))
		return
	}
	t.certifyVisit(b, seller, "transactions")
}

// certifyVisit ends the form of a visit, and takes the money.
func (t *turn) certifyVisit(b *browser, p *person, book string, typed ...string) []*toldEntry {
	v := t.receiveVisit(b, p, book, typed...)
	v.ended = time.Now()
	entries := t.noteEntries(b, v, nil)
	t.noteBookings(b, v.toldDossier, nil, t.feesOf(v))
	return entries
}

// receiveVisit holds that an open office with a sound clock takes every visit.
func (t *turn) receiveVisit(b *browser, p *person, book string, typed ...string) *certifiedVisit {
	if typed == nil {
		typed = []string{"transfer", oneOf(t, "", "", "", "true")}
	}
	if !t.try(func() { t.completeEntries(b, book, typed...) }) {
		if t.hasTime(b.office) && !b.says("chưa có khóa ký số") {
			t.fail("%s does not certify: %s", b.office, b.text())
		}
		t.pass("the clock is in doubt, or no signer with a key is present")
	}
	d := &toldDossier{
		told: t.toldAt(b.office), applicant: p, procedure: certifications[book],
		chain: b.url.Query().Get("done"), keeper: b.office, forCertification: true,
	}
	t.tellCode(d, b.get(d.page()).shows().find(dossierCode))
	t.dossiers = append(t.dossiers, d)
	v := &certifiedVisit{toldDossier: d, book: book}
	t.money.visits = append(t.money.visits, v)
	return v
}

// completeEntries answers what the form asks until it is stored. It returns the difference that it has settled.
func (t *turn) completeEntries(b *browser, book string, typed ...string) (difference int) {
	lazy := t.oneIn(2)
	for range 5 {
		f := t.withPad(b.form("/certify"))
		if f.Values.Has("signer") && f.Values.Get("signer") == "" {
			f.Values.Set("signer", t.someSigner(b.office, f.Choices["signer"]))
		}
		if f.Choices.Has("warned") {
			f.Values.Set("warned", "true")
		}
		if lazy && f.Choices.Has(book+"-unknown") {
			f.Values.Set(book+"-unknown", "true")
		} else if f.Values.Has(book + "-last") {
			f.Values.Set(book+"-last", fmt.Sprint(t.lastOnPaper(b.office, book)))
		}
		if b.send(f, nil, typed...).url.Query().Has("done") {
			return amountIn(f.Values.Get("difference"))
		}
	}
	t.pass("not entered: %v", b)
	return 0
}

// someSigner prefers the office's own staff: those who came with a merger have no key here.
func (t *turn) someSigner(code directory.OfficeCode, offered []string) string {
	own := slices.DeleteFunc(slices.Clone(offered), func(id string) bool { return !strings.HasSuffix(id, string(code)) })
	if len(own) > 0 {
		offered = own
	}
	return oneOf(t, offered...)
}

// lastOnPaper is this year's last number, as the clerk finds it on the documents on file.
func (t *turn) lastOnPaper(code directory.OfficeCode, book string) (last int) {
	for _, e := range t.money.entries {
		if e.office == code && e.visit.book == book && e.year == today().Time().Year() {
			last = max(last, e.number)
		}
	}
	return last
}

// entryPages are the addresses of a dossier's entries.
func (b *browser) entryPages(d *toldDossier) []string {
	isAction := func(address string) bool { return path.Base(path.Dir(address)) != "entries" }
	return slices.DeleteFunc(b.get(d.page()).ok().links("/entries/"), isAction)
}

// noteEntries records the entries that a dossier has besides the earlier ones.
func (t *turn) noteEntries(b *browser, v *certifiedVisit, earlier []string) (added []*toldEntry) {
	for _, address := range b.entryPages(v.toldDossier) {
		if slices.Contains(earlier, address) {
			continue
		}
		e := &toldEntry{told: t.toldAt(b.office), visit: v, enteredBy: b.officer, month: today().Time().Month()}
		e.dice += uint32(len(added))
		_, err := fmt.Sscanf(path.Base(address), "%d-"+v.book+"-%d", &e.year, &e.number)
		t.fatal(err)
		e.title = b.get(address).shows().find(`(Văn bản \d+/\d)`)
		e.fee = t.priceOfEntry(v.book, amountIn(b.find(`(\d+) trang`)), amountIn(b.find(`× (\d+) bản`)))
		t.noteNumber(b.office, "entry", e.ref())
		for _, other := range t.money.entries {
			if other.title == e.title && other.holds() && !t.mayBeLost(other.told) {
				t.fail("%s has a number already: %s of %s", e.title, other.ref(), other.office)
			}
		}
		t.money.entries = append(t.money.entries, e)
		added = append(added, e)
	}
	if len(added) == 0 {
		t.fail("the dossier does not show its entries: %v", b)
	}
	return added
}

// priceOfEntry asks the model. Each signed copy is a case, and a contract is one.
func (t *turn) priceOfEntry(book string, pages, copies int) int {
	o := model.Order{Day: today().Time(), Channel: "direct", Pages: pages, Copies: copies}
	o.Case.Procedure = t.published().Procedure(certifications[book])
	if book == "signatures" {
		o.Cases = copies
	}
	return t.tariffsAt(homeCommune).Prices(o)[0]
}

// feesOf is what a visit costs by the rates.
func (t *turn) feesOf(v *certifiedVisit) (sum int) {
	for _, e := range t.money.entries {
		if e.visit == v && !e.struck {
			sum += e.fee
		}
	}
	return sum
}

func (t *turn) signEntries() {
	var ticked []string
	tickAll := func(ref string) bool {
		ticked = append(ticked, ref)
		return true
	}

	code := t.someCommune()
	if t.signPiles(code, tickAll) == 0 {
		t.pass("nothing waits")
	}
	t.trySignedEntries(code, ticked)
}

func (t *turn) signPiles(code directory.OfficeCode, ticks func(ref string) bool) (signed int) {
	for _, holder := range []post{oneOf(t, clerk, deputy), deputy, head} { // only its signer signs an electronic copy
		b := t.desk(code, holder).get(handPile)
		f, waits := b.page.Main().FindForm(handPile)
		refs := slices.DeleteFunc(f.Choices["entry"], func(ref string) bool { return !isEntryRef(ref) || !ticks(ref) })
		if waits && len(refs) > 0 {
			f.Values["entry"] = refs
			b.send(f, nil, "pin", trustmock.PIN).ok()
			t.noteSigned(code, refs)
			signed += len(refs)
		}
	}
	return signed
}

func (t *turn) closeBook() {
	e := pick(t, t.money.entries, func(e *toldEntry) bool { return e.year < today().Time().Year() })
	t.inBooks(e.office, head, "/desk/certify/books/"+e.series()).link("/close").fill("/close").ok().shows("Đã khóa sổ")
	t.say("%s of %s", e.series(), e.office)
}
