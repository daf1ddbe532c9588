// Package parquet writes Apache Parquet files: flat tables with optional columns, plain encoding, Snappy, and one page
// for each column of a row group. The same rows give the same bytes. It reads nothing.
//
// The numbers of fields and enums are those of parquet.thrift.
package parquet

import (
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/klauspost/compress/snappy"

	"motcua/node/integration/dataset"
)

const (
	magic      = "PAR1"
	groupBytes = 8 << 20 // of values, after which a row group ends
)

const (
	typeBoolean, typeInt32, typeInt64, typeBytes int32 = 0, 1, 2, 6 // Type
	asUTF8, asDecimal, asDate, asMillis          int32 = 0, 5, 6, 9 // ConvertedType
	plain, runLength                             int32 = 0, 3       // Encoding
	optional, dataPage, codecSnappy              int32 = 1, 0, 1
)

// Writer writes one file.
type Writer struct {
	out     io.Writer
	written int64
	columns []column
	groups  list
	rows    int64 // in groups
	waiting int   // bytes in columns
}

// column collects the values of a row group.
type column struct {
	dataset.Column
	present bits
	flags   bits // the values of a boolean
	values  []byte
}

type bits struct {
	packed []byte
	count  int
}

func (b *bits) add(set bool) {
	if b.count%8 == 0 {
		b.packed = append(b.packed, 0)
	}
	if set {
		b.packed[b.count/8] |= 1 << (b.count % 8)
	}
	b.count++
}

// NewWriter begins a file of at least one column.
func NewWriter(out io.Writer, columns []dataset.Column) *Writer {
	w := &Writer{out: out}
	for _, c := range columns {
		w.columns = append(w.columns, column{Column: c})
	}
	return w
}

// Write adds rows. After an error the file is of no use.
func (w *Writer) Write(rows []dataset.Row) error {
	for _, r := range rows {
		for i := range w.columns {
			if c := &w.columns[i]; c.add(r.Value(i)) != nil {
				return fmt.Errorf("parquet: a value of %s is no %s", c.Name, c.Type)
			}
			w.waiting += len(r.Value(i))
		}
		if w.waiting >= groupBytes {
			if err := w.endGroup(); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *column) add(text string) error {
	if c.present.add(text != ""); text == "" {
		return nil
	}
	switch c.Type {
	case dataset.Boolean:
		c.flags.add(text == "true")
	case dataset.Date:
		day, err := time.Parse(time.DateOnly, text)
		c.values = binary.LittleEndian.AppendUint32(c.values, uint32(day.Unix()/(24*60*60)))
		return err
	case dataset.Integer, dataset.Decimal, dataset.Time:
		n, err := wholeOf(c.Type, text)
		c.values = binary.LittleEndian.AppendUint64(c.values, uint64(n))
		return err
	default:
		c.values = append(binary.LittleEndian.AppendUint32(c.values, uint32(len(text))), text...)
	}
	return nil
}

// wholeOf counts a time in milliseconds and a decimal in hundredths.
func wholeOf(t dataset.Type, text string) (int64, error) {
	if t == dataset.Time {
		at, err := time.Parse(time.RFC3339, text)
		return at.UnixMilli(), err
	}
	if units, decimals, _ := strings.Cut(text, "."); t == dataset.Decimal && len(decimals) <= 2 {
		text = units + (decimals + "00")[:2]
	}
	return strconv.ParseInt(text, 10, 64)
}

// element is the SchemaElement: 1 type, 3 repetition, 4 name, 6 converted type, 7 scale, 8 precision, 10 logical type.
func (c *column) element() fields {
	e := fields{1: typeInt64, 3: optional, 4: c.Name, 10: nil}
	switch c.Type {
	case dataset.Integer:
	case dataset.Boolean:
		e[1] = typeBoolean
	case dataset.Decimal:
		e[6], e[7], e[8] = asDecimal, int32(2), int32(18)
	case dataset.Date:
		e[1], e[6] = typeInt32, asDate
	case dataset.Time:
		e[6], e[10] = asMillis, fields{8: fields{1: true, 2: fields{1: fields{}}}} // an instant, in milliseconds
	default:
		e[1], e[6] = typeBytes, asUTF8
	}
	return e
}

// page returns the column as a data page, and the size of that without compression.
func (c *column) page() (page []byte, size int64) {
	levels := append(binary.AppendUvarint(nil, uint64(len(c.present.packed))<<1|1), c.present.packed...) // one run
	body := slices.Concat(binary.LittleEndian.AppendUint32(nil, uint32(len(levels))), levels, c.flags.packed, c.values)
	packed := snappy.Encode(nil, body)
	head := appendThrift(nil, fields{ // PageHeader, with its DataPageHeader
		1: dataPage, 2: int32(len(body)), 3: int32(len(packed)),
		5: fields{1: int32(c.present.count), 2: plain, 3: runLength, 4: runLength},
	})
	return append(head, packed...), int64(len(head) + len(body))
}

func (w *Writer) endGroup() error {
	rows, total := int64(w.columns[0].present.count), int64(0)
	if rows == 0 {
		return nil
	}
	var chunks list
	for i, c := range w.columns {
		page, size := c.page()
		if err := w.put(page); err != nil {
			return err
		}
		chunks = append(chunks, fields{2: int64(0), 3: fields{ // ColumnChunk, with its ColumnMetaData
			1: c.element()[1], 2: list{plain, runLength}, 3: list{c.Name}, 4: codecSnappy,
			5: rows, 6: size, 7: int64(len(page)), 9: w.written - int64(len(page)),
		}})
		total, w.columns[i] = total+size, column{Column: c.Column}
	}
	w.groups, w.rows, w.waiting = append(w.groups, fields{1: chunks, 2: total, 3: rows}), w.rows+rows, 0
	return nil
}

func (w *Writer) put(b []byte) error {
	if w.written == 0 {
		b = append([]byte(magic), b...)
	}
	n, err := w.out.Write(b)
	w.written += int64(n)
	return err
}

// Close ends the file. It does not close what it was written to.
func (w *Writer) Close() error {
	if err := w.endGroup(); err != nil {
		return err
	}
	schema := list{fields{4: "schema", 5: int32(len(w.columns))}}
	for _, c := range w.columns {
		schema = append(schema, c.element())
	}
	footer := appendThrift(nil, fields{1: int32(1), 2: schema, 3: w.rows, 4: w.groups, 6: "motcua"}) // FileMetaData
	return w.put(append(binary.LittleEndian.AppendUint32(footer, uint32(len(footer))), magic...))
}
