package indicator

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/status"
)

// Party is who had a dossier.
type Party string

// The parties. Their names stand in keys of words.
const (
	Here      Party = "here"      // the office of the chain
	Another   Party = "another"   // an office that was asked
	Outside   Party = "outside"   // a body outside the federation
	Posting   Party = "posting"   // the public, for its days
	Applicant Party = "applicant" // was asked for something, or has a duty to pay
	System    Party = "system"    // it was down, and the head has ordered that this does not count
	Closed    Party = "closed"    // nobody: it was finished, and was opened again later
	Earlier   Party = "earlier"   // the system that it was moved in from, at steps that are not known
)

// Keeper is a party by name: the code of an office, or the name of a body or system.
type Keeper struct {
	Party Party
	Name  string
}

// Leg is a stretch in which one keeper had a dossier at one step.
type Leg struct {
	dossier.Stretch
	Keeper
	Step    string        // its ID; "" where nothing was to be done but to take it in hand or to pass it on
	By      string        // who ended it, of a leg here
	Time    time.Duration // working time
	Allowed time.Duration // the step's budget, or the time given to who was asked; 0 for none
	Counts  bool          // towards the due date
}

// Legs tell the time of a chain apart, from its acceptance until it was settled, or now. They follow each other
// without gap or overlap, so their times add up to the whole. Of a child, asked is when it was asked for; of a root,
// 0.
//
// While the office can work, the time is its own, whomever else it has asked. While it waits for several, the time is
// that of the one who answers last.
func Legs(chain []dossier.Signed, pl dossier.Plan, c *deadline.Calendar, asked, now int64) ([]Leg, error) {
	states := make([]dossier.State, len(chain)+1)
	for i, e := range chain {
		var err error
		if states[i+1], err = dossier.Apply(states[i], e); err != nil {
			return nil, err
		}
	}
	w := walk{chain: chain, states: states, last: states[len(chain)], plan: pl, days: c}
	var out []Leg
	cuts := w.cuts(asked, now)
	for i := 1; i < len(cuts); i++ {
		l := w.legFrom(cuts[i-1])
		l.Stretch, l.Time = dossier.Stretch{From: cuts[i-1], To: cuts[i]}, left(c, cuts[i-1], cuts[i])
		if n := len(out) - 1; n >= 0 && out[n].Keeper == l.Keeper && out[n].Step == l.Step && out[n].Counts == l.Counts {
			out[n].To, out[n].By, out[n].Time = l.To, l.By, out[n].Time+l.Time
		} else {
			out = append(out, l)
		}
	}
	return out, nil
}

// walk is a chain with its state before each event, and after the last.
type walk struct {
	chain  []dossier.Signed
	states []dossier.State
	last   dossier.State
	plan   dossier.Plan
	days   *deadline.Calendar
}

// cuts are all moments at which the keeper may change, the first and the last among them.
func (w walk) cuts(asked, now int64) []int64 {
	from := cmp.Or(asked, w.last.AcceptedAt(), now)
	to := min(now, status.SolvedAt(&w.last, &w.plan), cmp.Or(w.last.EndedAt, Never))
	all := []int64{from, to, w.last.ArrivedAt}
	for _, s := range w.states[1:] {
		all = append(all, s.Dated(), w.postedUntil(s))
	}
	for _, x := range dossier.Uncounted(w.last) {
		all = append(all, x.From, x.To)
	}
	for _, d := range dossier.Duties(w.last) {
		all = append(all, d.From, d.NoticeAt, d.To)
	}
	if was := w.last.Submission.Earlier; was != nil {
		all = append(all, was.DoneAt)
	}
	sorting.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(at int64) bool { return at < from || at > to })
}

// postedUntil is the end of the posting at hand, 0 for none.
func (w walk) postedUntil(s dossier.State) int64 {
	if days, ok := dossier.Posted(s, w.plan, dossier.Act{Working: w.days.Working}); ok {
		return days.To.AddDays(1).Time().UnixMilli()
	}
	return 0
}

// eventsUntil counts the events up to a moment.
func (w walk) eventsUntil(at int64) int {
	n := len(w.chain)
	for n > 0 && w.chain[n-1].Event.At > at { // dates may go back after a wrong clock
		n--
	}
	return n
}

// legFrom tells who had the chain right after a moment.
func (w walk) legFrom(at int64) Leg {
	n := w.eventsUntil(at)
	if was := w.last.Submission.Earlier; was != nil && n == 0 {
		if was.DoneAt == 0 || at < was.DoneAt {
			return Leg{Keeper: Keeper{Earlier, was.System}, Counts: true}
		}
		n = w.eventsUntil(w.chain[0].Event.At) // it stood already as it was moved in
	}
	s := w.states[n]
	if k, stands := w.stoodFor(s, at); stands {
		return Leg{Keeper: k}
	}
	if n > 0 && w.plan.Waits(s) {
		l := w.awaited(s)
		l.Counts = at >= w.last.ArrivedAt && !w.last.OnItsWay()
		return l
	}
	l := Leg{Party: Here, Counts: true}
	if n > 0 && (s.Ended() || status.OfChain(&s, &w.plan).Phase.ToReturn()) {
		anew := !status.Ending(&s).WithoutResult() && w.last.Due > s.Due // the reopening gave it the whole limit
		l.Party, l.Counts = Closed, dossier.StoodSince(s) == 0 && !anew
		return l
	}
	if n > 0 && status.OfChain(&s, &w.plan).Phase == status.Unsigned {
		return w.signing(&s, at)
	}
	if n < len(w.chain) {
		l.By = w.chain[n].Event.Actor.Name
	}
	if i, ok := w.plan.Next(s); n > 0 && ok && w.plan.Places[i] == w.last.Office && w.plan.OutsideAct(s) == 0 {
		l.Step, l.Allowed = w.plan.Procedure.Route[i].ID, w.budget(at, i)
	}
	if until := w.postedUntil(s); at < until {
		l.Party, l.By, l.Allowed = Posting, "", left(w.days, dossier.AtStepSince(s), until)
	} else if until != 0 {
		l.Allowed = 0 // the posting has had the step's budget
	}
	return l
}

// signing is the wait for a signature by hand. It belongs to the step that has decided, and to whoever did that.
func (w walk) signing(s *dossier.State, at int64) Leg {
	waiting := max(0, slices.IndexFunc(s.Issues, dossier.Issue.AwaitsSignature)) // or it was recalled, unsigned
	result := s.Issues[waiting]
	l := Leg{Party: Here, Step: result.Step, By: w.chain[result.Seq].Event.Actor.Name, Counts: true}

	decides := func(step directory.Step) bool { return step.ID == result.Step }
	if i := slices.IndexFunc(w.plan.Procedure.Route, decides); i >= 0 {
		l.Allowed = w.budget(at, i)
	}
	return l
}

func (w walk) budget(at int64, step int) time.Duration {
	from := time.UnixMilli(at)
	return w.days.Left(from, w.days.AddTime(from, w.plan.Time(step, step))).Round(time.Hour / 4)
}

// stoodFor tells for whom the clock stood at a moment, false where it ran.
func (w walk) stoodFor(s dossier.State, at int64) (Keeper, bool) {
	for _, d := range w.last.Down {
		if d.From <= at && at < d.To {
			return Keeper{System, d.System}, true
		}
	}
	for _, d := range dossier.Duties(w.last) {
		switch {
		case at < d.From || at >= cmp.Or(d.To, Never):
		case at < cmp.Or(d.NoticeAt, Never):
			return Keeper{Outside, d.Body}, true
		default:
			return Keeper{Party: Applicant}, true
		}
	}
	return Keeper{Party: Applicant}, s.Paused()
}

// awaited is the leg of whoever answered last, of those that a chain waited for.
func (w walk) awaited(s dossier.State) (l Leg) {
	var latest int64
	consider := func(k Keeper, step string, from, due, closed int64) {
		if closed = cmp.Or(closed, Never); closed > latest {
			latest, l = closed, Leg{Keeper: k, Step: step, Allowed: max(0, left(w.days, from, due*1000))}
		}
	}
	for i, c := range s.Children {
		if c.Consults() {
			c.First = ""
		}
		if !c.Noted {
			consider(Keeper{Another, c.To}, c.First, max(c.At, s.ArrivedAt), c.Due, w.last.Children[i].NotedAt)
		}
	}
	for i, r := range s.Referrals {
		if r.Open() {
			consider(Keeper{Outside, r.Body}, r.Step, r.At, r.Due, w.last.Referrals[i].ClosedAt)
		}
	}
	return l
}

// Hold is how long a keeper has had a dossier, in working time.
type Hold struct {
	Keeper
	Time time.Duration
}

// Holds adds legs up by their keepers, in the order in which these came. Each is in whole minutes, rounded so that
// they add up to the whole.
func Holds(legs []Leg) (out []Hold, whole time.Duration) {
	for _, l := range legs {
		i := slices.IndexFunc(out, func(h Hold) bool { return h.Keeper == l.Keeper })
		if i < 0 {
			i, out = len(out), append(out, Hold{Keeper: l.Keeper})
		}
		out[i].Time += (whole + l.Time).Round(time.Minute) - whole.Round(time.Minute)
		whole += l.Time
	}
	return out, whole.Round(time.Minute)
}

// Cause is where most time was lost: the keeper and step that went furthest beyond what they were allowed. Where a
// step has no budget, all of its time counts as lost. It is false where no time has counted.
func Cause(legs []Leg) (Leg, bool) {
	var sums []Leg
	for _, l := range legs {
		switch i := slices.IndexFunc(sums, func(s Leg) bool { return s.Keeper == l.Keeper && s.Step == l.Step }); {
		case !l.Counts || l.Time < time.Minute:
		case i < 0:
			sums = append(sums, l)
		default:
			sums[i].To, sums[i].By, sums[i].Time = l.To, l.By, sums[i].Time+l.Time
		}
	}
	if len(sums) == 0 {
		return Leg{}, false
	}
	return slices.MaxFunc(sums, func(a, b Leg) int { return cmp.Compare(a.Time-a.Allowed, b.Time-b.Allowed) }), true
}
