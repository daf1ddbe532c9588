package reconcile

import (
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/normalize"
)

// One transfer may be reported in several ways: by statements that overlap, by a statement and a feed, or by two
// providers. They share no id. So a transfer is compared with the credits of its days, and each credit stands for at
// most one transfer of a report: two equal payments of one day stay two.

// Transfer is a notice with the bank's own number of the transaction, which may be "".
type Transfer struct {
	Notice
	Reference string
}

// ViaStatement is the [Credit.Via] of what the desk has uploaded.
const ViaStatement = "statement"

// viaGateway is the [Credit.Via] of what a [Bank] has reported.
const viaGateway = "gateway"

// postingDays is by how many days the date of a booking may differ from that of the transfer.
const postingDays = 3

// holidayDays takes its place where number and text are the same: at Tết a bank posts up to eight days later.
const holidayDays = 10

// DayOnly tells whether the notice has a day, but no time of day.
func (n Notice) DayOnly() bool { return n.day().Time().UnixMilli() == n.At }

func (n Notice) day() directory.Date { return directory.DateOf(time.UnixMilli(n.At)) }

// sighting is a transfer as one way has reported it, made fit for comparing.
type sighting struct {
	Notice
	via, reference, text, codes string
	midnight                    int64 // that begins its day, Unix milliseconds
}

func sight(t Transfer, via string, codes []string) sighting {
	squeeze := func(s string) string { return strings.Join(normalize.Words(s), "") }
	t.Source = strings.TrimLeft(t.Source, "0") // spreadsheets drop these zeros
	return sighting{
		Notice: t.Notice, via: via, reference: strings.TrimLeft(squeeze(t.Reference), "0"), text: squeeze(t.Text),
		codes: strings.Join(codes, " "), midnight: t.day().Time().UnixMilli(),
	}
}

// likeness is 0 for two transfers that differ. Else it grows with how much speaks for their being one.
func likeness(a, b sighting) int {
	apart := (time.Duration(a.midnight-b.midnight) * time.Millisecond).Abs()
	otherAccount := a.Source != b.Source && a.Source != "" && b.Source != ""
	days := time.Duration(postingDays)
	if a.reference != "" && a.reference == b.reference && a.text == b.text {
		days = holidayDays
	}
	if a.Amount != b.Amount || otherAccount || apart > days*24*time.Hour {
		return 0
	}
	sameDay, sameText, oneWay := apart == 0, a.text == b.text, a.via == b.via
	numbered := a.reference != "" && b.reference != ""
	timesDiffer := a.At != a.midnight && b.At != b.midnight && a.At/60_000 != b.At/60_000
	switch {
	case numbered && a.reference == b.reference && sameText && sameDay:
		return 4
	case numbered && a.reference == b.reference && (sameText || sameDay || !oneWay):
		return 3
	case !sameDay || oneWay && (numbered || timesDiffer):
		return 0
	case sameText:
		return 2
	case !oneWay && a.codes != "" && a.codes == b.codes: // each way adds its own words
		return 1
	}
	return 0
}

// pair returns for each new transfer the index of the known one that it repeats, or -1. The surest pairs come first.
func pair(fresh, known []sighting) []int {
	type class struct {
		amount uint64
		key    string
	}
	keys := func(s sighting) []class {
		all := []class{{s.Amount, "r" + s.reference}, {s.Amount, "c" + s.codes}}
		all = slices.DeleteFunc(all, func(c class) bool { return len(c.key) == 1 })
		return append(all, class{s.Amount, "t" + string(s.day()) + s.text})
	}
	classes := map[class][]int{}
	for j, k := range known {
		for _, c := range keys(k) {
			classes[c] = append(classes[c], j)
		}
	}
	out, taken := slices.Repeat([]int{-1}, len(fresh)), make([]bool, len(known))
	for least := 4; least > 0; least-- {
		for i, f := range fresh {
			for _, c := range keys(f) {
				for _, j := range classes[c] {
					if out[i] < 0 && !taken[j] && likeness(f, known[j]) >= least {
						out[i], taken[j] = j, true
					}
				}
			}
		}
	}
	return out
}
