package mailroom

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// State is where a carrier says that an item is. Its values are stored as the answers about a carrier's words.
type State string

// The states.
const (
	UnderWay  State = "under_way"
	Returning State = "returning" // on its way back
	Delivered State = "delivered"
	CameBack  State = "came_back"
	Lost      State = "lost"
)

// Kind is the event that records a state, 0 for any other text.
func (s State) Kind() action.Kind {
	return map[State]action.Kind{
		UnderWay: action.StillMailed, Returning: action.StillMailed,
		Delivered: action.Delivered, CameBack: action.Undelivered, Lost: action.Lost,
	}[s]
}

// Failed tells whether an attempt has ended without a delivery, so that another can follow.
func (s State) Failed() bool { return s == CameBack || s == Lost }

func (s State) ends() bool { return s == Delivered || s.Failed() }

// Place is the recorded state of an item, "" if it is not followed.
func (i *Item) Place() State {
	if i.State.Mail.Last == action.Mailed && i.Heard.Returning {
		return Returning
	}
	return map[action.Kind]State{
		action.Mailed: UnderWay, action.Delivered: Delivered, action.Undelivered: CameBack, action.Lost: Lost,
	}[i.State.Mail.Last]
}

// Doubt is a contradiction in what a file says of an item. Its value is the key of its words.
type Doubt string

// The doubts.
const (
	inFile      Doubt = "post.doubt.in_file"   // the file has an outcome, and then other news
	overrules   Doubt = "post.doubt.overrules" // it contradicts the recorded outcome
	older       Doubt = "post.doubt.older"     // it contradicts what is recorded, and is older
	undated     Doubt = "post.doubt.undated"   // it contradicts the recorded outcome, and may be older
	otherNumber Doubt = "post.doubt.number"    // it has another tracking number
	shared      Doubt = "post.doubt.shared"    // its tracking number is also that of a letter to another address
	// WayBack is a delivery after the way back has begun. Some carriers report the return to the sender so.
	WayBack Doubt = "post.doubt.way_back"
)

// Change is what a file would record of one item.
type Change struct {
	Item  *Item
	Lines []Line // of its last attempt, the latest last
	To    State
	// Number is "" unless the file has a tracking number that is not recorded.
	Number string
	Doubt  Doubt
	// Holds tells that the change is recorded unless the officer says otherwise.
	Holds bool

	before []News // end an earlier attempt, and begin the last one
}

// Compare says what the lines of a file would change, in their order. Strange are the lines that fit no item.
func Compare(items []Item, lines []Line) (changes []Change, strange []Line) {
	byCode, byNumber := map[string][]*Item{}, map[string][]*Item{}
	for n := range items {
		i := &items[n]
		byCode[i.Row.Code] = append(byCode[i.Row.Code], i)
		if number := i.State.Mail.Item; number != "" { // several may have gone in one envelope
			byNumber[number] = append(byNumber[number], i)
		}
	}

	var named []*Item
	linesOf := map[*Item][]Line{}
	for _, l := range lines {
		fitting := byNumber[l.Number]
		if code, valid := dossier.NormalCode(l.Code); valid {
			fitting = byCode[code]
		}
		if len(fitting) == 0 {
			strange = append(strange, l)
		}

		for _, i := range fitting {
			if i.State.Mail.WasSentAs(l.Number) {
				continue
			}
			if linesOf[i] == nil {
				named = append(named, i)
			}
			linesOf[i] = append(linesOf[i], l)
		}
	}

	for _, i := range named {
		c := changeOf(i, inOrder(linesOf[i]))
		goesElsewhere := func(other *Item) bool { return other.Recipient().Address != i.Recipient().Address }
		if c.Doubt == "" && c.Number == "" && slices.ContainsFunc(byNumber[i.State.Mail.Item], goesElsewhere) {
			c.Doubt = shared
			c.Holds = false
		}
		if c.To != i.Place() || c.Number != "" {
			changes = append(changes, c)
		}
	}
	return changes, strange
}

// inOrder sorts lines by their times, if all have one. Otherwise the lower line is the later.
func inOrder(lines []Line) []Line {
	if slices.ContainsFunc(lines, func(l Line) bool { return l.At.IsZero() }) {
		return lines
	}

	if lines[0].At.After(lines[len(lines)-1].At) { // the newest stands first, so also within a day
		slices.Reverse(lines)
	}
	sorting.SortStableFunc(lines, func(a, b Line) int { return a.At.Compare(b.At) })
	return lines
}

func changeOf(i *Item, lines []Line) Change {
	number := ""
	for _, l := range lines {
		number = cmp.Or(l.Number, number)
	}

	c := Change{Item: i, Holds: true}
	var earlier Line // the last line under another number
	for _, l := range lines {
		if l.Number == "" || l.Number == number {
			c.Lines = append(c.Lines, l)
		} else {
			earlier = l
		}
	}

	from := c.takeNumber(number, earlier)
	told := c.Told()
	c.To = from
	if len(told) == 0 || c.last().Unknown {
		return c
	}

	to := told[len(told)-1]
	isOvertaken := to == UnderWay && slices.Contains(told, Delivered) // scans arrive late
	if isOvertaken {
		to = Delivered
	}
	turned := from == Returning || slices.Contains(told, Returning) || c.last().First == CameBack && to == Delivered
	if turned && to == UnderWay {
		to = Returning
	}
	wayBack := turned && to == Delivered
	if to == from || wayBack && from == CameBack {
		return c
	}

	c.To = to
	if c.Doubt == otherNumber && to.Failed() { // it may tell of an earlier attempt whose number was never recorded
		c.Holds = false
	}
	if doubt, holds := c.judge(from, wayBack); doubt != "" {
		c.Doubt = doubt
		c.Holds = c.Holds && holds
	} else if isOvertaken {
		c.Doubt = inFile
	}
	return c
}

// takeNumber notes a tracking number that is not recorded. It returns the state in which the lines of that number
// find the item: after a failed attempt, another number is another attempt.
func (c *Change) takeNumber(number string, earlier Line) State {
	from, known := c.Item.Place(), c.Item.State.Mail.Item
	if number == "" || number == known || known == "" && from.Failed() && earlier.Number == "" {
		return from
	}

	c.Number = number
	if earlier.State.Failed() && !from.Failed() {
		if from == Delivered {
			c.Doubt = overrules
		}
		from = earlier.State
		c.before = []News{{Number: earlier.Number, Outcome: from.Kind()}}
	}
	if from.Failed() {
		c.before = append(c.before, News{Number: number, Outcome: action.Mailed})
		return UnderWay
	}

	if known != "" {
		c.Doubt = otherNumber
		c.Holds = from != Delivered
	}
	return from
}

// judge names what contradicts the latest news of a file, and tells whether that news holds all the same.
func (c *Change) judge(from State, wayBack bool) (_ Doubt, holds bool) {
	last, heard := c.last(), c.Item.Heard
	recorded := time.UnixMilli(heard.At)

	// An attempt may be recorded days after it began, so the lines with its number are never too old.
	ofNewAttempt := len(c.before) > 0 || heard.SentAgain && last.Number != "" && c.Number == ""

	switch {
	case !ofNewAttempt && last.isBefore(recorded):
		return older, false
	case wayBack:
		return WayBack, false
	case from.ends() && last.At.After(recorded):
		return overrules, from != Delivered || c.To != UnderWay
	case from == CameBack, from.ends() && !c.To.ends():
		return undated, false
	case from.ends():
		return overrules, true
	case slices.ContainsFunc(c.Told(), func(s State) bool { return s.ends() && s != c.To }):
		return inFile, true
	}
	return "", true
}

// isBefore tells whether a line is surely older than a moment. A day without a time lasts until its end.
func (l Line) isBefore(moment time.Time) bool {
	end := l.At
	if end.Equal(directory.DateOf(end).Time()) {
		end = end.Add(24*time.Hour - time.Millisecond)
	}
	return !l.At.IsZero() && end.Before(moment)
}

func (c *Change) last() Line { return c.Lines[len(c.Lines)-1] }

// Told lists the states that the file gives the last attempt, in their order.
func (c *Change) Told() (states []State) {
	for _, l := range c.Lines {
		states = append(states, l.First, l.State)
	}
	return slices.Compact(slices.DeleteFunc(states, func(s State) bool { return s == "" }))
}

// Stale tells that the file only knows the item as on its way, and is older than what is recorded. Nobody is asked
// about that.
func (c *Change) Stale() bool { return c.Doubt == older && !c.To.ends() }
