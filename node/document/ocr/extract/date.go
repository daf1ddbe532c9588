package extract

import (
	"strings"
	"time"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

var (
	// These match the text of normalize.Line.
	placeAndDay = lazy.Regexp(`^(?:[^:()]{2,40}[,.] ?|(?:[a-z]+ ){2,3})?ngay.{0,9}th.ng.{0,9}nam.{0,10}$`)
	dayInWords  = lazy.Regexp(`n..y(.{0,9}?)th.ng(.{0,9}?)n..?m[ .]*((?:19|20)\d\d)[ .,]*$`)
	dayInDigits = lazy.Regexp(`(?:^|[ :])(\d\d?) ?/ ?(\d\d?) ?/ ?((?:19|20)\d\d)[ .,]*$`)
	dayLabel    = lazy.Regexp(`^(?:ngay cap|ngay,? thang,? nam (?:cap|dang ky)|ngay dang ky|dang ky lan dau)`)
)

// dateSpot finds the day of issue: "Nha Trang, ngày … tháng … năm …" by itself on the right, or else a labelled day.
// It takes the first such place also if that cannot be read, for a later one holds another day.
func (s sheet) dateSpot() []spot {
	var labelled []spot
	for i, l := range s.lines[s.head.motto+1:] {
		if s.head.column > 0 && i < 6 {
			l = s.rightOfNumber(l)
		}
		for _, l := range l.phrases(4) {
			text := normalize.Line(trimSpecks(l).text())
			v := []spot{{Field: Date, Box: l.box(), words: l, parse: parseDate}}
			if placeAndDay().MatchString(text) && l.box().Left > s.text.Left+s.text.Width()/4 && !dayLabel().MatchString(text) {
				return v
			}
			if labelled == nil && dayLabel().MatchString(text) {
				labelled = v
			}
		}
	}
	return labelled
}

// rightOfNumber drops the left column of a line. A date that is longer than the motto reaches into that column.
func (s sheet) rightOfNumber(l line) line {
	start := len(s.head.leftOf(l))
	for start > 0 && start < len(l) && l[start].Box.Left-l[start-1].Box.Right < l.size() && isWord(l[start-1].Text) {
		start--
	}
	return l[start:]
}

// trimSpecks drops what is no word from both ends.
func trimSpecks(l line) line {
	for len(l) > 0 && !isWritten(l[0]) {
		l = l[1:]
	}
	for len(l) > 0 && !isWritten(l[len(l)-1]) {
		l = l[:len(l)-1]
	}
	return l
}

func parseDate(l line) []part {
	l = trimSpecks(l)
	text := normalize.Line(l.text())
	m := dayInWords().FindStringSubmatch(text)
	if m == nil {
		m = dayInDigits().FindStringSubmatch(text)
	}
	if m == nil {
		return nil
	}
	month := twoDigits(l, m[2], "12")
	if month.text != "" {
		month.text += "-"
	}
	return []part{{text: m[3] + "-", confidence: confidenceOf(l, m[3])}, month, twoDigits(l, m[1], "31")}
}

// twoDigits reads a day or a month. An italic 1 is often read as a stroke, or as a 7 where no 7 can stand.
func twoDigits(l line, read, most string) part {
	read = strings.Trim(read, " .,_")
	alike := strings.NewReplacer("i", "1", "l", "1", "/", "1", "¡", "1", "j", "1", "]", "1", "o", "0", "ø", "0")
	digits := alike.Replace(read)
	if !isDigits(digits) {
		return part{}
	}
	if len(digits) == 1 {
		digits = "0" + digits
	}
	if digits[0] == '7' {
		digits = "1" + digits[1:]
	}
	if digits > most && digits[1] == '7' {
		digits = digits[:1] + "1" + digits[2:]
	}
	return part{digits, confidenceOf(l, read), len(digits) > 2 || digits > most}
}

func isDay(value string) bool {
	_, err := time.Parse(time.DateOnly, value)
	return err == nil
}
