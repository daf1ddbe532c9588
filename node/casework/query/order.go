package query

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"maps"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/normalize"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
)

// Column is what a list can be sorted by. Its value stands in addresses.
type Column string

// The columns.
const (
	ByDue       Column = "due" // rows without a due date come last, the longest unchanged first
	ByReceived  Column = "received"
	ByChanged   Column = "changed"
	ByCode      Column = "code"
	ByApplicant Column = "applicant" // by given name, as Vietnamese lists are
	ByProcedure Column = "procedure"
	ByStep      Column = "step"
	ByHolder    Column = "holder"
)

// Order is how a list is sorted. The zero value is the list's own order.
type Order struct {
	By       Column
	Reversed bool
	Lang     string // of the names of procedures and steps
}

// ParseOrder reads a column, with "-" before it for the reverse. Anything else is the list's own order.
func ParseOrder(s, lang string) Order {
	name, reversed := strings.CutPrefix(s, "-")
	switch by := Column(name); by {
	case ByDue, ByReceived, ByChanged, ByCode, ByApplicant, ByProcedure, ByStep, ByHolder:
		return Order{by, reversed, lang}
	}
	return Order{}
}

// ranked is a row with what it is sorted by: text, then time, then its chain.
type ranked struct {
	text string
	time int64
	row  *store.Row
}

func (o Order) compare(a, b ranked) int {
	c := cmp.Or(strings.Compare(a.text, b.text), cmp.Compare(a.time, b.time))
	if c == 0 {
		c = bytes.Compare(a.row.Chain[:], b.row.Chain[:])
	}
	if o.Reversed {
		return -c
	}
	return c
}

// pageOf narrows and sorts a list that is in memory, and cuts the page out. A cursor holds the time and chain of a
// page's first row. So it names nobody, and no row is skipped when earlier ones leave the list.
func (rd *reading) pageOf(t *store.Tx, rows []*store.Row, own Order) (Page, error) {
	rows = slices.DeleteFunc(rows, func(r *store.Row) bool { return !rd.passes(r) })
	p := Page{Total: len(rows), Order: cmp.Or(rd.Order, own)}
	at, chain, err := rd.From.Place()
	var first store.Row
	if err == nil && chain != (digest.Digest{}) {
		first, err = t.Rows().Get(chain)
	}
	if err != nil {
		return p, err
	}
	all := rd.rank(append(rows, &first), p.Order)
	start := all[len(rows)]
	all, start.time = all[:len(rows)], at
	slices.SortFunc(all, p.Order.compare)
	if rd.From != "" {
		i, _ := slices.BinarySearchFunc(all, start, p.Order.compare)
		all = all[i:]
	}
	if len(all) > rd.N {
		all, p.Next = all[:rd.N], store.CursorOf(all[rd.N].time, all[rd.N].row.Chain)
	}
	for _, r := range all {
		p.Lines = append(p.Lines, rd.line(r.row))
	}
	return p, nil
}

func (rd *reading) rank(rows []*store.Row, o Order) []ranked {
	out := make([]ranked, len(rows))
	for i, r := range rows {
		out[i] = ranked{time: r.Urgency(), row: r}
		switch o.By {
		case ByReceived:
			out[i].time = r.Received()
		case ByChanged:
			out[i].time = r.Updated
		case ByCode:
			out[i].text = ledger.LineCode(*r)
		case ByApplicant:
			out[i].text = givenFirst(party.OfRow(*r).Whom())
		case ByProcedure:
			out[i].text = rd.factsOf(r).procedure.Name.In(o.Lang)
		case ByStep:
			out[i].text = rd.factsOf(r).step.Name.In(o.Lang)
		case ByHolder:
			if holder := rd.roster.Holder(r); holder != nil {
				out[i].text = givenFirst(holder.Name)
			}
		}
	}
	if o.By != ByCode {
		collate(out)
	}
	return out
}

func givenFirst(name string) string { return name[strings.LastIndexByte(name, ' ')+1:] + " " + name }

// collate replaces each text by bytes that compare in Vietnamese order. Collating is slow, and thousands of names are
// made of a few hundred words: so it sorts the words, and writes a text as their ranks.
func collate(rows []ranked) {
	texts, ranks := map[string]string{}, map[string]uint32{}
	for _, r := range rows {
		texts[r.text] = ""
	}
	for s := range texts {
		for w := range strings.FieldsSeq(strings.ToLower(s)) {
			ranks[w] = 0
		}
	}
	words := slices.Sorted(maps.Keys(ranks))
	normalize.Sort(words, func(w string) string { return w })
	for i, w := range words {
		ranks[w] = uint32(i)
	}
	for s := range texts {
		key := make([]byte, 0, 32)
		for w := range strings.FieldsSeq(strings.ToLower(s)) {
			key = binary.BigEndian.AppendUint32(key, ranks[w])
		}
		texts[s] = string(key)
	}
	for i := range rows {
		rows[i].text = texts[rows[i].text]
	}
}
