package law

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
)

// Bounds of a text that is read.
const (
	MaxText  = 1 << 20 // bytes: the longest decrees have a third of that
	MaxFound = 300     // acts that one text changes
	// A sentence that is shown has at most so many characters, and so many of the one that opens its list.
	maxSentence = 700
	maxLead     = 160
)

// Why a text is not read.
var (
	ErrTooLong = errors.New("the text has more than 1 MiB: give it without its annexes")
	ErrTooMany = errors.New("the text changes more than 300 acts: give it in parts")
)

// Reading is what the text of an act seems to say. What it does not tell is empty.
type Reading struct {
	Number string         `json:"number"`
	Title  string         `json:"title"`
	From   directory.Date `json:"from"`
	Found  []Found        `json:"found"`
}

// Found is a change with the sentence that it was read from.
type Found struct {
	Change
	Place    string `json:"place,omitempty"` // article and paragraph: "Điều 75.2"
	Sentence string `json:"sentence"`        // after the sentence that opens its list, if it is an item of one
}

// Read finds the number, title and first day of an act, and each act that it repeals or amends: once, with the
// strongest change. The acts that it rests on ("Căn cứ") and those of its transitional rules are no changes.
func Read(text string) (Reading, error) {
	if len(text) > MaxText {
		return Reading{}, ErrTooLong
	}
	text = input.Text(text)
	clauses := clausesOf(text)
	r := reader{mentions: mentionsIn(clauses)}
	r.Reading, r.place = headOf(text, clauses)
	r.own, _ = parseNumber(r.Number)
	first := slices.IndexFunc(clauses, func(c clause) bool { return c.place == "Điều 1" })
	clauses = clauses[max(first, 0):]
	if title := spanOf(r.Title); amends().MatchString(title.plain) { // it may name what the articles take as known
		clauses = append(clauses, clause{span: title, depth: article})
	}
	for _, c := range clauses {
		if r.read(c); r.tooMany || len(r.Found) > MaxFound {
			return Reading{}, ErrTooMany
		}
	}
	return r.Reading, nil
}

// reader goes through the clauses of an act.
type reader struct {
	Reading
	own      number
	place    string // of its issuer
	mentions mentions
	numbers  []number // of Found
	tooMany  bool     // one sentence has more than MaxFound items
	// transitional is set within an article of transitional rules.
	transitional bool
	// leads are the sentences that open the lists around the present clause.
	leads [prose]*statement
	depth depth
}

// statement is a sentence that repeals or amends.
type statement struct {
	how      How
	day      directory.Date
	list     span // the words that name the acts
	sentence string
	// about is the index in Found of the one act whose parts follow as a list, -1 for none.
	about int
}

var (
	transitionalTitle = lazy.Regexp(`^(?:(?:cac )?(?:dieu khoan|quy dinh|xu ly) )?chuyen tiep`)
	// noRule begins a sentence that names acts without changing them.
	noRule = lazy.Regexp(`^(?:can cu|theo de nghi|truong hop|trong truong hop|khi|neu|doi voi|trong qua trinh)\b`)
	// goesOn marks a rule that keeps something in force.
	goesOn = lazy.Regexp(`\b(?:tiep tuc|cho den khi|den khi|truoc ngay|truoc khi|sau khi|cho den ngay)\b`)
	since  = lazy.Regexp(`^(?:ke )?tu (?:ngay|thoi diem) [^,]{1,90}, `)
	ends   = lazy.Regexp(`\b(?:het|cham dut|khong con) hieu luc(?: thi hanh)?|` +
		`\b(?:bi|duoc) (?:bai bo|huy bo)(?: toan bo)?(?:[.;:]| ke tu| tu)|\bduoc thay the (?:bang|boi) ` + thisAct)
	// repeals and amends end where the list of acts begins.
	repeals = lazy.Regexp(`^(?:bai bo|huy bo|thay the|cham dut hieu luc(?: thi hanh)?(?: cua)?)\b(?: toan bo| cho)?|` +
		`^(?:` + kindPattern + `) (?:nay|co hieu luc),? (?:[^;"]{0,240}?(?:va|,|;|dong thoi) )??` +
		`(?:thay the|bai bo|huy bo)\b(?: toan bo| cho)?`)
	amends = lazy.Regexp(`^(?:sua doi|bo sung|bo cum tu|thay cum tu)\b(?:,? (?:va )?(?:bo sung|bai bo|thay the))*`)
	// adjusts and alsoRepeals are the further wordings of councils and committees. They count only for their acts.
	adjusts = lazy.Regexp(`^(?:dieu chinh|dinh chinh|keo dai|gia han)\b|` +
		`^(?:quyet dinh|nghi quyet) (?:nay |co hieu luc )(?:[^;]*?(?:va|,|;) )?(?:sua doi|dieu chinh)\b|` +
		`^(?:cong bo|phe duyet|ban hanh)\b.*?\b(?:sua doi|thay the|bai bo)\b`)
	alsoRepeals = lazy.Regexp(`(?:;|\(|dong thoi,?|\bva) ?(?:bai bo|thay the)(?: toan bo| cho)? |` +
		`^(?:thu hoi|(?:dung|ngung) thuc hien) `)
	opening       = lazy.Regexp(`^(?:(?:nay|dong thoi,?|thong nhat|nhat tri|dong y|thong qua|phe duyet|cong bo|ve|viec) )+`)
	amendedAs     = lazy.Regexp(`\bduoc (?:sua doi|bo sung|dieu chinh)(?:, bo sung)? nhu sau`)
	changesWords  = lazy.Regexp(`^ ?(?:mot so |cac )?(?:cum tu|tu ")`)
	replacesParts = lazy.Regexp(`^thay the (?:mot so |cac )?(?:phu luc|mau|bieu|dieu|khoan|diem)\b`)
	fromDay       = lazy.Regexp(`^ ?(?:ke )?tu ` + dayPattern)
	exception     = lazy.Regexp(`[,(] ?((?:ngoai )?tru (?:cac )?(?:quy dinh tai )?(?:` + partPattern +
		`|(?:\d+ )?(?:thu tuc|tthc|quy trinh)\b)(?:[^.)]|\.\d)*)`)
	lastDay = lazy.Regexp(`\b(?:duoc )?tiep tuc (?:duoc )?(?:ap dung|thuc hien|co hieu luc(?: thi hanh)?) ` +
		`(?:cho )?den het ` + dayPattern)
	aboutActs = lazy.Regexp(`^(?:$|` + partPattern + `|(?:cac |nhung |toan bo )?(?:` + kindPattern +
		`|van ban|quy dinh|quy che|dieu le|noi dung|danh muc|thu tuc|quy trinh)\b)`)
	listIssuer = lazy.Regexp(`(?:quyet dinh|nghi quyet|van ban|phap luat|sau|sau day) (?:cua|do) ` + localBody)
	quotation  = lazy.Regexp(`"[^"]*"`)
)

// statementOf reads a sentence that has a verb of its own. It is nil for any other.
func statementOf(s span) *statement {
	st := &statement{how: Repeals, sentence: s.String(), about: -1, day: dayIn(fromDay(), s.plain)}
	s = s.from(len(since().FindString(s.plain)))
	whole := s
	s = s.from(len(opening().FindString(s.plain)))
	if m := amends().FindString(s.plain); m != "" {
		st.how, st.list = Amends, s.from(len(m))
	} else if m := repeals().FindString(s.plain); m != "" {
		st.list = s.from(len(m))
		if changesWords().MatchString(st.list.plain) || replacesParts().MatchString(s.plain) {
			st.how = Amends
		}
	} else if m := amendedAs().FindStringIndex(s.plain); m != nil {
		st.how, st.list = Amends, s.cut(0, m[0])
	} else if m := ends().FindStringIndex(s.plain); m != nil && isSubject(s.plain[:m[0]]) {
		st.list, st.day = s.cut(0, m[0]), cmp.Or(dayIn(fromDay(), s.plain[m[1]:]), st.day)
		if colon := strings.IndexByte(s.plain[m[1]:], ':'); colon >= 0 && references(st.list.plain) == nil {
			st.list = s.from(m[1] + colon + 1)
		}
	} else if !st.readLastDay(s) && !st.readLocal(s) && !st.readLocal(whole) {
		return nil
	}
	return st
}

// readLastDay reads a sentence that keeps an act in force up to a day, and tells whether it is one.
func (st *statement) readLastDay(s span) bool {
	day := dayIn(lastDay(), s.plain)
	if day == "" {
		return false
	}
	subject := s.cut(0, lastDay().FindStringIndex(s.plain)[0])
	if !beginsList(subject) {
		return false
	}
	st.list = subject
	st.day = day.AddDays(1)
	return true
}

// readLocal reads a sentence whose first act is of a council or committee, and tells whether it changes that.
func (st *statement) readLocal(s span) bool {
	if !strings.Contains(s.plain, "/") {
		return false
	}
	all := references(s.plain)
	if len(all) == 0 || !all[0].isLocal() {
		return false
	}
	before := s.plain[:all[0].start]
	if m := alsoRepeals().FindStringIndex(before); m != nil {
		st.list = s.from(m[1])
		return true
	}
	if m := adjusts().FindString(before); m != "" {
		st.how, st.list = Amends, s.from(len(m))
		return true
	}
	return false
}

// place is the issuer that a statement names before its acts: "các nghị quyết của HĐND tỉnh Ninh Thuận sau đây".
func (st *statement) place() string {
	before, _, _ := strings.Cut(st.sentence, "/")
	s := spanOf(shorten(before, maxSentence))
	m := listIssuer().FindStringIndex(s.plain)
	if m == nil {
		return ""
	}
	place, _ := placeAt(s.from(m[1]))
	return place
}

// isSubject tells whether the words before "hết hiệu lực" are about acts, and not about what was issued under one.
func isSubject(before string) bool {
	if all := references(before); all != nil && !aboutActs().MatchString(before[:all[0].start]) {
		return false
	}
	return !goesOn().MatchString(before) && !inBrackets(before)
}

func (r *reader) read(c clause) {
	if c.depth == article {
		r.transitional = transitionalTitle().MatchString(c.plain)
	}
	if c.depth != prose {
		r.depth = c.depth
		clear(r.leads[c.depth:])
	}
	if r.transitional || noRule().MatchString(c.plain) {
		return
	}
	c.plain = quotation().ReplaceAllStringFunc(c.plain, func(q string) string {
		return `"` + strings.Repeat("?", len(q)-2) + `"`
	})
	st, lead := statementOf(c.span), r.lead()
	switch {
	case lead != nil && lead.about >= 0 && references(c.plain) == nil:
		r.readPart(lead, st, c)
		return
	case st == nil && (lead == nil || lead.about >= 0 || c.depth == prose && !beginsList(c.span)):
		return
	case st == nil:
		st = &statement{lead.how, lead.day, c.span, shorten(lead.sentence, maxLead) + " … " + c.String(), -1}
	}
	found := r.note(st, c)
	opens := strings.HasSuffix(c.plain, ":") || c.depth == article
	if opens && (!found || st.about >= 0) {
		r.leads[r.depth] = st
	}
}

// beginsList tells whether a sentence without a mark is an item of a list of acts: it begins with an act or its parts.
func beginsList(s span) bool {
	all := references(s.plain)
	return len(all) > 0 && beginsItem().MatchString(s.plain[:all[0].start])
}

// readPart reads a clause that names no act, in a list about one act. st is nil if it has no verb of its own.
func (r *reader) readPart(lead, st *statement, c clause) {
	switch f := r.Found[lead.about]; {
	case st == nil && lead.how == Repeals && c.depth != prose:
		r.addParts(lead.about, c.span)
	case st != nil && st.how == Repeals && beginsItem().MatchString(st.list.trim().plain) && st.list.trim().plain != "":
		f.How, f.Parts, f.Place = RepealsPart, partsOf(st.list), c.place
		f.Sentence = shorten(lead.sentence, maxLead) + " … " + shorten(st.sentence, maxSentence-maxLead)
		r.add(r.numbers[lead.about], f)
	}
}

// lead is the sentence that opens the nearest list, nil for none.
func (r *reader) lead() *statement {
	for _, st := range slices.Backward(r.leads[:]) {
		if st != nil {
			return st
		}
	}
	return nil
}

// note records the acts that a statement changes, and tells whether it names any.
func (r *reader) note(st *statement, c clause) bool {
	targets, place := targetsIn(st.list), cmp.Or(st.place(), r.place)
	for i := range targets {
		r.mentions.complete(&targets[i].reference)
		targets[i].complete("", place)
	}
	targets = slices.DeleteFunc(targets, func(t target) bool {
		return t.mayBe(r.own) || r.Number != "" && t.rank() < r.own.rank()
	})
	if r.tooMany = len(targets) > MaxFound; r.tooMany {
		return false
	}
	for _, t := range targets {
		f := Found{Change{t.spelled(st.list), st.how, t.parts, st.day}, c.place, ""}
		if len(targets) == 1 && f.Parts == "" {
			f.Parts = exceptionIn(c.span)
		}
		if f.How == Amends {
			f.Parts = ""
		} else if f.Parts != "" {
			f.How = RepealsPart
		}
		if f.From == r.From {
			f.From = ""
		}
		f.Sentence = around(st.sentence, st.list.cut(t.digits, t.end).String())
		if i := r.add(t.number, f); len(targets) == 1 && f.How != Repeals {
			st.about = i
		}
	}
	return len(targets) > 0
}

// exceptionIn returns the parts that a repeal spares: "trừ Điều 12". Those of the repealing act itself do not count.
func exceptionIn(s span) string {
	m := exception().FindStringSubmatchIndex(s.plain)
	if m == nil || strings.Contains(s.plain[m[2]:m[3]], " nay") {
		return ""
	}
	return partsOf(s.cut(m[2], m[3]))
}

// add keeps the strongest change of each act, and returns its index.
func (r *reader) add(n number, f Found) int {
	i := slices.Index(r.numbers, n)
	switch {
	case i < 0:
		r.Found, r.numbers = append(r.Found, f), append(r.numbers, n)
		return len(r.Found) - 1
	case f.How.order() < r.Found[i].How.order():
		r.Found[i] = f
	case f.How == RepealsPart:
		r.addParts(i, spanOf(f.Parts))
	}
	return i
}

func (r *reader) addParts(i int, more span) {
	f := &r.Found[i]
	if f.How == RepealsPart && namesPart().MatchString(more.plain) && !strings.HasSuffix(f.Parts, "…") {
		f.Parts = shorten(f.Parts+"; "+more.trim().String(), MaxParts)
	}
}

// around shortens a long sentence to its beginning, the place where it names an act, and its end.
func around(sentence, act string) string {
	const piece = maxSentence / 4
	all := []rune(sentence)
	if len(all) <= maxSentence {
		return sentence
	}
	before, _, _ := strings.Cut(sentence, act)
	at := min(max(len([]rune(before)), 2*piece), len(all)-2*piece)
	out := string(all[:piece])
	if at > 2*piece {
		out += " … "
	}
	if out += string(all[at-piece : at+piece]); at < len(all)-2*piece {
		out += " … "
	}
	return out + string(all[len(all)-piece:])
}
