package lifecycle

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"motcua/node/store"
)

// A loan is listed under its reader until it is returned, and counts in that reader's sum. A gift is not listed.
type loan struct {
	Reader   string
	Returned bool
}

const (
	loans     store.Book[loan]   = "loans"
	gifts     store.Book[bool]   = "gifts" // by loan and a suffix
	openLoans store.Book[string] = "loans/open"
	loanSums  store.Book[int]    = "loans/sums"
)

func indexLoan(t *store.Tx, name string, l loan) ([]Entry, error) {
	all := []Entry{ShareIn(loanSums, l.Reader, func(n *int, add bool) bool {
		*n += map[bool]int{true: 1, false: -1}[add]
		return *n > 0
	})}

	_, isGift, err := gifts.Get(t, name+"!")
	if !l.Returned && !isGift {
		all = append(all, EntryIn(openLoans, l.Reader+"/"+name, name))
	}
	return all, err
}

type library struct {
	*store.Store
	t     *testing.T
	table *Table
	index *Index
}

func newLibrary(t *testing.T) library {
	s, err := store.Open(t.TempDir(), store.Options{NoMerging: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })

	loanOf := func(gift string) string { return strings.TrimSuffix(gift, "!") }
	table := Cache(Book(loans), Book(gifts))
	table.Indexes = []Index{IndexOf(loans, indexLoan, Book(openLoans), Book(loanSums)).Reading(loanOf, Book(gifts))}

	var r Registry
	if err := r.Declare("library", []Table{table}); err != nil {
		t.Fatal(err)
	}
	store.SetIndexer(s, r.Write)
	return library{s, t, &table, r.Indexes()[0]}
}

func (l library) update(fn func(*store.Tx) error) {
	l.t.Helper()
	if err := l.Update(l.t.Context(), fn); err != nil {
		l.t.Fatal(err)
	}
}

func (l library) tamper(fn func(*store.Tx) error) {
	l.t.Helper()
	if err := store.UpdateUnindexed(l.t.Context(), l.Store, fn); err != nil {
		l.t.Fatal(err)
	}
}

// eachEntry visits the own entries, and those that are inherited.
func (l library) eachEntry(t *store.Tx, visit func(name string, entry store.Stored) error) (err error) {
	for _, office := range []string{"", "H32.1"} {
		for _, place := range l.index.Places {
			err = errors.Join(err, place.Each(t.Inherited(office), "", func(entry store.Stored) (bool, error) {
				return true, visit(office+" "+place.Name()+" "+entry.Name, entry)
			}))
		}
	}
	return err
}

func (l library) entries() map[string]string {
	all := map[string]string{}
	l.update(func(t *store.Tx) error {
		return l.eachEntry(t, func(name string, entry store.Stored) error {
			value, err := store.Decode[any](entry)
			all[name] = fmt.Sprint(value)
			return err
		})
	})
	return all
}

func (l library) has(want map[string]string) {
	l.t.Helper()
	if got := l.entries(); !maps.Equal(got, want) {
		l.t.Errorf("entries = %v, want %v", got, want)
	}
}

func (l library) repairs(want int) {
	l.t.Helper()
	got, err := l.index.Repair(l.t.Context(), l.Store)
	if err != nil || got != want {
		l.t.Errorf("repaired = %d, %v; want %d", got, err, want)
	}
}

func TestEntriesFollowTheirRow(t *testing.T) {
	l := newLibrary(t)
	l.update(func(t *store.Tx) error {
		return errors.Join(loans.Put(t, "1", loan{Reader: "an"}), loans.Put(t, "2", loan{Reader: "an"}))
	})
	l.has(map[string]string{" loans/open an/1": "1", " loans/open an/2": "2", " loans/sums an": "2"})

	l.update(func(t *store.Tx) error {
		return errors.Join(loans.Put(t, "1", loan{Reader: "bao"}), gifts.Put(t, "2!", true))
	})
	l.has(map[string]string{" loans/open bao/1": "1", " loans/sums an": "1", " loans/sums bao": "1"})

	l.update(func(t *store.Tx) error {
		inherited := loans.Put(t.Inherited("H32.1"), "1", loan{Reader: "chi", Returned: true})
		return errors.Join(inherited, loans.Delete(t, "1"), store.BookRow(t, "loans", "2").Erase())
	})
	l.has(map[string]string{"H32.1 loans/sums chi": "1"})
}

func TestAnIndexHasNoSecondWriter(t *testing.T) {
	l := newLibrary(t)
	err := l.Update(t.Context(), func(t *store.Tx) error {
		_ = openLoans.Put(t, "an/1", "1") // a dropped error fails the update too
		return nil
	})
	if !errors.Is(err, errIndexWritten) {
		t.Errorf("error = %v, want %v", err, errIndexWritten)
	}
}

func TestAMergeTakesRowsAndNoEntries(t *testing.T) {
	l := newLibrary(t)
	merge := func(place store.Place, name string, theirs []byte) {
		l.update(func(t *store.Tx) error {
			row := store.BookRow(t, place.Name(), name)
			return l.table.Merge(t, Meeting{Place: place, Row: row, Theirs: theirs, TheirsWins: true})
		})
	}

	row, _ := store.EncodeBytes(loan{Reader: "an"})
	merge(Book(loans), "1", row)
	merge(Book(openLoans), "an/1", nil)
	l.has(map[string]string{" loans/open an/1": "1", " loans/sums an": "1"})
}

func TestARepairMendsEachKindOfWrongEntry(t *testing.T) {
	l := newLibrary(t)
	l.update(func(t *store.Tx) error {
		return errors.Join(loans.Put(t, "1", loan{Reader: "an"}), loans.Put(t, "2", loan{Reader: "an"}))
	})
	right := l.entries()

	l.tamper(func(t *store.Tx) error {
		return errors.Join(openLoans.Delete(t, "an/1"), openLoans.Put(t, "an/2", "7"), openLoans.Put(t, "an/3", "3"),
			loanSums.Put(t, "an", 5), loanSums.Put(t, "bao", 1))
	})
	l.repairs(5)
	l.has(right)
}

func TestADroppedIndexIsMadeAgainWithTheSameBytes(t *testing.T) {
	l := newLibrary(t)
	dice := rand.New(rand.NewPCG(1, 2))
	l.update(func(t *store.Tx) (err error) {
		for range 500 {
			books := t.Inherited([]string{"", "H32.1"}[dice.IntN(2)])
			name := fmt.Sprint(dice.IntN(30))
			switch dice.IntN(5) {
			case 0:
				err = errors.Join(err, loans.Delete(books, name))
			case 1:
				err = errors.Join(err, gifts.Put(books, name+"!", true))
			case 2:
				err = errors.Join(err, gifts.Delete(books, name+"!"))
			default:
				err = errors.Join(err, loans.Put(books, name, loan{fmt.Sprint(dice.IntN(4)), dice.IntN(3) == 0}))
			}
		}
		return err
	})
	kept := l.entries()
	if len(kept) < 10 {
		t.Fatalf("entries = %d, want 10 or more", len(kept))
	}
	l.repairs(0)

	l.tamper(func(t *store.Tx) error {
		return l.eachEntry(t, func(_ string, entry store.Stored) error { return entry.Delete() })
	})
	l.repairs(len(kept))
	l.has(kept)
}

func TestALargeIndexIsBuiltInAFewPasses(t *testing.T) {
	const rows, each = 21, maxMismatches / 10
	l := newLibrary(t)
	l.tamper(func(t *store.Tx) (err error) {
		for i := range rows {
			err = errors.Join(err, loans.Put(t, fmt.Sprint(i), loan{}))
		}
		return err
	})

	read := 0
	index := IndexOf(loans, func(_ *store.Tx, name string, _ loan) (all []Entry, _ error) {
		read++
		for i := range each {
			all = append(all, EntryIn(openLoans, fmt.Sprint(name, "/", i), name))
		}
		return all, nil
	}, Book(openLoans))
	l.index = &index

	l.repairs(rows * each)
	if passes := read / rows; passes != 3 {
		t.Errorf("the rows were read %d times, want 3", passes)
	}
}
