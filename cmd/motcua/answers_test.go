package main

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/tariff"
)

func TestEveryCommandAsksAndRemembers(t *testing.T) {
	dir, _ := startDirectory(t)
	scratch := t.TempDir()
	file := filepath.Join(scratch, "a.csv")
	fees := catalogue.TariffRows(tariff.Book{})[0]
	fees[6] = "Khác"

	// Each table has the unknown heading "Khác", so an answer must not reach another kind of table.
	for _, c := range []struct{ preview, publish, output, table, meaning string }{
		{"movein diff offices", "movein publish offices --yes --decision 1", "",
			"code,Khác,level,parent\nH32.90,Ban thử,department,H32", "office_name"},
		{"movein diff accounts", "movein publish accounts --yes", "--passwords",
			"Cơ quan,Họ tên,Khác\nH32.02,Lê An,desk", "role"},
		{"office contact --dry-run --file", "office contact --file", "", "Khác,Mã\n0258 000 0001,H32.02", "phone"},
		{"catalogue diff", "catalogue publish --yes --author An --decision 1", "",
			strings.Join(fees, "\t") + "\n1.004873\t\t\t15/01/2099\t\tMẫu\t1500\thồ sơ", "Mức thu (đồng)"},
		{"reform check", "reform publish --yes --anyway", "",
			"day,decision,Khác,office,to\n01/07/2099,NQ 5,merge,phường Vĩnh Thọ,H32.22333", "Việc"},
		{"", "host invite", "--out", "Khác,Cơ quan Office,Quản trị viên Admin,Điện thoại Telephone,Địa chỉ Address," +
			"Máy chủ Server,Trang web Portal,Tên đăng nhập Login\nH32.02,Sở,,0258 000 0002", "Mã / Code"},
	} {
		if err := os.WriteFile(file, []byte(c.table), 0o600); err != nil {
			t.Fatal(err)
		}
		shows := func(command, answer string, more ...string) {
			t.Helper()
			args := slices.Concat(strings.Fields(command), []string{file, "--data", dir}, more)
			if command == c.publish && c.output != "" {
				args = append(args, c.output, filepath.Join(scratch, c.output))
			}

			code, out, errs := typed(t, args...)
			if !strings.Contains(out+errs, `--means "Khác=`+answer) || (code == 0) == (answer == "?") {
				t.Errorf("%s %v: exit %d, want the answer %q:\n%s%s", command, more, code, answer, out, errs)
			}
		}

		if c.preview != "" {
			shows(c.preview, c.meaning, "--means", "khac="+c.meaning) // which remembers nothing
		}
		shows(c.publish, "?")
		shows(c.publish, c.meaning, "--means", "khac="+c.meaning)

		later := strings.NewReplacer("Vĩnh Thọ", "Vĩnh Hải", "0001", "0003").Replace(c.table)
		if err := os.WriteFile(file, []byte(later), 0o600); err != nil {
			t.Fatal(err)
		}
		shows(cmp.Or(c.preview, c.publish), c.meaning)
	}
}
