package refresh

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory/catalogue"
)

// A list that is accepted withdraws procedures. So it gives codes, and nothing else.
func FuzzEndedCodes(f *testing.F) {
	f.Add("DANH MỤC BÃI BỎ\nSTT;Mã TTHC;Tên\nI;Hộ tịch\n1;1.001193;Khai sinh\n2;2.000815.000.00.00.H32;Sao y")
	f.Add("Mã\n1.001193\n\nnt\n;1.000656")
	f.Fuzz(func(t *testing.T, table string) {
		var rows [][]string
		for line := range strings.SplitSeq(table, "\n") {
			rows = append(rows, strings.Split(line, ";"))
		}

		codes, wrong := EndedCodes("ended.csv", catalogue.Book{Sheets: []catalogue.Sheet{{Rows: rows}}})
		if wrong != nil {
			return
		}
		if len(codes) == 0 {
			t.Error("a list without codes is accepted")
		}
		if i := slices.IndexFunc(codes, func(c string) bool { return !codeForm().MatchString(c) }); i >= 0 {
			t.Errorf("%q is taken for a code", codes[i])
		}
	})
}
