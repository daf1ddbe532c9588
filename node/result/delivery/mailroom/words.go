package mailroom

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// The headings and states are those of a report of Vietnam Post, and of the carriers' public tracking pages. Any other
// is asked about.

// column is what a column of a carrier's file holds. The values are stored as the answers about headings.
type column string

const (
	codeColumn   column = "dossier_code"
	numberColumn column = "tracking_number"
	stateColumn  column = "postal_state"
	dayColumn    column = "date"
	hourColumn   column = "hour" // of dayColumn

	// A report may have the first attempt beside the last one.
	firstState column = "first_state"
	firstDay   column = "first_date"
	lastState  column = "last_state"
	lastDay    column = "last_date"
	// lastScan says "delivered" also of a delivery back to the sender, so lastState goes before it.
	lastScan column = "last_scan"

	unneeded column = "unneeded" // known, so nobody is asked about it
)

var headings = map[column][]string{
	codeColumn: {"ma ho so", "so ho so", "ma so ho so", "ma don hang", "so hieu cua kh", "dossier code", "dossier"},
	numberColumn: {
		"so hieu buu gui", "so hieu bg", "ma buu gui", "ma bg", "so hieu", "ma van don", "so van don", "ma vach",
		"tracking number",
	},
	stateColumn: {"trang thai", "tinh trang", "trang thai phat", "ket qua phat", "ket qua", "status", "state"},
	hourColumn:  {"gio", "gio phat", "time"},
	dayColumn: {
		"ngay", "ngay gio", "thoi gian", "ngay phat", "ngay gio phat", "thoi gian phat", "ngay cap nhat", "date",
	},
}

var (
	firstAttempt = lazy.Regexp(`\b(lan (1|dau)|dau tien)\b`)
	lastAttempt  = lazy.Regexp(`\b((lan )?cuoi( cung)?|hien tai)\b`)
	// attemptFiller are the words beside those that add nothing to a heading.
	attemptFiller   = lazy.Regexp(`^thong tin phat\b|\bngay gio$`)
	unneededHeading = lazy.Regexp(`^((ten )?nguoi (nhan|gui)|dia chi|(so )?dien thoai|vi tri|buu cuc|gio|` +
		`ngay (chap nhan|gui|lss|nhap|chuyen hoan)|so hop dong|(ma|ten) khach hang|khoi luong)\b`)
	// unneededGroup stands above columns about money, or about the attempts on the way back.
	unneededGroup   = lazy.Regexp(`^(cod|psh|phu|hcc|c ppa|phat hoan)\b`)
	lastScanHeading = lazy.Regexp(`^trang thai cuoi( cung)?$`)
)

// columnOf says what a heading means, "" if that is not known.
func columnOf(heading string) column {
	folded := normalize.Fold(heading)
	if c := meaningIn(headings, folded); c != "" {
		return c
	}
	if unneededHeading().MatchString(folded) {
		return unneeded
	}

	if lastScanHeading().MatchString(folded) {
		return lastScan
	}

	marker, columns := firstAttempt(), map[column]column{stateColumn: firstState, dayColumn: firstDay}
	if !marker.MatchString(folded) {
		marker, columns = lastAttempt(), map[column]column{stateColumn: lastState, dayColumn: lastDay}
	}
	if !marker.MatchString(folded) {
		return ""
	}

	bare := marker.ReplaceAllString(attemptFiller().ReplaceAllString(folded, ""), "")
	return columns[meaningIn(headings, strings.Join(strings.Fields(bare), " "))]
}

// columnBelow reads a heading in two rows. The upper one may tell the attempt.
func columnBelow(upper, lower string) column {
	group, c := normalize.Fold(upper), columnOf(lower)
	switch {
	case unneededGroup().MatchString(group):
		return unneeded
	case firstAttempt().MatchString(group):
		return cmp.Or(columnOf(lower+" lan 1"), c)
	case lastAttempt().MatchString(group):
		return cmp.Or(columnOf(lower+" hien tai"), c)
	}
	return cmp.Or(columnOf(upper+" "+lower), c)
}

var states = map[State][]string{
	Delivered: {
		"phat thanh cong", "da phat", "da phat thanh cong", "giao thanh cong", "da giao", "giao hang thanh cong",
		"delivered",
	},
	CameBack: {
		"da phat hoan", "phat hoan thanh cong", "da phat hoan thanh cong", "chuyen hoan thanh cong", "da hoan",
		"returned to sender",
	},
	Returning: {"chuyen hoan", "dang chuyen hoan", "phat hoan khong thanh cong"},
	Lost:      {"that lac", "bi that lac", "buu gui that lac", "mat buu gui", "lost"},
	UnderWay: {
		"da chap nhan", "chap nhan gui", "dang van chuyen", "dang phat", "dang giao", "phat khong thanh cong",
		"chua phat duoc", "chua co tt phat", "da xac nhan den", "da giao cho buu ta", "in transit",
	},
}

// stateOf says what a carrier's words mean, "" if that is not known.
func stateOf(words string) State { return meaningIn(states, normalize.Fold(words)) }

// meaningIn returns the key under which a table has some folded words, "" for none.
func meaningIn[K ~string](table map[K][]string, folded string) K {
	for meaning, all := range table {
		if slices.Contains(all, folded) {
			return meaning
		}
	}
	return ""
}

// Answers are those that a question about a state takes, or about a heading if the column is "".
func Answers(questionColumn string) []string {
	if questionColumn == "" {
		return []string{string(codeColumn), string(numberColumn), string(stateColumn), string(dayColumn)}
	}
	return []string{string(UnderWay), string(Returning), string(Delivered), string(CameBack), string(Lost)}
}
