package docx

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"motcua/node/document/layout"
)

// Word writes a figure in DrawingML, in the older VML, or in both.

// maxFigures bounds the figures of a document.
const maxFigures = 500

// shape is what both notations say of a figure.
type shape struct {
	layout.Figure
	inline, hidden bool
	line           bool
	unsupported    bool
	picture        pictureUse
	frame, group   *element // of a group of shapes
}

// figure adds a picture, text box or line to its paragraph.
func (r *reader) figure(p *layout.Paragraph, e *element, look layout.Look) {
	e = cmp.Or(child(e, "Choice", "drawing"), child(e, "Fallback", "pict"), e)
	s := shape{unsupported: true}
	if frame := cmp.Or(child(e, "inline"), child(e, "anchor")); frame != nil {
		s = drawingShape(frame)
	} else if all := slices.DeleteFunc(e.ChildElements(), isDefinition); len(all) == 1 {
		s = vmlShape(all[0])
	}
	r.addShape(p, s, e, look)
}

// addShape reads the picture, text or members of a shape, which e holds.
func (r *reader) addShape(p *layout.Paragraph, s shape, e *element, look layout.Look) {
	if r.figures++; r.figures > maxFigures {
		r.fail(ErrTooLarge)
		return
	}
	if s.hidden {
		return
	}
	if s.unsupported || s.Width < 0 || s.Height < 0 || s.line && !s.straighten() {
		r.fail(ErrPicture)
		return
	}
	if s.picture.wanted && r.err == nil {
		s.Picture, r.err = r.pictures.read(r.links[s.picture.id], s.picture, s.Width, s.Height)
	}
	if s.group != nil {
		s.Parts = r.members(s.frame, s.group, s.Width, s.Height)
	} else if box := first(e, "txbxContent"); box != nil {
		s.Parts = r.parts(box, nil, s.Width-2*s.Inset[0])
	}
	switch {
	case s.inline && s.line && s.Width == 0: // a horizontal rule as wide as the text
		p.RuleBelow = true
	case s.inline:
		p.Spans = append(p.Spans, layout.Span{Figure: &s.Figure, Look: look})
	default:
		p.Floats = append(p.Floats, s.Figure)
	}
}

func isDefinition(e *element) bool { return e.Tag == "shapetype" || e.Tag == "OLEObject" }

// straighten makes a line that was drawn by hand level or upright. It fails for a diagonal.
func (s *shape) straighten() bool {
	const slant = 4 // points
	switch {
	case s.Height < slant:
		s.Height = 0
	case s.Width < slant:
		s.Width = 0
	default:
		return false
	}
	return true
}

var (
	origins = map[string]layout.Origin{
		"": layout.FromParagraph, "text": layout.FromParagraph, "column": layout.FromParagraph,
		"paragraph": layout.FromParagraph, "line": layout.FromParagraph, "margin": layout.FromMargins,
		"page": layout.FromPage, "leftMargin": layout.FromPage, "topMargin": layout.FromPage,
	}
	figureAligns = map[string]layout.Align{
		"center": layout.Centre, "right": layout.Right, "bottom": layout.Right, "outside": layout.Right,
	}
	wraps = map[string]layout.Wrap{
		"square": layout.WrapBeside, "tight": layout.WrapBeside, "through": layout.WrapBeside,
		"topandbottom": layout.WrapBelow,
	}
)

func (s *shape) position(from, align string, offset float64) layout.Position {
	origin, known := origins[from]
	s.unsupported = s.unsupported || !known && !s.inline
	return layout.Position{From: origin, Align: figureAligns[align], Offset: offset}
}

// turn notes a rotation in degrees. Only a line looks the same upside down.
func (s *shape) turn(degrees float64) {
	whole := 360.0
	if s.line {
		whole = 180
	}
	s.unsupported = s.unsupported || math.Abs(math.Remainder(degrees, whole)) > 2
}

// drawingShape reads the frame of a figure in DrawingML.
func drawingShape(frame *element) shape {
	data, size := child(frame, "graphic", "graphicData"), child(frame, "extent")
	e := cmp.Or(child(data, "pic"), child(data, "wsp"), child(data, "wgp"))
	return framedShape(frame, e, points(attr(size, "cx"), emu), points(attr(size, "cy"), emu))
}

// boxOutlines are the shapes that are drawn as a rectangle.
var boxOutlines = []string{"rect", "roundRect", "flowChartProcess", "flowChartAlternateProcess"}

// framedShape reads a shape, picture or group of some size.
func framedShape(frame, e *element, width, height float64) (s shape) {
	form, body := cmp.Or(child(e, "spPr"), child(e, "grpSpPr")), child(e, "bodyPr")
	s.inline, s.hidden = frame.Tag == "inline", isTrue(attr(child(frame, "docPr"), "hidden"))
	s.Width, s.Height = width, height
	outline := attr(child(form, "prstGeom"), "prst")
	s.line = outline == "line" || outline == "straightConnector1" || s.Height < 3
	s.unsupported = e == nil || cmp.Or(attr(body, "vert"), "horz") != "horz" || child(e, "linkedTxbx") != nil ||
		e.Tag == "wsp" && !s.line && !slices.Contains(boxOutlines, outline)
	s.turn(points(attr(child(form, "xfrm"), "rot"), 1.0/60_000))
	position := func(e *element) layout.Position {
		offset := points(textOf(child(e, "posOffset")), emu)
		return s.position(attr(e, "relativeFrom"), textOf(child(e, "align")), offset)
	}
	s.X, s.Y = position(first(frame, "positionH")), position(first(frame, "positionV"))
	for _, c := range frame.ChildElements() {
		s.Wrap = max(s.Wrap, wraps[strings.ToLower(strings.TrimPrefix(c.Tag, "wrap"))])
	}
	if isGroup(e) {
		s.frame, s.group, s.line = frame, e, false
		return s
	}
	s.Inset[0] = points(cmp.Or(attr(body, "lIns"), "7.2pt"), emu)
	s.Inset[1] = points(cmp.Or(attr(body, "tIns"), "3.6pt"), emu)
	s.Middle, s.Framed = attr(body, "anchor") == "ctr", s.line || stroked(e)
	if fill := cmp.Or(child(e, "blipFill"), child(form, "blipFill")); fill != nil {
		blip := child(fill, "blip")
		s.picture = pictureUse{wanted: true, id: attr(blip, "embed")}
		s.picture.pale = share(attr(child(blip, "lum"), "bright"), 1e-5) >= 0.5 ||
			share(cmp.Or(attr(child(blip, "alphaModFix"), "amt"), "100%"), 1e-5) <= 0.5
		for i, side := range []string{"l", "t", "r", "b"} {
			s.picture.crop[i] = share(attr(child(fill, "srcRect"), side), 1e-5)
		}
	}
	return s
}

// stroked tells whether the outline of a shape is seen on white paper.
func stroked(e *element) bool {
	line := child(e, "spPr", "ln")
	if fill := child(line, "solidFill"); fill != nil {
		return !slices.ContainsFunc(fill.ChildElements(), func(c *element) bool { return isWhite(attr(c, "val")) })
	}
	return child(line, "noFill") == nil && number(attr(child(e, "style", "lnRef"), "idx")) > 0
}

func isWhite(colour string) bool {
	name, _, _ := strings.Cut(strings.ToLower(strings.TrimPrefix(colour, "#")), " ")
	return slices.Contains([]string{"white", "ffffff", "fff", "bg1", "window"}, name)
}

func isTrue(s string) bool { return s == "1" || s == "t" || s == "true" }

// share reads a fraction in a unit, in per cent, or in VML's 65536ths.
func share(s string, unit float64) float64 {
	if n, ok := strings.CutSuffix(s, "%"); ok {
		s, unit = n, 0.01
	} else if n, ok := strings.CutSuffix(s, "f"); ok {
		s, unit = n, 1.0/65536
	}
	return max(0, min(points(s, unit), 1))
}

// vmlShape reads a figure in VML.
func vmlShape(e *element) (s shape) {
	const pixel = 0.75 // the unit of a length that names none
	style := map[string]string{}
	for pair := range strings.SplitSeq(attr(e, "style"), ";") {
		name, value, _ := strings.Cut(pair, ":")
		style[strings.TrimSpace(name)] = strings.TrimSpace(value)
	}
	x, y := points(style["margin-left"], pixel), points(style["margin-top"], pixel)
	s.Width, s.Height = points(style["width"], pixel), points(style["height"], pixel)
	if e.Tag == "line" {
		x0, y0, _ := strings.Cut(attr(e, "from"), ",")
		x1, y1, _ := strings.Cut(attr(e, "to"), ",")
		x, y = min(points(x0, pixel), points(x1, pixel)), min(points(y0, pixel), points(y1, pixel))
		s.Width, s.Height = max(points(x0, pixel), points(x1, pixel))-x, max(points(y0, pixel), points(y1, pixel))-y
	}
	box, data := child(e, "textbox"), child(e, "imagedata")
	if s.picture.id = attr(data, "id"); s.picture.id != "" || attr(data, "href") != "" {
		s.picture.wanted, s.picture.pale = true, share(attr(data, "blacklevel"), 1) >= 0.25
		for i, side := range []string{"cropleft", "croptop", "cropright", "cropbottom"} {
			s.picture.crop[i] = share(attr(data, side), 1)
		}
	}
	s.inline, s.hidden = style["position"] != "absolute", style["visibility"] == "hidden"
	s.line = e.Tag == "line" || attr(e, "connectortype") == "straight" ||
		s.Height < 3 && style["height"] != "" && box == nil
	square := e.Tag == "rect" || e.Tag == "roundrect" || e.Tag == "shape" && (box != nil || s.picture.wanted)
	s.unsupported = !s.line && !square || e.Tag == "group" || attr(child(e, "textpath"), "string") != "" ||
		strings.Contains(attr(box, "style"), "vertical")
	s.turn(points(style["rotation"], 1))
	s.X = s.position(style["mso-position-horizontal-relative"], style["mso-position-horizontal"], x)
	s.Y = s.position(style["mso-position-vertical-relative"], style["mso-position-vertical"], y)
	s.Wrap, s.Middle = wraps[strings.ToLower(attr(child(e, "wrap"), "type"))], style["v-text-anchor"] == "middle"
	inset := strings.Split(attr(box, "inset")+",", ",")
	s.Inset = [2]float64{points(cmp.Or(inset[0], "7.2pt"), pixel), points(cmp.Or(inset[1], "3.6pt"), pixel)}
	s.Framed = s.line ||
		!s.picture.wanted && isTrue(cmp.Or(attr(e, "stroked"), "t")) && !isWhite(attr(e, "strokecolor"))
	return s
}
