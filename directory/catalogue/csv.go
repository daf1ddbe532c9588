package catalogue

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"io"

	"motcua/directory/input"
	"motcua/directory/lazy"
)

// NewCSV reads CSV as spreadsheets write it: with the separator of the country, and with
// the line ends of any machine.
func NewCSV(b []byte) *csv.Reader {
	text, comma := PlainCSV(b)
	return CSVReader(bytes.NewReader(text), comma)
}

// PlainCSV is the first half of [NewCSV]: the text in UTF-8 with line feeds, and its separator.
func PlainCSV(b []byte) (text []byte, comma rune) {
	text = lineEnds(input.Decode(b))
	return text, separator(text)
}

// CSVReader is the second half of [NewCSV].
func CSVReader(text io.Reader, comma rune) *csv.Reader {
	r := csv.NewReader(text)
	r.Comma, r.FieldsPerRecord, r.LazyQuotes = comma, -1, true
	return r
}

// separator finds what divides the cells: the sign that gives most headings in one of the first rows, else the one
// that most of them have. A title may stand above the headings.
func separator(b []byte) rune {
	rows := bytes.SplitN(b[:min(len(b), 64<<10)], []byte("\n"), maxHeading+1)
	rows = rows[:min(len(rows), maxHeading)]
	best, most := frequent(bytes.Join(rows, []byte("\n"))), 1
	for _, c := range separators {
		for _, line := range rows {
			var cells []string
			for cell := range bytes.SplitSeq(line, []byte(string(c))) {
				cells = append(cells, string(bytes.Trim(cell, "\" \r")))
			}
			for _, s := range sheets {
				found := tablesOf(s.Kind, Sheet{Rows: [][]string{cells}}, nil)
				if len(found) > 0 && len(found[0].at) > most {
					best, most = c, len(found[0].at)
				}
			}
		}
	}
	return best
}

const separators = ",;\t"

// inQuotes matches a cell in quotation marks, in which any sign is text.
var inQuotes = lazy.Regexp(`"[^"]*("|$)`)

// frequent is the separator that most rows have. Among equals it is the one that the first of them has most often.
func frequent(text []byte) rune {
	rows := bytes.Split(inQuotes().ReplaceAll(text, nil), []byte("\n"))
	best, most, first := ',', 0, 0
	for _, c := range separators {
		having, times := 0, 0
		for _, line := range rows {
			if n := bytes.Count(line, []byte(string(c))); n > 0 {
				having, times = having+1, cmp.Or(times, n)
			}
		}
		if having > most || having == most && times > first {
			best, most, first = c, having, times
		}
	}
	return best
}

// lineEnds makes line feeds of the carriage returns that end rows on an old Mac, and in CSV of Excel there. One within
// quotes stays, for it is in a cell, and so does one before a line feed.
func lineEnds(b []byte) []byte {
	quoted, changed := false, false
	for i, c := range b {
		switch {
		case c == '"':
			quoted = !quoted
		case c == '\r' && !quoted && (i+1 == len(b) || b[i+1] != '\n'):
			if !changed {
				b, changed = bytes.Clone(b), true
			}
			b[i] = '\n'
		}
	}
	return b
}
