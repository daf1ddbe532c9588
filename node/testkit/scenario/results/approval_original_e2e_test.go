//go:build e2e

package results_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/wordimport"
	"motcua/node/catalogue/wordimport/resultdraft"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
	"motcua/node/dossier/resultkind"
	"motcua/node/result"
	"motcua/node/result/approval"
	"motcua/node/testkit/printtest"
)

const permitCode = "1.010702"

// permit is a ministry's file with each kind of blank, and its draft.
func permit(t *testing.T) ([]byte, wordimport.Draft) {
	lines := []string{
		"Số: ……/GP-……", "……, ngày … tháng … năm 20…", "Cấp cho: ……(1)……; Fax: ……", "Loại: □ Khách □ Hàng", "Xe ……",
		"Có giá trị đến ngày … tháng … năm 20…./.", "(Ký tên, đóng dấu)",
	}
	var body string
	var spots []docx.Spot
	for i, line := range lines {
		body += `<p><pPr><jc val="right"/></pPr><r><t>` + line + "</t></r></p>"
		for _, m := range regexp.MustCompile(`…[….(1)]*|□`).FindAllStringIndex(line, -1) {
			spots = append(spots, docx.Spot{Paragraph: i, From: m[0], To: m[1]})
		}
	}
	file, err := docx.Pack("<document><body>"+body+"</body></document>", "<styles/>")
	must(t, err)
	d := wordimport.Draft{File: digest.Of(file), Title: "Giấy phép"}
	ask := func(id, label string, kind wordimport.Kind, ties ...wordform.Tie) {
		for i := range ties {
			ties[i].ID, ties[i].At = id, spots[:1]
			spots = spots[1:]
		}
		d.Questions = append(d.Questions, wordimport.Question{ID: id, Label: label, Kind: kind, Ties: slices.Clone(ties)})
	}
	var whole wordform.Tie
	date := []wordform.Tie{{Part: wordform.Day}, {Part: wordform.Month}, {Part: wordform.Year}}
	ask(wordform.Number, "Số", wordimport.Line, whole, whole)
	ask(wordform.Place, "Nơi", wordimport.Line, whole)
	ask(wordform.Today, "Ngày", wordimport.Date, date...)
	ask("holder", "Cấp cho", wordimport.Name, wordform.Tie{Part: wordform.Capitals})
	ask("fax", "Fax", wordimport.Line, whole)
	ask("kind", "Loại", wordimport.Choice,
		wordform.Tie{Part: wordform.Tick, Option: "Khách"}, wordform.Tie{Part: wordform.Tick, Option: "Hàng"})
	ask("cars.1.plate", "Xe", wordimport.Line, whole)
	ask("until", "Đến", wordimport.Date, date...)
	return file, d
}

func (c *signingOffice) publishTemplate(code string, d wordimport.Draft, from directory.Date) {
	body, err := json.Marshal(resultdraft.FromDraft(d, map[string]string{"holder": resulttemplate.ApplicantName}))
	must(c.t, err)
	if found := resulttemplate.LintTemplate(body); found != nil {
		c.t.Fatal(found)
	}
	annex := directory.Annex{Name: resulttemplate.TemplateAnnex(code), From: from, Body: body}
	c.Province.Annexes = append(c.Province.Annexes, annex)
}

// filledPermit types all blanks, and then some pairs of a label and a value.
func (c *signingOffice) filledPermit(pairs ...string) func(*approval.Edit) {
	byLabel := map[string]string{
		"Fax": "-", "Loại": "Hàng", "Số dòng của bảng có cột “Xe”": "2", "Xe (dòng 1)": "79A-1", "Xe (dòng 2)": "{{số}}",
		"Đến": "5/3/2031",
	}
	for pair := range slices.Chunk(pairs, 2) {
		byLabel[pair[0]] = pair[1]
	}
	values := map[string]string{}
	d, _ := resulttemplate.On(c.Catalogue, c.Today()).For(permitCode)
	for _, f := range d.Fields {
		if v, ok := byLabel[f.Label.VI]; ok {
			values[f.ID] = v
		}
		for _, o := range f.Options {
			if o.Label.VI == values[f.ID] {
				values[f.ID] = o.ID
			}
		}
	}
	return func(e *approval.Edit) { e.Typed, e.Number = approval.TypedOf(values), "" }
}

func withPermit(t *testing.T) (*signingOffice, digest.Digest, wordimport.Draft) {
	c := newCommune(t)
	c.ConnectSigner()
	file, d := permit(t)
	c.Province.PublishFile(file)
	c.publishTemplate(permitCode, d, "")
	return c, c.received(khanhhoa.TwoTiers, permitCode, ""), d
}

func TestAnOriginalIsSignedOnlyWhenFilled(t *testing.T) {
	c, chain, _ := withPermit(t)
	for label, id := range map[string]string{
		"Cấp cho": "name", "Fax": "fax", "Loại": "loai", "Xe (dòng 2)": "xe", "Số dòng của bảng có cột “Xe”": "bang",
	} {
		refused(t, c.propose(chain, c.filledPermit(label, "…")), "unfilled fields: "+id)
	}
	refused(t, c.propose(chain, c.filledPermit(), func(e *approval.Edit) { e.Text = "Thêm" }), "draft_field.no_place")
	must(t, c.propose(chain, c.filledPermit()))
	choice, _ := c.read(chain)
	c.signs(1, choice)
	file := c.result(chain)
	printtest.Says(t, file, "Số: 01/GP-UBND", "Cấp cho: TRẦN THỊ SÁU; Fax: –", "□ Khách", "Xe 79A-1", "Xe { {số}}",
		"đến ngày 05 tháng 03 năm 2031./.", "đóng dấu) "+c.head.Name)
	words, err := result.Words(file)
	must(t, err)
	for _, left := range []string{"…", "□ Hàng", "ngày ngày"} {
		if strings.Contains(words, left) {
			t.Errorf("%q is left in: %s", left, words)
		}
	}
}

func TestAnOriginalWaitsForItsFile(t *testing.T) {
	c := newCommune(t)
	chain := c.received(khanhhoa.TwoTiers, permitCode, "")
	file, d := permit(t)
	refused(t, c.propose(chain), "origin.no_template")
	c.publishTemplate(permitCode, d, "")
	if kind := c.item(chain).Origin.Kind; kind != resultkind.Own {
		t.Errorf("kind = %s, want own", kind)
	}
	refused(t, c.propose(chain, c.filledPermit()), "template.not_here")
	c.Province.PublishFile(file)
	must(t, c.propose(chain, c.filledPermit()))
}

func TestAnOriginalIsReplacedWhileADraftWaits(t *testing.T) {
	c, chain, d := withPermit(t)
	typed := c.filledPermit()
	d.Questions[4].Label = "Điện thoại"
	c.publishTemplate(permitCode, d, c.Today().AddDays(1))
	must(t, c.propose(chain, typed))
	choice, _ := c.read(chain)
	c.publishTemplate(permitCode, d, c.Today())
	refused(t, c.propose(chain, typed), "unfilled fields: dien_thoai")
	c.signs(1, choice)
}

func TestAnOriginalResultIsReplaced(t *testing.T) {
	c, chain, _ := withPermit(t)
	must(t, c.propose(chain, c.filledPermit()))
	choice, _ := c.read(chain)
	c.signs(1, choice)
	ds, by := c.Proposals.Drafts, c.Proposals.Signatory(t.Context(), c.head)
	k, err := ds.DirectCase(c.head, chain, c.state(chain).Results[0].Blob)
	must(t, err)
	file, err := ds.PDF(t.Context(), c.head, k, by)
	must(t, err)
	printtest.Says(t, file, "Xe 79A-1", "thay thế", "01/GP-UBND")

	e := approval.Edit{Content: k.Proposal.Content}
	for name, want := range map[string]int{"Trần Thị Sáu": 0, "Trần Thị Sáu Hai": 1} {
		c.filledPermit("Cấp cho", name)(&e)
		shown, err := ds.Preview(t.Context(), c.head, k.With(e.Content), by)
		must(t, err)
		if len(shown.Warnings) != want {
			t.Errorf("warnings for %s = %v, want %d", name, shown.Warnings, want)
		}
	}
}

func TestAnOfficeAdaptsAnOriginal(t *testing.T) {
	c, chain, _ := withPermit(t)
	ts := c.Proposals.Drafts.Templates
	word, err := ts.For(t.Context(), permitCode)
	must(t, err)
	own := wordFile(t, "")
	own.Body = strings.NewReader(string(word))
	must(t, ts.Put(t.Context(), c.specialist, c.Province.Procedures[0], own))
	refused(t, c.propose(chain, c.filledPermit()), "unfilled fields: bang") // it has one row
	must(t, c.propose(chain, c.filledPermit("Số dòng của bảng có cột “Xe”", "1")))
}

func TestAnOfficesTemplateOutlastsAnOriginal(t *testing.T) {
	c := newCommune(t)
	chain := c.received(khanhhoa.TwoTiers, "1.001731", "")
	own := wordFile(t, "{{số}} {{nội dung}}")
	must(t, c.Proposals.Drafts.Templates.Put(t.Context(), c.specialist, c.Province.Procedures[0], own))
	_, d := permit(t)
	c.publishTemplate("1.001731", d, "")
	must(t, c.propose(chain, func(e *approval.Edit) { e.Text = "Lời thêm" }))
	_, seen := c.read(chain)
	printtest.Says(t, seen, "1.620.000 đồng", "Lời thêm")
}

func TestTheSignatoryIsWarnedOfTheBlanksOfAnOriginal(t *testing.T) {
	for want, change := range map[string]func(*wordimport.Draft){
		"":            func(*wordimport.Draft) {},
		"draft_dots":  func(d *wordimport.Draft) { d.Questions = slices.Delete(d.Questions, 4, 5) },
		"draft_payee": func(d *wordimport.Draft) { d.Questions[4].Label = "Số tài khoản" },
	} {
		c, chain, d := withPermit(t)
		change(&d)
		c.publishTemplate(permitCode, d, c.Today())
		must(t, c.propose(chain, c.filledPermit("Số tài khoản", "0123456789")))
		if got := c.item(chain).Proposal.Doubts; slices.Contains(got, "dots") != (want == "draft_dots") {
			t.Errorf("the proposal has %v, want %q", got, want)
		}
		ds := c.Proposals.Drafts
		k, err := ds.DirectCase(c.head, chain, digest.Digest{})
		must(t, err)
		shown, err := ds.Preview(t.Context(), c.head, k, c.Proposals.Signatory(t.Context(), c.head))
		must(t, err)
		var got string
		for _, w := range shown.Warnings {
			got += string(w.Kind)
		}
		if got != want {
			t.Errorf("warnings = %q, want %q", got, want)
		}
	}
}

func TestTypedBracesStayTextAtTheEndOfALine(t *testing.T) {
	c, chain, _ := withPermit(t)
	must(t, c.propose(chain, c.filledPermit("Fax", strings.Repeat("a {{mộtchữrấtdàikhôngngắt}}", 12))))
	choice, _ := c.read(chain)
	c.signs(1, choice)
	must(t, result.CheckFilled(c.result(chain)))
}
