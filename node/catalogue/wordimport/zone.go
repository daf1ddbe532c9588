package wordimport

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/lazy"
)

var (
	signCue = lazy.Regexp(`(?i)\(\s*(?:ký|kí|chữ ký)(?:[,;)/]| tên| và| ghi| số| hoặc| của| đóng| điện)|` +
		`^\s*ký(?: tên|,)|ký tên,? (?:và )?đóng dấu\)|chữ ký, dấu`)
	officeWrites = lazy.Regexp(`(?i)\((?:phần này )?do (?:cơ quan|cán bộ|công chức)[^(),]* (?:ghi|điền)\)`)
	formNumber   = lazy.Regexp(`^\s*(?i:m[ẫẩ]u)(?: (?i:số))?:? *[\p{Lu}-]*\d(?:[\pL\d/-]|\.\d)*`)
	ownNumber    = lazy.Regexp(`^\s*Số ?(?::|[.…]|\s{2})`)
	// placeWords is what stands before the day on which a document is made.
	placeWords = lazy.Regexp(`(?:^\s*|\s{4}|\t)(?:(?:(?:Làm|Lập) tại|Tại)?[\s:.…_()\d]*,?|` +
		`[.…]*\(?(?:(?i:địa danh|tỉnh|thành phố)[^,]{0,20}|(?:\p{Lu}\pL*\.? ?){1,4}|Hà nội)[\s).…]*,)\s*[Nn]gày\s*$`)
	noteStart = lazy.Regexp(`(?:^|[;:.] )[\s-]*\( ?(\d{1,2}(?:, ?\d{1,2})*|\*+) ?\)[\s:.]*`)
)

func (l *line) isMotto() bool {
	return strings.Contains(l.text, "CHỦ NGHĨA") && nation.in(l.text) || wordCount(l.text) == 8 && nation.end(l.text)
}

// isDateline tells whether a line ends in the place and day of a document.
func (l *line) isDateline() bool {
	n := len(l.blanks)
	return n > 0 && l.blanks[n-1].shape == dated && l.number == "" && !l.amidBlanks && !hasLetters(l.before(n)) &&
		placeWords().MatchString(l.text[:l.blanks[n-1].from]) && !strings.Contains(l.text[l.blanks[n-1].from:], "/")
}

func (l *line) isTitle() bool {
	return titles.begin(l.text) && !notTitles.begin(l.text) && l.number == "" &&
		(isUpper(firstWords(l.text, 2)) || l.bold && l.centred)
}

// markHead marks the letterhead, and returns the number of its lines.
func (p *paper) markHead() int {
	const most = 40 // lines
	top := p.lines[:min(most, len(p.lines))]
	end := slices.IndexFunc(top, (*line).isMotto)
	if end < 0 {
		end = max(0, slices.IndexFunc(top[:min(most/4, len(top))], (*line).isTitle))
	} else {
		end = p.endOfHead(end)
	}
	for _, l := range p.lines[:end] {
		l.zone = Letterhead
	}
	return end
}

// endOfHead is the first line behind the nation's name that is not of the letterhead.
func (p *paper) endOfHead(motto int) int {
	home := p.lines[motto].cell
	for i := motto + 1; i < len(p.lines); i++ {
		l := p.lines[i]
		beside := home.table != 0 && l.cell.table == home.table && l.cell.row <= home.row+2
		belongs := beside || l.framed || l.isDateline() || letterhead.begin(l.text) || ownNumber().MatchString(l.text) ||
			!hasLetters(l.text) && len(l.blanks) == 0 && l.columns == nil || rule().MatchString(l.text)
		if !belongs || officerHeads.begin(l.text) || l.isTitle() || greetings.begin(l.text) || l.isMotto() {
			return i
		}
	}
	return len(p.lines)
}

// zoner follows a document from its letterhead to its end.
type zoner struct {
	*paper
	zone   Reason
	opener *line // of the zone
	signed bool
	asked  int // blanks and colons of the body so far
}

// markZones tells the body from all that is left out.
func (p *paper) markZones() {
	z := zoner{paper: p}
	start := p.markHead()
	p.readTitle(start)
	for i := start; i < len(p.lines); i++ {
		l := p.lines[i]
		if i+1 < len(p.lines) && days.begin(l.text) && !l.bare() && l.cell.table == 0 && !l.centred {
			next := p.lines[i+1]
			l.amidBlanks = len(next.blanks) > 0 && !next.bare() && !isUpper(next.text) && !greetings.begin(next.text)
		}
		if z.zone != OtherForm && (l.isMotto() || z.signed && formNumber().MatchString(l.text) && !l.framed) {
			z.markFurtherHead(i)
		}
		if z.zone != "" && z.ends(l) {
			z.zone = ""
		}
		if zone := z.opens(l); zone != "" {
			z.zone, z.opener = zone, l
		}
		l.zone = cmp.Or(z.zone, l.zone)
		if l.zone == Signature && p.purpose == Application && p.datesApproval(i) {
			l.zone = ForOfficer
		}
		if l.zone == "" {
			z.asked += len(l.blanks) + len(l.columns) + strings.Count(l.text, ":")
		}
		if l.zone == Signature {
			z.signed = z.signed || z.asked > 2 || !l.isDateline()
			z.markSigner(i)
		}
	}
}

// datesApproval tells whether a line has the day on which somebody other than the applicant signs.
func (p *paper) datesApproval(i int) bool {
	if !p.lines[i].isDateline() || i+1 == len(p.lines) {
		return false
	}
	next := p.lines[i+1]
	return next.cell == p.lines[i].cell && !next.framed &&
		approvals.in(firstWords(next.text, 6)) && !applicantHeads.in(next.text)
}

// markFurtherHead begins another form, unless the first has had only a cover.
func (z *zoner) markFurtherHead(i int) {
	const mostOnCover = 12
	zone, end := Letterhead, z.endOfHead(i)
	if z.signed && z.asked > 3 || z.asked > mostOnCover {
		z.zone, zone = OtherForm, OtherForm
	} else {
		z.zone, z.signed = "", false
	}
	table := z.lines[i].cell.table
	for table != 0 && i > 0 && z.lines[i-1].cell.table == table && z.lines[i-1].zone != zone {
		i--
	}
	for _, l := range z.lines[i:end] {
		l.zone = zone
	}
}

// markSigner adds to a signature the lines above it that name the signer's role.
func (z *zoner) markSigner(i int) {
	home := z.lines[i].cell
	for _, l := range slices.Backward(z.lines[max(0, i-4):i]) {
		role := isUpper(l.text) || l.centred || home.table != 0 && !hasLetters(l.text)
		if l.cell != home || l.zone != "" || !role || l.title || z.lines[i].isDateline() {
			return
		}
		l.zone = Signature
	}
}

func (z *zoner) opens(l *line) Reason {
	head, _, _ := strings.Cut(l.text, ":")
	marked := strings.HasPrefix(strings.TrimSpace(l.text), "(") && noteStart().MatchString(l.text) && !l.bare()
	switch {
	case z.zone == OtherForm || l.zone != "" || l.title:
		return ""
	case noteHeads.are(head) && (z.signed || len(l.blanks) == 0), z.signed && (noteHeads.begin(head) || marked):
		return InNote
	case marked && instructions.in(l.text) && strings.HasPrefix(strings.TrimSpace(l.text), "(*"):
		return InNote
	case z.zone == InNote || z.zone == ForOfficer:
		return ""
	case z.purpose == Application && officerHeads.begin(l.text) && !applicantHeads.in(firstWords(head, 7)) &&
		(z.signed || l.bold || l.centred || isUpper(firstWords(l.text, 3))):
		return ForOfficer
	case z.purpose == Application && l.headsOfficersPart():
		return ForOfficer
	case z.purpose == Application && z.signed && isUpper(l.text) && examinations.begin(l.text):
		return ForOfficer
	case l.isDateline(), signCue().MatchString(l.text),
		recipients.are(head) && (len(l.blanks) == 0 || l.cell.table != 0):
		return Signature
	}
	return ""
}

// headsOfficersPart tells whether a line is a heading that gives its part to an office.
func (l *line) headsOfficersPart() bool {
	stressed := l.bold || l.centred || isUpper(firstWords(l.text, 3)) || l.rank() == rankPart
	isHeading := len(l.blanks) == 0 && (stressed || key(firstWords(l.text, 1)) == key("phần"))
	named := partHeads.begin(l.text) && byOfficers.in(l.text) && !ownParts.in(l.text)
	return isHeading && (named || officeWrites().MatchString(l.text))
}

func (z *zoner) ends(l *line) bool {
	if z.zone == OtherForm {
		return false
	}
	from := z.opener
	annex := annexes.begin(l.text) && (isUpper(l.text) || l.centred) && l.cell.table == 0
	leftCell := from.cell.table != 0 && l.cell != from.cell || from.framed && !l.framed
	switch {
	case annex:
		return z.zone != InNote || !isUpper(from.text) || l.bold && isUpper(l.text)
	case z.zone == Signature:
		labelled := len(l.blanks) > 0 && !l.bare() || endsInColon(l.text) || l.columns != nil
		return leftCell || !z.signed || from.cell.table == 0 && labelled && l.rank() != rankDash && !l.centred &&
			!isUpper(l.text)
	case z.zone == InNote:
		asks := len(l.blanks) > 0 && !noteStart().MatchString(l.text) || l.columns != nil
		if z.signed { // the form goes on behind a remark
			return l.rank() == rankPart && l.number != "" && isUpper(l.text) && !isUpper(from.text)
		}
		return asks || l.rank() <= rankSubitem || signCue().MatchString(l.text) || recipients.begin(l.text)
	}
	sibling := from.number != "" && l.number != "" && l.rank() <= from.rank()
	if from.number != "" && from.headsOfficersPart() { // it has sentences and titles of its own
		return leftCell || !z.signed && (sibling || speakers.begin(l.text) || applicantHeads.begin(l.text))
	}
	return leftCell || !z.signed && (sibling || l.isTitle() || applicantHeads.begin(l.text) || sentences.begin(l.text))
}
