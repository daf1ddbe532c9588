package appointment

import (
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
)

const today, tomorrow, holiday directory.Date = "2026-11-25", "2026-11-26", "2026-11-27"

func at(day directory.Date, clock string) int64 {
	t, _ := time.ParseInLocation("2006-01-02 15:04", string(day)+" "+clock, directory.Zone)
	return t.UnixMilli()
}

// shortDays works from 08:00 to 09:40 and from 14:00 to 14:30. It is 08:30 today.
func shortDays(all ...Appointment) *diary {
	return &diary{
		On: true, Minutes: 30, Places: 1, Days: 3, office: "here", now: time.UnixMilli(at(today, "08:30")),
		sessions: []directory.Session{{From: 480, To: 580}, {From: 840, To: 870}},
		working:  func(d directory.Date) bool { return d != holiday }, all: all,
	}
}

func TestWhichTimesAreFree(t *testing.T) {
	eight := Appointment{Code: "a", At: at(tomorrow, "08:00"), Minutes: 30}
	for _, c := range []struct {
		name  string
		diary *diary
		day   directory.Date
		want  string
	}{
		{"each ends within its session", shortDays(), tomorrow, "08:00 08:30 09:00 14:00"},
		{"none has begun", shortDays(), today, "09:00 14:00"},
		{"a holiday", shortDays(), holiday, ""},
		{"the last day", shortDays(), today.AddDays(3), "08:00 08:30 09:00 14:00"},
		{"too far ahead", shortDays(), today.AddDays(4), ""},
		{"booked", shortDays(eight), tomorrow, "08:30 09:00 14:00"},
		{"cancelled", shortDays(Appointment{Code: "a", At: eight.At, Minutes: 30, Cancelled: true}), tomorrow,
			"08:00 08:30 09:00 14:00"},
		{"under another plan", shortDays(Appointment{Code: "a", At: at(tomorrow, "08:20"), Minutes: 20}), tomorrow,
			"09:00 14:00"},
	} {
		var got []string
		for _, free := range c.diary.free(c.day, "") {
			got = append(got, time.UnixMilli(free).In(directory.Zone).Format("15:04"))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: free = %v, want %s", c.name, got, c.want)
		}
	}
}

func TestAnotherPortalGetsHalfOfADay(t *testing.T) {
	held := func(code, clock string) Appointment {
		return Appointment{Code: code, At: at(tomorrow, clock), Minutes: 30, Portal: "there"}
	}
	cancelled := held("x", "08:00")
	cancelled.Cancelled = true
	half := shortDays(held("a", "08:00"), held("b", "08:30"))
	fromHere := held("c", "09:00")
	fromHere.Portal = "here"

	for _, c := range []struct {
		name    string
		diary   *diary
		wish    Appointment
		byClerk bool
		want    error
	}{
		{"a third of four", half, held("c", "09:00"), false, ErrShare},
		{"a move within the day", half, held("b", "09:00"), false, nil},
		{"a clerk's move", half, held("c", "09:00"), true, nil},
		{"the own portal", half, fromHere, false, nil},
		{"after some were cancelled", shortDays(slices.Repeat([]Appointment{cancelled}, 7)...), held("c", "09:00"), false,
			nil},
		{"after too many", shortDays(slices.Repeat([]Appointment{cancelled}, 8)...), held("c", "09:00"), false, ErrShare},
	} {
		if got := c.diary.admit(&c.wish, c.byClerk); got != c.want {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}

func TestOnlyAnOpenBookingOutsideWorkingTimeClashes(t *testing.T) {
	for b, want := range map[Appointment]bool{
		{At: at(tomorrow, "08:10")}:                 false,
		{At: at(tomorrow, "10:00")}:                 true,
		{At: at(holiday, "08:00")}:                  true,
		{At: at(holiday, "08:00"), Cancelled: true}: false,
	} {
		if got := shortDays().clashes(&b); got != want {
			t.Errorf("%+v clashes = %v, want %v", b, got, want)
		}
	}
}

func TestACodeIsReadAsPeopleTypeIt(t *testing.T) {
	code := CodeFor("H32.22759", "seed")
	typed := strings.ToLower(strings.ReplaceAll(code, "-", " "))
	if got, office, _ := ParseCode(typed); got != code || office != "H32.22759" {
		t.Errorf("%q is read as %q of %q", typed, got, office)
	}
	if _, _, ok := ParseCode("LH-1234"); ok {
		t.Error("a short code is read")
	}
}

func FuzzParseCode(f *testing.F) {
	f.Add(CodeFor("H32.22759", "a seed"))
	f.Add("lh h32.21.13 oil0 abcd 1234")
	f.Fuzz(func(t *testing.T, typed string) {
		code, office, ok := ParseCode(typed)
		if !ok {
			return
		}
		if again, sameOffice, _ := ParseCode(strings.ToLower(code)); again != code || sameOffice != office {
			t.Errorf("%q of %s is read back as %q of %s", code, office, again, sameOffice)
		}
	})
}
