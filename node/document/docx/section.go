package docx

import (
	"cmp"
	"math"

	"motcua/node/document/layout"
)

// section is a stretch of the body that has one setting of the page.
type section struct {
	setting *element
	content []*element
}

// sections divides the body. The last paragraph of a section holds its setting, and the body holds that of the last.
func (f *File) sections() []section {
	out := []section{{}}
	for _, e := range content(f.body) {
		last := &out[len(out)-1]
		last.content = append(last.content, e)
		if last.setting = child(e, "pPr", "sectPr"); last.setting != nil {
			out = append(out, section{})
		}
	}
	out[len(out)-1].setting = child(f.body, "sectPr")
	return out
}

// sections reads the body with its headers, footers and notes.
func (r *reader) sections(f *File) []layout.Document {
	all := f.sections()
	out := make([]layout.Document, len(all))
	for i, s := range all {
		r.page = pageOf(s.setting)
		width := r.textWidth()
		if len(r.page.Columns) > 0 {
			width = r.page.Columns[0].Width
		}
		out[i] = r.page
		if out[i].Parts = r.blocks(s.content, nil, width); i == len(all)-1 {
			out[i].Parts = append(out[i].Parts, r.citedNotes(width)...)
		}
	}
	r.margins(f, all, out)
	return out
}

func pageOf(section *element) layout.Document {
	s := properties{section}
	margin := func(side string) float64 { return cmp.Or(math.Abs(s.length("pgMar", side)), 57) }
	d := layout.Document{
		Width: max(200, cmp.Or(s.length("pgSz", "w"), 595.3)), Height: max(200, cmp.Or(s.length("pgSz", "h"), 841.9)),
		Left: margin("left"), Right: margin("right"), Top: margin("top"), Bottom: margin("bottom"),
		Header: layout.Margin{Distance: s.length("pgMar", "header")},
		Footer: layout.Margin{Distance: s.length("pgMar", "footer")}, Framed: s.in("pgBorders").on("top"),
		Continues: s.get("type", "val") == "continuous", FirstNumber: number(s.get("pgNumType", "start")),
	}
	d.Columns = columnsOf(child(section, "cols"), d.Width-d.Left-d.Right)
	return d
}

// columnsOf are the columns of a section's text, if it has several.
func columnsOf(e *element, width float64) (out []layout.Strand) {
	const most, narrowest = 12, 20
	n, own, x := min(number(attr(e, "num")), most), children(e, "col"), 0.0
	for i := 0; n > 1 && i < n; i++ {
		space := max(0, points(cmp.Or(attr(e, "space"), "36pt"), twip))
		w := (width - space*float64(n-1)) / float64(n)
		if len(own) == n && !isTrue(attr(e, "equalWidth")) {
			w, space = points(attr(own[i], "w"), twip), max(0, points(attr(own[i], "space"), twip))
		}
		w = max(w, narrowest)
		out, x = append(out, layout.Strand{X: x, Width: w}), x+w+space
	}
	return out
}

// textWidth is the room between the margins of the page.
func (r *reader) textWidth() float64 { return r.page.Width - r.page.Left - r.page.Right }
