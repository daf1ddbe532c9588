package deadline

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"motcua/crypto/testenv"
	"motcua/directory"
)

func workingDays(n uint16) directory.Limit {
	return directory.Limit{Amount: n, Unit: directory.WorkingDay}
}

func TestNothingIsPromisedForTet(t *testing.T) {
	for received, want := range map[string]string{
		"2027-02-03 09:00": "2027-02-11 09:00", // published without it
		"2031-01-20 09:00": "2031-01-28 09:00", // not published
	} {
		due, x, _ := open(t).Due(moment(t, received), workingDays(1))
		if !due.Equal(moment(t, want)) || len(x.Holidays) != 5 || x.Holidays[0].Name.EN == "" || len(x.Provisional) != 1 {
			t.Errorf("received %s, want %s: %+v", received, want, x)
		}
	}
}

func TestADateThatWasGivenKeepsItsExplanation(t *testing.T) {
	received := moment(t, "2026-12-19 10:00")
	for given, holidays := range map[string]int{"2027-02-08 07:00": 1, "2027-02-12 17:00": 6, "2027-02-09 07:00": 0} {
		x := open(t).Explain(received, workingDays(34), moment(t, given))
		if len(x.Holidays) != holidays || x.Due.Equal(moment(t, given)) != (holidays > 0) {
			t.Errorf("given %s: %+v", given, x)
		}
	}
}

func TestNothingIsPromisedForTheMinuteOfOpening(t *testing.T) {
	c := open(t)
	testenv.Property(t, func(t *rapid.T) {
		after := func(from time.Time) time.Time {
			minute := rapid.SampledFrom([]uint16{0, 420, 421, 690, 810, 900, 1019, 1020}).Draw(t, "minute")
			second := time.Duration(rapid.IntRange(0, 1).Draw(t, "half")) * 30 * time.Second
			return at(from.AddDate(0, 0, rapid.IntRange(0, 4).Draw(t, "days")), minute).Add(second)
		}
		received, n := after(moment(t, "2026-11-20 00:00")), rapid.Uint16Range(1, 3).Draw(t, "days")
		from := after(received)
		due, _, _ := c.Due(received, workingDays(n))
		hours, _, _ := c.Due(received, directory.Limit{Amount: 8 * n, Unit: directory.WorkingHour})
		for what, d := range map[string]time.Time{
			"days": due, "hours": hours, "step": c.Add(received, 4*int(n)),
			"pause": c.Resume(workingDays(n), due, from, after(from)),
		} {
			if d.Format("15:04") == "07:00" {
				t.Fatalf("%s: received %v, due %v", what, received, d)
			}
		}
	})
}
