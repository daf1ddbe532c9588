package catalogue

import (
	"bytes"
	"encoding/csv"
)

// NewCSV reads CSV as spreadsheets write it: with a byte-order mark, in one of their encodings, with the separator of
// the country, and with the line ends of any machine.
func NewCSV(b []byte) *csv.Reader {
	b = lineEnds(bytes.TrimPrefix(inUTF8(b), []byte("\xef\xbb\xbf")))
	r := csv.NewReader(bytes.NewReader(b))
	r.Comma = separator(b)
	r.FieldsPerRecord, r.LazyQuotes = -1, true
	return r
}

// separator finds what divides the cells: the sign that gives most headings in one of the first rows, else the most
// frequent one of the first row.
func separator(b []byte) rune {
	best, most := ',', 1
	first, _, _ := bytes.Cut(b, []byte("\n"))
	for _, c := range []rune{';', '\t'} {
		if bytes.Count(first, []byte(string(c))) > bytes.Count(first, []byte(string(best))) {
			best = c
		}
	}
	for _, c := range []rune{',', ';', '\t'} {
		rest := b[:min(len(b), 64<<10)]
		for range maxHeading {
			line, after, more := bytes.Cut(rest, []byte("\n"))
			var cells []string
			for _, cell := range bytes.Split(line, []byte(string(c))) {
				cells = append(cells, string(bytes.Trim(cell, "\" \r")))
			}
			for _, s := range sheets {
				if n := known(s.Kind, cells); n > most {
					best, most = c, n
				}
			}
			if rest = after; !more {
				break
			}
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
