package sorting_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"testing"

	"motcua/node/base/sorting"
)

// row is about as large as the row of a dossier.
type row struct {
	due  int
	code string
	_    [48]string
}

func byDue(a, b row) int { return cmp.Compare(a.due, b.due) }

// rowsOf makes n rows, many of them with the same due date.
func rowsOf(n int) (rows []row, codes []string, dues []int) {
	dice := rand.New(rand.NewPCG(1, uint64(n)))
	for range n {
		r := row{due: dice.IntN(n/3 + 1), code: strconv.Itoa(dice.Int())}
		rows = append(rows, r)
		codes = append(codes, r.code)
		dues = append(dues, r.due)
	}
	return rows, codes, dues
}

func after[E any](list []E, sort func([]E)) []E {
	list = slices.Clone(list)
	sort(list)
	return list
}

func TestTheOrderIsThatOfPackageSlices(t *testing.T) {
	for _, n := range []int{0, 1, 2, 12, 13, 50, 1000} {
		rows, codes, dues := rowsOf(n)
		unsorted := slices.Clone(rows)
		byCode := map[string]row{}
		for _, r := range rows {
			byCode[r.code] = r
		}

		for name, result := range map[string][2]any{
			"Sort of strings": {after(codes, sorting.Sort), after(codes, slices.Sort)},
			"Sort of numbers": {after(dues, sorting.Sort), after(dues, slices.Sort)},
			"SortFunc": {
				after(rows, func(r []row) { sorting.SortFunc(r, byDue) }),
				after(rows, func(r []row) { slices.SortFunc(r, byDue) }),
			},
			"SortStableFunc": {
				after(rows, func(r []row) { sorting.SortStableFunc(r, byDue) }),
				after(rows, func(r []row) { slices.SortStableFunc(r, byDue) }),
			},
			"Keys":       {sorting.Keys(byCode), slices.Sorted(maps.Keys(byCode))},
			"Sorted":     {sorting.Sorted(dues), slices.Sorted(slices.Values(dues))},
			"SortedFunc": {sorting.SortedFunc(rows, byDue), slices.SortedStableFunc(slices.Values(rows), byDue)},
		} {
			if !reflect.DeepEqual(result[0], result[1]) {
				t.Errorf("%s of %d elements differs from package slices", name, n)
			}
		}

		if !slices.Equal(rows, unsorted) {
			t.Errorf("SortedFunc has changed its list of %d elements", n)
		}
	}
}

func BenchmarkSort(b *testing.B) {
	for _, n := range []int{10, 10_000} {
		rows, codes, dues := rowsOf(n)
		beside(b, "strings", codes, sorting.Sort, slices.Sort)
		beside(b, "numbers", dues, sorting.Sort, slices.Sort)
		beside(b, "rows", rows,
			func(r []row) { sorting.SortFunc(r, byDue) },
			func(r []row) { slices.SortFunc(r, byDue) })
		beside(b, "rows-stable", rows,
			func(r []row) { sorting.SortStableFunc(r, byDue) },
			func(r []row) { slices.SortStableFunc(r, byDue) })
	}
}

// beside measures a sort of this package, and then that of package slices.
func beside[E any](b *testing.B, name string, list []E, ours, theirs func([]E)) {
	work := make([]E, len(list))
	measure := func(of string, sort func([]E)) {
		b.Run(fmt.Sprintf("%s/%d/%s", name, len(list), of), func(b *testing.B) {
			for b.Loop() {
				copy(work, list)
				sort(work)
			}
		})
	}

	measure("sorting", ours)
	measure("slices", theirs)
}
