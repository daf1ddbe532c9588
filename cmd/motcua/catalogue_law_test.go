package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/directory/catalogue/law"
)

// madeUpDecree ends the decree on civil status.
const madeUpDecree = `Số: 900/2026/NĐ-CP
NGHỊ ĐỊNH
Quy định thử về hộ tịch
Căn cứ Luật Hộ tịch số 60/2014/QH13;
Điều 1. Hiệu lực thi hành
1. Nghị định này có hiệu lực từ ngày 01 tháng 01 năm 2026.
2. Nghị định số 123/2015/NĐ-CP hết hiệu lực kể từ ngày Nghị định này có hiệu lực.
3. Bãi bỏ Điều 5 Nghị định số 23/2015/NĐ-CP.`

func TestAnActIsReadConfirmedAndWatched(t *testing.T) {
	text, out := filepath.Join(t.TempDir(), "act.txt"), filepath.Join(t.TempDir(), "law.json")
	noError(t, os.WriteFile(text, []byte(madeUpDecree), 0o600))
	read := worked(t, "catalogue", "act", "--lang", "en", "--text", text)
	if !strings.Contains(read, "2. repeals in part: 23/2015/NĐ-CP\n    Điều 1.3: Bãi bỏ Điều 5") {
		t.Errorf("the reading: %s", read)
	}
	for want, flags := range map[string][]string{
		"không có mục \"3\"":  {"--text", text, "--confirm", "3", "--out", out},
		"--out để ghi":        {"--text", text, "--confirm", "1"},
		"needs its first day": {"--number", "NĐ 900/2026", "--title", "x", "--amends", "NĐ 23/2015", "--out", out},
	} {
		if code, _, errs := typed(t, append([]string{"catalogue", "act"}, flags...)...); code == 0 ||
			!strings.Contains(errs, want) || fileExists(out) {
			t.Errorf("%v: exit %d, %s", flags, code, errs)
		}
	}
	worked(t, "catalogue", "act", "--text", text, "--confirm", "1", "--out", out)
	worked(t, "catalogue", "lint", out)
	for day, want := range map[string]law.Standing{"2025-12-31": law.WillEnd, "2026-01-01": law.Ended} {
		var r law.Report
		printed := worked(t, "catalogue", "law", "--json", "--act", "nđ 900/2026", "--date", day, out)
		noError(t, json.Unmarshal([]byte(printed), &r))
		if len(r.Impacts) != 1 || r.Impacts[0].Standing != want || !strings.Contains(printed, `"1.001193"`) {
			t.Errorf("%s: %.400s", day, printed)
		}
	}
}
