package numbering

import (
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// What one series can give.
const (
	leastInDoubt   = 20              // at once
	leastAfterLoss = 200             // more, because the lost work may have skipped numbers itself
	busyPace       = time.Minute / 2 // for a number, from Monday to Saturday between these hours
	opens, closes  = 7, 17
	quietPace      = 20 * time.Minute
)

// widestAgain is the most that each further loss adds to a gap. Without a bound, a few losses of a whole year would
// take a series past [MaxNumber].
const widestAgain = 10_000

// Gap is how many numbers any series of a year skips, if nobody can say what it gave between two times. Losses is 0
// for a mere [store.Doubt], and otherwise that of [ledger.GapsAfterLoss].
func Gap(year int, since, until time.Time, losses uint32) uint32 {
	numbers := float64(leastInDoubt)
	if losses > 0 {
		numbers = leastAfterLoss
	}

	for at := withinYear(year, since); at.Before(until); {
		pace := quietPace
		if at.Weekday() != time.Sunday && opens <= at.Hour() && at.Hour() < closes {
			pace = busyPace
		}

		next := at.Truncate(time.Hour).Add(time.Hour)
		numbers += float64(min(next.Sub(at), until.Sub(at))) / float64(pace)
		at = next
	}

	once := uint32(numbers)
	return once + (max(losses, 1)-1)*min(once, widestAgain)
}

// withinYear moves a time that lies before a year to its beginning.
func withinYear(year int, at time.Time) time.Time {
	if at = at.In(directory.Zone); at.Year() >= year {
		return at
	}
	return time.Date(year, time.January, 1, 0, 0, 0, 0, directory.Zone)
}

// GapAfterLoss is the [Gap] of a series that was last written before a loss. Times are Unix milliseconds.
func GapAfterLoss(t *store.Tx, year int, written, loss int64) (uint32, error) {
	since := withinYear(year, time.UnixMilli(written))
	losses, err := ledger.GapsAfterLoss(t, since.UnixMilli())
	return Gap(year, since, time.UnixMilli(loss), losses), err
}
