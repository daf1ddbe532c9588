package simulator_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/testkit/mock/trustmock"
)

const outgoingPage = "/desk/outgoing"

// outgoingKinds are decisions, notices, building permits and confirmations.
var outgoingKinds = []string{"QĐ", "TB", "GPXD", "GXN"}

// An outgoingSeries is the numbers of one kind of document.
type outgoingSeries struct {
	issuer directory.OfficeCode
	kind   string
	year   int
}

type outgoingLine struct{ Number, Date, Dossier string }

// A toldDocument has left an office with its number.
type toldDocument struct {
	told
	outgoingSeries
	outgoingLine
}

func (t *turn) readSeries(s outgoingSeries) []outgoingLine {
	keeper, readable := t.booksOf(s.issuer)
	if !readable {
		t.pass("%s cannot be read", keeper)
	}
	query := url.Values{"kind": {s.kind}, "year": {fmt.Sprint(s.year)}}
	if keeper != s.issuer {
		query.Set("office", string(s.issuer))
	}
	var series struct{ Documents []outgoingLine }
	if b := t.callAPI(keeper, "/outgoing?"+query.Encode(), nil); !b.lacksLostBook(s.issuer) {
		b.decode(&series)
	}
	return series.Documents
}

// noteOutgoing notes the numbers that an office has just given. No earlier document may bear one of them, but for
// the one that is corrected.
func (t *turn) noteOutgoing(code directory.OfficeCode) {
	for _, kind := range outgoingKinds {
		s := outgoingSeries{code, kind, today().Time().Year()}
		lines := t.readSeries(s)
		for _, line := range lines {
			i := slices.IndexFunc(t.cases.outgoing, func(x toldDocument) bool {
				return x.outgoingSeries == s && x.Number == line.Number
			})
			if i < 0 {
				t.cases.outgoing = append(t.cases.outgoing, toldDocument{t.toldAt(code), s, line})
				t.say("no. %s", line.Number)
				continue
			}
			earlier := t.cases.outgoing[i].outgoingLine
			corrects := line.Dossier != "" && line.Dossier == earlier.Dossier && slices.Contains(lines, earlier)
			if earlier != line && !corrects {
				t.fail("%s has given one number to %v and to %v", code, earlier, line)
			}
		}
	}
}

func (t *turn) checkOutgoing() {
	read := map[outgoingSeries][]outgoingLine{}
	for _, x := range t.cases.outgoing {
		s := x.outgoingSeries
		if read[s] == nil && !t.whereReadable(func() { read[s] = t.readSeries(s) }) {
			continue
		}
		if !slices.Contains(read[s], x.outgoingLine) && !t.mayBeLost(x.told) {
			t.fail("the register %v lacks %v: %v", s, x.outgoingLine, read[s])
		}
	}
}

// numberLetter takes a number for a document without a dossier, and sometimes strikes it out.
func (t *turn) numberLetter() { t.numberLetterAt(t.someCommune()) }

func (t *turn) numberLetterAt(code directory.OfficeCode) {
	b := t.desk(code, head).get(outgoingPage + "/other")
	b.complete(b.form("/other"), nil, "kind", oneOf(t, "QĐ", "TB"), "subject", t.uniqueNote())
	t.noteOutgoing(b.office)
	if t.oneIn(3) {
		b.complete(b.link("/strike").form("/strike"), nil)
	}
}

// nameRecordsClerk has the head number and seal what is signed from then on.
func (t *turn) nameRecordsClerk() {
	code := t.someCommune()
	b := t.desk(code, head).get(outgoingPage + "/settings")
	b.fill("/settings", "sign", "UBND", "clerk-"+head.at(code).Login, "true").ok()
}

// issue has the records clerk, if there is one, issue what was signed. It tells whether nothing waits any more.
func (c *casePage) issue() bool {
	return c.t.try(func() {
		b := c.t.desk(c.office, head).get(outgoingPage + "/issue")
		if own := "/issue/" + c.chain.ID; strings.Contains(b.body, c.chain.ID) {
			b.complete(b.get(outgoingPage+own).form("/issue"), nil, "pin", trustmock.PIN)
			c.t.say("issue")
		}
		c.t.noteOutgoing(c.office)
	})
}
