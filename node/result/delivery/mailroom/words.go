package mailroom

import (
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// No real file of a carrier has been read. The headings and states are the words of the carriers' public tracking
// pages, and of public programs that read Vietnam Post's reports. Any other is asked about.

// column is what a column of a carrier's file holds. The values are stored as the answers about headings.
type column string

const (
	codeColumn   column = "dossier_code"
	numberColumn column = "tracking_number"
	stateColumn  column = "postal_state"
	dayColumn    column = "date"

	// A report may have the first attempt beside the last one.
	firstState column = "first_state"
	firstDay   column = "first_date"
	lastState  column = "last_state"
	lastDay    column = "last_date"

	unneeded column = "unneeded" // known, so nobody is asked about it
)

var headings = map[column][]string{
	codeColumn: {"ma ho so", "so ho so", "ma so ho so", "ma don hang", "so hieu cua kh", "dossier code", "dossier"},
	numberColumn: {
		"so hieu buu gui", "so hieu bg", "ma buu gui", "ma bg", "so hieu", "ma van don", "so van don", "ma vach",
		"tracking number",
	},
	stateColumn: {"trang thai", "tinh trang", "trang thai phat", "ket qua phat", "ket qua", "status", "state"},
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
		`ngay (chap nhan|gui|lss))\b`)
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
		"chua phat duoc", "in transit",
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
