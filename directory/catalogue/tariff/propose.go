package tariff

import (
	"cmp"
	"encoding/json"
	"slices"

	"motcua/directory"
)

// Case is what the price of a dossier depends on. A count of 0 is not known.
type Case struct {
	On                   directory.Date // of filing
	Channel              Channel
	Copies, Pages, Cases uint64
	Relief               string         // its ID, "" for none
	Died                 directory.Date // of the death that is registered, "" for none
	// These have a bit for each fee of the procedure, the lowest for the first. They say which fees the dossier's
	// case has, which are those of other cases, and which depend on a case that nobody has stated.
	Owes, Spared, Undecided uint64
}

// Spares tells whether the fee at a place of the procedure's list is that of another case.
func (c Case) Spares(place int) bool { return c.Spared>>place&1 == 1 }

func (c Case) owes(place int) bool { return c.Owes>>place&1 == 1 }

// WithAnswers takes the counts "copies" and "pages", and the day of a death, from the answers of a form.
func (c Case) WithAnswers(answers []byte) Case {
	var n struct{ Copies, Pages uint64 }
	if json.Unmarshal(answers, &n) == nil {
		c.Copies, c.Pages = cmp.Or(n.Copies, c.Copies), cmp.Or(n.Pages, c.Pages)
	}
	c.Died = cmp.Or(dayOfDeath(answers), c.Died)
	return c
}

// Line is one fee of a procedure, priced for a case.
type Line struct {
	Place  int // in the procedure's list of fees
	Fee    directory.Fee
	Rate   Rate
	Listed bool // the Rate is from the Book
	Own    bool // it is one of the office's own
	// Open is true where an officer must give the amount: a rule or a quantity that is not counted here sets it, or
	// the fee is one of several to choose from.
	Open bool
	// Count is the number of copies or cases, and Pages those of a copy; 0 where they were not counted.
	Count, Pages uint64
	Full, Amount uint64 // đồng, before and after the relief
}

// LacksPages tells that Amount is the price of one page, because nobody has counted them.
func (l Line) LacksPages() bool { return l.Rate.Per == PerPage && l.Pages == 0 && l.Amount > 0 }

// Proposal is what a dossier costs by the catalogue.
type Proposal struct {
	Lines   []Line   // without the fees of other channels and cases
	Reliefs []Relief // that an officer may grant
	Relief  Relief   // that was granted; zero for none
	Earned  string   // the ID of the one of Reliefs that the answers prove, "" for none
}

// Propose prices a procedure for a case. A relief that does not hold for it is not granted.
func (b Book) Propose(p directory.Procedure, c Case) (out Proposal) {
	for i, f := range p.Fees {
		if c.Lacks(i, f) {
			continue
		}
		r, listed := b.rateFor(p.Code, f, c)
		own := false
		if !listed && f.ByRule {
			r, own = Book{Rates: b.Own}.rateFor(p.Code, f, c)
		}
		if listed = listed || own; !listed {
			r = noted(f)
		}
		priced := func(l Line) bool { return l.Listed && l.Fee.Name.VI == f.Name.VI && (!l.Own || own) }
		if len(r.Channels) > 0 && !slices.Contains(r.Channels, c.Channel) || slices.ContainsFunc(out.Lines, priced) {
			continue
		}
		l := Line{Place: i, Fee: f, Rate: r, Listed: listed, Own: own, Open: !listed && (f.ByRule || uncounted(f, r))}
		out.Lines = append(out.Lines, l.counted(c))
	}
	if len(out.Lines) == 0 { // the notes say nothing of this channel, which does not make it free
		for i, f := range p.Fees {
			if !c.Lacks(i, f) {
				out.Lines = append(out.Lines, Line{Place: i, Fee: f, Rate: noted(f), Open: true}.counted(c))
			}
		}
	}
	own := slices.DeleteFunc(slices.Clone(out.Lines), func(l Line) bool { return IsExtra(l.Fee) })
	for i, l := range out.Lines {
		mayBeAlternative := len(own) > 1 && !l.Listed && !c.owes(l.Place) && !IsExtra(l.Fee)
		out.Lines[i].Open = l.Open || mayBeAlternative || c.Undecided>>l.Place&1 == 1
	}
	for _, r := range b.Reliefs {
		if len(out.Lines) > 0 && r.holds(p.Code, c) && slices.ContainsFunc(p.Fees, r.Covers) {
			out.Reliefs = append(out.Reliefs, r)
		}
	}
	if i := slices.IndexFunc(out.Reliefs, c.earns); i >= 0 {
		out.Earned = out.Reliefs[i].ID
	}
	return out.Grant(c.Relief)
}

func (l Line) counted(c Case) Line {
	r := l.Rate
	price := min(r.Amount, MaxAmount)
	switch {
	case max(c.Copies, c.Pages, c.Cases) > MaxCount || r.Per == Once:
	case r.Per == PerCopy:
		l.Count = c.Copies
	case r.Per == PerCase:
		l.Count = c.Cases
	case r.Per == PerPage && c.Pages > 0:
		l.Count, l.Pages = max(c.Copies, 1), c.Pages
		price = Tariff{true, price, r.FromPage, min(r.Later, MaxAmount), r.Most}.Price(c.Pages)
	case r.Per != PerPage: // of a newer version
		l.Open = true
	}
	l.Full = min(min(price, MaxAmount)*max(l.Count, 1), MaxAmount)
	l.Amount = l.Full
	return l
}

// Grant returns the proposal with one of its Reliefs taken off. Any other ID changes nothing.
func (p Proposal) Grant(id string) Proposal {
	i := slices.IndexFunc(p.Reliefs, func(r Relief) bool { return r.ID == id })
	if i < 0 || id == "" {
		return p
	}
	p.Relief, p.Lines = p.Reliefs[i], slices.Clone(p.Lines)
	for i, l := range p.Lines {
		if p.Relief.Covers(l.Fee) {
			p.Lines[i].Amount, p.Lines[i].Open = p.Relief.Less(l.Full), l.Open && p.Relief.Percent < 100
		}
	}
	return p
}

// Line returns the line of a fee by its place in the procedure, false for a fee of another channel.
func (p Proposal) Line(place int) (Line, bool) {
	if i := slices.IndexFunc(p.Lines, func(l Line) bool { return l.Place == place }); i >= 0 {
		return p.Lines[i], true
	}
	return Line{}, false
}

// Total is the sum of the lines that are not open, in đồng.
func (p Proposal) Total() (sum uint64) {
	for _, l := range p.Lines {
		if !l.Open {
			sum += l.Amount
		}
	}
	return sum
}

// Open tells whether an officer must give an amount.
func (p Proposal) Open() bool {
	return slices.ContainsFunc(p.Lines, func(l Line) bool { return l.Open })
}
