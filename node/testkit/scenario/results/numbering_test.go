package results_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
)

const book = numbering.Book[string]("test")

var (
	noon   = time.Date(2026, 11, 25, 12, 0, 0, 0, directory.Zone)
	series = numbering.Series{Year: 2026, Kind: "QĐ"}
)

// desk works on a book within one transaction.
type desk struct {
	*testing.T
	tx *store.Tx
}

func atDesk(t *testing.T, replaces bool, work func(desk)) {
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	err = s.Update(t.Context(), func(tx *store.Tx) error {
		d := desk{t, tx}
		d.gets(nil, ledger.SetCopied(tx, noon.Add(-time.Hour)), book.Begin(tx, noon, replaces))
		work(d)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func (d desk) gets(want error, all ...error) {
	d.Helper()
	if err := errors.Join(all...); !errors.Is(err, want) {
		d.Errorf("%v, want %v", err, want)
	}
}

func entry(n uint32) numbering.Entry[string] {
	return numbering.Entry[string]{Number: n, At: noon.UnixMilli()}
}

func (d desk) takes(s numbering.Series, want uint32, held func(uint32) (bool, error)) {
	d.Helper()
	n, err := book.Next(d.tx, s, held)
	if d.gets(nil, err, book.Take(d.tx, s, entry(n))); n != want {
		d.Errorf("took %d, want %d", n, want)
	}
}

func (d desk) reads(want string) {
	d.Helper()
	lines, err := book.Lines(d.tx, series)
	var got []string
	for _, l := range lines {
		if r := l.Run; r.Cause != "" {
			got = append(got, fmt.Sprintf("%d-%d:%s", r.First, r.Last, r.Cause))
		} else {
			got = append(got, fmt.Sprint(l.Number, l.Label, l.Of))
		}
	}
	if d.gets(nil, err); strings.Join(got, " ") != want {
		d.Errorf("the book reads %q, want %q", got, want)
	}
}

func TestEveryNumberIsAccountedFor(t *testing.T) {
	atDesk(t, false, func(d desk) {
		d.gets(nil, book.GoOnFrom(d.tx, series, 1240, numbering.Paper, "Hoa", noon)) // a slip of the finger
		d.gets(nil, book.GoOnFrom(d.tx, series, 124, numbering.Paper, "Hoa", noon))
		d.takes(series, 125, nil)
		d.takes(numbering.Series{Year: 2026, Kind: "Q"}, 1, nil)
		d.takes(numbering.Series{Year: 2027, Kind: "QĐ"}, 1, nil)
		d.gets(numbering.ErrBehind, book.GoOnFrom(d.tx, series, 124, numbering.Paper, "Hoa", noon))
		d.takes(series, 127, func(n uint32) (bool, error) { return n == 126, nil })
		d.reads("1-124:paper 125 126-126:open 127")
		d.takes(series, 126, nil)
		d.gets(nil, book.Enter(d.tx, series, entry(130)), book.Replace(d.tx, series, 127, "x"),
			book.Enter(d.tx, series, numbering.Entry[string]{Label: "a"}))
		d.gets(numbering.ErrTaken, book.Enter(d.tx, series, entry(127)))
		d.gets(numbering.ErrTaken, book.Take(d.tx, series, entry(128)))
		d.gets(numbering.ErrNoEntry, book.Replace(d.tx, series, 128, "x"))
		d.takes(series, 131, nil)
		d.reads("1-124:paper 125 126 127x 128-129:elsewhere 130 131 0a")
	})
}

func TestALossLeavesNumbersOutOnce(t *testing.T) {
	atDesk(t, false, func(d desk) {
		d.takes(series, 1, nil)
		d.gets(nil, ledger.SetRestored(d.tx, noon.Add(time.Hour)))
		d.gets(numbering.ErrTaken, book.Take(d.tx, series, entry(2)))
		d.takes(series, 322, nil)
		d.takes(series, 323, nil)
		d.reads("1 2-321:lost 322 323")
		d.takes(numbering.Series{Year: 2026, Kind: "TB"}, 321, nil) // the lost work may have begun it
		d.takes(numbering.Series{Year: 2027, Kind: "QĐ"}, 1, nil)
		known := numbering.Series{Year: 2026, Kind: "GP"}
		d.gets(nil, book.GoOnFrom(d.tx, known, 7, numbering.Paper, "Hoa", noon))
		d.takes(known, 8, nil)
	})
}

func TestAMachineInThePlaceOfALostOneAllowsForTheWholeYear(t *testing.T) {
	atDesk(t, true, func(d desk) {
		if n, err := book.Next(d.tx, series, nil); err != nil || n < 10_000 {
			t.Errorf("it begins at %d: %v", n, err)
		}
	})
}

func TestDestroyedNumbersAreAccountedForAndNeverGivenAgain(t *testing.T) {
	atDesk(t, false, func(d desk) {
		d.gets(nil, book.GoOnFrom(d.tx, series, 5, numbering.Paper, "An", noon))
		for _, n := range []uint32{3, 6, 7, 8, 9} {
			d.gets(nil, book.Enter(d.tx, series, numbering.Entry[string]{Number: n, At: 1, Of: fmt.Sprint(n)}))
		}
		var all []store.Aged
		walk := book.Walk(func(_ *store.Tx, of string) (store.Aged, error) { return store.Aged{Unsettled: of == "9"}, nil })
		d.gets(nil, walk(d.tx, "", func(_ string, a store.Aged) bool { all = append(all, a); return true }))
		for _, i := range []int{3, 0, 1, 2} {
			d.gets(nil, all[i].Delete())
		}
		lines, err := book.Lines(d.tx, series)
		var got []string
		for _, l := range lines {
			got = append(got, fmt.Sprint(l.Number, l.Run.First, l.Run.Last, l.Run.Cause))
		}
		const want = "0 1 2paper,0 3 3destroyed,0 4 5paper,0 6 8destroyed,9 0 0"
		if err != nil || strings.Join(got, ",") != want {
			t.Errorf("%q, %v; want %s", got, err, want)
		}
		d.gets(numbering.ErrTaken, book.Enter(d.tx, series, numbering.Entry[string]{Number: 7}))
		d.gets(numbering.ErrBehind, book.GoOnFrom(d.tx, series, 5, numbering.Paper, "An", noon))
	})
}

func TestASecondRestoreBeginsAboveTheFirst(t *testing.T) {
	replaced := []int64{noon.AddDate(0, -1, 0).Unix()} // a loss of long ago does not count
	for _, next := range []uint32{322, 1282} {
		replaced = append(replaced, noon.Add(time.Hour).Unix())
		atDesk(t, false, func(d desk) {
			d.takes(series, 1, nil)
			d.gets(nil, ledger.SetLostMachines(d.tx, replaced), ledger.SetRestored(d.tx, noon.Add(time.Hour)))
			d.takes(series, next, nil)
		})
	}
}
