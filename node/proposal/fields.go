package proposal

import (
	"cmp"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/docx"
	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/letter"
	"motcua/node/result"
	"motcua/node/text"
)

// Field is a field of templates.
type Field struct {
	Name  string
	Label directory.Text // of a question of the form
	Value string

	section string // of the form: it tells whose day of birth an answer is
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
		{Name: "ngày ký", Value: text.VI.T("proposal.day", day.Day(), month, day.Year())},
		{Name: "chức vụ", Value: cmp.Or(by.Title, text.VI.T("proposal.head"))},
		{Name: "người ký", Value: cmp.Or(by.Name, blank)},
	}
}

const blank = "…………"

// dossierFields are filled when a draft is made.
func (ts *Templates) dossierFields(root dossier.State, p directory.Procedure, in Content) []Field {
	head, who := letter.HeadAt(ts.Code, ts.Now(), ts.Directory.Office), root.Submission.Applicant
	var basis []string
	for _, law := range p.LegalBasis {
		basis = append(basis, text.VI.T("proposal.basis", law))
	}
	answers := ts.answers(root, p)
	var out []Field
	for _, f := range [][2]string{
		{"cơ quan", head.Name}, {"cơ quan ban hành", strings.Replace(head.Name, "ban nhân dân ", "ban nhân dân\n", 1)},
		{"cơ quan chủ quản", result.Above(head)}, {"địa danh", text.Upper(head.Place)},
		{"tên văn bản", in.Title}, {"nội dung", in.Text}, {"thủ tục", p.Name.VI}, {"mã thủ tục", p.Code},
		{"căn cứ", strings.Join(basis, "\n")}, {"mã hồ sơ", root.Code},
		{"ngày tiếp nhận", text.VI.Date(time.UnixMilli(root.AcceptedAt()))}, {"họ tên", who.Name},
		{"số định danh", text.VI.Identity(who.Identity)}, {"địa chỉ", who.Address}, {"điện thoại", who.Phone},
		{"thư điện tử", who.Email}, {"tờ khai", answered(answers)},
	} {
		out = append(out, Field{Name: f[0], Value: f[1]})
	}
	return append(out, answers...)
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
		out = append(out, Field{"tờ khai." + row.ID, row.Label, row.Value.VI, section})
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
	return append(signingFields("", Signatory{Day: ts.Today()}), ts.dossierFields(dossier.State{}, p, Content{})...)
}

// valuesOf parts double braces, so that nothing which an applicant has typed is ever taken for a field.
func valuesOf(fields []Field) map[string]string {
	out := map[string]string{}
	for _, f := range fields {
		out[docx.Key(f.Name)] = strings.ReplaceAll(strings.ReplaceAll(input.Text(f.Value), "{{", "{ {"), "{{", "{ {")
	}
	return out
}

// MaxTitle bounds the title of a result, in characters.
const MaxTitle = 80

func suggestedTitle(c *Case) string {
	named, decision := cmp.Or(c.Result, c.Plan.Procedure.Result.VI), text.VI.T("proposal.decision")
	if named == "" || strings.HasPrefix(named, decision) {
		return decision
	}
	if named, _, _ = strings.Cut(named, ";"); utf8.RuneCountInString(named) > MaxTitle {
		return text.VI.T("proposal.notice")
	}
	return named
}

// SuggestedText is the text of a draft until the specialist changes it.
func (ds *Drafts) SuggestedText(c *Case) string {
	values := valuesOf(ds.Templates.dossierFields(c.Root, c.Plan.Procedure, Content{}))
	of := func(name string) string { return values[docx.Key(name)] }
	who := of("họ tên")
	if number := of("số định danh"); number != "" {
		who = text.VI.T("proposal.person", who, number)
	}
	return input.Text(strings.Join([]string{
		of("căn cứ"), text.VI.T("proposal.text", c.Root.Code, of("ngày tiếp nhận"), of("cơ quan"), of("thủ tục"), who),
		of("tờ khai"),
	}, "\n"))
}
