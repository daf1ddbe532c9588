package certification

import (
	"cmp"
	"context"
	"errors"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/numbering"
)

// cover is what a series has beside its entries. Keys are append only.
type cover struct {
	Volume  uint32             `cbor:"1,keyasint,omitempty"` // 0 stands for 1
	Seen    Seen               `cbor:"2,keyasint,omitzero"`  // a number that a counter has seen, and the book has lost
	Closing *certentry.Closing `cbor:"3,keyasint,omitempty"`
}

const (
	covers = store.Book[cover]("certify/covers") // by series
	opened = store.Book[int64]("certify/opened") // by book: when it took over from paper, Unix milliseconds
)

// Doubt is why a series does not know its next number.
type Doubt string

// The doubts.
const (
	Unopened Doubt = "unopened" // the office may have a paper book
	Lost     Doubt = "lost"     // numbers may have been given in work that was lost
)

// Standing is how far a series has come.
type Standing struct {
	certentry.Series
	Volume uint32
	Doubt  Doubt  // "" for none
	Next   uint32 // without a Doubt
	Last   uint32 // the highest number that the series has or has passed over
	// Seen is the highest lost number that a counter has seen; zero for none.
	Seen Seen
	// Safe is a number above all that can have been given in lost work.
	Safe    uint32
	Closing *certentry.Closing // nil while it is open
}

// Disproves tells whether a counter has seen a number after the one that is said to be the last.
func (s Standing) Disproves(last uint32) bool { return last < s.Seen.Number }

func standing(t *store.Tx, s certentry.Series) (Standing, error) {
	c, _, errCover := covers.Get(t, s.String())
	_, isOpen, errOpen := opened.Get(t, string(s.Book))
	last, safe, errCount := numbers.Last(t, seriesOf(s))
	next, err := numbers.Next(t, seriesOf(s), nil)
	out := Standing{Series: s, Volume: max(c.Volume, 1), Next: next, Last: last, Safe: safe, Closing: c.Closing}
	if c.Seen.Number > last { // nothing says how much came after it, so the gap is as wide as after a day
		out.Seen, out.Safe = c.Seen, max(safe, c.Seen.Number+afterSeen)
	}
	switch {
	case !isOpen:
		out.Doubt = Unopened
	case out.Safe > last && c.Closing == nil:
		out.Doubt = Lost
	}
	return out, errors.Join(errCover, errOpen, errCount, err)
}

// afterSeen is more numbers than other counters give while one is idle for a day.
const afterSeen = 500

// Standing tells how far a series has come.
func (b *Books) Standing(s certentry.Series) (out Standing, err error) {
	err = b.read(func(t *store.Tx) error { out, err = standing(t, s); return err })
	return out, err
}

// Current is this year's series of a book.
func (b *Books) Current(book certentry.Book) certentry.Series {
	return certentry.Series{Year: b.Today().Time().Year(), Book: book}
}

// Keeps tells whether a procedure certifies, and its book is kept here and not on paper.
func (b *Books) Keeps(p directory.Procedure) bool {
	kind, certifies := b.kindOf(p.Code)
	s, err := b.Standing(b.Current(kind.Book()))
	return certifies && err == nil && s.Doubt != Unopened
}

// KeptAt is [Books.Keeps] for a time in Unix milliseconds. What was approved since without an entry still needs one.
func (b *Books) KeptAt(p directory.Procedure, at int64) bool {
	kind, certifies := b.kindOf(p.Code)
	var since int64
	err := b.read(func(t *store.Tx) (err error) { since, _, err = opened.Get(t, string(kind.Book())); return err })
	return certifies && err == nil && since != 0 && since <= at
}

// GoOn is the word of a person on where a series stands.
type GoOn struct {
	certentry.Series
	Last   uint32 // the last number that was given; 0 for none
	Volume uint32 // in which the series goes on; 0 leaves it
	// Unknown says, after a loss, that nobody knows the last number. The series goes on behind [Standing.Safe].
	Unknown bool
	// Shown is the [Standing.Safe] that the person has seen, or nil. The answer is refused if that has changed.
	Shown *uint32
}

// MayGoOn tells whether somebody may say where a series stands. A clerk answers a doubt; only those who lead the
// office move a series that has none. A book is opened by this year's last number, for it goes on from that.
func (b *Books) MayGoOn(a directory.Account, s Standing) bool {
	if b.from != "" || s.Doubt == Unopened && s.Series != b.Current(s.Book) {
		return false
	}
	return s.Closing == nil && (b.Rights.Leads(a) || s.Doubt != "" && b.MayRead(a))
}

// GoOn opens a book, or ends a doubt. The book names who said so beside the numbers that it passes over. A fault of
// the input is a [motcua/node/dossier.Rule].
func (b *Books) GoOn(ctx context.Context, actor directory.Account, in GoOn) error {
	if !in.Valid() || in.Year > b.Current(in.Book).Year || max(in.Last, in.Volume) > numbering.MaxNumber {
		return refusal(RuleNumber, "certify.bad_last", 0, numbering.MaxNumber)
	}
	before, err := b.Standing(in.Series)
	if err != nil || !b.MayGoOn(actor, before) {
		return cmp.Or(err, ErrDenied)
	}
	leads := b.Rights.Leads(actor)
	return b.update(ctx, func(t *store.Tx) error {
		s, err := standing(t, in.Series)
		switch {
		case err != nil:
			return err
		case s.Doubt != before.Doubt || s.Closing != nil:
			return refusal(RuleNumber, "certify.answered")
		case numbering.IsStale(in.Last, s.Safe, in.Shown):
			return refusal(RuleNumber, "outgoing.stale")
		case in.Unknown && s.Doubt == Lost:
			in.Last = s.Safe
		case s.Disproves(in.Last) && !leads:
			return refusal(RuleNumber, "certify.below_seen", s.Seen.Number)
		}
		return b.goOn(t, s, in, actor.Name)
	})
}

func (b *Books) goOn(t *store.Tx, s Standing, in GoOn, by string) error {
	if noted, err := notedAbove(t, s.Series, in.Last); err != nil || noted > 0 {
		return cmp.Or(err, refusal(RuleNumber, "certify.below_noted", noted))
	}
	cause := numbering.Paper
	if s.Doubt == Lost {
		cause = numbering.Lost
	}
	if s.Doubt == Lost && in.Unknown {
		cause = numbering.Unknown
	}
	err := numbers.Settle(t, seriesOf(s.Series), in.Last, cause, by, b.Now())
	if errors.Is(err, numbering.ErrBehind) {
		return refusal(RuleNumber, "certify.behind", s.Last)
	}
	if s.Doubt == Unopened {
		err = errors.Join(err, opened.Put(t, string(s.Book), b.Now().UnixMilli()))
	}
	return errors.Join(err, covers.Put(t, s.Series.String(), cover{Volume: cmp.Or(in.Volume, s.Volume)}))
}

// notedAbove is the highest number above last that was taken from the paper book and holds, 0 for none.
func notedAbove(t *store.Tx, s certentry.Series, last uint32) (noted uint32, err error) {
	err = numbers.Each(t, seriesOf(s), last+1, func(e numbering.Entry[certentry.Entry]) (bool, error) {
		if e.Of.Typed && e.Of.Struck == nil {
			noted = e.Number
		}
		return true, nil
	})
	return noted, err
}

// unsignedECopy is the number of an electronic copy of a series that still waits, 0 for none.
func unsignedECopy(t *store.Tx, s certentry.Series) (number uint32, err error) {
	err = piles.Each(t, "", "", func(_ string, r certentry.Ref) (bool, error) {
		if r.Series != s {
			return true, nil
		}
		e, err := find(t, r)
		if e.Electronic {
			number = r.Number
		}
		return number == 0, err
	})
	return number, err
}

// Close closes a past year of a book with its count (Decree 23/2015, art. 13). It is for a signer of that book. Its
// electronic copies must be signed or struck out first, for nothing else erases their scans.
func (b *Books) Close(ctx context.Context, actor directory.Account, s certentry.Series) error {
	signer, err := b.signerOf(actor, s.Book)
	if err != nil {
		return err
	}
	if s.Year >= b.Current(s.Book).Year {
		return refusal(RuleNumber, "certify.year_runs", s.Year)
	}
	return b.update(ctx, func(t *store.Tx) error {
		now, errStanding := standing(t, s)
		months, err := monthsOf(t, s)
		if err = errors.Join(errStanding, err); err != nil || now.Closing != nil {
			return err
		}
		if now.Doubt == Lost {
			return doubtRule(now)
		}
		if number, err := unsignedECopy(t, s); err != nil || number > 0 {
			return cmp.Or(err, refusal(RuleNumber, "certify.close_unsigned", certentry.Digits(number)))
		}
		closing := &certentry.Closing{Tally: months.Sum(), By: signer, At: b.Now().UnixMilli()}
		return covers.Put(t, s.String(), cover{Volume: now.Volume, Closing: closing})
	})
}

func doubtRule(s Standing) error {
	if s.Doubt == Unopened {
		return refusal(RuleNumber, "certify.unopened")
	}
	return refusal(RuleNumber, "certify.lost")
}

// Unclosed lists last year's series that have entries and are not closed.
func (b *Books) Unclosed() (out []certentry.Series, err error) {
	err = b.read(func(t *store.Tx) (err error) {
		out, err = b.unclosed(t)
		return err
	})
	return out, err
}

func (b *Books) unclosed(t *store.Tx) (out []certentry.Series, _ error) {
	if t.InheritedFrom() != "" { // a keeper cannot close them
		return nil, nil
	}
	for _, book := range certentry.Books() {
		s := certentry.Series{Year: b.Current(book).Year - 1, Book: book}
		c, _, errCover := covers.Get(t, s.String())
		months, err := monthsOf(t, s)
		if err = errors.Join(errCover, err); err != nil {
			return nil, err
		}
		if c.Closing == nil && months.Sum().Last > 0 {
			out = append(out, s)
		}
	}
	return out, nil
}
