package indicator

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/crypto/signed"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/status"
)

const (
	xa    = "H32.22327"
	huyen = "H32.568"
)

var key = func() *signed.Key {
	k, err := signed.NewKey(bytes.Repeat([]byte{7}, signed.SeedSize))
	if err != nil {
		panic(err)
	}
	return k
}()

func days(t rapid.TB) *deadline.Calendar {
	c, err := deadline.New(directory.Calendar{
		Version: 1, Sessions: []directory.Session{{From: 7 * 60, To: 11*60 + 30}, {From: 13*60 + 30, To: 17 * 60}},
	})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// life is a dossier as it came to be: its states, each from its last event on. The acts are those of package dossier,
// so that nothing is counted that could not happen.
type life struct {
	t      rapid.TB
	days   *deadline.Calendar
	plan   dossier.Plan
	now    time.Time
	states []dossier.State
	child  dossier.State
	chain  []dossier.Signed // of the root
}

func accepted(t rapid.TB, at time.Time, limit directory.Limit, papers int) *life {
	p := directory.Procedure{Code: "1.001776", Version: 2, Limit: limit, Route: []directory.Step{
		{ID: "check", Kind: directory.StepCheck}, {ID: "appraise", Kind: directory.StepCheck, Level: "district"},
		{ID: "decide", Kind: directory.StepDecide}, {ID: "hand", Kind: directory.StepReturn},
	}}
	pl, err := dossier.NewPlan(p, xa, func(directory.LevelID) (string, error) { return huyen, nil })
	if err != nil {
		t.Fatal(err)
	}
	l := &life{t: t, days: days(t), plan: pl, now: at}
	sub := dossier.Submission{
		Version: 1, Code: dossier.SubmissionCode([8]byte{1}), Procedure: p.Code, ProcVersion: p.Version, Office: xa,
		Portal: xa, At: at.UnixMilli(), Lang: "vi",
		Answers: []byte(`{}`), Applicant: dossier.Applicant{Name: "Ánh", Identity: "056199000001", Phone: "0901234567"},
	}
	for range papers {
		sub.Attachments = append(sub.Attachments, paper("form"))
	}
	signed, err := dossier.SignSubmission(key, sub)
	if err != nil {
		t.Fatal(err)
	}
	due, _, err := l.days.Due(at, limit)
	if err != nil {
		t.Fatal(err)
	}
	in := dossier.Acceptance{Code: dossier.NewCode(xa, directory.DateOf(at), 1), Due: due.Unix(), Calendar: 1}
	l.add(dossier.Accept(dossier.State{}, signed, pl, l.act(xa), in))
	return l
}

func minute(ms int64) time.Time { return time.UnixMilli(ms).Truncate(time.Minute) }

func paper(requirement string) dossier.Attachment {
	return dossier.Attachment{
		Blob: digest.Of([]byte{1}), Plain: digest.Of([]byte{2}), Size: 3, Sealed: 19, Name: "a.pdf",
		MediaType: "application/pdf", Key: make([]byte, 32), Requirement: requirement,
	}
}

func (l *life) act(office string) dossier.Act {
	all := []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory}
	return dossier.Act{At: l.now.UnixMilli(), Account: "o1", Name: "Bình", Roles: all, Office: office}
}

func (l *life) root() (s dossier.State) {
	if len(l.states) > 0 {
		s = l.states[len(l.states)-1]
	}
	return s
}

// add folds an event into the chain of the office that it is of; what a rule forbids does not happen.
func (l *life) add(e dossier.Event, err error) bool {
	l.t.Helper()
	if _, forbidden := errors.AsType[*dossier.Rule](err); forbidden {
		return false
	}
	signed, errSign := dossier.Sign(key, e)
	before := l.root()
	if e.Office == huyen {
		before = l.child
	}
	next, errApply := dossier.Apply(before, signed)
	if err := errors.Join(err, errSign, errApply); err != nil {
		l.t.Fatal(err)
	}
	if next.IsChild {
		l.child = next
	} else {
		l.states, l.chain = append(l.states, next), append(l.chain, signed)
	}
	return true
}

// acts are what can become of a dossier.
var acts = []string{
	"step", "forward", "answer", "decide", "reject", "return", "ask", "reply", "extend", "withdraw", "give up",
}

// do does one of them, if it is allowed.
func (l *life) do(what string) bool {
	l.t.Helper()
	s, a := l.root(), l.act(xa)
	pl := l.plan.Asked(s)
	switch what {
	case "step":
		return l.add(dossier.Record(action.StepDone, s, pl, a, ""))
	case "forward":
		return l.add(dossier.Forward(s, pl, a, "", s.Due))
	case "answer":
		return l.answer()
	case "decide":
		return l.add(dossier.Decide(s, pl, a, dossier.Decision{
			Outcome: dossier.Approved, Results: []dossier.Attachment{paper("")},
		}))
	case "reject":
		return l.add(dossier.Decide(s, pl, a, dossier.Decision{Outcome: dossier.Rejected, Reason: "x"}))
	case "return":
		return l.add(dossier.Return(s, pl, a, dossier.AtDesk, ""))
	case "ask":
		want := []dossier.Want{{Title: "Sổ hộ khẩu", Reason: "thiếu"}}
		return l.add(dossier.Ask(s, pl, a, dossier.Asked{Wants: want, Until: l.now.Add(72 * time.Hour).Unix()}))
	case "reply":
		return l.reply()
	case "extend":
		return l.add(dossier.Extend(s, pl, a, max(s.Due, l.now.Unix())+86_400, "bận"))
	case "withdraw":
		return l.add(dossier.Withdraw(s, pl, a, "", nil))
	case "give up":
		return l.add(dossier.GiveUp(s, pl, a, ""))
	}
	l.t.Fatalf("no act %s", what)
	return false
}

// answer is the other office doing what it was asked, and the root taking note of it, at once.
func (l *life) answer() bool {
	asked, open := l.root().Open()
	if !open {
		return false
	}
	l.child = dossier.State{}
	l.add(dossier.Receive(l.root(), asked.ID, l.act(huyen)))
	pl := l.plan.Asked(l.child)
	l.add(dossier.Record(action.StepDone, l.child, pl, l.act(huyen), ""))
	l.add(dossier.Record(action.Reported, l.child, pl, l.act(huyen), ""))
	return l.add(dossier.Note(l.root(), l.child, l.plan, l.act(xa)))
}

// reply is the applicant bringing what he was asked for; the due date moves as the office moves it.
func (l *life) reply() bool {
	s := l.root()
	if !s.Paused() {
		return false
	}
	r, err := dossier.SignReply(key, dossier.Reply{
		Version: 1, Chain: s.Chain, Ask: s.LastAsk, Portal: xa, At: l.now.UnixMilli(), Note: "đây",
	})
	if err != nil {
		l.t.Fatal(err)
	}
	due := l.days.Resume(l.plan.Procedure.Limit, time.Unix(s.Due, 0), minute(s.Pause.At), minute(l.now.UnixMilli()))
	return l.add(dossier.Complete(s, l.plan, r, l.act(xa), dossier.Resumption{Due: due.Unix(), Calendar: 1}))
}

// asOf is the dossier as it was when nothing after a moment had happened; false before its acceptance.
func (l *life) asOf(ms int64) (Item, bool) {
	for _, v := range slices.Backward(l.states) {
		if v.At <= ms {
			return OfDossier(v, l.plan, l.days), true
		}
	}
	return Item{}, false
}

func at(day string, clock ...int) time.Time {
	t := directory.Date(day).Time()
	for i, n := range clock {
		t = t.Add(time.Duration(n) * []time.Duration{time.Hour, time.Minute, time.Second}[i])
	}
	return t
}

// lives draws dossiers of a few months.
func lives(t *rapid.T) (out []*life) {
	start := at("2026-09-01")
	limits := []directory.Limit{
		{Amount: 3, Unit: directory.WorkingDay}, {Amount: 10, Unit: directory.Day}, {Amount: 0, Unit: directory.WorkingDay},
	}
	for range rapid.IntRange(1, 8).Draw(t, "dossiers") {
		l := accepted(t, start.Add(time.Duration(rapid.IntRange(0, 60*86_400).Draw(t, "accepted"))*time.Second),
			rapid.SampledFrom(limits).Draw(t, "limit"), rapid.IntRange(0, 1).Draw(t, "papers"))
		for range rapid.IntRange(0, 30).Draw(t, "acts") {
			l.now = l.now.Add(time.Duration(rapid.IntRange(1, 3*86_400).Draw(t, "after")) * time.Second)
			l.do(rapid.SampledFrom(acts).Draw(t, "act"))
		}
		out = append(out, l)
	}
	return out
}

func count(p Period, ls []*life, ms int64) (n Count) {
	for _, l := range ls {
		if i, ok := l.asOf(ms); ok {
			n.Add(p.Cells(i))
		}
	}
	return n
}

// TestTheTableAddsUp for whatever can happen to dossiers, follows from one period to the next, and is the same
// whenever it is made.
func TestTheTableAddsUp(t *testing.T) {
	later := at("2027-06-01")
	testenv.Property(t, func(t *rapid.T) {
		all, step, open := lives(t), rapid.IntRange(1, 20).Draw(t, "days"), 0
		for from := directory.Date("2026-09-01"); from < "2026-12-31"; from = from.AddDays(step) {
			p := Days(from, from.AddDays(step-1), later)
			n, then := count(p, all, later.UnixMilli()), count(p, all, p.Until-1)
			addsUp(t, n)
			if n[Carried] != open {
				t.Fatalf("%d carried over, %d in progress at the end of the period before", n[Carried], open)
			}
			open = n[Open]
			for c := range Punctual {
				if then[c] != n[c] && c != Apologised && c != Files {
					t.Fatalf("%s from %s: %d at the end of the period, %d when asked later", c, from, then[c], n[c])
				}
			}
		}
	})
}

// TestMonthsAddUp to the quarters and years that they are in.
func TestMonthsAddUp(t *testing.T) {
	later := at("2027-06-01")
	testenv.Property(t, func(t *rapid.T) {
		all := lives(t)
		day := directory.Date("2026-09-20").AddDays(rapid.IntRange(0, 90).Draw(t, "day"))
		whole := TermOf(day, rapid.SampledFrom([]Span{Month, Quarter, Year}).Draw(t, "span"), 0)
		var months []directory.MonthFigures
		for before := 30; before >= 0; before-- {
			m := TermOf("2027-12-14", Month, before)
			if m.From >= whole.From && m.To <= whole.To {
				months = append(months, Told(m, count(Days(m.From, m.To, later), all, later.UnixMilli())))
			}
		}
		if from, to := whole.Months(); from != months[0].Month || to != months[len(months)-1].Month {
			t.Fatalf("%+v has the months %d to %d, want %d to %d", whole, months[0].Month,
				months[len(months)-1].Month, from, to)
		}
		if err := directory.ValidMonths(months); err != nil {
			t.Fatal(err)
		}
		want, have := count(Days(whole.From, whole.To, later), all, later.UnixMilli()), Sum(months)
		for _, c := range Columns() {
			if have[c] != want[c] {
				t.Fatalf("%s of %+v: %d in its months, want %d", c, whole, have[c], want[c])
			}
		}
	})
}

func addsUp(t *rapid.T, n Count) {
	for what, both := range map[string][2]int{
		"received":    {n[Received], n[Online] + n[Counter] + n[Carried]},
		"begun":       {n[Begun], n[Online] + n[Counter]},
		"settled":     {n[Settled], n[Before] + n[OnTime] + n[Late]},
		"in progress": {n[Open], n[InTime] + n[Overdue]},
		"all":         {n[Received], n[Settled] + n[Open]},
		"timely":      {n[Timely], n[Before] + n[OnTime]},
		"late":        {n[Late] + n[Overdue], n[LateHere] + n[LateElsewhere]},
	} {
		if both[0] != both[1] {
			t.Fatalf("%s: %d and %d: %v", what, both[0], both[1], n)
		}
	}
}

// TestItemsAreStored as bytes that do not change, in an order in which a period finds all that it counts.
func TestItemsAreStored(t *testing.T) {
	i := Item{
		Settled: 1_795_500_000_000, Begun: 1_795_400_000_000, Due: Never, Worked: 90 * time.Minute,
		Marks: Tardy | Approved, Procedure: "1.001776", Version: 3,
	}
	request := i
	request.Asked, request.Settled = true, Never
	golden.Check(t, "figures", append(i.Pack(), request.Pack()...))
	for _, want := range []Item{i, request} {
		if have, err := Unpack(want.Pack()); err != nil || have != want {
			t.Errorf("%+v came back as %+v: %v", want, have, err)
		}
	}
	if _, err := Unpack([]byte{9, 9}); err == nil {
		t.Error("read what no version has written")
	}
	testenv.Property(t, func(t *rapid.T) {
		p := Period{From: rapid.Int64Range(0, 1<<36).Draw(t, "from")}
		p.Until = p.From + rapid.Int64Range(0, 1<<34).Draw(t, "length")
		want, read, stored := 0, 0, [][]byte(nil)
		for range 100 {
			i := Item{Begun: rapid.Int64Range(0, 1<<36).Draw(t, "begun"), Settled: Never}
			if open := rapid.Bool().Draw(t, "open"); !open {
				i.Settled = i.Begun + rapid.Int64Range(0, 1<<33).Draw(t, "took")
			}
			if p.Cells(i) != 0 {
				want++
			}
			i.Asked = rapid.Bool().Draw(t, "asked")
			if stored = append(stored, i.Pack()); i.Asked && p.Cells(i) != 0 {
				want--
			}
		}
		slices.SortFunc(stored, bytes.Compare)
		kind, from := p.First(false)
		for _, b := range stored {
			if bytes.Compare(b, from) < 0 || !bytes.HasPrefix(b, kind) {
				continue
			}
			if next := p.Beyond(b); next != nil {
				from = next
			} else if i, _ := Unpack(b); p.Cells(i) != 0 {
				read++
			}
		}
		if read != want {
			t.Fatalf("found %d of %d", read, want)
		}
	})
}

// TestWhatIsLate tells stories: act, day and hour, and the cells in which the dossier counts in December, asked on its
// last day. It was accepted on Tuesday, 1 December at 08:00, and is due on Friday, 4 December at 08:00.
func TestWhatIsLate(t *testing.T) {
	for story, want := range map[string]string{
		"":                      "open overdue late-here",
		"step 2 8":              "open overdue late-here",
		"step 2 8, forward 2 9": "open overdue late-elsewhere",
		"step 2 8, forward 2 9, answer 3 8, decide 3 16": "settled before results granted",
		"step 2 8, forward 2 9, answer 3 8, decide 4 8":  "settled on-time results granted",
		// he was slow to fetch it
		"step 2 8, forward 2 9, answer 3 8, decide 3 9, return 28 9": "settled before results granted",
		"step 2 8, forward 2 9, answer 4 9, decide 4 10":             "settled late late-elsewhere results granted",
		"step 2 8, forward 2 9, answer 3 9, decide 4 9":              "settled late late-here results granted",
		"step 2 8, forward 2 9, answer 3 9, reject 3 10":             "settled before",
		"ask 2 8":                "open in-time",
		"ask 5 8":                "open overdue late-here", // late already
		"ask 2 8, reply 29 8":    "open in-time",
		"ask 2 8, reply 21 8":    "open overdue late-here",
		"ask 2 8, withdraw 20 8": "settled on-time ended",
		"withdraw 2 8":           "settled on-time ended",
		"withdraw 8 8":           "settled late late-here ended",
		"extend 3 8":             "open overdue late-here apologised",
		"extend 3 8, step 3 8, forward 3 9, answer 3 10, decide 4 9": "settled late late-here apologised results granted",
		"extend 3 8, ask 3 9, reply 30 8":                            "open in-time", // 23 hours of the first date are left
		"extend 3 8, ask 3 9, reply 21 8":                            "open overdue late-here apologised",
	} {
		l := accepted(t, at("2026-12-01", 8), directory.Limit{Amount: 3, Unit: directory.WorkingDay}, 1)
		for line := range strings.SplitSeq(story, ", ") {
			var act string
			var day, hour int
			if _, err := fmt.Sscanf(line, "%s %d %d", &act, &day, &hour); err != nil {
				continue
			}
			if l.now = at("2026-12-01", 24*(day-1)+hour); !l.do(act) {
				t.Fatalf("%s: %s is forbidden", story, act)
			}
		}
		p := Days("2026-12-01", "2026-12-31", at("2026-12-30", 10))
		i, _ := l.asOf(Never)
		var have []string
		for c := Settled; c < Decided; c++ {
			if p.Cells(i).Has(c) && c != Begun && c != Files && c != Timely {
				have = append(have, c.String())
			}
		}
		if got := strings.Join(have, " "); got != want {
			t.Errorf("%q: %s, want %s", story, got, want)
		}
	}
}

// TestWorkThatIsSentBack has no result, and so was not done before its time.
func TestWorkThatIsSentBack(t *testing.T) {
	for _, want := range []Cell{Before, Ended} {
		l := accepted(t, at("2026-12-01", 8), directory.Limit{Amount: 3, Unit: directory.WorkingDay}, 1)
		l.do("step")
		l.do("forward")
		asked, _ := l.root().Open()
		l.add(dossier.Receive(l.root(), asked.ID, l.act(huyen)))
		if want == Ended {
			l.add(dossier.SendBack(l.child, l.plan.Asked(l.child), l.act(huyen),
				[]dossier.Want{{Title: "Sổ hộ khẩu", Reason: "thiếu"}}, ""))
		} else {
			l.add(dossier.Record(action.StepDone, l.child, l.plan.Asked(l.child), l.act(huyen), ""))
			l.add(dossier.Record(action.Reported, l.child, l.plan.Asked(l.child), l.act(huyen), ""))
		}
		n := Days("2026-12-01", "2026-12-31", at("2026-12-02")).Cells(OfRequest(l.root(), asked, l.child, l.days))
		if !n.Has(Settled) || n.Has(Before) != (want == Before) || n.Has(Ended) != (want == Ended) {
			t.Errorf("%s: counts in %b", want, n)
		}
	}
}

// TestReportingPeriods end on the 14th.
func TestReportingPeriods(t *testing.T) {
	for _, c := range []struct {
		day    directory.Date
		span   Span
		before int
		want   string
	}{
		{"2026-12-14", Quarter, 0, "4/2026 2026-09-15 2026-12-14"},
		{"2026-12-15", Quarter, 0, "1/2027 2026-12-15 2027-03-14"},
		{"2026-12-15", Quarter, 1, "4/2026 2026-09-15 2026-12-14"},
		{"2027-01-10", Quarter, 1, "4/2026 2026-09-15 2026-12-14"},
		{"2026-11-25", Month, 0, "12/2026 2026-11-15 2026-12-14"}, {"2027-01-31", Month, 0, "2/2027 2027-01-15 2027-02-14"},
		{"2027-01-31", Month, 2, "12/2026 2026-11-15 2026-12-14"}, {"2026-12-20", Year, 0, "1/2027 2026-12-15 2027-12-14"},
	} {
		p := TermOf(c.day, c.span, c.before)
		if got := fmt.Sprintf("%d/%d %s %s", p.N, p.Year, p.From, p.To); got != c.want {
			t.Errorf("%s, %d, %d before: %s, want %s", c.day, c.span, c.before, got, c.want)
		}
	}
}

func TestADossierIsSettledWhenItsResultWaitsForNothing(t *testing.T) {
	const decided, answered = 1000, 2000
	for name, s := range map[string]dossier.State{
		"an office's opinion": {Children: []dossier.Child{{Question: "?", Noted: true, NotedAt: answered}}},
		"a body's opinion":    {Referrals: []dossier.Referral{{ClosedAt: answered}}},
		"a supplement":        {Supplements: []dossier.Supplement{{At: answered}}},
	} {
		s.Status = dossier.StatusReturned
		s.DoneAt = decided
		if got := status.SolvedAt(&s, &dossier.Plan{}); got != answered {
			t.Errorf("after %s it is settled at %d, want %d", name, got, answered)
		}
	}
}
