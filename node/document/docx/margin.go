package docx

import (
	"maps"
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/document/layout"
)

var pageNumber = lazy.Regexp(`^(?i:trang|page|of|[\d\s/–|-])*$`)

// saysMore tells whether a header or footer has more than the number of the page.
func (f *File) saysMore(part string) bool {
	doc := f.parts[part]
	return doc != nil && (!pageNumber().MatchString(joined(below(doc.Root(), "t"))) ||
		below(doc.Root(), "blip", "imagedata", "textpath") != nil)
}

// marginParts names the headers or the footers of each section: of its first page, of later ones, and of even ones.
func (f *File) marginParts(sections []section, reference string) (out [][3]string) {
	byType := map[string]string{} // a section inherits what it does not name
	for _, s := range sections {
		for _, e := range children(s.setting, reference) {
			byType[attr(e, "type")] = f.links[f.main][attr(e, "id")]
		}
		parts := [3]string{byType["default"], byType["default"], byType["default"]}
		if (properties{s.setting}).on("titlePg") {
			parts[0] = byType["first"]
		}
		if (properties{f.settings}).on("evenAndOddHeaders") {
			parts[2] = byType["even"]
		}
		out = append(out, parts)
	}
	return out
}

// margins reads headers and footers. Where they only number the pages, that is left to the printout.
func (r *reader) margins(f *File, sections []section, into []layout.Document) {
	headers, footers := f.marginParts(sections, "headerReference"), f.marginParts(sections, "footerReference")
	used := map[string]bool{}
	for _, parts := range slices.Concat(headers, footers) {
		used[parts[0]], used[parts[1]], used[parts[2]] = true, true, true
	}
	if !slices.ContainsFunc(slices.Collect(maps.Keys(used)), f.saysMore) {
		return
	}
	type use struct {
		part   string
		across bool
	}
	known := map[use][]layout.Part{}
	read := func(part string) []layout.Part {
		u := use{part, r.page.Width > r.page.Height}
		if _, ok := known[u]; !ok && f.parts[part] != nil {
			r.links = f.links[part]
			known[u] = r.parts(withPageFields(f.parts[part].Root()), nil, r.textWidth())
		}
		return known[u]
	}
	fill := func(m *layout.Margin, parts [3]string) {
		m.First, m.Later, m.Even, m.Alternates = read(parts[0]), read(parts[1]), read(parts[2]), parts[2] != parts[1]
	}
	for i := range into {
		r.page = into[i]
		fill(&into[i].Header, headers[i])
		fill(&into[i].Footer, footers[i])
	}
}

var pageFields = map[string]string{
	"PAGE": layout.PageNumber, "NUMPAGES": layout.PageCount, "SECTIONPAGES": layout.PageCount,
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
