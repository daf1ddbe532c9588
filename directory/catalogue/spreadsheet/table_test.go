package spreadsheet_test

import (
	"reflect"
	"testing"

	"motcua/directory/catalogue/spreadsheet"
)

// TestATableIsReadBack: codes stay texts, and nothing becomes a formula.
func TestATableIsReadBack(t *testing.T) {
	b, err := spreadsheet.Table("Sổ thu", []string{"Số", "Tiền"}, []float64{10, 20}, [][]any{
		{"0000007", int64(8000)}, {"=1+1", int64(-8000)},
	})
	if err != nil {
		t.Fatal(err)
	}
	out, err := spreadsheet.ReadXLSX("x.xlsx", b)
	want := [][]string{{"Số", "Tiền"}, {"0000007", "8000"}, {"=1+1", "-8000"}}
	if err != nil || len(out.Sheets) != 1 || out.Sheets[0].Name != "Sổ thu" ||
		!reflect.DeepEqual(out.Sheets[0].Rows, want) {
		t.Errorf("%+v %v", out, err)
	}
}
