//go:build e2e

package certprint

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
	"motcua/node/result/certification/formula"
	"motcua/node/testkit/formulatest"
	"motcua/node/testkit/printtest"
)

func saved(t *testing.T, name string, pdf []byte, words ...string) []string {
	t.Helper()
	printtest.Save(t, "certify-"+name+".pdf", pdf)
	return printtest.Says(t, pdf, words...)
}

func TestFormulasAreReadFromTheirFiles(t *testing.T) {
	var all []certentry.Entry
	for _, k := range certentry.Kinds() {
		all = append(all, formulatest.Entry(k))
	}
	several, outside := formulatest.Entry(certentry.Signature), formulatest.Entry(certentry.Signature)
	several.Persons, outside.Place, outside.Persons[0].Way = largest().Persons[:3], "Bệnh viện tỉnh", certentry.Unable
	all = append(all, several, outside, largest())
	for i := range all {
		all[i].Copies = 1
	}
	for _, l := range Layouts() {
		saved(t, string(l), must(must(printOf(l, all...).Document()).PDF()), "125 quyển số 01/2026-SCT/CKND", "[U+738B]")
	}
	short := printOf(LabelSheet, formulatest.Entry(certentry.Copy), all[1], several, outside)
	saved(t, "short", must(must(short.Document()).PDF()), "PHIẾU CHỨNG THỰC")
}

func TestBooksAreReadFromTheirFiles(t *testing.T) {
	for _, k := range []certentry.Kind{certentry.Signature, certentry.Translation, certentry.Amendment} {
		saved(t, string(k.Book()), must(monthOf(k, 6).Document().PDF()), "056185000019", "5 việc chứng thực")
	}
	e := formulatest.Entry(certentry.Copy)
	head := letter.Head{Name: formulatest.Office, Above: "Ủy ban nhân dân tỉnh Khánh Hòa", Place: "Bắc Nha Trang"}
	y := formula.Year{Series: e.Ref.Series, Volumes: []uint32{1}, Opened: e.Time()}
	y.Months[1] = certentry.Tally{Entries: 3999, Struck: 1, Copies: 11_997, Fees: 71_982_000, First: 7431, Last: 11_430}
	y.Closing = &certentry.Closing{
		Tally: y.Months[1], By: e.Signer, At: time.Date(2027, 1, 4, 8, 0, 0, 0, directory.Zone).UnixMilli(),
	}
	saved(t, "cover", must(Cover(head.Name, wording().Books[y.Book], wording().Cover(y, head.Name)).PDF()),
		"01/2026-SCT/BS", "Khóa ngày 04 tháng 01 năm 2027")
	saved(t, "closing", must(layout.PDF(wording().Closing(y, head, "01 – 7430: Đã ghi trong sổ giấy"), layout.A4)),
		"3.999 việc", "71.982.000")
	saved(t, "posting", must(layout.PDF(wording().Posting(largest(), head), layout.A4)), "Phạm Minh Khoa")
}

func TestAWardsMonthIsOneFile(t *testing.T) {
	pages := saved(t, "copies", must(monthOf(certentry.Copy, 4000).Document().PDF()), "11430", "3.999 việc chứng thực")
	if len(pages) <= layout.MaxPages {
		t.Errorf("%d pages do not try the bound of a document", len(pages))
	}
}
