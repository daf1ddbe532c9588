package published

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"sort"
	"strconv"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
)

// MaxEntries bounds the dossiers of one office in one month.
const MaxEntries = 100_000

// Pile names some entries of a list. Append only.
type Pile uint8

// Every dossier is in one of the piles up to Hidden, and unless that is Hidden in one of the others too.
const (
	OnTime  Pile = 1
	Late    Pile = 2
	Settled Pile = 3 // on time or late, where they are too few
	InTime  Pile = 4
	Overdue Pile = 5
	Open    Pile = 6 // in time or overdue, where they are too few
	Hidden  Pile = 7 // all, where the month has too few; filled up so that its size says nothing

	Online   Pile = 8
	Counter  Pile = 9
	Received Pile = 10 // online or at the counter, where they are too few
	Carried  Pile = 11
)

// String is the name of a pile for programs.
func (p Pile) String() string {
	names := []string{
		"", "on_time", "late", "settled", "in_time", "overdue", "open", "hidden", "online", "counter", "received",
		"carried",
	}
	return names[int(p)%len(names)]
}

// MarshalText writes the pile as String does.
func (p Pile) MarshalText() ([]byte, error) { return []byte(p.String()), nil }

// width is the size of an entry of the pile.
func (p Pile) width() int {
	if p <= Hidden {
		return tagSize + factsSize
	}
	return tagSize
}

// group is the pile that takes the place of this one in a small group.
func (p Pile) group() Pile {
	switch p {
	case OnTime, Late:
		return Settled
	case InTime, Overdue:
		return Open
	case Online, Counter:
		return Received
	}
	return p
}

// List is what an office commits itself to for a month.
type List struct {
	// Piles have their entries end to end, in the order of their bytes. An empty pile is left out.
	Piles map[Pile][]byte `cbor:"1,keyasint,omitempty"`
	// Codes go through the days in order, and through the numbers of each day from 1 on without a gap.
	Codes []Run `cbor:"2,keyasint,omitempty"`
}

// Run is some codes that follow each other and have one fate.
type Run struct {
	Day   directory.Date `cbor:"1,keyasint"`
	Count uint32         `cbor:"2,keyasint"`
	Fate  Fate           `cbor:"3,keyasint"`
}

// Fate is what became of a code. Append only.
type Fate uint8

// The fates.
const (
	Counted   Fate = 1 // its dossier counts as received here in this month
	Elsewhere Fate = 2 // its dossier was moved in from an earlier month, handed over, or counts under its first code
	Unused    Fate = 3 // no dossier has it
)

// Dossier is one that counts in a month.
type Dossier struct {
	Code string
	Key  Key
	Entry
}

// listOf puts dossiers into their piles.
func listOf(s Statement, all []Dossier, codes []Run) List {
	period, sizes := s.Period(), map[Pile]int{}
	for _, d := range all {
		sizes[d.State(period).group()]++
		sizes[d.channel(period).group()]++
	}
	piles := map[Pile][][]byte{}
	put := func(p Pile, entry []byte) {
		if small(sizes[p.group()]) {
			p = p.group()
		}
		piles[p] = append(piles[p], entry)
	}
	for _, d := range all {
		secret := d.Key.secret(s, d.Code)
		if small(len(all)) {
			put(Hidden, secret.seal(d.Entry))
			continue
		}
		put(d.State(period), secret.seal(d.Entry))
		put(d.channel(period), secret.channel)
	}
	if small(len(all)) {
		codes = nil
		for i := len(all); i < MinGroup-1; i++ {
			put(Hidden, all[0].Key.secret(s, "filler "+strconv.Itoa(i)).seal(Entry{}))
		}
	}
	out := List{Piles: map[Pile][]byte{}, Codes: codes}
	for p, entries := range piles {
		sorting.SortFunc(entries, bytes.Compare)
		out.Piles[p] = bytes.Join(entries, nil)
	}
	return out
}

// figures counts the piles and the codes.
func (l List) figures() Figures {
	n := func(p Pile) int { return len(l.Piles[p]) / p.width() }
	f := Figures{
		Withheld: n(Hidden) > 0, Carried: n(Carried),
		Received: n(Online) + n(Counter) + n(Received), Online: n(Online), Counter: n(Counter),
		Settled: n(OnTime) + n(Late) + n(Settled), OnTime: n(OnTime), Late: n(Late),
		Open: n(InTime) + n(Overdue) + n(Open), InTime: n(InTime), Overdue: n(Overdue),
	}
	codes := map[Fate]int{}
	for _, r := range l.Codes {
		codes[r.Fate] += int(r.Count)
	}
	f.Unused, f.Elsewhere, f.Brought = codes[Unused], codes[Elsewhere], f.Received-codes[Counted]
	return f
}

// validate checks the form of a list. No tag may stand in it twice.
func (l List) validate(m Month) error {
	seen := map[[tagSize]byte]bool{}
	for p, pile := range l.Piles {
		if p < OnTime || p > Carried || len(pile) == 0 || len(pile)%p.width() != 0 {
			return fmt.Errorf("pile %d has %d bytes", uint8(p), len(pile))
		}
		var before []byte
		for entry := range slices.Chunk(pile, p.width()) {
			if seen[[tagSize]byte(entry)] || bytes.Compare(before, entry) >= 0 {
				return fmt.Errorf("pile %s has an entry twice, or out of order", p)
			}
			before, seen[[tagSize]byte(entry)] = entry, true
		}
	}
	if n := len(l.Piles[Hidden]); n != 0 && n != (MinGroup-1)*Hidden.width() {
		return errors.New("the hidden pile has another size than a withheld month's")
	}
	term := m.Term()
	day := term.From
	for _, r := range l.Codes {
		if r.Day.Validate() != nil || r.Day < day || r.Day > term.To || r.Count == 0 || r.Fate < Counted ||
			r.Fate > Unused {
			return errors.New("a run of codes is empty, out of order or outside the month")
		}
		day = r.Day
	}
	return nil
}

// find returns the entry that has a tag, and its pile among some; 0 if there is none.
func (l List) find(tag []byte, first, last Pile) (Pile, []byte) {
	for p := first; p <= last; p++ {
		pile, w := l.Piles[p], p.width()
		i, found := sort.Find(len(pile)/w, func(i int) int { return bytes.Compare(tag, pile[i*w:][:tagSize]) })
		if found {
			return p, pile[i*w:][:w]
		}
	}
	return 0, nil
}

// fate is what the list says of a code of its office and month. A code beyond the last of its day is Unused.
func (l List) fate(c dossier.Code) Fate {
	last := uint64(0)
	for _, r := range l.Codes {
		if r.Day != c.Day {
			continue
		}
		if last += uint64(r.Count); last >= uint64(c.Number) {
			return r.Fate
		}
	}
	return Unused
}
