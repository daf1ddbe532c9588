package published

import (
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/dossier/indicator"
)

// Verdict is what a check finds. Programs read these words: append only.
type Verdict string

// The verdicts.
const (
	Right    Verdict = "counted"  // in every month at hand, as far as the claim can tell
	Wrong    Verdict = "wrong"    // the office's own signatures contradict each other
	Doubtful Verdict = "doubtful" // it may be lawful; the evidence of the dossier tells
	Unknown  Verdict = "unknown"  // no month at hand has to have it
)

// Flaw is what is wrong with a dossier in a month. Programs read these words: append only.
type Flaw string

// The flaws.
const (
	LeftOut       Flaw = "left_out"
	HandedOver    Flaw = "handed_over"    // left to a successor or the office in charge, who has not counted it yet
	WrongPile     Flaw = "wrong_pile"     // the entry is not in the pile that its own dates give
	AcceptedLater Flaw = "accepted_later" // than the office had signed
	DueLater      Flaw = "due_later"
	SettledSooner Flaw = "settled_sooner"
	WrongChannel  Flaw = "wrong_channel"
	CountedTwice  Flaw = "counted_twice" // by an office and by its successor

	AcceptedSooner Flaw = "accepted_sooner" // in an earlier month: it then does not lower the share online
	KeptOpen       Flaw = "kept_open"       // though it was settled: it then does not lower the share on time
)

// Finding is a flaw, with the two times that contradict each other.
type Finding struct {
	Flaw    Flaw      `json:"flaw"`
	Sure    bool      `json:"sure"`
	Signed  time.Time `json:"signed,omitzero"`  // on the receipt, or in the evidence
	Counted time.Time `json:"counted,omitzero"` // in the entry
}

// Line is a dossier in one month of one office.
type Line struct {
	Office directory.OfficeCode `json:"office"`
	Month  Month                `json:"month"`
	// Signed is when the version was. It is zero where the month is not at hand.
	Signed   time.Time `json:"signed_at,omitzero"`
	Versions int       `json:"versions,omitempty"`
	// State is the pile that the entry is counted in, or in a small group the one that its dates give. It is zero
	// where there is no entry.
	State    Pile      `json:"state,omitzero"`
	Accepted time.Time `json:"accepted_at,omitzero"`
	Due      time.Time `json:"due,omitzero"` // zero while the clock stood
	Settled  time.Time `json:"settled_at,omitzero"`
	Moves    Moves     `json:"moves,omitempty"`
	Findings []Finding `json:"findings,omitempty"`
	// Unsigned tells that it is counted as release 0.5 did: as settled before its result was signed by hand.
	Unsigned bool `json:"settled_unsigned,omitempty"`
}

// Result is how a dossier was counted, for people ([Result.Tell]) and programs. Its fields may grow.
type Result struct {
	Verdict Verdict `json:"verdict"`
	Basis   Basis   `json:"basis"`
	Code    string  `json:"code"`
	// State is that of the last month in which it was found.
	State Pile   `json:"state,omitzero"`
	Lines []Line `json:"months"`
}

// Shelf is the months at hand.
type Shelf struct {
	// Book returns nil for a month that is not at hand.
	Book   func(directory.OfficeCode, Month) (*Book, error)
	Office func(directory.OfficeCode) (directory.Office, bool)
	// First and Last are the months between which some are at hand.
	First, Last Month
	// AsOf is the time of the edition behind Office, where that may be old. An office may have closed since.
	AsOf time.Time
}

// Check follows a dossier from the month of its acceptance until it was settled.
func (c Claim) Check(s Shelf) (Result, error) {
	w := walk{Claim: c, Shelf: s, holder: c.Code.Office, offices: c.offices(s.Office)}
	out := Result{Basis: c.Basis, Code: c.Code.String()}
	for m := c.first; m == c.first || m <= s.Last; m = max(m.Add(1), s.First) {
		l, err := w.month(m)
		if err != nil {
			return out, err
		}
		for i := range l.Findings {
			l.Findings[i].Sure = l.Findings[i].Sure && !c.hearsay
		}
		w.before, out.Lines = l, append(out.Lines, l)
		if l.State != 0 {
			w.holder, w.found, out.State = l.Office, true, l.State
		}
		if l.State.group() == Settled || len(l.Findings) > 0 && l.State == 0 {
			break
		}
	}
	out.Verdict = out.verdict()
	return out, nil
}

func (r Result) verdict() Verdict {
	v := Unknown
	if r.State != 0 {
		v = Right
	}
	for _, l := range r.Lines {
		for _, f := range l.Findings {
			if v = Doubtful; f.Sure {
				return Wrong
			}
		}
	}
	return v
}

// offices lists those that may count the dossier: the one that gave its code, the one in charge, and their successors.
func (c Claim) offices(find func(directory.OfficeCode) (directory.Office, bool)) (out []directory.OfficeCode) {
	todo := append([]directory.OfficeCode{c.Code.Office}, c.holders...)
	if c.inCharge != "" {
		todo = append(todo, c.inCharge)
	}
	for ; len(todo) > 0; todo = todo[1:] {
		if !slices.Contains(out, todo[0]) {
			o, _ := find(todo[0])
			out, todo = append(out, todo[0]), slices.Concat(todo, o.Successors, o.FormerSuccessors(c.Code.Day))
		}
	}
	return out
}

// walk is a check under way.
type walk struct {
	Claim
	Shelf
	offices []directory.OfficeCode
	holder  directory.OfficeCode // that has counted it last
	found   bool
	before  Line
}

// month looks for the dossier in one month of all its offices.
func (w *walk) month(m Month) (Line, error) {
	out := Line{Office: w.holder, Month: m}
	var holders *Book
	for _, office := range w.offices {
		b, err := w.Book(office, m)
		if err != nil {
			return out, err
		}
		if b == nil {
			continue
		}
		if office == w.holder {
			holders = b
		}
		if l := w.lookUp(b); l.State != 0 {
			if out.State != 0 {
				l.Findings = slices.Concat(out.Findings, l.Findings, []Finding{{Flaw: CountedTwice}})
			}
			out = l
		}
	}
	if out.State == 0 && holders != nil {
		out = lineOf(holders)
		out.Findings = w.missing(holders)
	}
	return out, nil
}

func lineOf(b *Book) Line {
	return Line{Office: b.Office, Month: b.Month, Signed: b.Signed(), Versions: len(b.Earlier) + 1}
}

// missing judges a month of the dossier's office that lacks it. It may have been settled in a month before.
func (w *walk) missing(b *Book) []Finding {
	first, ofCode := b.Month == w.first, b.Month == MonthOf(w.Code.Day)
	if b.Month < MonthOf(w.Code.Day) && directory.DateOf(b.Signed()) <= w.Code.Day {
		return nil // it was moved in after this version
	}
	stages, known := w.stagesAt(b.At)
	settled := func(s stage) bool { return s.stepsDone < b.Period().From }
	wasOpen := w.before.State != 0 && w.before.Month.Add(1) == b.Month
	provenOpen := w.Basis == ByEvidence && w.known >= b.Period().From && !slices.ContainsFunc(stages, settled)
	if !first && !wasOpen && !provenOpen {
		if ofCode && !w.found { // moved in, and perhaps counted in a month that is not at hand
			return []Finding{{Flaw: LeftOut}}
		}
		return nil
	}
	if w.mayHaveHandedOver(b) {
		return []Finding{{Flaw: HandedOver}}
	}
	// A dossier that was reopened changes two months, and the later one may not have arrived yet.
	return []Finding{{Flaw: LeftOut, Sure: first || provenOpen && known || !w.before.Signed.After(b.Signed())}}
}

// mayHaveHandedOver tells whether a month lacks the dossier as that of a closed office, or of a mere counter, does.
func (w *walk) mayHaveHandedOver(b *Book) bool {
	o, _ := w.Office(b.Office)
	ofCode := b.Month == MonthOf(w.Code.Day)
	elsewhere := ofCode && b.list.fate(w.Code) == Elsewhere
	if w.inCharge != "" || b.afterClosing(o) || len(o.FormerSuccessors(w.Code.Day)) > 0 {
		return elsewhere || !ofCode || b.Figures.Withheld
	}
	return !w.AsOf.IsZero() && w.AsOf.Before(b.Signed()) && (elsewhere || b.Early())
}

// lookUp opens the dossier's entry in a book, and judges it.
func (c Claim) lookUp(b *Book) Line {
	secret, period, l := c.Key.secret(b.Statement, c.Code.String()), b.Period(), lineOf(b)
	pile, sealed := b.list.find(secret.state, OnTime, Hidden)
	if pile == 0 {
		return l
	}
	e := secret.open(sealed)
	l.Accepted, l.Due, l.Settled, l.Moves = timeOf(e.Accepted), timeOf(e.Due), timeOf(e.Settled), e.Moves
	l.State = e.State(period)
	channel, _ := b.list.find(secret.channel, Online, Carried)
	fits := func(got, want Pile) bool { return got == want || got == want.group() || pile == Hidden }
	inMonth := e.Settled == Never || e.Settled >= seconds(period.From) && e.Settled <= seconds(period.Until+999)
	if !fits(pile, l.State) || !fits(channel, e.channel(period)) || !inMonth {
		l.Findings = []Finding{{Flaw: WrongPile, Sure: true}}
	}
	if pile != pile.group() {
		l.State = pile
	}

	found := c.compare(e, b.Statement, true)
	if len(found) > 0 && !e.BySignature {
		found = c.compare(e, b.Statement, false)
		l.Unsigned = len(found) == 0
	}
	l.Findings = append(l.Findings, found...)

	// The office in charge may have signed before the counter's last word reached it.
	mayLag := c.inCharge != "" && b.Office != c.Code.Office
	for i, f := range l.Findings {
		outdated := f.Flaw == KeptOpen || f.Flaw == DueLater && e.Due == Never
		l.Findings[i].Sure = f.Sure && !(mayLag && outdated)
	}
	return l
}

// compare holds an entry against what the office had signed before. One stage that bears it out is enough.
func (c Claim) compare(e Entry, s Statement, bySignature bool) (out []Finding) {
	stages, known := c.stagesAt(s.At)
	for _, stage := range stages {
		if !bySignature {
			stage.Settled = stage.stepsDone
		}
		if out = c.differences(e, stage.Item, s.Period(), known); len(out) == 0 {
			break
		}
	}
	return out
}

// differences finds where an entry is kinder to the office than an item. Known tells that nothing can have happened to
// the dossier since.
func (c Claim) differences(e Entry, item indicator.Item, p indicator.Period, known bool) (out []Finding) {
	signed := EntryOf(item, p)
	add := func(f Flaw, sure bool, signed, counted uint32) {
		out = append(out, Finding{f, sure, timeOf(signed), timeOf(counted)})
	}
	if e.Accepted > signed.Accepted {
		add(AcceptedLater, true, signed.Accepted, e.Accepted)
	}
	if e.Accepted < seconds(c.first.Term().From.Time().UnixMilli()) {
		add(AcceptedSooner, true, signed.Accepted, e.Accepted)
	}
	mayBeUnsigned := e.BySignature && item.Marks&indicator.Served != 0 // only the books of certification know
	if c.Basis == ByEvidence && e.Settled == Never && signed.Settled != Never && !mayBeUnsigned {
		add(KeptOpen, known, Never, Never) // older evidence does not know whether it was reopened
	}
	if c.Basis == ByEvidence && e.Online != signed.Online {
		add(WrongChannel, true, Never, Never)
	}
	if c.Basis == ByEvidence && e.Settled < signed.Settled && (known || e.Settled < seconds(c.known)) {
		add(SettledSooner, true, seconds(min(item.Settled, indicator.Never-999)+999), e.Settled)
	}
	if e.Due <= signed.Due {
		return out
	}
	unmoved := e
	unmoved.Due = signed.Due
	if sure := e.Moves == 0 || known && !c.inexact; sure || unmoved.State(p) != e.State(p) {
		add(DueLater, sure, signed.Due, e.Due)
	}
	return out
}

// timeOf returns the zero time for Never.
func timeOf(seconds uint32) time.Time {
	if seconds == Never {
		return time.Time{}
	}
	return time.Unix(int64(seconds), 0).In(directory.Zone)
}
