package docx

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/document/layout"
)

// reader goes through a document once. Its first fault stays.
type reader struct {
	styles   map[string]*element
	normal   string     // the style of a paragraph that names none
	defaults properties // as a style has them
	lists    lists
	fields   []bool          // Word's own fields that are open: true until their result begins
	page     layout.Document // the setting of the section that is read
	read     int             // paragraphs
	notes    notes
	figures  int
	pictures pictures
	links    map[string]string // of the part that is read
	unicode  bool              // the body has Vietnamese letters that only Unicode has
	err      error
}

// maxParagraphs bounds a document that is laid out.
const maxParagraphs = 10_000

func (r *reader) fail(err error) { r.err = cmp.Or(r.err, err) }

func (f *File) newReader() (*reader, error) {
	for _, story := range f.stories() {
		if slices.ContainsFunc(below(story, "ins", "del", "moveFrom", "moveTo", "cellIns", "cellDel"), isChange) {
			return nil, ErrChanges
		}
	}
	all, defaults := children(f.styles, "style"), child(f.styles, "docDefaults")
	r := &reader{
		styles: byAttr(all, "styleId"), lists: newLists(f.numbering),
		pictures: pictures{archive: f.archive}, links: f.links[f.main], notes: newNotes(f),
		defaults: properties{child(defaults, "pPrDefault"), child(defaults, "rPrDefault")},
		unicode:  slices.ContainsFunc(below(f.body, "t"), hasUnicodeLetters),
	}
	for _, s := range all {
		if is := attr(s, "default"); attr(s, "type") == "paragraph" && (is == "1" || is == "true") {
			r.normal = attr(s, "styleId")
		}
	}
	return r, nil
}

// isChange tells a tracked move from the step of a drawn path, which has the same name.
func isChange(e *element) bool { return e.Parent().Tag != "path" }

// Layout reads the document for printing. Its errors are of type [Fault].
func (f *File) Layout() (d layout.Document, err error) {
	r, err := f.newReader()
	if err != nil {
		return d, err
	}
	sections := r.sections(f)
	if slices.Contains(r.fields, true) {
		r.fail(ErrMalformed)
	}
	d = sections[0]
	d.Sections = sections[1:]
	return d, r.err
}

// content are the children of an element that print, with those of wrappers in their place.
func content(e *element) (out []*element) {
	for _, c := range e.ChildElements() {
		switch c.Tag {
		case "sdt", "sdtContent", "customXml", "smartTag", "hyperlink", "fldSimple", "dir", "bdo":
			out = append(out, content(c)...)
		case "bookmarkStart", "bookmarkEnd", "proofErr", "permStart", "permEnd", "commentRangeStart", "commentRangeEnd",
			"commentReference", "lastRenderedPageBreak", "softHyphen", "instrText", "tblGrid", "tblPrEx",
			"annotationRef", "moveFromRangeStart", "moveFromRangeEnd", "moveToRangeStart", "moveToRangeEnd":
		default:
			if !strings.HasSuffix(c.Tag, "Pr") {
				out = append(out, c)
			}
		}
	}
	return out
}

// parts reads a header, a box, or a cell with the style of its table.
func (r *reader) parts(e *element, table properties, width float64) []layout.Part {
	return r.blocks(content(e), table, width)
}

// blocks reads paragraphs and tables.
func (r *reader) blocks(all []*element, table properties, width float64) (out []layout.Part) {
	for _, c := range all {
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

// paragraph reads one. A break of the page or the column divides it.
func (r *reader) paragraph(e *element, table properties) []layout.Part {
	own := properties{child(e, "pPr")}
	styles := slices.Concat(r.style(cmp.Or(own.get("pStyle", "val"), r.normal)), table, r.defaults)
	label, level, err := r.lists.next(slices.Concat(own, styles.in("pPr")).in("numPr"))
	r.fail(err)
	p := paragraphOf(slices.Concat(own, level.in("pPr"), styles.in("pPr")))
	spaceByItself(&p, e, slices.Concat(own, styles.in("pPr")))
	look := lookOf(slices.Concat(level, own, styles).in("rPr"))
	p.Size = look.Size
	p.Spans = []layout.Span{{Text: label, Look: look}}
	out := []layout.Part{{Paragraph: p}}
	for _, run := range content(e) {
		if run.Tag != "r" {
			r.fail(ErrFeature)
		}
		ps := r.runLook(run, styles)
		for _, c := range content(run) {
			if kind := attr(c, "type"); c.Tag == "br" && (kind == "page" || kind == "column") {
				if above(e, "tc") != nil { // Word ignores it there
					continue
				}
				p.Spans, p.RuleAbove, p.RuleBelow = nil, false, false
				p.NewPage, p.NewColumn = kind == "page", kind == "column"
				out = append(out, layout.Part{Paragraph: p})
			} else {
				r.add(&out[len(out)-1].Paragraph, c, ps)
			}
		}
	}
	return out
}

// runLook are the properties of a run's text, in a paragraph of some styles.
func (r *reader) runLook(run *element, styles properties) properties {
	return slices.Concat(properties{run}, r.style(attr(child(run, "rPr", "rStyle"), "val")), styles).in("rPr")
}

var signs = map[string]string{"tab": "\t", "ptab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}

// add adds one piece of a run to its paragraph.
func (r *reader) add(p *layout.Paragraph, e *element, ps properties) {
	if e.Tag == "fldChar" {
		r.field(p, e, ps)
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
		r.figure(p, e, look)
		return
	case "footnoteReference", "endnoteReference":
		text = r.cite(e)
	case "footnoteRef", "endnoteRef":
		text = r.notes.reading
	case "sym":
		text = r.symbols(symbolOf(e))
	default:
		if text == "" {
			r.fail(ErrFeature)
		}
	}
	if n := len(p.Spans); n > 0 && p.Spans[n-1].Look == look && p.Spans[n-1].Figure == nil {
		p.Spans[n-1].Text += text // Word gives an accent a run of its own
	} else {
		p.Spans = append(p.Spans, layout.Span{Text: text, Look: look})
	}
}

func (r *reader) field(p *layout.Paragraph, e *element, ps properties) {
	switch n, kind := len(r.fields), attr(e, "fldCharType"); {
	case n > 20:
		r.fail(ErrFeature)
	case kind == "begin":
		if text := controlText(e); text != "" && !ps.on("vanish") && !slices.Contains(r.fields, true) {
			p.Spans = append(p.Spans, layout.Span{Text: text, Look: lookOf(ps)})
		}
		r.fields = append(r.fields, true)
	case n > 0 && kind == "separate":
		r.fields[n-1] = false
	case n > 0:
		r.fields = r.fields[:n-1]
	}
}

// controlText is what the tick box or the list of a form shows. Other fields have a result of their own.
func controlText(field *element) string {
	if box := first(field, "checkBox"); box != nil {
		if state := (properties{box}); state.on("checked") || child(box, "checked") == nil && state.on("default") {
			return "[x]"
		}
		return "□"
	}
	list := first(field, "ddList")
	chosen := number(cmp.Or(attr(child(list, "result"), "val"), attr(child(list, "default"), "val")))
	if entries := children(list, "listEntry"); chosen < len(entries) {
		return attr(entries[chosen], "val")
	}
	return ""
}

var (
	symbolFont = lazy.Regexp(`^(?i:symbol|wingdings|webdings)`)
	plain      = strings.NewReplacer("\n", " ", "☐", "□", "☑", tickedBox)
)

func (r *reader) text(e *element, ps properties) string {
	text, font := plain.Replace(e.Text()), ps.get("rFonts", "hAnsiTheme", "hAnsi", "ascii")
	if r.isRecoded(e, font) {
		r.fail(ErrOldFont)
	}
	if symbolFont().MatchString(font) {
		return r.symbols(font, e.Text())
	}
	if ps.on("caps") || ps.on("smallCaps") {
		return strings.ToUpper(text)
	}
	return text
}

// formSymbols are the boxes and signs that forms take from fonts of symbols, by their codes there.
var formSymbols = map[string]map[byte]string{
	"wingdings": {
		0x6f: "□", 0x70: "□", 0x71: "□", 0x72: "□", 0xa8: "□", 0x78: "[x]", 0xfd: "[x]", 0xfe: "[x]",
		0x9f: "•", 0xe0: "→",
	},
	"wingdings 2": {0x2a: "□", 0xa3: "□", 0x51: "[x]", 0x52: "[x]", 0x53: "[x]", 0x54: "[x]"},
	"symbol":      {0x2b: "+", 0x2d: "-", 0xa3: "≤", 0xb0: "°", 0xb1: "±", 0xb3: "≥", 0xb4: "×", 0xb7: "•", 0xbe: "—"},
}

// symbols reads text in a font of symbols. Word may add 0xF000 to its codes.
func (r *reader) symbols(font, codes string) string {
	var b strings.Builder
	for _, code := range codes {
		code &^= 0xf000
		sign := formSymbols[strings.ToLower(font)][byte(code)]
		if sign == "" && isBoxSymbol(font, string(code)) {
			sign = "□"
		} else if code > 0xff || sign == "" && code != ' ' {
			r.fail(ErrOldFont)
		}
		b.WriteString(cmp.Or(sign, " "))
	}
	return b.String()
}

// symbolOf reads an element "sym".
func symbolOf(e *element) (font, character string) {
	code, _ := strconv.ParseUint(attr(e, "char"), 16, 16)
	return attr(e, "font"), string(rune(code))
}
