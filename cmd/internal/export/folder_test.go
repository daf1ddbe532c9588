//go:build e2e

package export

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"motcua/cmd/internal/export/parquet"
	"motcua/crypto/testenv"
	"motcua/node/integration/dataset"
	"motcua/node/testkit/officetest"
)

// readParquet reads the files of a folder with hyparquet: the values of each table.column.
func readParquet(t *testing.T, dir string) (columns map[string][]string) {
	testenv.Need(t, "node")
	reader := testenv.Installed(t, "node_modules/hyparquet/src/node.js")
	files := officetest.MustOf(filepath.Glob(dir + "/*.parquet"))
	args := append([]string{"testdata/read-parquet.mjs", reader}, files...)
	must(t, json.Unmarshal([]byte(output(t, exec.Command("node", args...))), &columns))
	return columns
}

func TestParquetHasEveryTypeInSeveralGroups(t *testing.T) {
	var file bytes.Buffer
	table, dir := everyType(), t.TempDir()
	w, rows := parquet.NewWriter(&file, table.Columns), slices.Repeat(table.Rows, 400)
	rows[602] = dataset.Row{strings.Repeat("x", 8<<20), "H32", "1"} // ends a group
	must(t, w.Write(rows), w.Close())
	must(t, os.WriteFile(dir+"/t.parquet", file.Bytes(), 0o600))
	got := readParquet(t, dir)
	for column, want := range map[string][]string{
		"t.thu_hang": {"1", "-999999999999999", "1"}, "t.chu": {oddText, "it's", "NULL"},
		"t.co": {"true", "false", "NULL"}, "t.so": {"250.50", "-0.05", "NULL"},
		"t.ngay": {"1850-02-28T00:00:00.000Z", "9999-12-31T00:00:00.000Z", "NULL"},
		"t.luc":  {"2026-11-24T17:30:00.123Z", "NULL", "NULL"},
	} {
		if !slices.Equal(got[column], slices.Repeat(want, 400)) {
			t.Errorf("%s: %q …", column, got[column][:3])
		}
	}
}

func TestParquetKeptUpToDateHasTheBytesOfARebuild(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	n, kept, rebuilt := p.Offices[commune], t.TempDir(), t.TempDir()
	n.ReceivesBirth()
	exported(n, "parquet:"+kept, register)
	p.Returned()
	a, b := exported(n, "parquet:"+kept, register), exported(n, "parquet:"+kept, register)
	if a.Dossiers != 2 || b.Whole {
		t.Errorf("after a change: %+v; after none: %+v", a, b)
	}
	exported(n, "parquet:"+rebuilt, register)
	output(t, exec.Command("diff", "-r", "-x", ownFolder, kept, rebuilt))
	refused(t, newJob(p.Offices[district], "parquet:"+kept, register), "a folder of its own")
	refused(t, newJob(n, "parquet:"+kept, births), "one purpose")
	got := readParquet(t, kept)
	if len(got["ho_so.ma_ho_so"]) != 2 || got["ho_tich_dang_ky_khai_sinh_1_001193.ho_va_ten_tre"][0] != "Trần Bảo An" {
		t.Error(got)
	}
	for column := range got {
		if !slices.Contains(got["tu_dien.id"], column) {
			t.Errorf("%s is not in the dictionary", column)
		}
	}
}
