package docx

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"motcua/node/base/sorting"
	"motcua/node/document/layout"
)

// properties are the places where a property may be said. The first that says it holds.
type properties []*element

// get is the value of an attribute of a property, under any of its names.
func (ps properties) get(name string, attrs ...string) string {
	for _, p := range ps {
		for _, a := range attrs {
			if v := attr(child(p, name), a); v != "" {
				return v
			}
		}
	}
	return ""
}

// on tells whether a switch is set, or a border drawn.
func (ps properties) on(name string) bool {
	for _, p := range ps {
		if e := child(p, name); e != nil {
			return !slices.Contains([]string{"0", "false", "off", "none", "nil"}, attr(e, "val"))
		}
	}
	return false
}

// in are the properties inside one property.
func (ps properties) in(name string) (out properties) {
	for _, p := range ps {
		if e := child(p, name); e != nil {
			out = append(out, e)
		}
	}
	return out
}

func (ps properties) length(name string, attrs ...string) float64 {
	return points(ps.get(name, attrs...), twip)
}

// Units, in points.
const (
	twip = 1.0 / 20
	emu  = 1.0 / 12700
)

var units = map[string]float64{"pt": 1, "in": 72, "cm": 72 / 2.54, "mm": 72 / 25.4, "pc": 12, "pi": 12}

// points reads a length in a unit, unless it names its own. What is none is 0.
func points(s string, unit float64) float64 {
	if own, ok := units[s[max(len(s)-2, 0):]]; ok {
		s, unit = s[:len(s)-2], own
	}
	v, err := strconv.ParseFloat(s, 64)
	if err != nil || math.IsNaN(v) {
		return 0
	}
	return max(-2000, min(v*unit, 2000))
}

func number(s string) int {
	n, _ := strconv.Atoi(s)
	return max(0, min(n, 3999))
}

// style is a style and those that it is based on.
func (r *reader) style(id string) (out properties) {
	for s := r.styles[id]; s != nil && len(out) < 12; s = r.styles[attr(child(s, "basedOn"), "val")] {
		out = append(out, s)
	}
	return out
}

func byAttr(all []*element, name string) map[string]*element {
	out := map[string]*element{}
	for _, e := range all {
		out[attr(e, name)] = e
	}
	delete(out, "")
	return out
}

func lookOf(ps properties) layout.Look {
	l := layout.Look{
		Size: max(1, min(cmp.Or(points(ps.get("sz", "val"), 0.5), 10), 96)),
		Bold: ps.on("b"), Italic: ps.on("i"), Underline: ps.on("u"), Strike: ps.on("strike") || ps.on("dstrike"),
	}
	switch ps.get("vertAlign", "val") {
	case "superscript":
		l.Size, l.Raise = l.Size*0.65, l.Size*0.33
	case "subscript":
		l.Size, l.Raise = l.Size*0.65, l.Size*-0.1
	}
	l.Pitch = max(ps.length("spacing", "val"), -l.Size/6)
	return l
}

var aligns = map[string]layout.Align{"center": layout.Centre, "right": layout.Right, "end": layout.Right}

func paragraphOf(ps properties) layout.Paragraph {
	p := layout.Paragraph{
		Align: aligns[ps.get("jc", "val")], Justify: ps.get("jc", "val") == "both", NewPage: ps.on("pageBreakBefore"),
		Left: ps.length("ind", "left", "start"), Right: ps.length("ind", "right", "end"),
		Before: max(0, ps.length("spacing", "before")), After: max(0, ps.length("spacing", "after")),
		Leading: ps.length("spacing", "line"), Tabs: tabsOf(ps), KeepNext: ps.on("keepNext"),
	}
	for _, indent := range slices.Backward(ps.in("ind")) {
		if v := attr(indent, "hanging"); v != "" {
			p.First = -points(v, twip)
		} else if v := attr(indent, "firstLine"); v != "" {
			p.First = points(v, twip)
		}
	}
	if cmp.Or(ps.get("spacing", "lineRule"), "auto") == "auto" {
		p.Spacing, p.Leading = p.Leading/12, 0
	}
	p.RuleAbove, p.RuleBelow = ps.in("pBdr").on("top"), ps.in("pBdr").on("bottom")
	return p
}

// spaceByItself applies the automatic spacing that text from the web has. There is none at the edges of a cell.
func spaceByItself(p *layout.Paragraph, e *element, ps properties) {
	beside := func(other *element) float64 {
		if other == nil || other.Tag == "tcPr" {
			return 0
		}
		return 14
	}
	if isTrue(ps.get("spacing", "beforeAutospacing")) {
		p.Before = beside(e.PrevSibling())
	}
	if isTrue(ps.get("spacing", "afterAutospacing")) {
		p.After = beside(e.NextSibling())
	}
}

func tabsOf(ps properties) (out []layout.Tab) {
	seen := map[float64]bool{}
	for _, tabs := range ps.in("tabs") {
		for _, t := range children(tabs, "tab") {
			at, kind := points(attr(t, "pos"), twip), attr(t, "val")
			if !seen[at] && kind != "clear" && len(out) < 64 {
				dots := cmp.Or(attr(t, "leader"), "none") != "none"
				out = append(out, layout.Tab{At: at, Align: aligns[kind], Dots: dots})
			}
			seen[at] = true
		}
	}
	sorting.SortFunc(out, func(a, b layout.Tab) int { return cmp.Compare(a.At, b.At) })
	return out
}
