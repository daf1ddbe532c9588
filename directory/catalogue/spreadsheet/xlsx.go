package spreadsheet

import (
	"archive/zip"
	"bytes"
	"cmp"
	"fmt"
	"path"
	"strconv"
	"strings"
	"unicode/utf16"

	"golang.org/x/net/html/charset"

	"motcua/directory/catalogue"
	"motcua/directory/filetype"
	"motcua/directory/lazy"
)

// xlsx is a workbook in the format of ECMA-376: an archive of parts in XML.
type xlsx struct {
	tally   *tally
	parts   map[string]*zip.File // by [partName]
	links   map[string]link      // of the workbook, by id
	tabs    []tab
	epoch   int
	strings []string // that cells share
	forms   []string // of dates, by style: see [dateForm]
}

// link leads to a part. Its kind is "worksheet", "styles" and so on.
type link struct{ kind, part string }

// tab is a sheet as the workbook lists it.
type tab struct {
	name, link string
	hidden     bool
}

func readXLSX(b []byte, t *tally) (out []catalogue.Sheet, _ error) {
	x, err := openXLSX(b, t)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(x.readStyles(), x.readStrings()); err != nil {
		return nil, err
	}
	for _, tab := range x.tabs {
		s, err := x.readSheet(tab)
		if err != nil {
			return nil, err
		}
		out = append(out, s)
	}
	return out, nil
}

// openXLSX reads the list of sheets.
func openXLSX(b []byte, t *tally) (*xlsx, error) {
	if filetype.IsOldOffice(b) {
		return nil, oldFormat.with()
	}
	if bytes.Count(b, []byte("PK\x01\x02")) > maxParts { // each entry of the archive's directory begins so
		return nil, tooIntricate.with()
	}
	z, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return nil, err
	}
	x := &xlsx{tally: t, parts: map[string]*zip.File{}}
	for _, f := range z.File {
		x.parts[partName(f.Name)] = f
	}
	top, err := x.readLinks("")
	if err != nil {
		return nil, err
	}
	book := partOf(top, "officeDocument", "xl/workbook.xml")
	if x.parts[book] == nil || !strings.HasSuffix(book, ".xml") {
		return nil, otherArchive.with()
	}
	if x.links, err = x.readLinks(book); err != nil {
		return nil, err
	}
	return x, x.readTabs(book)
}

// partName is the same for all ways in which programs write a name.
func partName(s string) string {
	return strings.ToLower(path.Clean("/" + strings.ReplaceAll(s, `\`, "/"))[1:])
}

// partOf finds the first part of a kind. Some programs name none, and put it in its usual place.
func partOf(links map[string]link, kind, usual string) (found string) {
	for _, l := range links {
		if l.kind == kind && (found == "" || l.part < found) {
			found = l.part
		}
	}
	return cmp.Or(found, usual)
}

// walk visits the elements of a part, if it is there. Package zip fails if a part is longer than it says.
func (x *xlsx) walk(part string, start, end func(*element) error) error {
	f, t := x.parts[part], x.tally
	if f == nil {
		return nil
	}
	if f.UncompressedSize64 > uint64(t.most.Unpacked-t.used.Unpacked) {
		return tooUnpacked.with(t.most.Unpacked >> 20)
	}
	t.used.Unpacked += int(f.UncompressedSize64)
	r, err := f.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	return walk(r, charset.NewReaderLabel, start, end)
}

// readLinks reads the links of a part, and for "" those of the archive.
func (x *xlsx) readLinks(part string) (map[string]link, error) {
	folder, name := path.Split(part)
	links := map[string]link{}
	return links, x.walk(folder+"_rels/"+name+".rels", func(e *element) error {
		if e.name != "Relationship" {
			return nil
		}
		target := e.attr("Target")
		if !strings.HasPrefix(target, "/") {
			target = folder + target
		}
		links[e.attr("Id")] = link{path.Base(e.attr("Type")), partName(target)}
		if len(links) > maxParts {
			return tooIntricate.with()
		}
		return x.tally.spend(0, len(target))
	}, nil)
}

func (x *xlsx) readTabs(book string) error {
	err := x.walk(book, func(e *element) error {
		switch {
		case e.name == "workbookPr" && e.flag("date1904"):
			x.epoch = from1904
		case e.name == "sheet" && len(x.tabs) == maxSheets:
			return tooManySheets.with(maxSheets)
		case e.name == "sheet":
			hidden := e.attr("state") == "hidden" || e.attr("state") == "veryHidden"
			x.tabs = append(x.tabs, tab{sheetName(e.attr("name")), e.attr("id"), hidden})
		}
		return nil
	}, nil)
	if err == nil && len(x.tabs) == 0 {
		return otherArchive.with()
	}
	return err
}

// sheetName cuts a name that no spreadsheet would allow, for each finding repeats it.
func sheetName(s string) string { return fmt.Sprintf("%.100s", s) }

func (x *xlsx) readStyles() error {
	custom := map[int]string{}
	return x.walk(partOf(x.links, "styles", "xl/styles.xml"), func(e *element) error {
		switch {
		case len(custom) > maxStyles || len(x.forms) > maxStyles:
			return tooIntricate.with()
		case e.is("numFmt", "numFmts"):
			custom[e.count("numFmtId")] = dateForm(e.attr("formatCode"))
		case e.is("xf", "cellXfs"):
			form, own := custom[e.count("numFmtId")]
			if !own {
				form = builtinDateForm(e.count("numFmtId"))
			}
			x.forms = append(x.forms, form)
		}
		return nil
	}, nil)
}

func (x *xlsx) readStrings() error {
	var text []byte
	size, most := 0, x.tally.most
	return x.walk(partOf(x.links, "sharedStrings", "xl/sharedstrings.xml"), func(e *element) error {
		if isText(e) {
			e.into = &text
		}
		return nil
	}, func(e *element) error {
		if e.name != "si" {
			return nil
		}
		x.strings, size, text = append(x.strings, unescaped(string(text))), size+len(text), text[:0]
		switch {
		case len(x.strings) > most.Cells:
			return tooManyCells.with(most.Cells)
		case size > most.Text:
			return tooMuchText.with(most.Text >> 20)
		}
		return nil
	})
}

// isText is true of the elements that make up a text, but not of the hints at its pronunciation.
func isText(e *element) bool { return e.name == "t" && !e.in("rPh") }

// escaped is how a workbook writes characters that XML cannot hold, in the units of UTF-16.
var escaped = lazy.Regexp(`(?:_x[0-9a-fA-F]{4}_)+`)

func unescaped(s string) string {
	if !strings.Contains(s, "_x") {
		return s
	}
	return escaped().ReplaceAllStringFunc(s, func(m string) string {
		var units []uint16
		for ; m != ""; m = m[len("_x0000_"):] {
			n, _ := strconv.ParseUint(m[2:6], 16, 16)
			units = append(units, uint16(n))
		}
		return string(utf16.Decode(units))
	})
}
