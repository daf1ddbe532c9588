package evidence

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"motcua/crypto/cbor"
	"motcua/directory/edition"
)

// emptied is an array of so many empty maps: a byte each, and hundreds once they are decoded.
func emptied(n int) []byte {
	return append([]byte{0x9a, byte(n >> 24), byte(n >> 16), byte(n >> 8), byte(n)}, bytes.Repeat([]byte{0xa0}, n)...)
}

// TestAFileThatWouldFillTheMemory is refused before it is decoded, in every place where a stranger can put one.
func TestAFileThatWouldFillTheMemory(t *testing.T) {
	w := newWorld(t).live()
	many := emptied(100_000)
	if _, err := Read(wrap(append([]byte{0xa2, 1, 1, 4, 0x81}, many...))); !errors.Is(err, ErrDamaged) ||
		!strings.Contains(err.Error(), "more values") {
		t.Errorf("in the chains: %v", err)
	}
	for name, put := range map[string]func(*Evidence){
		"an event":      func(e *Evidence) { e.Chains[0][1].Body = many },
		"the statement": func(e *Evidence) { e.Statement.Body = many },
	} {
		e := w.evidence()
		put(e)
		if b, err := cbor.Marshal(e); err != nil {
			t.Fatal(err)
		} else if _, err := Read(wrap(b)); !errors.Is(err, ErrDamaged) {
			t.Errorf("in %s: %v", name, err)
		}
	}
	e, err := w.evidence(), error(nil)
	e.Edition, err = edition.Pack(append([]byte{0xa2, 1, 0x40, 2}, many...))
	w.must(err)
	if r, err := e.Check(known()); err != nil || r.Good || r.Faults[0].Code != BadEdition ||
		!strings.Contains(r.Faults[0].Detail, "more values") {
		t.Errorf("in the edition: %v %+v", err, r.Faults)
	}
	e = w.evidence()
	e.Charter.Created++
	if r, err := w.again(e).Check(known()); err != nil || len(r.Faults) != 1 || r.Faults[0].Code != BadProvince ||
		r.Edition != 0 || len(r.Events) > 0 {
		t.Errorf("what another province has signed is opened: %v %+v", err, r)
	}
}

// TestNoReportIsLongerThanItsUse, and no file is written that nobody reads.
func TestNoReportIsLongerThanItsUse(t *testing.T) {
	e := newWorld(t).live().evidence()
	e.Entries = make([]Entry, maxEvents)
	if r, err := e.Check(known()); err != nil || r.Good || len(r.Faults) != maxFaults {
		t.Errorf("%v, %d faults are told", err, len(r.Faults))
	}
	e.Entries = append(e.Entries, Entry{})
	if _, err := e.Encode(); !errors.Is(err, ErrDamaged) {
		t.Errorf("a file that Read refuses is written: %v", err)
	}
}
