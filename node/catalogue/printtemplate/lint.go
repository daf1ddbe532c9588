package printtemplate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"motcua/directory/catalogue"
	"motcua/node/base/sorting"
	"motcua/node/document/layout"
	"motcua/node/dossier/letter"
)

const (
	ofSheet   = "office office_phone office_address given year count rows officer portal "
	ofDossier = ofSheet + "serial code name identity address phone email procedure procedure_code subject field " +
		"limit in_charge elsewhere received arrived due decided sets channel post_item delivery handed_by helper " +
		"filer filer_identity filer_address filer_phone filer_email authority authority_number authority_date relation "
	ofLetter = ofDossier + "n reason until deputy "
	ofStop   = ofLetter + "cause requester requested online originals_at"
	ofCase   = ofSheet + "code name kind dossier subject received in_charge outcome reason next"
	ofList   = "row code procedure name address phone in_charge sets received due ended delivery"
)

// vocabulary is the names of the values that a kind of sheet has, of those of its rows, and of those it must show.
type vocabulary struct{ values, row, needed string }

var vocabularies = map[letter.Kind]vocabulary{
	letter.Receipt: {
		ofLetter + "explanation parts",
		"row item remark originals certified copies files", "code name due limit in_charge",
	},
	letter.Appoint:  {ofLetter, "", "code until"},
	letter.Ask:      {ofLetter, "row item remark", "code item"},
	letter.Refuse:   {ofLetter, "", "reason"},
	letter.Extend:   {ofLetter, "", "code reason until"},
	letter.Reject:   {ofLetter, "", "code reason"},
	letter.Withdraw: {ofStop, "", "code"},
	letter.Stop:     {ofStop, "", "code"},
	letter.Paid:     {ofLetter + "amount means receipt", "", "amount"},
	letter.Refunded: {ofLetter + "amount means receipt", "", "amount"},
	letter.Refer:    {ofLetter + "body silence", "", "code body reason until"},
	letter.Dispatch: {ofLetter + "body", "row item remark", "code body item until"},
	letter.Posting:  {ofSheet + "serial name procedure subject from to", "", "from to"},
	letter.Control:  {ofDossier + "partners", "row item remark giver taker at timely", "code"},
	letter.Cover:    {ofDossier + "outcome result", "row item", "code"},
	letter.Book:     {ofSheet + "n field from to", ofList, "code"},
	letter.HandOver: {ofSheet + "n taker reason", ofList, "code"},

	letter.ComplaintReceipt: {ofCase, "", "code"},
	letter.ComplaintAnswer:  {ofCase, "", "code outcome reason"},
	letter.Discontinue:      {ofStop, "", "code cause reason"},
	letter.Recall:           {ofLetter, "", "code reason"},
	letter.Reopen:           {ofLetter, "", "code reason"},
}

// The bounds of a form.
const (
	maxLines = 80
	maxSigns = 4
	maxText  = 2000 // bytes
	maxNamed = 500  // values that all its texts name
	// narrowest is the least part of a table that a column takes.
	narrowest = 40
)

// fault is what is wrong with a set, and where.
type fault struct{ path, why string }

func (f fault) Error() string { return f.path + ": " + f.why }

// Lint finds what keeps the body of an annex from being printed, and warns of what is marked as unconfirmed.
func Lint(body []byte, t catalogue.Tables) (out []catalogue.Finding) {
	add := func(code catalogue.Fault, path, why string) {
		out = append(out, catalogue.Finding{Code: code, Path: path, Args: []string{why}})
	}
	var s Set
	if err := catalogue.DecodeStrictly(body, &s); err != nil {
		add(catalogue.BadAnnex, "", err.Error())
		return out
	}
	if strings.TrimSpace(s.Basis) == "" {
		add(catalogue.BadAnnex, "basis", "name the circular that prescribes the forms")
	}
	for _, reason := range sorting.Keys(s.English) {
		if strings.TrimSpace(s.English[reason]) == "" {
			add(catalogue.BadAnnex, "english", fmt.Sprintf("translate %.60q, or leave it out", reason))
		}
	}
	whole := BuiltinOn(t.On)
	maps.Copy(whole.Phrases, s.Phrases)
	maps.Copy(whole.Forms, s.Forms)
	for _, k := range sorting.Keys(whole.Forms) {
		for _, f := range whole.faults(k, whole.Forms[k]) {
			add(catalogue.BadAnnex, f.path, f.why)
		}
		for _, member := range s.Forms[k].Unconfirmed {
			add(catalogue.Unconfirmed, "forms."+string(k)+"."+member, s.Basis)
		}
	}
	return out
}

// linter goes through one form.
type linter struct {
	phrases map[string]string
	path    string // of the form
	used    []string
	found   []fault
}

func (l *linter) require(ok bool, path, format string, args ...any) {
	if !ok {
		l.found = append(l.found, fault{l.path + path, fmt.Sprintf(format, args...)})
	}
}

func (s Set) faults(k letter.Kind, f Form) []fault {
	l := linter{phrases: s.Phrases, path: "forms." + string(k)}
	v, known := vocabularies[k]
	if l.require(known, "", "no such sheet; there are %v", sorting.Keys(vocabularies)); !known {
		return l.found
	}
	return l.form(f, v)
}

// LintForm finds what keeps a form of another annex from being printed with the set's phrases. Values, row and needed
// are names with blanks between them: those of the form's values, of the values of a row, and of what it must show.
func (s Set) LintForm(path string, f Form, values, row, needed string) (out []catalogue.Finding) {
	l := linter{phrases: s.Phrases, path: path}
	for _, x := range l.form(f, vocabulary{values, row, needed}) {
		out = append(out, catalogue.Finding{Code: catalogue.BadAnnex, Path: x.path, Args: []string{x.why}})
	}
	return out
}

func (l *linter) form(f Form, v vocabulary) []fault {
	l.shape(f)
	l.text(".number", f.Number, v.values, 0)
	l.text(".subtitle", f.Subtitle, v.values, 0)
	for i, line := range f.Lines {
		l.line(fmt.Sprintf(".lines[%d]", i), line, v)
	}
	for i, sign := range f.Signs {
		l.text(fmt.Sprintf(".signs[%d]", i), sign.Role+sign.Hint+sign.Name, v.values, 0)
	}
	for i, note := range f.Notes {
		l.text(fmt.Sprintf(".notes[%d]", i), note, v.values, 0)
	}
	for name := range strings.FieldsSeq(v.needed) {
		l.require(slices.Contains(l.used, name), "", "this sheet must show {%s}", name)
	}
	l.require(len(l.used) <= maxNamed, "", "its texts name more than %d values", maxNamed)
	return l.found
}

func (l *linter) shape(f Form) {
	plain := func(s string) bool {
		return strings.TrimSpace(s) != "" && len(s) <= maxText && !strings.ContainsAny(s, "{}\r\n")
	}
	counts := strings.Contains(f.Number, "{n}") || strings.Contains(f.Number, "{serial}")
	l.require(plain(f.Title), ".title", "give a title of one line, without braces")
	l.require(f.Number == "" || counts, ".number", "without {n} or {serial} all sheets would have one number")
	l.require(slices.Contains([]string{"", "office", "none"}, f.Head), ".head", `write "office" or "none", or omit it`)
	l.require(len(f.Lines) > 0 && len(f.Lines) <= maxLines, ".lines", "give 1 to %d lines", maxLines)
	l.require(len(f.Signs) <= maxSigns, ".signs", "at most %d signatures fit", maxSigns)
	for i, reason := range f.Reasons {
		l.require(plain(reason), fmt.Sprintf(".reasons[%d]", i), "give a reason of one line, without braces")
	}
}

func (l *linter) line(path string, line Line, v vocabulary) {
	l.text(path+".label", line.Label, v.values, 0)
	l.text(path+".text", line.Text, v.values, 0)
	if line.If != "" {
		l.name(path+".if", strings.TrimPrefix(line.If, "!"), v.values)
	}
	l.require(len(line.Columns) == 0 || v.row != "", path+".columns", "this sheet has no rows")
	sum := 0
	for _, c := range line.Columns {
		sum += c.Width
	}
	for i, c := range line.Columns {
		at := fmt.Sprintf("%s.columns[%d]", path, i)
		l.text(at, c.Text, v.row, maxDepth) // a cell names no phrase
		l.require(c.Width > 0 && c.Width <= 1000 && c.Width*narrowest >= sum, at+".width",
			"give 1 to 1000, and at least 1/%d of all widths", narrowest)
		l.require(slices.Contains([]layout.Align{layout.Left, layout.Centre, layout.Right}, c.Align),
			at+".align", `write "centre" or "right", or omit it`)
	}
}

func (l *linter) text(path, s, values string, depth int) {
	rest := optional.ReplaceAllStringFunc(named.ReplaceAllString(s, ""), inner)
	l.require(!strings.ContainsAny(rest, "{}[]"), path, "a brace or bracket lacks its partner, or is inside another")
	l.require(len(s) <= maxText, path, "longer than %d bytes", maxText)
	for _, m := range named.FindAllStringSubmatch(s, -1) {
		if l.used = append(l.used, m[1]); len(l.used) > maxNamed {
			return
		}
		if phrase, ok := l.phrases[m[1]]; ok && depth < maxDepth {
			l.require(!slices.Contains(strings.Fields(values), m[1]), path, "the phrase %s hides a value", m[1])
			l.text(path+" "+m[0], phrase, values, depth+1)
		} else {
			l.name(path, m[1], values)
		}
	}
}

func (l *linter) name(path, name, values string) {
	l.require(slices.Contains(strings.Fields(values), name), path, "no value is named %q here; there are: %s",
		name, values)
}
