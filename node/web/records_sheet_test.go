package web

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier/letter"
	"motcua/node/records/destruction"
	"motcua/node/records/destruction/certificate"
	"motcua/node/testkit/printtest"
	destructionpages "motcua/node/web/pages/destruction"
)

func TestASheetSaysWhetherItsRecordsAreDestroyed(t *testing.T) {
	at := time.Date(2031, 1, 6, 9, 30, 0, 0, directory.Zone)
	by := func(name string, days int) certificate.Person {
		return certificate.Person{Name: name, At: at.AddDate(0, 0, days).UnixMilli()}
	}
	head := letter.Head{Name: "Ủy ban nhân dân xã Diên Khánh", Place: "Diên Khánh"}
	st := certificate.Statement{Number: "HTL-310106-01", Proposer: by("Trần Thị Bích Ngọc", 0), Parts: []certificate.Part{
		{Title: directory.Text{VI: "Chứng thực bản sao"}, Year: 2028, Years: 2, Basis: "12/QĐ-UBND", Listed: 61},
		{Book: "looks", Year: 2029, Years: 1, Basis: "Nghị định 333/2026/NĐ-CP", Listed: 231_904},
	}}
	r := destructionpages.Review{
		Number: st.Number, Parts: []destruction.Part{{Unconfirmed: true}}, Unarchived: 37,
	}
	check := func(name string, codes int, has, lacks []string) {
		var all []string
		for i := range codes {
			all = append(all, fmt.Sprintf("H32.22327-280104-%04d", i+1))
		}
		sheet := destructionpages.SheetOf(head, st, [][]string{all, nil}, r.Warnings(i18n.VI))
		pdf, err := layout.PDF(sheet, layout.A4)
		if err != nil {
			t.Fatal(err)
		}
		printtest.Save(t, name+".pdf", pdf)
		for _, words := range has {
			if !strings.Contains(sheet.Text(), words) {
				t.Errorf("%s lacks %q", name, words)
			}
		}
		for _, words := range append(lacks, "⟦") {
			if strings.Contains(sheet.Text(), words) {
				t.Errorf("%s says %q", name, words)
			}
		}
	}
	check("records-list", 61, []string{"DANH MỤC", "280104-0061", "231.904", "37 hồ sơ thuộc diện", "chưa đối chiếu"},
		[]string{"Đã tiêu hủy", "Quyết định"})

	r.Ended = 1
	st.Decision, st.At = "214/QĐ-UBND ngày 08/01/2031", at.AddDate(0, 0, 33).UnixMilli()
	st.Approvers = []certificate.Person{by("Lê Văn Hùng", 2), by("Nguyễn Thị Thu Hà", 3)}
	st.Parts[0].Destroyed, st.Parts[1].Destroyed = 60, 231_850
	check("records-certificate", 60, []string{"BIÊN BẢN HỦY", "214/QĐ-UBND", "08/02/2031", "231.850", "Lê Văn Hùng"}, nil)
	check("records-long", destructionpages.MaxPrinted+1, []string{"5.001 hồ sơ không in"}, []string{"280104-0001"})
}
