package docx

import (
	"cmp"

	"motcua/node/document/layout"
)

// members reads the shapes of a group in DrawingML, as figures that float in one of the group's size.
func (r *reader) members(frame, group *element, width, height float64) []layout.Part {
	pair := func(e *element, x, y string) (float64, float64) {
		return points(attr(e, x), emu), points(attr(e, y), emu)
	}
	space := child(group, "grpSpPr", "xfrm")
	left, top := pair(child(space, "chOff"), "x", "y")
	across, down := pair(child(space, "chExt"), "cx", "cy")
	across, down = width/max(across, emu), height/max(down, emu)
	var holder layout.Paragraph
	for _, e := range group.ChildElements() {
		if e.Tag == "graphicFrame" || e.Tag == "contentPart" {
			r.fail(ErrPicture)
		}
		if e.Tag != "wsp" && e.Tag != "pic" && !isGroup(e) {
			continue
		}
		place := cmp.Or(child(e, "spPr", "xfrm"), child(e, "grpSpPr", "xfrm"))
		x, y := pair(child(place, "off"), "x", "y")
		w, h := pair(child(place, "ext"), "cx", "cy")
		s := framedShape(frame, e, min(w*across, width), min(h*down, height))
		s.inline, s.Wrap = false, layout.WrapNone
		s.X = layout.Position{Offset: max(0, min((x-left)*across, width))}
		s.Y = layout.Position{Offset: max(0, min((y-top)*down, height))}
		r.addShape(&holder, s, e, layout.Look{})
	}
	if holder.Floats == nil {
		r.fail(ErrPicture)
	}
	return []layout.Part{{Paragraph: holder}}
}

func isGroup(e *element) bool { return e != nil && (e.Tag == "wgp" || e.Tag == "grpSp") }
