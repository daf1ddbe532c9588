package resulttemplate

import (
	"fmt"
	"slices"

	"motcua/directory/catalogue"
	"motcua/node/document/wordform"
)

// The bounds of a template.
const (
	maxBlanks  = 300
	maxColumns = 60 // of all tables
)

// LintTemplate finds what keeps the body of a [TemplateAnnex] from being printed.
func LintTemplate(body []byte) []catalogue.Finding {
	var t Template
	l := linter{used: map[string]bool{}}
	if err := catalogue.DecodeStrictly(body, &t); err != nil {
		l.add(catalogue.BadAnnex, "", err.Error())
		return l.found
	}
	l.require(t.Original.File.IsZero() == (len(t.Original.Ties) == 0), "original", "give a file and its ties")
	l.require(t.Title == "" || isPlain(t.Title) && len([]rune(t.Title)) <= MaxTitle, "title",
		"give the kind of document, in at most %d characters", MaxTitle)
	err := t.Original.Validate()
	l.require(err == nil, "original.ties", "%v", err)
	blanks := map[string]Blank{}
	columns := 0
	for _, b := range t.Blanks {
		blanks[b.ID] = b
		if b.Table != "" {
			columns++
		}
	}
	l.require(len(t.Blanks) <= maxBlanks && columns <= maxColumns, "blanks",
		"give at most %d blanks, and %d columns among them", maxBlanks, maxColumns)
	l.require(len(blanks) == len(t.Blanks), "blanks", "give each blank an id of its own")
	for i, tie := range t.Original.Ties {
		l.tie(fmt.Sprintf("original.ties[%d]", i), tie, blanks)
	}
	for i, b := range t.Blanks {
		l.blank(fmt.Sprintf("blanks[%d]", i), b, blanks[b.Table])
	}
	return l.found
}

func (l *linter) tie(path string, t wordform.Tie, blanks map[string]Blank) {
	if officeField(t.ID) != "" {
		return
	}
	table, row, id := CellOf(t.ID)
	b, known := blanks[id]
	l.used[id] = true
	l.used[table] = true
	l.require(known && b.Table == table, path+".id", "no blank or value is named %s", t.ID)
	l.require(table == "" || row >= 1 && row <= MaxRows, path+".id", "give a row from 1 to %d", MaxRows)
	l.require(b.Has(t), path+".part", "%q has no such part or option", b.Label)
}

// Has tells whether the blank has the part that a tie prints.
func (b Blank) Has(t wordform.Tie) bool {
	switch t.Part {
	case wordform.Day, wordform.Month, wordform.Year:
		return b.Kind.isDate()
	case wordform.InWords:
		return b.Kind.isDate() || b.Kind == Money
	case wordform.Tick:
		return slices.ContainsFunc(b.Options, func(o Option) bool { return o.ID == t.Option })
	}
	return t.Part == "" || t.Part == wordform.Capitals || t.Part == wordform.Letters
}

func (l *linter) blank(path string, b, table Blank) {
	kinds := []Kind{"", Lines, Date, Past, Month, Number, Whole, Money, Choice, Rows}
	l.require(idForm().MatchString(b.ID) && common[b.ID] == "", path+".id", "give an id of a-z, 0-9 and _")
	l.require(isPlain(b.Label), path+".label", "give a label of one line, without braces")
	l.require(slices.Contains(kinds, b.Kind), path+".kind", "omit it, or write one of %v", kinds[1:])
	likes := []string{"", "name", "identity", "account", "payout", "status"}
	l.require(slices.Contains(likes, b.Like), path+".like", "omit it, or write one of %v", likes[1:])
	l.require(l.used[b.ID], path, "no tie names %s", b.ID)
	l.require(b.From == "" || isPlain(b.From), path+".from", "give the id of an answer, without braces")
	l.require(b.Table == "" || table.Kind == Rows && b.Kind != Rows, path+".table", "name a blank of the kind rows")
	l.require((b.Kind == Choice) == (len(b.Options) > 0), path+".options", "a choice has options, and no other kind")
	for i, o := range b.Options {
		l.require(idForm().MatchString(o.ID) && isPlain(o.Label.VI) && o.Says == nil,
			fmt.Sprintf("%s.options[%d]", path, i), "give an id and a label, and no wording")
	}
}
