package results_test

import (
	"crypto/rand"
	"maps"
	"strconv"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/backup/recovery"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/numbering"
	"motcua/node/testkit/officetest"
)

// nextNumbers takes a number of each kind of series.
func (s *disposalStory) nextNumbers() map[string]int {
	o, ctx := s.n, s.Context()
	ending := func(number string) int { return of(strconv.Atoi(number[strings.LastIndex(number, "-")+1:])) }
	out := map[string]int{}

	filed := s.MarkedSubmission("Gap"+rand.Text(), "056199000002")
	code := of(o.Acts.Accept(ctx, s.head, filed.Alias, ""))
	out["code"] = ending(code)

	s.must(o.Acts.Pay(ctx, s.head, o.ChainOf(code), dossier.Paid{Amount: 8000, Means: dossier.Cash}, ""))
	_, digits, _ := strings.Cut(of(o.Reporter.Standing()).Next, " ")
	out["receipt"] = of(strconv.Atoi(digits)) - 1
	s.must(o.Store.View(func(t *store.Tx) error {
		out["slip"] = int(of(t.Prints().Last(string(o.Code), 2029, "receipt")))
		return nil
	}))

	handing := payment.Handing{Day: o.Today(), Count: payment.Count{Amount: 8000}, To: "Thủ quỹ"}
	out["closing"] = ending(of(o.Cash.Close(ctx, s.head, handing, rand.Text())))

	of(o.Results.Outgoing.NumberOther(ctx, s.head, outgoing.Other{Kind: outgoing.Notice}, rand.Text()))
	for _, kind := range of(o.Results.Outgoing.Standings(2029)) {
		out["outgoing"] += int(kind.Last)
	}

	list := s.propose(dossiers)
	out["list"] = ending(list)
	s.must(o.Disposal.CallOff(ctx, s.head, list, "Lập lại"))
	return out
}

// Everything happens at 9:00 on 1 January, so the day and the year of each series have begun together.
func TestEverySeriesAgainstEveryLoss(t *testing.T) {
	const doubt, loss = 20 + 7*3 + 2*120, 200 + 7*3 + 2*120
	starts := func(s *disposalStory) { s.must(s.n.Auditor.BeginDoubt(s.Context())) }
	says := func(s *disposalStory, say numbering.Say) { s.must(s.n.Auditor.Answer(s.Context(), "Lan", say)) }

	for name, c := range map[string]struct {
		happens func(*disposalStory)
		skips   int
		except  map[string]int
	}{
		"an offline start":      {happens: starts, skips: doubt},
		"and the paper agrees":  {happens: func(s *disposalStory) { starts(s); says(s, numbering.Agrees) }},
		"and the paper differs": {happens: func(s *disposalStory) { starts(s); says(s, numbering.Differs) }, skips: loss},
		"and the target answers": {happens: func(s *disposalStory) {
			starts(s)
			s.must(s.n.Auditor.EndDoubt(s.Context()))
		}},
		"and numbers are typed, then it reconnects": {skips: loss, except: map[string]int{"receipt": 7, "outgoing": 4},
			happens: func(s *disposalStory) {
				starts(s)
				says(s, numbering.Differs)
				s.must(s.n.Till.SetIssuerAs(s.Context(), "Lan", officetest.Issuer(), new(uint32(7))))
				s.must(s.n.Results.Outgoing.GoOnFrom(s.Context(), s.head, outgoing.Notice, 4))
				s.Now = s.Now.Add(time.Second)
				s.must(s.n.Auditor.FoundOld(s.Context()), s.n.Regainer.PutBack(s.Context(), time.Time{}))
			}},
		"an old disk": {skips: loss, happens: func(s *disposalStory) { s.must(s.n.Auditor.FoundOld(s.Context())) }},
		"a takeover": {skips: loss, happens: func(s *disposalStory) {
			s.must(s.n.Store.Update(s.Context(), func(t *store.Tx) error { return recovery.MarkTakenOver(t, s.Now) }))
			s.n.Auditor.NotePlace()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t)
			s.closed(1)
			s.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000}}
			s.must(s.n.Till.SetIssuerAs(s.Context(), "test", officetest.Issuer(), new(uint32(0))))
			s.Now = directory.Date("2029-01-01").Time().Add(9 * time.Hour)
			c.happens(s)
			s.Report()

			want := map[string]int{}
			for _, series := range []string{"code", "slip", "receipt", "closing", "outgoing", "list"} {
				want[series] = c.skips
			}
			maps.Copy(want, c.except)
			for given := 1; given <= 2; given++ {
				for series, got := range s.nextNumbers() {
					if got != want[series]+given {
						t.Errorf("%s = %d, want %d", series, got, want[series]+given)
					}
				}
			}
		})
	}
}

func TestTheGapFollowsTheManual(t *testing.T) {
	at := func(day, hour int) time.Time {
		return time.Date(2027, time.January, day, hour, 0, 0, 0, directory.Zone)
	}
	for name, c := range map[string]struct {
		since, until time.Time
		losses, want uint32
	}{
		"a restart":                 {at(4, 9), at(4, 9), 0, 20},
		"a clock that went back":    {at(4, 9), at(4, 8), 0, 20},
		"an hour of work":           {at(4, 9), at(4, 10), 0, 140},
		"Saturday night to Monday":  {at(9, 17), at(11, 7), 0, 20 + 38*3},
		"a lost hour":               {at(4, 9), at(4, 10), 1, 320},
		"the same hour, lost twice": {at(4, 9), at(4, 10), 4, 1280},
		"a whole year":              {at(1, 0), at(366, 0), 1, 392_690},
		"the same, lost twice":      {at(1, 0), at(366, 0), 4, 392_690 + 30_000},
		"last year does not count":  {at(-5, 9), at(1, 2), 1, 206},
	} {
		if got := numbering.Gap(2027, c.since, c.until, c.losses); got != c.want {
			t.Errorf("%s: gap = %d, want %d", name, got, c.want)
		}
	}
}
