package state_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

const (
	island   = directory.OfficeCode("H32.7")
	nextYear = directory.Date("2028-01-01")
)

// reformOn does on one day all that a decision can do.
func reformOn(on directory.Date) *command.ChangeOffices {
	special := opened(island, province, "22330")
	special.Opened.Level = "special"
	c := decision(on, special, renamed(commune, "UBND phường"), moved(commune, province), closed(other, island),
		closed(district, province))
	c.Levels = []command.LevelChange{
		{Kind: directory.ActOpen, Level: directory.Level{ID: "special", Name: text("đặc khu"), Rank: 1}},
		{Kind: directory.ActClose, Level: directory.Level{ID: "district"}},
	}
	return c
}

func reformed(t *testing.T, on directory.Date) *tables {
	s := charted(t)
	s.fine(&command.SetLevel{Level: command.LevelRevise})
	s.fine(reformOn(on))
	return s
}

// revised revises what is decided for the day soon: for some offices, or all of it.
func revised(kind directory.ActKind, to directory.Date, codes ...directory.OfficeCode) *command.ChangeOffices {
	c := &command.ChangeOffices{On: soon, To: to, Decision: "CV 2", All: kind}
	for _, code := range codes {
		c.All, c.Offices = "", append(c.Offices, command.OfficeChange{Kind: kind, Office: code})
	}
	return c
}

// organisation is how the province is organised on a day.
func organisation(c state.Chart, on directory.Date) (out []string) {
	for _, o := range c.Open(on) {
		out = append(out, fmt.Sprintln(o.Code, o.NameOn(on).VI, o.ParentOn(on)))
	}
	for id, l := range c.Levels {
		if l.Valid.Contains(on) {
			out = append(out, string(id))
		}
	}
	slices.Sort(out)
	return append(out, fmt.Sprint(directory.Standing(other, on, c.Find)))
}

func (s *tables) organisedAs(want *tables, from directory.Date) {
	s.t.Helper()
	a, b := s.chart(), want.chart()
	for d := from; d < "2028-02-01"; d = d.AddDays(1) {
		if got, want := organisation(a, d), organisation(b, d); !slices.Equal(got, want) {
			s.t.Fatalf("on %s: %q, want %q", d, got, want)
		}
	}
}

func TestAReformIsTakenBackAndDecidedAgain(t *testing.T) {
	s := reformed(t, soon)
	s.at = soon.Time().Unix() - 1
	s.fine(revised(directory.ActCancel, ""))
	s.organisedAs(charted(t), today)
	s.fails(directory.NotFound, revised(directory.ActCancel, ""))
	s.fine(reformOn(nextYear))
	s.organisedAs(reformed(t, nextYear), today)
	if acts := s.chart().Levels["special"].Acts; len(acts) != 3 || acts[1].Decision != "CV 2" {
		t.Errorf("on record: %+v", acts)
	}
}

func TestAReformIsMovedToAnotherDay(t *testing.T) {
	for _, to := range []directory.Date{nextYear, soon.AddDays(1), before, today.AddDays(1)} {
		s := reformed(t, soon)
		s.fine(revised(directory.ActPostpone, to))
		s.organisedAs(reformed(t, to), today)
	}
}

func TestAnOfficeThatStaysKeepsItsLevel(t *testing.T) {
	for last, c := range map[directory.Date]*command.ChangeOffices{
		"": revised(directory.ActCancel, "", district), "2027-12-31": revised(directory.ActPostpone, nextYear, district),
	} {
		s := reformed(t, soon)
		s.fine(c)
		if l := s.chart().Levels["district"]; l.Valid.To != last || l.Acts[1].Decision != "CV 2" {
			t.Errorf("%s: %+v", c.Revision(), l)
		}
	}
}

func TestARevisionLeavesOtherDaysAloneAndMakesSense(t *testing.T) {
	s := reformed(t, soon)
	s.fine(decision("2027-10-01", renamed(commune, "UBND sau")))
	for why, c := range map[string]*command.ChangeOffices{
		"has another decision between":   revised(directory.ActPostpone, nextYear),
		"choose a day after today":       revised(directory.ActPostpone, today),
		"has not come":                   revised(directory.ActCorrect, ""),
		"H32.7 cannot take over":         revised(directory.ActCancel, "", island),
		"would both have the unit":       revised(directory.ActCancel, "", other, district),
		"nothing is to happen to office": revised(directory.ActCancel, "", province),
	} {
		if r := s.apply(c); r.Failure == nil || !strings.Contains(r.Failure.Message, why) {
			t.Errorf("%v, want %q", r.Err(), why)
		}
	}
	s.fine(revised(directory.ActCancel, ""))
	want := charted(t)
	want.fine(decision("2027-10-01", renamed(commune, "UBND sau")))
	s.organisedAs(want, today)
}

func TestAMistakeWhoseDayHasComeIsCorrected(t *testing.T) {
	for _, now := range []directory.Date{soon, soon.AddDays(1), soon.AddDays(40)} {
		s := reformed(t, soon)
		s.at = now.Time().Unix()
		s.fails(directory.Conflict, revised(directory.ActCancel, ""))
		s.fine(revised(directory.ActCorrect, ""))
		s.fails(directory.NotFound, revised(directory.ActCorrect, ""))
		s.organisedAs(charted(t), now)
		c := s.chart()
		if o := c.Offices[commune]; now > soon && (o.NameOn(soon).VI != "UBND phường" || o.ParentOn(soon) != province) {
			t.Errorf("corrected on %s, the days between are rewritten: %+v", now, o)
		}
		if heirs := directory.Standing(island, now, c.Find); !slices.Equal(heirs, []directory.OfficeCode{other}) {
			t.Errorf("corrected on %s, %v takes over from what was opened", now, heirs)
		}
	}
}

func TestWhoTookOverByMistakeReportsWhatItWasGiven(t *testing.T) {
	s := charted(t)
	s.enrol(other, 110)
	s.fine(&command.SetLevel{Level: command.LevelRevise})
	s.fine(decision(soon, closed(commune, other)))
	s.at = soon.AddDays(3).Time().Unix()
	s.fine(revised(directory.ActCorrect, "", commune))
	for code, kept := range map[string]uint32{"H32.22327-270630-0001": 1, "H32.22327-270705-0001": 0} {
		n := accepted()
		n.Code, n.Alias, n.Root, n.Holder = code, "", other, other
		if r := s.report(other, n); r.Kept != kept {
			t.Errorf("%s: %+v", code, r)
		}
	}
}

func TestAPostponementKeepsItsForm(t *testing.T) {
	b, err := command.Body(revised(directory.ActPostpone, nextYear))
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "postpone-offices", b)
}

func TestAFormerSuccessorReportsOnlyWhatWasReleasedToIt(t *testing.T) {
	s := charted(t)
	s.enrol(other, 110)
	s.enrol(commune, 100)
	s.fine(&command.SetLevel{Level: command.Level})
	own := accepted()
	own.Alias = ""
	s.report(commune, own)

	claimed := own
	claimed.Root = other
	kept := func(what string, from directory.OfficeCode, n directory.Track, want uint32) {
		t.Helper()
		if r := s.report(from, n); r.Kept != want {
			t.Errorf("%s: kept = %d, want %d", what, r.Kept, want)
		}
	}
	kept("a release to a stranger", commune, claimed, 0)

	s.fine(decision(soon, closed(commune, other)))
	s.at = soon.AddDays(3).Time().Unix()
	s.fine(revised(directory.ActCorrect, "", commune))
	unreported, returned := claimed, claimed
	unreported.Code += "9"
	returned.State = "returned"

	kept("a dossier that stayed", other, returned, 0)
	kept("a dossier that is not reported yet", other, unreported, 0)
	kept("the release", commune, claimed, 1)
	kept("a released dossier", other, returned, 1)
	kept("the release again", commune, claimed, 1)
	kept("taking it back", commune, own, 0)
	if got := s.stateOf(own.Code); got != returned.State {
		t.Errorf("state = %s, want the holder's", got)
	}
}

func TestAReleaseCoversTheCodeOfTheSubmission(t *testing.T) {
	s := charted(t)
	s.enrol(other, 110)
	s.enrol(commune, 100)
	s.fine(&command.SetLevel{Level: command.Level})

	track := accepted()
	submission := track
	submission.Code = track.Alias
	submission.Alias = ""
	s.report(commune, submission)
	s.report(commune, track)

	s.fine(decision(soon, closed(commune, other)))
	s.at = soon.AddDays(3).Time().Unix()
	track.Root = other
	s.report(commune, track)
	s.fine(revised(directory.ActCorrect, "", commune))

	track.State = "returned"
	s.report(other, track)
	if got := s.stateOf(track.Code); got != track.State {
		t.Errorf("state = %s, want the holder's", got)
	}
}
