package spreadsheet

import (
	"bytes"
	"io"

	"motcua/directory/catalogue"
)

// nearColumns are those in which a row keeps the empty cells at its end: they may be columns without a heading.
const nearColumns = 64

func readCSV(b []byte, t *tally) ([]catalogue.Sheet, error) {
	text, comma := catalogue.PlainCSV(b)
	in := newPieces(bytes.NewReader(text))
	r, g := catalogue.CSVReader(in, comma), newGrid("", t)
	r.ReuseRecord = true
	for row := 0; ; row++ {
		in.next()
		cells, err := r.Read()
		if err == io.EOF {
			return []catalogue.Sheet{g.Sheet}, nil
		}
		if err != nil {
			return nil, err
		}
		line, _ := r.FieldPos(0)
		row = max(row, line-1) // blank lines count, so that rows are where the editor sees them
		if err := g.putRow(row, cells); err != nil {
			return nil, err
		}
	}
}

func (g *grid) putRow(row int, cells []string) error {
	for j, cell := range cells {
		if err := g.put(catalogue.Cell{Row: row, Column: j}, cell); err != nil {
			return err
		}
	}
	if row >= len(g.Rows) {
		return nil
	}
	return g.widen(row, min(len(cells), nearColumns))
}
