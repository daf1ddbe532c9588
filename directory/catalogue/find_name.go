package catalogue

import (
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// namePart is what a column has of a person's name, in the order in which a name is written.
type namePart int

const (
	noName namePart = iota
	familyName
	middleName
	givenName
)

var (
	familyHeading = lazy.Regexp(`^(ho( va)?( (ten |chu )?(dem|lot))?|family name|surname|last name)$`)
	middleHeading = lazy.Regexp(`^((ten |chu )?(dem|lot)|middle name)$`)
	givenHeading  = lazy.Regexp(`^(((ten |chu )?(dem|lot) (va )?)?ten|given name|first name)$`)
	oneWord       = lazy.Regexp(`^[\pL\pM'’\x{FFFD}-]+$`)
)

// BareHeading folds a heading, without its remarks in brackets.
func BareHeading(heading string) string {
	if strings.Contains(heading, "(") {
		heading = brackets().ReplaceAllString(heading, " ")
	}
	return normalize.Fold(heading)
}

func namePartOf(heading string) namePart {
	switch bare := BareHeading(heading); {
	case strings.EqualFold(heading, "hộ"): // a household
	case familyHeading().MatchString(bare):
		return familyName
	case middleHeading().MatchString(bare):
		return middleName
	case givenHeading().MatchString(bare):
		return givenName
	}
	return noName
}

// findName finds the columns of a person's name. The first keeps its place in Columns, and stands for all.
func (t *Table[C]) findName(headings []string) {
	var none C
	var parts [givenName + 1][]int
	for j, c := range t.Columns {
		if c == t.Layout.Person {
			part := namePartOf(headings[j])
			parts[part] = append(parts[part], j)
		}
	}
	for _, columns := range parts {
		if len(columns) > 1 {
			return // see [Table.Twice]
		}
	}
	t.name = slices.Concat(parts[familyName:]...)
	for _, j := range t.name {
		t.Columns[j] = none
	}
	t.fullName = len(parts[noName]) > 0
	if t.fullName {
		t.name = slices.Concat(parts[noName], parts[givenName])
	}
	if len(t.name) == 0 {
		return
	}
	headed := len(t.name)
	last := t.name[headed-1]
	for j := last + 1; j < min(len(headings), last+3) && headings[j] == "" && parts[givenName] == nil; j++ {
		if t.fullName && t.merges.at(t.Top, last).Right < j {
			likely, sure := t.continuesName(j)
			if !likely {
				break
			}
			if !sure {
				t.Guessed = append(t.Guessed, j)
			}
		}
		t.name = append(t.name, j)
	}
	if t.fullName || parts[givenName] != nil || len(t.name) > headed {
		t.Columns[t.name[0]] = t.Layout.Person
	}
}

// nameSample is how many rows decide what a column without a heading holds.
const nameSample = 40

var (
	// unfinishedName lacks its given name.
	unfinishedName = lazy.Regexp(`(?i)^\S+$| (văn|thị)$`)
	// besideName is what else lists have beside a name: sex, kinship, ethnic group, or a tick.
	besideName = lazy.Regexp(`(?i)^(.|nam|nữ|nu|male|female|ông|bà|vợ|chồng|con|cháu|cha|bố|mẹ|kinh|có|không)$`)
)

// continuesName tells whether a column without a heading has the rest of the names to its left. Given names are single
// words, stand in most rows, and differ.
func (t *Table[C]) continuesName(column int) (likely, sure bool) {
	var given []string
	rows := 0
	for i := t.first; i < min(len(t.Rows), t.first+nameSample); i++ {
		cells := t.Rows[i]
		if slices.ContainsFunc(cells, isSignature) {
			break
		}
		name := ""
		for _, j := range t.name {
			name = strings.TrimSpace(name + " " + t.Cell(i, j))
		}
		if name == "" || countFilled(cells) < 2 || numbersColumns(cells) || IsTotal(name) {
			continue
		}
		rows++
		switch word := t.Cell(i, column); {
		case word == "", isValue(word):
		case unfinishedName().MatchString(name):
			sure = true
			given = append(given, word)
		case oneWord().MatchString(word) && !besideName().MatchString(word):
			given = append(given, word)
		}
	}
	if sure {
		return 2*len(given) >= rows, true
	}
	slices.Sort(given)
	return 2*len(given) > rows && 4*len(slices.Compact(given)) > rows, false
}

// nameColumns are those that make the name in a row.
func (t *Table[C]) nameColumns(row int) []int {
	columns := slices.DeleteFunc(slices.Clone(t.name), func(j int) bool { return t.Cell(row, j) == "" })
	if len(columns) < 2 {
		return columns
	}
	last := columns[len(columns)-1]
	given := t.Cell(row, last)
	headed := t.Headings[last] != ""
	repeats := headed && t.fullName && strings.HasSuffix(t.Cell(row, columns[0]), " "+given)
	remark := !headed && t.merges.at(t.Top, t.name[0]).Right < last && !oneWord().MatchString(given)
	if repeats || remark {
		return columns[:len(columns)-1]
	}
	return columns
}
