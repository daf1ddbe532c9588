package spreadsheet

import (
	"bufio"
	"bytes"
	"io"

	"motcua/directory/catalogue"
)

// The bounds of a workbook that a command reads, in bytes, packed and unpacked.
const (
	MaxPacked   = 64 << 20
	MaxUnpacked = 512 << 20
)

// Budget bounds one file with all its sheets. The work of reading grows only with what is counted here, so the budget
// bounds processor time as well as memory. Empty rows and cells count only where text follows them.
type Budget struct {
	File, Unpacked int // bytes
	Rows           int
	// Cells counts those of merged areas too. A date, and each further line of a text, counts as eight more.
	Cells int
	// Text is in bytes. A text counts in each cell that shows it, though a workbook stores it once.
	Text int
}

// Command is the budget of a file that a command reads, in a process of its own.
func Command() Budget {
	return Budget{File: MaxPacked, Unpacked: MaxUnpacked, Rows: catalogue.MaxRows, Cells: 16_000_000, Text: 256 << 20}
}

// Upload is the budget of a file that a node reads while it serves its office.
func Upload() Budget {
	return Budget{File: 8 << 20, Unpacked: 64 << 20, Rows: 50_000, Cells: 1_000_000, Text: 16 << 20}
}

// Bounds that hold with every budget.
const (
	maxSheets  = 256
	maxColumns = 1024    // that have text
	maxParts   = 10_000  // of the archive
	maxDepth   = 100     // of elements, and of tables in tables
	maxPiece   = 1 << 20 // bytes of one tag, one cell or one line of CSV
	maxStyles  = 1 << 17 // twice what Excel allows
	heavyCell  = 8       // see [Budget.Cells]
)

// tally counts what a file has used of its budget.
type tally struct {
	most, used Budget
	// filled counts the rows that have text. Each becomes a record, which takes far more memory than its cells.
	filled, mostFilled int
}

// newTally gives a small file a smaller budget. A workbook unpacks to about ten times its size, a bomb to a thousand.
func newTally(b Budget, size int) *tally {
	unpacked := 16<<20 + 200*min(size, MaxUnpacked/200)
	b.Unpacked, b.Text, b.Cells = min(b.Unpacked, unpacked), min(b.Text, unpacked), min(b.Cells, 1_000_000+16*size)
	return &tally{most: b, mostFilled: 50_000 + size/8}
}

// spend takes from the budget. Neither number may be over 2³⁰.
func (t *tally) spend(cells, text int) error {
	t.used.Cells += cells
	t.used.Text += text
	switch {
	case t.used.Cells > t.most.Cells:
		return tooManyCells.with(t.most.Cells)
	case t.used.Text > t.most.Text:
		return tooMuchText.with(t.most.Text >> 20)
	}
	return nil
}

// pieces is the input of a parser that holds one piece, a tag or a line, in memory. It fails when a piece is too long.
type pieces struct {
	in   *bufio.Reader
	left int
}

func newPieces(r io.Reader) *pieces { return &pieces{bufio.NewReader(r), maxPiece} }

// next tells that the parser has finished a piece.
func (p *pieces) next() { p.left = maxPiece }

// isPadding tells whether only blanks and NUL bytes are left, and no more than a buffer holds.
func (p *pieces) isPadding() bool {
	rest, err := p.in.Peek(p.in.Size())
	return err == io.EOF && len(bytes.Trim(rest, "\x00 \t\r\n")) == 0
}

func (p *pieces) ReadByte() (byte, error) {
	if p.left--; p.left < 0 {
		return 0, longPiece.with()
	}
	return p.in.ReadByte()
}

func (p *pieces) Read(b []byte) (int, error) {
	if p.left <= 0 {
		return 0, longPiece.with()
	}
	n, err := p.in.Read(b[:min(len(b), p.left)])
	p.left -= n
	return n, err
}
