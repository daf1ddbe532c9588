package sheet

import (
	"archive/zip"
	"bufio"
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"

	"motcua/directory/catalogue"
)

var errRows = fmt.Errorf("more than %d rows; delete the empty ones below the table, or divide the workbook",
	catalogue.MaxRows)

// checkRows refuses a workbook with too many rows before it is read as a whole, which takes a gigabyte for a million
// of them. What is no workbook is left to the reader to name.
func checkRows(b []byte) error {
	z, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return nil
	}
	rows := 0
	for _, f := range z.File {
		if !strings.HasPrefix(f.Name, "xl/worksheets/") || !strings.HasSuffix(f.Name, ".xml") {
			continue
		}
		r, err := f.Open()
		if err != nil {
			continue
		}
		n := countRows(io.LimitReader(r, maxPart), catalogue.MaxRows-rows)
		r.Close()
		if rows += n; rows > catalogue.MaxRows {
			return errRows
		}
	}
	return nil
}

// countRows counts the rows of a sheet, up to one more than most. Programs write <row r="1">, <row> and <x:row …>.
func countRows(r io.Reader, most int) (n int) {
	tags := bufio.NewReaderSize(r, 64<<10)
	for n <= most {
		tag, err := tags.ReadSlice('<')
		if opensRow(tag) {
			n++
		}
		if err != nil && err != bufio.ErrBufferFull {
			break
		}
	}
	return n
}

// opensRow is given what follows a "<".
func opensRow(tag []byte) bool {
	end := slices.IndexFunc(tag, func(c byte) bool { return c <= ' ' || c == '/' || c == '>' })
	return end > 0 && (string(tag[:end]) == "row" || bytes.HasSuffix(tag[:end], []byte(":row")))
}
