package wordimport

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/document/wordform"
)

// officeLabels name what the office knows without asking.
var officeLabels = map[string]string{
	wordform.Addressee: "Kính gửi", wordform.Place: "Địa danh", wordform.Today: "Ngày lập văn bản",
	wordform.Issuer: "Cơ quan ban hành", wordform.Above: "Cơ quan chủ quản", wordform.Number: "Số văn bản",
	wordform.Signatory: "Người ký", wordform.Head: "Thẩm quyền ban hành", wordform.Role: "Chức vụ của người ký",
}

var (
	placeName   = lazy.Regexp(`^\s*(\(?Địa danh\)?),`)
	wholeNumber = lazy.Regexp(`^\s*Số ?:? ?(\s*\S(?: {0,3}\S)*)`)
)

// officeID is the id of a blank that the office fills in, "" for any other.
func (a *asker) officeID(l *line, i int) string {
	b, n := l.blanks[i], len(l.blanks)
	before, after := l.before(i), l.before(i+1)
	switch {
	case b.shape == boxed || b.shape == digits:
		return ""
	case l.zone == Letterhead || l.zone == Signature:
		if i == n-1 && l.isDateline() {
			return wordform.Today
		}
		if i == n-2 && b.shape != dated && l.isDateline() {
			return wordform.Place
		}
	case l.zone != "" || b.shape == dated:
	case i == 0 && (greetings.begin(before) || (l.bare() || l.rank() == rankDash) && greetings.are(a.lead.label)):
		return wordform.Addressee
	case l.besideGreeting && !a.known[wordform.Addressee]:
		return wordform.Addressee
	case b.shape == prompted && authorities.are(b.says) && a.purpose == Result:
		return wordform.Issuer
	case a.purpose == Result:
	case b.shape == prompted && authorities.are(b.says), isRequested(before, after):
		return wordform.Addressee
	case wordCount(a.addressee) > 1 && strings.HasSuffix(key(before), a.addressee):
		return wordform.Addressee
	}
	return ""
}

// isRequested tells whether a blank names the office that is asked to decide.
func isRequested(before, after string) bool {
	before = strings.TrimSuffix(withoutBrackets(before), " cơ quan")
	return requests.end(before) && decisions.begin(after)
}

func (a *asker) addKnown(l *line, id string, b blank) {
	q := &item{line: l, same: b.note}
	q.Question = Question{ID: id, Label: officeLabels[id], Kind: Line, Mark: Taken, Ties: b.ties}
	if id == wordform.Today {
		q.Kind = Date
	}
	if id == wordform.Addressee && !a.known[id] {
		w := wordingOf(l.before(0))
		_, office, _ := strings.Cut(w.label, ":")
		a.addressee = key(office)
		if q.same == "" && len(w.notes) > 0 {
			q.same = w.notes[0]
		}
	}
	a.known[id] = true
	a.items = append(a.items, q)
}

// askOffice ties the words of a letterhead or a signature that stand for what the office knows.
func (a *asker) askOffice(l *line) {
	m := placeName().FindStringSubmatchIndex(l.text)
	if m != nil && l.isDateline() && a.officeID(l, len(l.blanks)-1) != "" {
		a.tieStretch(l, wordform.Place, m[2], m[3])
	}
	if a.purpose != Result || strings.TrimSpace(l.text) == "" {
		return
	}
	number := wholeNumber().FindStringSubmatchIndex(l.text)
	switch {
	case l.zone == Signature && signerNames.are(l.text) && !a.known[wordform.Signatory]:
		a.tieStretch(l, wordform.Signatory, 0, len(l.text))
	case ownNumber().MatchString(l.text) && number != nil && (l.zone == Letterhead || l.zone == "" && l.centred):
		a.tieStretch(l, wordform.Number, number[2], number[3])
	case a.heads[l] != "" && !a.known[a.heads[l]]:
		a.tieStretch(l, a.heads[l], 0, len(l.text))
	case a.issuers[l] != "":
		a.tieStretch(l, a.issuers[l], 0, len(l.text))
	}
}

// tieStretch ties a stretch of a line, in the place of the blanks that it has.
// Where it has only words, such as "TÊN CƠ QUAN", the answer follows them and is doubtful.
func (a *asker) tieStretch(l *line, id string, from, to int) {
	inside := func(b blank) bool { return b.from <= to && from <= b.to }
	b := blank{ties: []wordform.Tie{tie("", l.room(from, to)...)}}
	first := slices.IndexFunc(l.blanks, inside)
	if first >= 0 && !hasDots(l.text[from:to]) {
		b.ties = l.blanks[first].ties
	}
	l.blanks = slices.DeleteFunc(l.blanks, inside)
	if id == wordform.Issuer || id == wordform.Above {
		b.ties[0].Part = wordform.Capitals
		if m := noteMark().FindStringSubmatch(l.text); m != nil {
			b.note = m[1]
		}
	}
	a.addKnown(l, id, b)
	if q := a.last(); first < 0 {
		q.Mark, q.Why = Doubtful, cmp.Or(l.zone, Letterhead)
	}
}

// headLines finds the last lines of the words that stand for who decides, and for the title of who signs.
func (p *paper) headLines() map[*line]string {
	out := map[*line]string{}
	ids := map[Reason]string{"": wordform.Head, Signature: wordform.Role}
	var above *line // of such words
	for _, l := range p.lines {
		switch {
		case !isUpper(l.text) || l.number != "":
			above = nil
		case above != nil && above.at[0].Paragraph == l.at[0].Paragraph:
			out[l] = out[above]
			delete(out, above)
			above = l
		case someHeads.begin(l.text) && (l.zone == Signature || l.cell.table == 0):
			out[l] = ids[l.zone]
			above = l
		}
	}
	return out
}

// issuerLines finds the lines beside the nation's name that stand for the issuer and the body above it.
func (p *paper) issuerLines() map[*line]string {
	out := map[*line]string{}
	var names [][]*line
	for _, l := range p.lines {
		switch n := len(names); {
		case l.zone != Letterhead || l.cell.table == 0 || ownNumber().MatchString(l.text) || letterhead.begin(l.text):
		case l.isMotto():
			for i, name := range names {
				id := wordform.Above
				if i == n-1 {
					id = wordform.Issuer
				}
				if j := slices.IndexFunc(name, func(part *line) bool { return len(part.blanks) > 0 }); j >= 0 {
					out[name[j]] = id
				} else if officeNames.begin(name[0].text) {
					out[name[len(name)-1]] = id
				}
			}
			names = nil
		case l.cell.cell > 0 || l.cell.row > 0:
		case l.bare() || officeNames.begin(l.text) || offices.begin(l.text):
			names = append(names, []*line{l})
		case n > 0 && isUpper(l.text):
			names[n-1] = append(names[n-1], l)
		}
	}
	return out
}
