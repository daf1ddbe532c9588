package certprint

import (
	"errors"
	"fmt"
	"slices"

	"motcua/node/document/layout"
	"motcua/node/result/certification/formula"
)

// Layout is what a formula is printed on. It is stored.
type Layout string

// The layouts.
const (
	LastPage   Layout = "page"   // the person's own A4 sheet; nothing else is printed on it
	Label      Layout = "label"  // of a roll: 100 × 75 mm
	LabelSheet Layout = "labels" // A4 with eight labels of 99.1 × 67.7 mm
	OwnSheet   Layout = "sheet"
)

// Layouts lists the layouts.
func Layouts() []Layout { return []Layout{LastPage, OwnSheet, Label, LabelSheet} }

// Valid tells whether there is such a layout.
func (l Layout) Valid() bool { return slices.Contains(Layouts(), l) }

// Bounds of a print.
const (
	MaxFormulas  = 500
	LabelsOnA4   = 8
	HighestStart = 10 // mm from the top of a last page: printers leave a margin
)

// Item is the formula of one entry.
type Item struct {
	Passages []formula.Passage
	Layout   Layout
	Count    int // how often it is printed
}

// Print is the formulas of a visit.
type Print struct {
	Items []Item
	Slip  formula.Passage
	// Top is where a formula begins on a last page, in mm from its upper edge; 0 puts it at the foot.
	Top int
	// Used is how many labels of the first A4 sheet are gone, less than [LabelsOnA4].
	Used int
}

// ErrTooMany refuses a print of more than [MaxFormulas].
var ErrTooMany = errors.New("print formulas: too many")

// TooLow refuses a [Print.Top] below which a formula has no room. Its value is the greatest that would do.
type TooLow int

func (t TooLow) Error() string { return fmt.Sprintf("print formulas: no room below %d mm", int(t)) }

// Document lays the print out. A formula that does not fit its label or one page gets a sheet of its own. Pages of one
// kind of paper stand together, in the order of [Layouts]. The slip ends the print, on the paper of the last formula;
// a print on last pages alone has none.
func (p Print) Document() (layout.Document, error) {
	total, byLayout := 0, map[Layout][][]layout.Part{}
	for _, item := range p.Items {
		if total += item.Count; total > MaxFormulas {
			return layout.Document{}, ErrTooMany
		}
		arrangement, parts := fitted(item.Layout, item.Passages)
		if lowest := lowestTop(parts); arrangement == LastPage && p.Top > lowest {
			return layout.Document{}, TooLow(lowest)
		}
		byLayout[arrangement] = append(byLayout[arrangement], slices.Repeat([][]layout.Part{parts}, item.Count)...)
	}
	b, last := builder{used: p.Used}, LastPage
	for _, layout := range Layouts() {
		for _, parts := range byLayout[layout] {
			b.add(layout, parts, p.Top)
			last = layout
		}
	}
	if last != LastPage {
		b.addSlip(last, p.Slip)
	}
	return b.document(), nil
}

// The text of a last page and of a sheet.
const (
	textWidth  = a4Short - binding - a4Margin
	pageBottom = 12 * mm
)

// The labels. Text keeps 3 mm from the edge of the smaller one.
const (
	rollWidth, rollHeight   = 100 * mm, 75 * mm
	labelWidth, labelHeight = 93 * mm, 61.5 * mm
	labelLeft, labelTop     = 7.7 * mm, 16.2 * mm // of the text of the first label on A4
	labelAcross, labelDown  = 101.6 * mm, 67.7 * mm
)

// onLabel sets passages in the largest type that fits a label, nil if none does that can be read.
func onLabel(passages ...formula.Passage) []layout.Part {
	for size := 12.0; size >= 8; size -= 0.5 {
		s := style{width: labelWidth, size: size, between: 1, pen: max(15, 3*size-9) * mm, narrow: true}
		if parts := s.set(passages...); layout.Height(labelWidth, parts) <= labelHeight {
			return parts
		}
	}
	return nil
}

// lowestTop is how far down a last page some parts may begin, in whole mm.
func lowestTop(parts []layout.Part) int {
	return int((a4Long - pageBottom - layout.Height(textWidth, parts) - 1) / mm)
}

// fitted sets passages for a layout or, where they do not fit it, for a sheet.
func fitted(l Layout, passages []formula.Passage) (Layout, []layout.Part) {
	if l == Label || l == LabelSheet {
		if parts := onLabel(passages...); parts != nil {
			return l, parts
		}
	}
	if l == LastPage {
		parts := style{width: textWidth, size: 12, between: 1.5, pen: 25 * mm}.set(passages...)
		if lowestTop(parts) >= HighestStart {
			return l, parts
		}
	}
	return OwnSheet, onSheet(passages)
}

// onSheet sets passages below their title. Smaller type is taken where it saves a second page.
func onSheet(passages []formula.Passage) []layout.Part {
	in := func(size float64) []layout.Part {
		s := style{width: textWidth, size: size, between: size - 9, pen: 30 * mm}
		return append([]layout.Part{s.title(passages[len(passages)-1].Title)}, s.set(passages...)...)
	}
	for size := 13.0; size >= 11; size-- {
		if parts := in(size); layout.Height(textWidth, parts) <= a4Long-2*a4Margin {
			return parts
		}
	}
	return in(12)
}

// builder collects the pages of a print.
type builder struct {
	sections []layout.Document
	used     int  // labels of the A4 sheet at hand
	onLabels bool // that sheet has been begun
}

func a4(top, bottom float64, parts []layout.Part) layout.Document {
	return layout.Document{
		Width: a4Short, Height: a4Long, Left: binding, Right: a4Margin, Top: top, Bottom: bottom, Parts: parts,
		FirstNumber: 1,
	}
}

func (b *builder) add(l Layout, parts []layout.Part, top int) {
	switch l {
	case LabelSheet:
		b.addLabel(parts)
	case Label:
		const side, above = (rollWidth - labelWidth) / 2, (rollHeight - labelHeight) / 2
		b.sections = append(b.sections, layout.Document{
			Width: rollWidth, Height: rollHeight, Left: side, Right: side, Top: above, Parts: parts, FirstNumber: 1,
		})
	case LastPage:
		if top == 0 {
			top = lowestTop(parts)
		}
		b.sections = append(b.sections, a4(float64(top)*mm, pageBottom, parts))
	default:
		b.sections = append(b.sections, a4(a4Margin, a4Margin, parts))
	}
}

// addLabel fills the next label of an A4 sheet, row by row.
func (b *builder) addLabel(parts []layout.Part) {
	if b.used == LabelsOnA4 {
		b.used, b.onLabels = 0, false
	}
	if !b.onLabels {
		b.sections, b.onLabels = append(b.sections, a4(a4Margin, a4Margin, make([]layout.Part, 1))), true
	}
	anchor := &b.sections[len(b.sections)-1].Parts[0]
	anchor.Floats = append(anchor.Floats, layout.Figure{
		Width: labelWidth, Height: labelHeight, Parts: parts,
		X: layout.Position{From: layout.FromPage, Offset: labelLeft + float64(b.used%2)*labelAcross},
		Y: layout.Position{From: layout.FromPage, Offset: labelTop + float64(b.used/2)*labelDown},
	})
	b.used++
}

// addSlip puts the slip on a label or, in a frame to be cut out, on a sheet.
func (b *builder) addSlip(l Layout, slip formula.Passage) {
	if parts := onLabel(slip); l != OwnSheet && parts != nil {
		b.add(l, parts, 0)
		return
	}
	const width, inset = 120 * mm, 4 * mm
	parts := style{width: width - 2*inset, size: 12, between: 2, narrow: true}.set(slip)
	frame := layout.Figure{
		Width: width, Height: layout.Height(width-2*inset, parts) + 2*inset, Parts: parts,
		Inset: [2]float64{inset, inset}, Framed: true,
	}
	b.add(OwnSheet, []layout.Part{{Floats: []layout.Figure{frame}}}, 0)
}

// mostSheetPages is more pages than the longest formula takes.
const mostSheetPages = 6

func (b *builder) document() layout.Document {
	if len(b.sections) == 0 {
		return a4(a4Margin, a4Margin, nil)
	}
	out := b.sections[0]
	out.Sections, out.MostPages = b.sections[1:], mostSheetPages*len(b.sections)
	return out
}
