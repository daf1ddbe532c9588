package docx

import "testing"

func TestDotsAreToldFromWording(t *testing.T) {
	const (
		begin = `<document><body><tbl><tr><tc><p><pPr><tabs><tab pos="900" leader="dot"/></tabs></pPr><r><t>`
		end   = `</t></r></p></tc></tr></tbl></body></document>`
	)
	for text, want := range map[string]bool{
		"Fax: …": true, "ngày...tháng": true, "Tên, tuổi……": true, "Fax: ____": true, "Fax</t><tab/><t>": true,
		"Hết./.": false, "(gà, vịt...)": false, "gà, vịt, …": false, "_____": false,
		"Fax</t></r><r><rPr><vanish/></rPr><t>……": false,
	} {
		file, err := Pack(begin+text+end, "<styles/>")
		if err != nil {
			t.Fatal(err)
		}
		f, err := Open(file)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := f.HasDots(); got != want || err != nil {
			t.Errorf("%q has dots = %t (%v), want %t", text, got, err, want)
		}
	}
}
