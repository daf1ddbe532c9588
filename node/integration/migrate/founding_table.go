package migrate

import (
	"slices"
	"strings"

	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// What stands above a row of a founding's list is kept among its cells, under these names.
const (
	titleCell    = "title_above" // a title or sheet's name that gives a level, or tells of closed offices
	groupCell    = "group_above"
	subgroupCell = "subgroup_above"
)

// groupNumber has a group for each style of numbering.
var groupNumber = lazy.Regexp(`^(?:([IVX]+\.\d+)|([IVX]+)|([A-E])|(\d{1,3}))[.)/ ] ?`)

// readFoundingRows keeps the rows that have a code, each with the groups in which it stands.
func (b *Book) readFoundingRows(t *table, at func(row int) spot) {
	if len(t.Records) == 0 {
		return
	}
	b.checkUnreadOfOffices(t, at(t.Top))

	var groups officeGroups
	title := foundingTitle(t)
	for i := t.Bottom() + 1; i <= t.Records[len(t.Records)-1]; i++ {
		line := wholeLine(t.Rows[i])
		if _, isRecord := slices.BinarySearch(t.Records, i); !isRecord {
			if !t.Hidden.Row(i) && (t.Value(i, "office_name") == "" || t.Value(i, "office_code") == "") {
				groups.enter(line)
			}
			continue
		}

		r := readRow(t, i, at(i))
		code, name := r.line("office_code"), r.line("office_name")
		switch {
		case code == "":
			r.warn("office_code", "movein.without_code", name)
			if namesGroup(name) {
				groups.enter(line)
			}
		case name == "" && !someOfficeCode().MatchString(code), strings.Trim(code, "IVXABCDE.") == "":
			groups.enter(line)
		case r.has(t.Layout.Required...):
			groups.filled = groups.inner == ""
			r.cells[titleCell] = title
			r.cells[groupCell] = groups.outer
			r.cells[subgroupCell] = groups.inner
			b.tables[string(ofFounding)] = append(b.tables[string(ofFounding)], r)
		}
	}
}

// namesGroup tells the caption of a group from an office that lacks its code.
func namesGroup(name string) bool {
	folded := normalize.Fold(name)
	isOffice := unitName().MatchString(folded) || departmentName().MatchString(folded) ||
		centreName().MatchString(folded) || landName().MatchString(folded)
	return !isOffice || levelOfWords(name) != "" || mayTellOfEnd(name)
}

func wholeLine(cells []string) string { return input.Line(strings.Join(cells, " ")) }

// officeGroups are the captions above a row. The outer ones are those that are numbered like the first.
type officeGroups struct {
	outer, inner string
	style        int
	filled       bool // offices stand right below the outer one
}

func (g *officeGroups) enter(caption string) {
	style := 0
	if m := groupNumber().FindStringSubmatch(caption); m != nil {
		caption = caption[len(m[0]):]
		style = 1 + slices.IndexFunc(m[1:], func(s string) bool { return s != "" })
	}

	switch {
	case normalize.Fold(caption) == "", catalogue.IsTotal(caption):
	case style == 0 && !g.filled && mayTellOfEnd(g.outer) && levelOfWords(caption) != "": // closed ones, by level
		g.inner = caption
	case g.outer == "" || style == g.style:
		*g = officeGroups{outer: caption, style: style}
	default:
		g.inner = caption
	}
}

// foundingTitle returns the text for [titleCell].
func foundingTitle(t *table) string {
	const titleRows = 5
	texts := []string{t.Name}
	for i := t.Top - 1; i >= max(0, t.Top-titleRows); i-- {
		line := wholeLine(t.Rows[i])
		if someOfficeCode().MatchString(line) { // the table before ends here
			break
		}
		texts = append(texts, line)
	}

	if i := slices.IndexFunc(texts, mayTellOfEnd); i >= 0 {
		return texts[i]
	}
	if strings.HasPrefix(normalize.Fold(t.Name), "cap ") && levelOfWords(t.Name) != "" {
		return t.Name
	}
	return ""
}

var someOfficeCode = lazy.Regexp(`(?i)\b[A-Z]\d\d\.\d`)

// statusHeading matches a folded heading that may be about whether an office is open.
var statusHeading = lazy.Regexp(`trang thai|tinh trang|^((con|dang) )?(hoat dong|hieu luc|su dung)$|active|` +
	`ket thuc|den ngay|ngay dong`)

// checkUnreadOfOffices refuses a table in which an unexplained column may say that an office is closed.
func (b *Book) checkUnreadOfOffices(t *table, at spot) {
	for j, heading := range t.Headings {
		if t.Columns[j] != "" || b.Meanings.Heading(heading) != "" {
			continue
		}

		ofStatus := mayTellOfEnd(heading) || statusHeading().MatchString(normalize.Fold(heading))
		matters := func(row int) bool {
			cell := t.Cell(row, j)
			mayBeClosed := mayTellOfEnd(cell) || ofStatus && statusOfWords(cell) != isOpen
			return cell != "" && mayBeClosed && t.Value(row, "office_code") != ""
		}
		if slices.ContainsFunc(t.Records, matters) {
			at.fail("", "movein.founding.column", catalogue.ColumnName(j), heading)
		}
	}
}
