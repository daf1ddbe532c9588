package catalogue

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// procedure reads a row of the sheet of procedures. One without code and name goes on with the record above.
func (r *bookReader) procedure(x row) {
	last := len(r.out.Entries) - 1
	if x.goesOn || x.get("code")+x.get("name")+x.get("version") == "" { // every record that we wrote has a version
		if last < 0 {
			r.out.Found = append(r.out.Found, x.place.finding(SkippedRow, excerpt(strings.Join(values(x), " "))))
			return
		}
		r.out.Entries[last].tell(x.found)
		r.more(r.keys[last], x)
		return
	}
	e := Entry{Place: x.place, Places: map[string]Place{}}
	e.tell(x.found)
	code := x.get("code")
	e.Code = e.mendCode(padded(code))
	if padded(code) != code {
		e.find(CodeMended, "code", code)
	}
	key := cmp.Or(x.get("key"), e.Code)
	text := func(id string) string { return r.text(key, id, x, id) }
	if raw := text("raw"); raw != "" && x.get("name") == "" {
		e.refuse(Unreadable, "", raw)
	}
	if name := text("name"); x.get("version") == "" {
		e.readName(oneLine(name))
	} else {
		e.readName(name) // as it is published
	}
	e.Name.EN = text("name_en")
	e.Result = directory.Text{VI: text("result"), EN: text("result_en")}
	e.Conditions = directory.Text{VI: none(text("conditions")), EN: text("conditions_en")}
	e.LegalBasis, e.Synonyms = items(text("legal")), items(text("synonyms"))
	e.Decision = text("decision")
	e.Valid = directory.Period{From: e.date("valid.from", text("from")), To: e.date("valid.to", text("to"))}
	e.readField(source{map[string]any{"field": text("field")}}, r.m)
	e.readSubjects(items(strings.ReplaceAll(brackets().ReplaceAllString(text("subjects"), " "), ",", "\n")), r.m)
	e.office(text("level"), text("office"), r.m)
	e.limitCell(text("limit"), r.m.Unit(text("unit")))
	e.marksCell(text("check"))
	if v, err := strconv.ParseUint(text("version"), 10, 32); err == nil {
		e.Version = uint32(v)
	}
	if f := r.long[key+"/form"]; f != "" {
		e.Form = completeForm([]byte(f))
		delete(r.long, key+"/form")
	}
	if details := r.long[key+"/details"]; details != "" {
		if err := DecodeStrictly([]byte(details), &e.Details); err != nil {
			e.find(Invalid, "details", err.Error())
		}
		delete(r.long, key+"/details")
	}
	r.entry(e, key)
	r.more(key, x)
}

// more keeps what a row says of papers and fees.
func (r *bookReader) more(code string, x row) {
	if r.papers == nil {
		r.papers, r.fees = map[string][]string{}, map[string][]string{}
	}
	for id, texts := range map[string]map[string][]string{"papers": r.papers, "fees": r.fees} {
		s, before := r.text(code, id, x, id), texts[code]
		if s != "" && (len(before) == 0 || !strings.HasSuffix(before[len(before)-1], s)) {
			texts[code] = append(before, s)
		}
	}
}

// tell notes what was changed in the cells of a row, for a person to check.
func (e *Entry) tell(found []Finding) {
	if len(found) > 0 {
		e.Found = append(e.Found, found...)
		e.mark(MarkText)
	}
}

func values(x row) (out []string) {
	for _, v := range x.cells {
		out = append(out, Clean(v))
	}
	slices.Sort(out)
	return out
}

// padded gives a code back the zeros, or takes off the noise, that a cell with a number costs it.
func padded(s string) string {
	if v, err := strconv.ParseFloat(s, 64); err == nil && noisyCode().MatchString(s) {
		return strconv.FormatFloat(v, 'f', 6, 64)
	}
	if points := strings.ReplaceAll(s, ",", "."); shortCode().MatchString(points) {
		return points + strings.Repeat("0", 8-len(s))
	}
	return s
}

var (
	noisyCode = lazy.Regexp(`^[0-9](?:(?:\.[0-9]+)?[eE][+-]?0+|\.[0-9]{9,})$`)
	shortCode = lazy.Regexp(`^[0-9]\.[0-9]{1,5}$`)
)

// items are the lines of a cell.
func items(s string) (out []string) {
	for l := range strings.SplitSeq(s, "\n") {
		if l = strings.TrimSpace(l); l != "" {
			out = append(out, strings.ReplaceAll(l, "⏎", "\n"))
		}
	}
	return out
}

var (
	dmy    = lazy.Regexp(`^(?:ngày\s+)?(\d{1,2})\s*(?:[/.-]|tháng)\s*(\d{1,2})\s*(?:[/.-]|năm)\s*(\d{4}|\d{2}$)`)
	ymd    = lazy.Regexp(`^(\d{4})[/.-](\d{1,2})[/.-](\d{1,2})\b`)
	serial = lazy.Regexp(`^\d{5}(\.\d+)?$`)
)

// date reads a date as people or spreadsheets write it; what it cannot read it leaves, for lint to tell.
func (e *Entry) date(path, s string) directory.Date {
	d := directory.Date(s)
	switch m := dmy().FindStringSubmatch(strings.ToLower(s)); {
	case s == "" || none(s) == "":
		return ""
	case m != nil:
		if len(m[3]) == 2 { // no decision of the last century is brought in
			m[3] = "20" + m[3]
		}
		d = dateOf(m[3], m[2], m[1])
	case ymd().MatchString(s):
		m := ymd().FindStringSubmatch(s)
		d = dateOf(m[1], m[2], m[3])
	case serial().MatchString(s):
		n, _ := strconv.ParseFloat(s, 64)
		d = directory.DateOf(input.SpreadsheetTime(n, directory.Zone))
	}
	return d
}

func dateOf(year, month, day string) directory.Date {
	pad := func(s string) string { return strings.Repeat("0", 2-len(s)) + s }
	return directory.Date(year + "-" + pad(month) + "-" + pad(day))
}

var officeCell = lazy.Regexp(`^([A-Z0-9]{1,8}(?:\.[A-Z0-9]{1,8}){0,4})(?:\s+[–-]\s.*)?$`)

// office reads who is in charge from the cells of level and office.
func (e *Entry) office(level, office string, m *Map) {
	id, known := m.Level(level)
	if known {
		e.Level = id
	} else if level != "" {
		e.keep("level", level)
		e.find(UnknownLevel, "level", level)
	}
	if office == "" {
		return
	}
	if c := officeCell().FindStringSubmatch(strings.ReplaceAll(office, "\n", " ")); c != nil {
		e.Office = directory.OfficeCode(c[1])
		if e.Level == "" {
			e.Level = m.placeOf(e.Office).level
		}
		return
	}
	p, ok := m.agency(office)
	if !ok {
		e.refuse(UnknownAgency, "office", office)
		return
	}
	if p.office != "" || e.Level == "" {
		e.Level = p.level
	}
	e.Office = p.office
	if p.unit != "" {
		e.find(UnitOfOffice, "office", excerpt(p.unit), string(e.Office))
	}
}

func (e *Entry) limitCell(s, unit string) {
	r := readLimit(s, unit, s)
	if r.ok() {
		e.Limit = r.limit
		e.tellLimit(r)
		return
	}
	if s != "" {
		s = strings.TrimSpace(s + " " + unit)
	}
	e.refuseLimit(r, s)
}

// filled gives a fault the argument that it tells, where it tells one.
func filled(f Fault, arg string) []string {
	if strings.Contains(faults[f].vi, "%") {
		return []string{arg}
	}
	return nil
}

func (e *Entry) marksCell(s string) {
	for _, part := range splitLines(s) {
		m, ok := ParseMark(part)
		if !ok {
			e.find(UnknownMark, "check", part)
		}
		e.mark(m)
	}
}

// part reads a row of the sheets of requirements, steps and fees.
func (r *bookReader) part(i int, k SheetKind, x row) {
	e, key := &r.out.Entries[i], r.keys[i]
	e.tell(x.found)
	switch k {
	case Requirements:
		e.Places[path("requirements", len(e.Requirements))] = x.place
		r.requirement(e, key, x)
	case Steps:
		e.Places[path("route", len(e.Route))] = x.place
		r.step(e, key, x)
	case Fees:
		e.Places[path("fees", len(e.Fees))] = x.place
		r.fee(e, key, x)
	}
}

// translated reads a column of a document, step or fee together with its English column.
func (r *bookReader) translated(key, at string, x row, id string) directory.Text {
	en := id + "_en"
	return directory.Text{VI: r.text(key, at+"."+id, x, id), EN: r.text(key, at+"."+en, x, en)}
}

func (r *bookReader) requirement(e *Entry, key string, x row) {
	at := path("requirements", len(e.Requirements))
	counts := source{map[string]any{"originals": x.get("originals"), "copies": x.get("copies")}}
	e.Requirements = append(e.Requirements, directory.Requirement{
		ID: x.get("id"), Name: r.translated(key, at, x, "name"),
		Note:      r.translated(key, at, x, "note"),
		Originals: e.count(at+".originals", counts, "originals"), Copies: e.count(at+".copies", counts, "copies"),
		Optional: isOptional(x.get("required")),
	})
}

// isOptional reads the cell that says whether a document is required.
func isOptional(cell string) bool {
	required, known := YesNo(cell)
	return known && !required || normalize.Fold(cell) == "khong bat buoc"
}

// stepKinds are the words for the kinds of steps, the one that is written first.
var stepKinds = []struct {
	kind  directory.StepKind
	words string
	more  string
}{
	{directory.StepCheck, "Xử lý", "xu ly|kiem tra|tham dinh|tiep nhan|check"},
	{directory.StepDecide, "Quyết định", "quyet dinh|phe duyet|ky|ky duyet|decide"},
	{directory.StepReturn, "Trả kết quả", "tra ket qua|tra|return"},
}

func (r *bookReader) step(e *Entry, key string, x row) {
	at := path("route", len(e.Route))
	s := directory.Step{
		ID: x.get("id"), Name: r.translated(key, at, x, "name"),
		Kind: directory.StepKind(x.get("kind")),
	}
	for _, k := range stepKinds {
		if slices.Contains(strings.Split(k.more, "|"), normalize.Fold(x.get("kind"))) {
			s.Kind = k.kind
		}
	}
	if l := x.get("level"); l != "" {
		s.Level = directory.LevelID(l)
		if id, ok := r.m.Level(l); ok {
			s.Level = id
		}
	}
	if o := x.get("office"); o != "" {
		s.Office = directory.OfficeCode(o)
		if c := officeCell().FindStringSubmatch(o); c != nil {
			s.Office = directory.OfficeCode(c[1])
		} else if code, ok := r.m.Office(o); ok {
			s.Office = code
		}
	}
	s.Budget, s.Minutes = e.budgetCell(at, x.get("days"))
	s.Acknowledge = e.hoursCell(at, x.get("acknowledge"))
	e.Route = append(e.Route, s)
}

// hoursCell reads whole hours.
func (e *Entry) hoursCell(at, s string) uint16 {
	if none(s) == "" {
		return 0
	}
	v, ok := fraction(s)
	if !ok || v < 0 || v > directory.MaxAcknowledge || v != float64(uint16(v)) {
		e.refuse(CountUnreadable, at+".acknowledge", s)
		return 0
	}
	return uint16(v)
}

func (r *bookReader) fee(e *Entry, key string, x row) {
	at := path("fees", len(e.Fees))
	f := directory.Fee{
		Name: r.translated(key, at, x, "name"),
		Note: r.translated(key, at, x, "note"),
	}
	if f.Name.VI == "" {
		f.Name = feeName
	}
	f.ByRule, _ = YesNo(x.get("by_rule"))
	amount := x.get("amount")
	n, inText, ok := Amount(amount)
	currency := cmp.Or(x.get("currency"), inText)
	switch {
	case amount == "" || none(amount) == "":
	case !ok:
		e.refuse(FeeUnreadable, at+".amount", amount)
	case n == 0:
	case currency == "":
		e.keep(at+".amount", amount)
		e.find(FeeNoCurrency, at+".currency", amount)
	case !vnd[normalize.Fold(currency)] && currency != "₫":
		f.ByRule = true
		f.Note.VI = strings.TrimSpace(amount + " " + currency + " " + f.Note.VI)
		e.find(FeeForeign, at+".currency", amount+" "+currency)
	default:
		f.Amount = n
	}
	e.Fees = append(e.Fees, f)
}

// finish takes papers and fees from the sheet of procedures where the other sheets say nothing, and completes the
// entry.
func (r *bookReader) finish(i int) {
	e, key := &r.out.Entries[i], r.keys[i]
	r.keepUnsaid(e, key)
	inOneCell := len(e.Requirements) == 0
	if inOneCell {
		for i, line := range items(strings.Join(r.papers[key], "\n")) {
			e.Requirements = append(e.Requirements, paperLine(line))
			e.Places[path("requirements", i)] = e.Place
		}
	}
	if text := strings.TrimSpace(strings.Join(r.fees[key], "\n")); text != "" {
		e.addFees(parseFees(text))
	}
	e.tidy(false)
	if inOneCell {
		e.mendPapers()
	}
	e.finish(r.m)
}

// keepUnsaid keeps the papers and fees in force where a list of others says nothing of them: nothing said is not
// "free".
func (r *bookReader) keepUnsaid(e *Entry, key string) {
	if e.Version > 0 {
		return
	}
	old := r.m.inForce[e.Code]
	if len(e.Requirements) == 0 && len(r.papers[key]) == 0 {
		e.Requirements = slices.Clone(old.Requirements)
	}
	if len(e.Fees) == 0 && len(r.fees[key]) == 0 {
		e.Fees = slices.Clone(old.Fees)
	}
}

var (
	originals = lazy.Regexp(`(?i)\(?0?(\d{1,2})\s*(?:\([^)]*\)\s*)?(?:bản|bộ)?\s*(?:chính|gốc)\)?`)
	copies    = lazy.Regexp(`(?i)\(?0?(\d{1,2})\s*(?:\([^)]*\)\s*)?(?:bản|bộ)?\s*(?:sao|chụp|photo)\)?`)
)

// paperLine reads one paper of a list in a cell: "- Đơn đề nghị (01 bản chính)".
func paperLine(s string) directory.Requirement {
	q := directory.Requirement{Name: directory.Text{VI: s}}
	number := func(re *regexp.Regexp) uint8 {
		m := re.FindStringSubmatch(s)
		if m == nil {
			return 0
		}
		n, _ := strconv.Atoi(m[1])
		return uint8(n)
	}
	q.Originals, q.Copies = number(originals()), number(copies())
	if q.Originals+q.Copies == 0 {
		q.Originals = 1
	}
	return q
}
