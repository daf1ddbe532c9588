package prefill_test

import (
	"testing"

	"motcua/node/document/idcard"
	"motcua/node/dossier/form/prefill"
)

func FuzzSplitScan(f *testing.F) {
	const card = "056090123456|225012345|Nguyễn Văn Đạt|01011990|Nam|Diên Khánh, Khánh Hòa|15042021"
	for _, before := range []string{"", "Trần Thị Mai", "056190000001", "0561", "|"} {
		f.Add(before + card)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		before, scan := prefill.SplitScan(typed)
		if before+scan != typed {
			t.Errorf("%q and %q are not what was typed", before, scan)
		}
		if _, err := idcard.Read(typed); err == nil && before != "" {
			t.Errorf("%q is cut off a whole card", before)
		}
	})
}
