package resulttemplate

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/law"
	"motcua/directory/lazy"
	"motcua/node/base/sorting"
)

// The bounds of a document.
const (
	maxFields = 60
	maxLines  = 80
	maxText   = 2000 // bytes
	MaxTitle  = 80   // characters
)

var idForm = lazy.Regexp(`^[a-z][a-z0-9_]{0,39}$`)

// linter goes through one annex.
type linter struct {
	whole Set // with the built-in members
	found []catalogue.Finding
	doc   Document
	used  map[string]bool // the ids that the texts of doc name
}

func (l *linter) add(code catalogue.Fault, path, why string) {
	l.found = append(l.found, catalogue.Finding{Code: code, Path: path, Args: []string{why}})
}

func (l *linter) require(ok bool, path, format string, args ...any) {
	if !ok {
		l.add(catalogue.BadAnnex, path, fmt.Sprintf(format, args...))
	}
}

// Lint finds what keeps the body of an annex from being printed, and warns of what is marked as unconfirmed.
func Lint(body []byte, t catalogue.Tables) []catalogue.Finding {
	var s Set
	var l linter
	if err := catalogue.DecodeStrictly(body, &s); err != nil {
		l.add(catalogue.BadAnnex, "", err.Error())
		return l.found
	}
	l.whole = builtin().with(s)
	l.whole.acts = actsOf(directory.AnnexOn(t.Annexes, law.Annex, t.On))
	for _, number := range sorting.Keys(s.Laws) {
		l.law("laws."+number, s.Laws[number])
	}
	for _, code := range sorting.Keys(s.Documents) {
		l.document("documents."+code, s.Documents[code])
	}
	for _, code := range sorting.Keys(s.Allowances) {
		l.allowance("allowances."+code, code, s.Allowances[code])
	}
	return l.found
}

func (l *linter) law(path string, own Law) {
	l.require(law.IsCitation(own.Title) && isPlain(own.Title), path+".title",
		"give kind, number, day, issuer and subject on one line: Nghị định số … ngày … tháng … năm … của …")
	err := directory.Period{From: own.From, To: own.To}.Validate()
	l.require(err == nil, path, "%v", err)
	if own.Unconfirmed {
		l.add(catalogue.Unconfirmed, path, "Công báo")
	}
}

func isPlain(s string) bool {
	return strings.TrimSpace(s) != "" && len(s) <= maxText && !strings.ContainsAny(s, "{}\r\n")
}

func (l *linter) document(path string, d Document) {
	if d.Same != "" {
		l.require(len(l.whole.Documents[d.Same].Lines) > 0, path+".same", "%s has no document of its own", d.Same)
		l.require(d.Title == "" && d.Lines == nil && d.Fields == nil, path, "give either same or a wording")
		return
	}
	l.doc, l.used = d, map[string]bool{}
	l.require(isPlain(d.Title) && len([]rune(d.Title)) <= MaxTitle, path+".title",
		"give the kind of document, in at most %d characters", MaxTitle)
	l.require(len(d.Lines) > 0 && len(d.Lines) <= maxLines, path+".lines", "give 1 to %d lines", maxLines)
	l.require(len(d.Fields) <= maxFields, path+".fields", "give at most %d fields", maxFields)
	for i, number := range d.Bases {
		cited := l.whole.Cite([]string{number}, "9999-12-31")
		l.require(cited == nil || law.IsCitation(cited[0]), fmt.Sprintf("%s.bases[%d]", path, i),
			"enter %s with its citation among the legal acts", number)
	}
	l.text(path+".subject", d.Subject, d.Fields)
	for i, line := range d.Lines {
		at := fmt.Sprintf("%s.lines[%d]", path, i)
		l.text(at+".text", line.Text, d.Fields)
		l.require(line.Label == "" || isPlain(line.Label), at+".label", "give one line, without braces")
		l.require(slices.Contains([]Style{"", Heading, Italic}, line.Style), at+".style",
			`write "heading" or "italic", or omit it`)
	}
	for i, r := range d.Recipients {
		l.text(fmt.Sprintf("%s.recipients[%d]", path, i), r, d.Fields)
	}
	for i := range d.Fields {
		l.field(fmt.Sprintf("%s.fields[%d]", path, i), i)
	}
	l.require(l.used["bases"] || len(d.Bases) == 0, path+".lines", "no line has {bases}")
	if d.Unconfirmed != "" {
		l.add(catalogue.Unconfirmed, path, d.Unconfirmed)
	}
}

// field checks a field after all texts that may name it.
func (l *linter) field(path string, i int) {
	f, before, later := l.doc.Fields[i], l.doc.Fields[:i], l.doc.Fields[i+1:]
	kinds := []Kind{"", Lines, Date, Past, Month, Number, Whole, Money, Choice, Bases}
	l.require(idForm().MatchString(f.ID) && common[f.ID] == "" && find(before, f.ID).ID == "", path+".id",
		"give an id of a-z, 0-9 and _ that no other field or common value has")
	l.require(isPlain(f.Label.VI), path+".label", "give a Vietnamese label of one line, without braces")
	l.require(slices.Contains(kinds, f.Kind), path+".kind", "omit it, or write one of %v", kinds[1:])
	l.require(l.used[f.ID], path, "no text has {%s}", f.ID)
	first := find(before, f.After).Kind
	l.require(f.After == "" || f.Kind == Date && (first == Date || first == Past), path+".after",
		"a date may follow a date that stands before it in the list")
	for j, source := range f.From {
		l.require(named().MatchString(source) && paired(source), fmt.Sprintf("%s.from[%d]", path, j),
			"name an answer of the form in braces: nothing is filled in that nobody entered")
	}
	l.require((f.Kind == Choice) == (len(f.Options) > 0), path+".options", "a choice has options, and no other kind")
	for j, o := range f.Options {
		at := fmt.Sprintf("%s.options[%d]", path, j)
		isTwice := slices.ContainsFunc(f.Options[:j], func(other Option) bool { return other.ID == o.ID })
		l.require(idForm().MatchString(o.ID) && !isTwice && isPlain(o.Label.VI), at, "give an id of its own, and a label")
		_, hasText := o.Says[mainPart]
		l.require(o.Says == nil || hasText, at+".says", "give the part %q", mainPart)
		for _, part := range f.Parts()[1:] {
			_, has := o.Says[part]
			l.require(has && idForm().MatchString(part), at+".says", "give the part %q, as the other options do", part)
		}
		for _, part := range sorting.Keys(o.Says) {
			l.text(at+".says."+part, o.Says[part], later)
		}
	}
}

// find returns the zero field for an id that is not there.
func find(fields []Field, id string) Field {
	for _, f := range fields {
		if f.ID == id {
			return f
		}
	}
	return Field{}
}

func paired(s string) bool { return !strings.ContainsAny(named().ReplaceAllString(s, ""), "{}") }

// text checks that a text names only common values and some fields.
func (l *linter) text(path, s string, fields []Field) {
	l.require(paired(s), path, "a brace lacks its partner, or is inside another")
	l.require(len(s) <= maxText, path, "longer than %d bytes", maxText)
	for _, name := range named().FindAllString(s, -1) {
		whole := strings.ToLower(strings.Trim(name, "{}"))
		id, part, _ := strings.Cut(whole, ".")
		f := find(fields, id)
		l.used[id] = true
		l.require(common[whole] != "" && id != "text" || f.ID != "" && slices.Contains(f.Parts(), part), path,
			"no value is named %s here; an option names only fields that follow its own", name)
	}
}
