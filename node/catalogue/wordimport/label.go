package wordimport

import (
	"cmp"
	"strings"

	"motcua/directory/lazy"
)

// naming is the label of a blank.
type naming struct {
	wording
	of      string // what it belongs to
	doubt   Reason
	same    string // see item
	repeats bool
}

var (
	unit = lazy.Regexp(`^\s*((?:(?:triệu |tỷ )?đồng|VNĐ|VND|USD|%|m[²³23]|ha|km|kg|kW|CV|tấn|lít|giờ|phút)` +
		`(?:/\pL+)?)(?:$|[^\pL:])|` +
		`^\s*((?:người|tháng|năm|ngày|bản|bộ|tuổi|chiếc|con|xe|chuyến|tầng|m|phiếu|thành viên)(?:/\pL+)?)\s*[.,;)]`)
	namePrefix   = lazy.Regexp(`^(?i:(?:họ,? (?:chữ đệm,? )?(?:và )?)?tên(?: của)? ?)`)
	numberWord   = lazy.Regexp(`^(?i:số) |(?::? (?i:số))+$`)
	restOfNumber = lazy.Regexp(`^\s*/[\p{Lu}\d/-]{2,}g?`)
	lastDetail   = lazy.Regexp(`^(.*?)(?: số)? ((?:cấp )?ngày|do)$`)
	fromDay      = lazy.Regexp(`(?i:\(?từ(?: ngày)?\)?)$`)
	validity     = lazy.Regexp(`có (?:giá trị|hiệu lực|thời hạn).{0,50}ngày$`)
	request      = lazy.Regexp(`^Xét .*(?:đề nghị|[Đđ]ơn|hồ sơ).* của$`)
	localOffice  = lazy.Regexp(`(?:Sở \p{Lu}\pL+ \pL+|(?i:ủy ban nhân dân|UBND))(?i:[ ,/]+(?:tỉnh|thành phố))*$`)
)

// unitAfter is the unit that stands behind a blank.
func (l *line) unitAfter(i int) string {
	after := noteMark().ReplaceAllString(l.before(i+1), "")
	if i+1 == len(l.blanks) || counted.are(after) && strings.HasSuffix(after, "\t") {
		after += "."
	}
	if says := l.blanks[i].says; wordCount(says) == 1 {
		after = says + "."
	}
	m := unit().FindStringSubmatch(after)
	if m == nil || l.blanks[i].shape != dotted || strings.HasPrefix(key(after), " ngày tháng ") ||
		strings.HasPrefix(key(after), " đồng ý ") {
		return ""
	}
	return m[1] + m[2]
}

// withoutNamePrefix leaves of a label whose name it asks for: "Họ và tên người khai" becomes "người khai".
func withoutNamePrefix(label string) string { return namePrefix().ReplaceAllString(label, "") }

func qualified(label, of string) string {
	const longest = 120 // bytes
	of = trim(withoutBrackets(of))
	if of == "" || strings.Contains(key(label), key(of)) {
		return label
	}
	if i := strings.LastIndex(of[:min(len(of), longest)], "/"); len(of) > longest && i > longest/4 {
		of = of[:i]
	}
	of = clip(trim(of), longest)
	if strings.HasSuffix(label, ")") {
		return label + " – " + of
	}
	return label + " (" + of + ")"
}

// ownWords is the text before a blank, without what belongs to the blank before it.
func (l *line) ownWords(i int) string {
	s := l.before(i)
	if i > 0 {
		s = restOfNumber().ReplaceAllString(s, "")
		s = strings.TrimPrefix(strings.TrimSpace(s), l.unitAfter(i-1))
	}
	if at := strings.LastIndexAny(s, "(["); at > strings.LastIndexAny(s, ")]") { // the blank stands in brackets
		if head := s[:at]; !hasLetters(head) || endsInColon(head) && hasLetters(s[at:]) {
			s = head + s[at+1:]
		}
	}
	if word := firstWords(s, 1); conjunctions.are(word) && wordCount(s) > 1 {
		_, s, _ = strings.Cut(s, word)
	}
	return s
}

// name finds the label of a blank: before it, in its brackets or its note, above it, or in its sentence.
func (a *asker) name(l *line, i int) naming {
	b, before := l.blanks[i], l.ownWords(i)
	if _, own := cutAtGap(before); i > 0 && l.blanks[i-1].shape == boxed && a.boxesLead && hasLetters(own) {
		before = own
	}
	n := naming{wording: wordingOf(join(" – ", l.label, before))}
	n.label = lastSentence(n.label)
	described := a.describe(&n, l, i)
	document := a.document
	a.document = ""
	alone := i == 0 && wordCount(l.before(1)) < 4 || l.unitAfter(i) != "" || endsInColon(before)
	labelled := hasLetters(n.label) && (endsInColon(before) || l.label != "")
	switch {
	case i == 0 && days.are(n.label) && strings.HasPrefix(strings.TrimSpace(l.before(1)), ","):
		n.label, n.doubt = l.excerpt(i, n.label), InSentence
	case validity().MatchString(n.label):
		n.label = validity().FindString(n.label)
	case a.nameDetail(&n, document, labelled):
		if b.note != "" && key(before) == key("của") && parties.begin(described) {
			n.label, n.of, n.repeats = described, "", true
		} else {
			n.same = ""
		}
	case selves.are(n.label):
		n.label = fullName
	case described != "" && l.prefers(i, described, n.label, labelled):
		n.label, n.repeats = described, true
		if b.shape == prompted {
			n.doubt = InSentence
		}
	case rewordings[key(n.label)] != "":
		n.label = rewordings[key(n.label)]
	case request().MatchString(n.label):
		n.label = requester
	case localOffice().MatchString(n.label):
		n.label, n.of, n.repeats = localOffice().FindString(n.label), locality, true
		n.same = cmp.Or(n.same, key(firstWords(n.label, 3)))
	case !hasLetters(n.label) && alone:
		a.nameFromAbove(&n, l, i)
		n.repeats = n.same != "" && n.doubt != ""
	case dependents.are(n.label) && counted.are(l.unitAfter(i)) && a.choice != nil:
		// Its unit says what is counted.
	case l.depends(i, n.label, labelled):
		n.label = strings.Trim(n.label, "()")
		n.of = a.subject(l, i)
		if option := a.optionBefore(l, i); option != "" && key(option) != key(n.label) {
			n.of = option
		}
		if n.of == "" {
			n.doubt = InSentence
		} else if n.of == a.top().label && a.last().under == a.top() && a.last().line != l {
			n.doubt = Guessed // other lines stand between it and its heading
		}
	case labelled || l.standsAlone(i, n.label):
		a.nameLabelled(&n, l, i)
	default:
		n.label, n.doubt = l.excerpt(i, n.label), InSentence
		n.repeats = n.same != ""
	}
	if name := numberWord().ReplaceAllString(n.label, ""); a.document == "" && documents.in(firstWords(name, 4)) {
		a.document = cmp.Or(documentIn(name), name)
	}
	if registered.begin(n.label) && a.document == "" {
		a.document = registration
	}

	if b.says != "" && key(b.says) != key(n.label) && b.says != l.unitAfter(i) {
		n.hint = join(". ", n.hint, capitalise(trim(b.says)))
	}
	return n
}

// prefers tells whether the description of a blank is a better label than the words before it.
func (l *line) prefers(i int, description, label string, labelled bool) bool {
	kind, _ := meaningOf(label)
	if kind == Address || kind != Line && wordCount(label) > 1 && l.standsAlone(i, label) {
		return false
	}
	if labelled {
		return wordCount(label) <= 3 && endsLoose(label) || leadIns.are(label)
	}
	item := l.number != "" && l.rank() != rankPart && len(l.blanks) == 1 && wordCount(label) >= 4
	echoes := item || strings.Contains(label, ":") || strings.Contains(key(description), key(firstWords(label, 2)))
	return l.title || !l.standsAlone(i, label) || descriptions.begin(description) && !echoes
}

// depends tells whether a label says too little without the subject of its line.
func (l *line) depends(i int, label string, labelled bool) bool {
	if !dependents.are(label) || wordCount(l.before(i+1)) >= 8 {
		return false
	}
	return i > 0 || (!labelled || wordCount(label) == 1) && !hasLetters(l.before(len(l.blanks)))
}

// standsAlone tells whether words without a colon are a label, and no part of a sentence.
func (l *line) standsAlone(i int, label string) bool {
	after := l.ownWords(i + 1)
	short := wordCount(withoutBrackets(label)) <= 14
	if l.blanks[i].note != "" && (beginsLower(label) || l.title || wordCount(label) < 3) {
		return false
	}
	if kind, _ := meaningOf(label); short && kind != Line && kind != Lines && !days.are(label) {
		return true
	}
	ends := !beginsLower(trim(after)) || i+1 < len(l.blanks) && wordCount(after) <= 6
	begins := !beginsLower(label) || wordCount(withoutBrackets(label)) <= 5
	return hasLetters(label) && short && begins && ends && !endsLoose(label) && !sentences.begin(label) &&
		!l.title
}

func (a *asker) nameLabelled(n *naming, l *line, i int) {
	const longest = 40 // words
	if wordCount(n.label) > longest {
		n.label, n.doubt = lastClause(n.label), InSentence
	}
	if l.blanks[i].shape == open && !endsInColon(l.before(i)) {
		n.doubt = InSentence
	}
	if strings.HasPrefix(n.label, "(") && withoutBrackets(n.label) == "" {
		n.label = n.label[1 : len(n.label)-1]
	}
	if head, own, ok := strings.Cut(n.label, ": "); ok && addressParts.begin(own) {
		n.label, a.owner = own, head
	}
	if addressParts.begin(n.label) && l.label == "" {
		n.of = a.owner
	}

	if strings.HasPrefix(l.number, "[") && i == 0 {
		n.notes = append(n.notes, strings.TrimRight(l.number, "."))
	}
}

// nameFromAbove names a blank that has no words of its own.
func (a *asker) nameFromAbove(n *naming, l *line, i int) {
	switch {
	case i > 0:
		n.label, n.doubt = a.subject(l, i), InSentence
	case n.hint != "":
		n.label, n.hint = n.hint, ""
	case strings.HasPrefix(l.number, "Điều"):
		n.label = unnamed + " " + trim(l.number)
	case a.lead.label != "" && (endsInColon(a.previous.text) || l.number == "" && l.before(0) == ""):
		n.wording = a.lead
		a.takeHeading(n.label)
		n.notes = append(n.notes, l.blanks[i].note)
		a.nameLabelled(n, l, i)
		if !endsInColon(a.previous.text) && a.previous.number == "" && !fields.begin(n.label) {
			n.doubt = NoLabel
		}
	default:
		n.wording, n.doubt = a.top().wording, NoLabel
		n.label = cmp.Or(lastClause(n.label), join(" ", unnamed, trim(l.number)))
		n.notes = append(n.notes, l.blanks[i].note)
	}
}

// subject is what a line is about: its first label, or else the words above it.
func (a *asker) subject(l *line, i int) string {
	first := wordingOf(clip(l.before(0), maxLabel)).label
	if i > 0 && first != "" && !dependents.are(first) && !sentences.begin(first) {
		return trim(fromDay().ReplaceAllString(first, ""))
	}
	if sentences.begin(a.top().label) {
		return ""
	}
	return cmp.Or(a.top().label, a.above().label)
}

// excerpt is the piece of a sentence around a blank.
func (l *line) excerpt(i int, before string) string {
	const enough, most = 4, 10 // words
	before = lastClause(before)
	after := l.ownWords(i + 1)
	if !hasLetters(after) && i+2 <= len(l.blanks) {
		after = l.ownWords(i + 2)
	}
	if wordCount(before) >= enough && !endsLoose(before) || l.unitAfter(i) != "" {
		return before
	}
	after = trim(withoutBrackets(balanced(after)))
	if end := strings.IndexAny(after, ",.;:"); end >= 0 {
		after = after[:end]
	}
	if after == "" {
		return before
	}
	return strings.TrimSpace(before + " … " + firstWords(after, most))
}
