//go:build e2e

package results_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/testkit/officetest"
)

// TestAYearOfEntries reads a year of 4,000 entries, or 40,000 with MOTCUA_LONG=1, and logs how long that takes.
func TestAYearOfEntries(t *testing.T) {
	entries := 4000
	if testenv.Long() {
		entries = 40_000
	}
	w := newWard(t).open(certentry.Copies, 0)
	w.fillYear(entries)
	w.goTo("2027-12-31")
	measure := func(what string, want int, do func() int) {
		var took []time.Duration
		for range 21 {
			begun := time.Now()
			if got := do(); got != want {
				t.Fatalf("%s: %d, want %d", what, got, want)
			}
			took = append(took, time.Since(begun))
		}
		slices.Sort(took)
		t.Logf("%s: fastest %v, median %v", what, took[0], took[len(took)/2])
	}
	for words, want := range map[string]int{"3999": 1, "056100000077": 1, "nguyen van ten77": 1, "hoc ba": 200, "x": 0} {
		measure("search for "+words, want, func() int {
			found, _, err := w.books().Search(w.clerk, certification.Query{Words: words, Year: 2027})
			must(t, err)
			return len(found)
		})
	}
	series := w.books().Current(certentry.Copies)
	measure("a month", int(officetest.MustOf(w.books().Months(series))[6].Entries), func() int {
		return len(officetest.MustOf(w.books().Month(w.clerk, series, 7)))
	})
	measure("a count from the 15th to the 14th", entries, func() int {
		period := directory.Period{From: "2027-01-15", To: "2027-12-14"}
		return int(officetest.MustOf(w.books().Count(certentry.Copies, period)).Sum().Entries)
	})
	measure("a visit's commit", 1, func() int { return len(w.certify(w.copyOf("Học bạ"))) })
}

// fillYear spreads entries without dossiers over the days from 15 January to 14 December 2027.
func (w ward) fillYear(n int) {
	const atOnce = 100
	titles := strings.Split("Học bạ,Thẻ căn cước,Giấy khai sinh,Giấy chứng nhận quyền sử dụng đất", ",")
	for first := 0; first < n; first += atOnce {
		w.goTo(directory.Date("2027-01-15").AddDays(first * 334 / n))
		pen := officetest.MustOf(w.books().Pen(w.t.Context(), w.clerk))
		for i := first; i < first+atOnce; i++ {
			e := w.copyOf(titles[i%len(titles)])
			e.Persons = []certentry.Person{{Name: fmt.Sprint("Nguyễn Văn Tên", i), Identity: fmt.Sprintf("0561%08d", i)}}
			s := dossier.State{Chain: digest.Of(fmt.Append(nil, i)), Code: fmt.Sprintf("H32.22327-270115-%04d", i)}
			officetest.MustOf(pen.Enter(s, dossier.Act{At: w.Now().UnixMilli()}, []certentry.Entry{e}))
		}
		must(w.t, w.Store.Update(w.t.Context(), pen.Write))
		pen.Close()
	}
}
