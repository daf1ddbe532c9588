package web

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/wordimport"
	"motcua/node/catalogue/wordimport/resultdraft"
	"motcua/node/document/docx"
	"motcua/node/dossier/form"
	"motcua/node/dossier/terms"
	"motcua/node/office/console"
	consolepages "motcua/node/web/pages/console"
)

// wordEditor has begun the check of a Word file.
type wordEditor struct {
	consolepages.WordQuestions
	draft  console.Draft
	entry  catalogue.Entry
	tables catalogue.Tables
}

func beginWordCheck(t *testing.T, code string, labels ...string) *wordEditor {
	t.Helper()
	body := ""
	for _, label := range labels {
		body += "<p><r><t>" + label + ": ....</t></r></p>"
	}
	file, err := docx.Pack("<document><body>"+body+"</body></document>", "<styles/>")
	if err != nil {
		t.Fatal(err)
	}
	check, err := console.ReadWord("mau.docx", file, wordimport.Application)
	if err != nil {
		t.Fatal(err)
	}

	e := &wordEditor{tables: catalogue.Tables{Procedures: khanhhoa.TwoTiers.Procedures(), On: "2026-11-25"}}
	e.entry.Procedure = e.tables.Newest()[code]
	e.draft.BeginWord(e.entry.Procedure, check)
	e.WordQuestions = consolepages.QuestionsOf(i18n.EN, check, e.entry.Procedure)
	return e
}

func (e *wordEditor) confirm(t *testing.T) *form.Form {
	t.Helper()
	if err := e.draft.ConfirmWord(&e.entry, e.WordCheck, e.tables); err != nil {
		t.Fatal(err)
	}
	f, err := form.Compile(e.entry.Form)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func TestTheCheckPageChangesTiesPersonsAndStatistics(t *testing.T) {
	e := beginWordCheck(t, "1.000656", "Họ tên người yêu cầu", "Nơi cư trú", "Bệnh", "Bà", "Nghề")
	e.Apply(url.Values{
		"about-ho_ten_nguoi_yeu_cau": {"subject"}, "about-noi_cu_tru": {"-"},
		"tie-benh": {"death.cause"}, "tie-ba": {"mother_name"},
		"tie-nghe": {"unknown"}, "label-nghe": {"Nghề"}, "statistics-nghe": {"true"},
		"untied": {"true"}, "stay-deceased": {"true"},
	})
	f := e.confirm(t)

	type asked struct {
		has, sensitive bool
		known          string
	}
	for id, want := range map[string]asked{
		"requester.name":      {has: true, known: "subject.name"},
		"requester.residence": {has: true},
		"death.cause":         {has: true},
		"mother_name":         {has: true, sensitive: true},
		"nghe":                {has: true},
		"deceased.name":       {has: true},
		"death.day":           {},
	} {
		q, has := f.Field(id)
		if got := (asked{has, q.Sensitive, q.Known}); got != want {
			t.Errorf("%s = %+v, want %+v", id, got, want)
		}
	}
}

func TestTheAnswersStandOnlyForTheDocumentThatWasNamedLast(t *testing.T) {
	e := beginWordCheck(t, "1.001662", "Vị trí giếng")
	document := e.entry.Requirements[0].ID
	for _, named := range []string{document, ""} {
		e.Requirement = named
		e.confirm(t)

		use := terms.Tables{}.Define(e.entry.Procedure).UseOf(e.entry.Requirements[0])
		if (use == terms.TheForm) != (named == document) {
			t.Errorf("with %q named, the use of the document is %q", named, use)
		}
	}
}

func TestTheReviewNamesWhatAWordFormLoses(t *testing.T) {
	const cases = `{"procedures":[{"procedure":"1.001653","from_form":{"q":[{"when":{"request":["reissue"]}}]}}]}`
	e := beginWordCheck(t, "1.001653", "Họ và tên")
	e.tables.Annexes = []directory.Annex{{Name: terms.Annex, Body: []byte(cases)}}
	e.confirm(t)
	found := console.FormFindings(catalogue.Catalogue{Entries: []catalogue.Entry{e.entry}}, e.tables)

	for loss, label := range map[string]string{
		"meanings": "Số định danh", "case": "Đề nghị", "conditions": "Lý do", "English": "Giới tính",
		"statistics": "Dấu hiệu",
	} {
		names := func(f catalogue.Finding) bool {
			return strings.Contains(f.Words("en"), loss) && strings.Contains(f.Words("vi"), label)
		}
		if !slices.ContainsFunc(found, names) {
			t.Errorf("no warning about %s names %q", loss, label)
		}
	}
}

func TestAnAddedQuestionIsSuggestedForAResult(t *testing.T) {
	e := beginWordCheck(t, "1.001662", "Vị trí giếng")
	e.confirm(t)

	suggested := resultdraft.Suggest(e.Draft, resultdraft.Sources(e.entry.Procedure))
	if got := suggested["vi_tri_gieng"]; got != "vi_tri_gieng" {
		t.Errorf("source = %q, want the answer", got)
	}
}
