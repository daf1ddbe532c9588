package docx

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"motcua/node/printout"
)

var pageNumber = regexp.MustCompile(`^(?i:trang|page|of|[\d\s/–|-])*$`)

// saysMore tells whether a header or footer has more than the number of the page.
func (f *File) saysMore(part string) bool {
	doc := f.parts[part]
	return doc != nil && (!pageNumber.MatchString(joined(below(doc.Root(), "t"))) ||
		below(doc.Root(), "blip", "imagedata", "textpath") != nil)
}

// marginParts names the headers or the footers: that of the first page, and that of all others. It fails where later
// pages differ among themselves.
func (f *File) marginParts(reference string) (parts [2]string, err error) {
	byType := map[string]string{} // a section inherits what it does not name
	for i, section := range below(f.body, "sectPr") {
		for _, e := range children(section, reference) {
			byType[attr(e, "type")] = f.links[f.main][attr(e, "id")]
		}
		opening, even := byType["default"], byType["default"]
		if (properties{section}).on("titlePg") {
			opening = byType["first"]
		}
		if (properties{f.settings}).on("evenAndOddHeaders") {
			even = byType["even"]
		}
		if i == 0 {
			parts, opening = [2]string{opening, byType["default"]}, even
		}
		for _, other := range []string{opening, even, byType["default"]} {
			if other != parts[1] && (f.saysMore(other) || f.saysMore(parts[1])) {
				return parts, ErrMargins
			}
		}
	}
	return parts, nil
}

// margins reads headers and footers. Where they only number the pages, that is left to the printout.
func (r *reader) margins(f *File, d *printout.Document) {
	headers, errHeaders := f.marginParts("headerReference")
	footers, errFooters := f.marginParts("footerReference")
	r.fail(cmp.Or(errHeaders, errFooters))
	all, read := slices.Concat(headers[:], footers[:]), map[string][]printout.Part{}
	if !slices.ContainsFunc(all, f.saysMore) {
		return
	}
	for _, part := range all {
		if doc := f.parts[part]; doc != nil && read[part] == nil {
			r.links = f.links[part]
			read[part] = r.parts(withPageFields(doc.Root()), nil, d.Width-d.Left-d.Right)
		}
	}
	d.Header.First, d.Header.Later = read[headers[0]], read[headers[1]]
	d.Footer.First, d.Footer.Later = read[footers[0]], read[footers[1]]
}

var pageFields = map[string]string{
	"PAGE": printout.PageNumber, "NUMPAGES": printout.PageCount, "SECTIONPAGES": printout.PageCount,
}

// withPageFields is a copy of a header or footer in which the fields of the page have no fixed value.
func withPageFields(margin *element) *element {
	margin = margin.Copy()
	set := func(instruction string, result []*element) {
		name, _, _ := strings.Cut(strings.ToUpper(strings.TrimSpace(instruction)), " ")
		if sign := pageFields[name]; sign != "" {
			replace(result, 0, len(joined(result)), sign)
		}
	}
	var instruction, result []*element
	for _, e := range below(margin, "fldSimple", "fldChar", "instrText", "t") {
		switch {
		case e.Tag == "fldSimple":
			set(attr(e, "instr"), texts(e))
		case e.Tag == "instrText":
			instruction, result = append(instruction, e), nil
		case e.Tag == "t":
			result = append(result, e)
		case attr(e, "fldCharType") == "end":
			set(joined(instruction), result)
			instruction = nil
		}
	}
	return margin
}
