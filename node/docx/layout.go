package docx

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"

	"motcua/node/printout"
)

// reader goes through a document once. Its first fault stays.
type reader struct {
	styles   map[string]*element
	normal   string     // the style of a paragraph that names none
	defaults properties // as a style has them
	lists    lists
	fields   []bool // Word's own fields that are open: true until their result begins
	newPage  bool   // before the next part
	read     int    // paragraphs
	err      error
}

// maxParagraphs bounds a document that is laid out.
const maxParagraphs = 10_000

func (r *reader) fail(err error) { r.err = cmp.Or(r.err, err) }

// pageNumber is all that a header or footer may say. Pages are numbered in any case.
var pageNumber = regexp.MustCompile(`^(?i:trang|page|of|[\d\s/–|-])*$`)

// Layout reads the document for printing. Its errors are of type [Fault].
func (f *File) Layout() (d printout.Document, err error) {
	if below(f.body, "ins", "del", "moveFrom", "moveTo", "cellIns", "cellDel") != nil {
		return d, ErrChanges
	}
	for _, m := range f.margins {
		if !pageNumber.MatchString(joined(below(m, "t"))) || below(m, "blip", "imagedata", "textpath") != nil {
			return d, ErrNotes
		}
	}
	all, defaults := children(f.styles, "style"), child(f.styles, "docDefaults")
	r := reader{
		styles: byAttr(all, "styleId"), lists: newLists(f.numbering),
		defaults: properties{child(defaults, "pPrDefault"), child(defaults, "rPrDefault")},
	}
	for _, s := range all {
		if is := attr(s, "default"); attr(s, "type") == "paragraph" && (is == "1" || is == "true") {
			r.normal = attr(s, "styleId")
		}
	}
	d = pageOf(child(f.body, "sectPr"))
	for _, section := range below(f.body, "sectPr") {
		if math.Abs(pageOf(section).Width-d.Width) > 30 || number(attr(child(section, "cols"), "num")) > 1 {
			return d, ErrFeature
		}
	}
	if d.Parts = r.parts(f.body, nil, d.Width-d.Left-d.Right); slices.Contains(r.fields, true) {
		r.fail(ErrMalformed)
	}
	return d, r.err
}

func pageOf(section *element) printout.Document {
	s := properties{section}
	margin := func(side string) float64 { return cmp.Or(math.Abs(s.length("pgMar", side)), 57) }
	return printout.Document{
		Width: max(200, cmp.Or(s.length("pgSz", "w"), 595.3)), Height: max(200, cmp.Or(s.length("pgSz", "h"), 841.9)),
		Left: margin("left"), Right: margin("right"), Top: margin("top"), Bottom: margin("bottom"),
	}
}

// content are the children of an element that print, with those of wrappers in their place.
func content(e *element) (out []*element) {
	for _, c := range e.ChildElements() {
		switch c.Tag {
		case "sdt", "sdtContent", "customXml", "smartTag", "hyperlink", "fldSimple":
			out = append(out, content(c)...)
		case "bookmarkStart", "bookmarkEnd", "proofErr", "permStart", "permEnd", "commentRangeStart", "commentRangeEnd",
			"commentReference", "lastRenderedPageBreak", "softHyphen", "instrText", "tblGrid", "tblPrEx":
		default:
			if !strings.HasSuffix(c.Tag, "Pr") {
				out = append(out, c)
			}
		}
	}
	return out
}

// parts reads the body, or a cell with the style of its table.
func (r *reader) parts(e *element, table properties, width float64) (out []printout.Part) {
	for _, c := range content(e) {
		switch r.read++; {
		case r.read > maxParagraphs:
			r.fail(ErrTooLarge)
		case c.Tag == "p":
			out = append(out, r.paragraph(c, table)...)
		case c.Tag == "tbl":
			out = append(out, r.table(c, width)...)
		default:
			r.fail(ErrFeature)
		}
	}
	return out
}

// paragraph reads one. A page break divides it.
func (r *reader) paragraph(e *element, table properties) []printout.Part {
	own := properties{child(e, "pPr")}
	styles := slices.Concat(r.style(cmp.Or(own.get("pStyle", "val"), r.normal)), table, r.defaults)
	label, level, err := r.lists.next(slices.Concat(own, styles.in("pPr")).in("numPr"))
	r.fail(err)
	p := paragraphOf(slices.Concat(own, level.in("pPr"), styles.in("pPr")))
	look := lookOf(slices.Concat(level, own, styles).in("rPr"))
	p.Size, p.NewPage, r.newPage = look.Size, p.NewPage || r.newPage, false
	p.Spans = []printout.Span{{Text: label, Look: look}}
	out := []printout.Part{{Paragraph: p}}
	for _, run := range content(e) {
		if run.Tag != "r" {
			r.fail(ErrFeature)
		}
		ps := slices.Concat(properties{run}, r.style(attr(child(run, "rPr", "rStyle"), "val")), styles).in("rPr")
		for _, c := range content(run) {
			if c.Tag == "br" && attr(c, "type") == "page" {
				p.Spans, p.Rules, p.NewPage = nil, nil, true
				out = append(out, printout.Part{Paragraph: p})
			} else {
				r.add(&out[len(out)-1].Paragraph, c, ps)
			}
		}
	}
	r.newPage = own.in("sectPr") != nil && own.in("sectPr").get("type", "val") != "continuous"
	return out
}

var signs = map[string]string{"tab": "\t", "ptab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}

// add adds one piece of a run to its paragraph.
func (r *reader) add(p *printout.Paragraph, e *element, ps properties) {
	if e.Tag == "fldChar" {
		r.field(e)
		return
	}
	if ps.on("vanish") || slices.Contains(r.fields, true) {
		return
	}
	text, look := signs[e.Tag], lookOf(ps)
	switch e.Tag {
	case "t":
		text = r.text(e, ps)
	case "drawing", "pict", "AlternateContent", "object":
		rule, ok := ruleOf(e)
		if p.Rules = append(p.Rules, rule); !ok {
			r.fail(ErrPicture)
		}
	case "footnoteReference", "endnoteReference":
		r.fail(ErrNotes)
	case "sym":
		r.fail(ErrOldFont)
	default:
		if text == "" {
			r.fail(ErrFeature)
		}
	}
	if n := len(p.Spans); n > 0 && p.Spans[n-1].Look == look { // Word gives an accent a run of its own
		p.Spans[n-1].Text += text
	} else {
		p.Spans = append(p.Spans, printout.Span{Text: text, Look: look})
	}
}

func (r *reader) field(e *element) {
	switch n, kind := len(r.fields), attr(e, "fldCharType"); {
	case below(e, "checkBox", "ddList") != nil, n > 20:
		r.fail(ErrFeature)
	case kind == "begin":
		r.fields = append(r.fields, true)
	case n > 0 && kind == "separate":
		r.fields[n-1] = false
	case n > 0:
		r.fields = r.fields[:n-1]
	}
}

var (
	oldFont    = regexp.MustCompile(`^(?i:\.vn|vni-)`)
	symbolFont = regexp.MustCompile(`^(?i:symbol|wingdings|webdings)`)
	plain      = strings.NewReplacer("\n", " ", "☐", "□", "☒", "[x]", "☑", "[x]")
)

func (r *reader) text(e *element, ps properties) string {
	text, font := plain.Replace(e.Text()), ps.get("rFonts", "hAnsiTheme", "hAnsi", "ascii")
	recoded := strings.ContainsFunc(text, func(r rune) bool { return r > 0xa0 && r <= 0xff })
	if recoded && oldFont.MatchString(font) || strings.TrimSpace(text) != "" && symbolFont.MatchString(font) {
		r.fail(ErrOldFont)
	}
	if ps.on("caps") || ps.on("smallCaps") {
		return strings.ToUpper(text)
	}
	return text
}

var shapeSize = regexp.MustCompile(`\bwidth:([^;]+);height:([^;]+)`)

// ruleOf reads a drawing that is one horizontal line, as under the name of an office and under the motto.
func ruleOf(e *element) (rule printout.Rule, ok bool) {
	first := func(names ...string) *element { return append(below(e, names...), nil)[0] }
	height := 0.0
	rule.Centred = true
	if extent := first("extent"); extent != nil {
		rule.Width, height = points(attr(extent, "cx"), emu), points(attr(extent, "cy"), emu)
		if x := child(first("positionH"), "posOffset"); x != nil && attr(x.Parent(), "relativeFrom") == "column" {
			rule.X, rule.Centred = points(x.Text(), emu), false
		}
		y := child(first("positionV"), "posOffset")
		rule.Above = y != nil && points(y.Text(), emu) < 8
	} else if line := first("line"); line != nil {
		x0, y0, _ := strings.Cut(attr(line, "from"), ",")
		x1, y1, _ := strings.Cut(attr(line, "to"), ",")
		rule = printout.Rule{X: points(x0, 1), Width: points(x1, 1) - points(x0, 1), Above: points(y0, 1) < 8}
		height = points(y1, 1) - points(y0, 1)
	} else if size := shapeSize.FindStringSubmatch(attr(first("shape", "rect"), "style")); size != nil {
		rule.Width, height = points(size[1], 1), points(size[2], 1)
	}
	return rule, rule.Width > 0 && math.Abs(height) < 3 && first("t", "textpath") == nil
}
