package approval

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/docx"
	"motcua/node/document/letterhead"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/letter"
)

// Field is a field of templates.
type Field struct {
	Name  string
	Label directory.Text // of a question of the form
	Value string

	section  string // of the form: it tells whose day of birth an answer is
	kind     resulttemplate.Kind
	hint     directory.Text
	optional bool // it may be empty in a result
}

// signingFields stay in a draft until it is shown for signing.
func signingFields(number string, by Signatory) []Field {
	day := by.Day.Time()
	month := fmt.Sprint(int(day.Month()))
	if day.Month() <= time.February { // Decree 30/2020, annex I
		month = "0" + month
	}
	return []Field{
		{Name: "số", Value: cmp.Or(number, blank)},
		{Name: "ngày ký", Value: i18n.VI.T("proposal.day", day.Day(), month, day.Year())},
		{Name: titleField, Value: cmp.Or(by.Title, blank)},
		{Name: "người ký", Value: cmp.Or(by.Name, blank)},
	}
}

const blank = "…………"

// titled gives the title of the office's head to a signatory who has none, or who is not known yet.
func (ts *Templates) titled(by Signatory) Signatory {
	by.Title = cmp.Or(by.Title, ts.documents().Post(ts.head().Name))
	return by
}

func (ts *Templates) head() letter.Head { return letter.HeadAt(ts.Code, ts.Now(), ts.Directory.Office) }

// The names of the fields that are treated apart, and of the form's answers.
const (
	titleField    = "chức vụ"
	subjectField  = "trích yếu"
	basisField    = "căn cứ pháp lý" // unlike "căn cứ", it names an act without a citation as the catalogue does
	textField     = "nội dung"
	moreTextField = "nội dung thêm"
	answerPrefix  = "tờ khai."
)

// dossierFields are filled when a draft is made.
func (ts *Templates) dossierFields(
	root dossier.State, p directory.Procedure, d resulttemplate.Document, in Content,
) []Field {
	head, who := ts.head(), root.Submission.Applicant
	set, laws := ts.documents(), d.Bases
	if laws == nil {
		laws = p.LegalBasis
	}
	answers := ts.answers(root, p)
	above, issuer := letterhead.Letterhead(head.Name, head.Above)
	var out []Field
	for _, f := range [][2]string{
		{"cơ quan", head.Name}, {"cơ quan ban hành", issuer},
		{"người đứng đầu", set.Head(head.Name)}, {"địa danh", i18n.Upper(head.Place)},
		{textField, in.Text}, {"thủ tục", p.Name.VI}, {"mã thủ tục", p.Code}, {"mã hồ sơ", root.Code},
		{"ngày tiếp nhận", i18n.VI.Date(time.UnixMilli(root.AcceptedAt()))}, {"họ tên", who.Name},
		{"số định danh", i18n.VI.Identity(who.Identity)}, {"địa chỉ", who.Address}, {"điện thoại", who.Phone},
		{"thư điện tử", who.Email},
	} {
		out = append(out, Field{Name: f[0], Value: f[1]})
	}
	return slices.Concat(out, []Field{
		{Name: "cơ quan chủ quản", Value: above, optional: true},
		{Name: "tên văn bản", Value: in.Title, optional: true}, // proposing asks for it
		{Name: moreTextField, Value: in.Text, optional: true},
		{Name: "tờ khai", Value: answered(answers), kind: resulttemplate.Lines},
	}, answers, []Field{
		{Name: subjectField, Value: letterhead.Subject(p.Name.VI)},
		{Name: basisField, Value: ts.cite(laws), kind: resulttemplate.Lines, hint: set.LeftOut(laws, ts.Today())},
		{
			Name: "căn cứ", Value: strings.Join(set.Cite(laws, ts.Today()), "\n"), kind: resulttemplate.Bases,
			hint: set.LeftOut(laws, ts.Today()),
		},
	})
}

// said has every answer of the form as words.
func (ts *Templates) said(root dossier.State, p directory.Procedure) map[string]string {
	out := map[string]string{}
	if f, err := ts.FormOf(p); err == nil { // else the specialist types them
		for id, words := range f.Say(root.Submission.Answers) {
			out[id] = words.VI
		}
	}
	return out
}

func (ts *Templates) answers(root dossier.State, p directory.Procedure) (out []Field) {
	f, err := ts.FormOf(p)
	if err != nil {
		return nil // a template that asks for an answer is refused for its unknown field
	}
	section := ""
	for _, row := range f.Show(root.Submission.Answers) {
		section = cmp.Or(row.Section.VI, section)
		if q, _ := f.Field(row.ID); q.Kind == form.Boolean && q.Required {
			continue // the applicant's pledge is no fact of a result
		}
		out = append(out, Field{Name: answerPrefix + row.ID, Label: row.Label, Value: row.Value.VI, section: section})
	}
	return out
}

// answered lists the answers that were given, below the headings of the form.
func answered(all []Field) string {
	var lines []string
	section := ""
	for _, a := range all {
		if a.Value == "" {
			continue
		}
		if a.section != section {
			lines, section = append(lines, a.section+":"), a.section
		}
		lines = append(lines, "- "+a.Label.VI+": "+a.Value)
	}
	return strings.Join(lines, "\n")
}

// Fields are all that a template of a procedure may have.
func (ts *Templates) Fields(p directory.Procedure) []Field {
	d, _ := ts.documents().For(p.Code)
	all := append(signingFields("", Signatory{Day: ts.Today()}), ts.dossierFields(dossier.State{}, p, d, Content{})...)
	for _, f := range d.Fields {
		for _, part := range f.Parts() {
			all = append(all, Field{Name: strings.TrimSuffix(resulttemplate.Prefix+f.ID+"."+part, "."), Label: f.Label})
		}
	}
	return all
}

// asText parts double braces, so that nothing which somebody has typed is ever taken for a field.
func asText(s string) string {
	if s = input.Text(s); strings.HasSuffix(s, "{") { // the next field's value may begin with one
		s += " "
	}
	return strings.ReplaceAll(strings.ReplaceAll(s, "{{", "{ {"), "{{", "{ {")
}

func valuesOf(fields []Field) map[string]string {
	out := map[string]string{}
	for _, f := range fields {
		out[docx.Key(f.Name)] = asText(f.Value)
	}
	return out
}

// MaxTitle bounds the title of a result, in characters.
const MaxTitle = 80

func suggestedTitle(c *Case) string {
	if c.IsMemo() {
		return map[action.Kind]string{
			action.Requested: "Tờ trình", action.Reported: "Tờ trình", action.Opined: "Công văn",
		}[c.action()]
	}
	if c.document.Title != "" {
		return c.document.Title
	}
	named, decision := cmp.Or(c.Result, c.Plan.Procedure.Result.VI), i18n.VI.T("proposal.decision")
	if named == "" || strings.HasPrefix(named, decision) {
		return decision
	}
	if named, _, _ = strings.Cut(named, ";"); utf8.RuneCountInString(named) > MaxTitle {
		return i18n.VI.T("proposal.notice")
	}
	return named
}

// documents are the forms of results that hold today.
func (ts *Templates) documents() resulttemplate.Set {
	return resulttemplate.On(ts.Catalogue, ts.Today())
}
