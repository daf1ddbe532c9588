package wordimport

import (
	"bytes"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/filetype"
	"motcua/node/document/docx"
	"motcua/node/dossier/form"
)

// The bounds of a file. A page has some 3 KB of text.
const (
	maxFileText   = 300 << 10
	maxLineText   = 16 << 10
	maxBodyBlanks = 1200
	maxBlanks     = 4000
	maxLines      = 10_000
)

// paper is a document as lines.
type paper struct {
	purpose       Purpose
	title, source string
	lines         []*line
	notes         map[string]string  // by mark
	tables        int                // read so far
	floats        []floatingBox      // that wait for their line
	loose         map[docx.Spot]bool // the drawn boxes that may be printed beside other words
}

// Read makes the draft of the first form in a file.
// Its errors are a [docx.Fault], [ErrOldWord], [ErrNoBlanks] and [ErrTooMany].
func Read(file []byte, purpose Purpose) (Draft, error) {
	if filetype.IsOldOffice(file) || bytes.HasPrefix(file, []byte(`{\rtf`)) {
		return Draft{}, ErrOldWord
	}
	f, err := docx.Open(file)
	if err != nil {
		return Draft{}, err
	}
	blocks, err := f.Outline()
	if err != nil {
		return Draft{}, err
	}
	p, err := readPaper(blocks, purpose)
	if err != nil {
		return Draft{}, err
	}
	d := Draft{File: digest.Of(file), Title: p.title, Source: p.source, Questions: p.questions()}
	switch {
	case len(d.Questions) == 0:
		return Draft{}, ErrNoBlanks
	case len(d.asked()) > form.MaxInAll:
		return Draft{}, ErrTooMany
	}
	return d, nil
}

func readPaper(blocks []docx.Block, purpose Purpose) (*paper, error) {
	if size, lines := textSize(blocks); size > maxFileText || lines > maxLines {
		return nil, docx.ErrTooLarge
	}
	p := &paper{purpose: purpose, notes: map[string]string{}, loose: map[docx.Spot]bool{}}
	blanks, labelled := 0, false
	for _, l := range p.flatten(blocks) {
		if rule().MatchString(l.text) && (!labelled || l.centred) {
			continue
		}
		if len(l.text) > maxLineText {
			return nil, docx.ErrTooLarge
		}
		labelled = endsInColon(l.text) || strings.HasSuffix(l.text, "__")
		l.takeNumber()
		l.findBlanks(purpose)
		blanks += len(l.blanks)
		if blanks > maxBlanks {
			return nil, ErrTooMany
		}
		p.lines = append(p.lines, l)
	}
	p.markZones()
	p.readNotes()
	p.findOpenEnds()
	asked := 0
	for _, l := range p.lines {
		if l.zone == "" {
			asked += len(l.blanks) + len(l.columns)
		}
	}
	if asked > maxBodyBlanks {
		return nil, ErrTooMany
	}
	return p, nil
}

// textSize counts the bytes and the lines of a document's text.
func textSize(blocks []docx.Block) (size, lines int) {
	for _, b := range blocks {
		if b.Paragraph != nil {
			size += len(b.Paragraph.Text)
			lines += 1 + strings.Count(b.Paragraph.Text, "\n")
		}
		for _, c := range slices.Concat(b.Rows...) {
			cellSize, cellLines := textSize(c.Blocks)
			size += cellSize
			lines += cellLines
		}
	}
	return size, lines
}
