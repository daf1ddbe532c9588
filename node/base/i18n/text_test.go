package i18n

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/node/account/session"
)

var verb = regexp.MustCompile(`%[0-9]*[a-z]`)

// TestBothLanguages holds that every message has both languages, in NFC, with the same verbs.
func TestBothLanguages(t *testing.T) {
	for key, p := range phrases() {
		for _, fault := range faults(p) {
			t.Errorf("%s: %s", key, fault)
		}
	}
	for want, p := range map[string]phrase{
		"missing": {"Xin chào", ""}, "verbs": {"%s ngày", "days"}, "NFC": {"Đa\u0306ng", "x"},
		"plural": {"%s ngày", "%s day|days"}, "space": {"Xin chào ", "Hello"},
	} {
		if got := strings.Join(faults(p), ";"); !strings.Contains(got, want) {
			t.Errorf("a phrase with fault %q passes as %q", want, got)
		}
	}
}

func faults(p phrase) (out []string) {
	if p.vi == "" || p.en == "" {
		return []string{"a language is missing"}
	}
	if !norm.NFC.IsNormalString(p.vi) {
		out = append(out, "not NFC")
	}
	if strings.TrimSpace(p.vi) != p.vi || strings.TrimSpace(p.en) != p.en {
		out = append(out, "space at an end")
	}
	want := verb.FindAllString(p.vi, -1)
	forms := strings.Split(p.en, "|")
	for _, form := range forms {
		if !slices.Equal(kinds(want), kinds(verb.FindAllString(form, -1))) {
			fault := "verbs differ"
			if len(forms) > 1 {
				fault = "plural: verbs differ"
			}
			out = append(out, fault)
		}
	}
	return out
}

// kinds drops widths: 09 and 9 are the same argument.
func kinds(verbs []string) (out []string) {
	for _, v := range verbs {
		out = append(out, v[len(v)-1:])
	}
	return out
}

// keyUse finds the keys that templates name.
var keyUse = regexp.MustCompile(`\b(?:t|n|vi) "([a-z0-9_.]+)"`)

// TestKeys holds that templates and Go files of node ask only for keys that are here, and that no key is left over.
// Keys that are put together at run time begin with a prefix listed here.
func TestKeys(t *testing.T) {
	made := []string{
		"weekday.", "limit.", "state.", "act.", "role.", "subject.", "method.", "notice.", "problem.", "parcel.",
		"letter.", "outcome.", "look.", "history.", "grant.", "evidence.bad.", "evidence.note.", "evidence.doubt.",
		"account.kind.", "cell.", "told.", "warning.",
	}
	made = append(made, "complaint.kind.", "complaint.did.", "complaint.do.", "complaint.finding.", "complaint.further.")
	made = append(made, "ask.", "case.tab.", "menu.size_")
	made = append(made, "stamp.", "work.col_", "work.do_", "work.due_", "work.news_", "work.no_",
		"work.tab_")
	made = append(made, "national.state.", "national.cause.", "national.field.", "national.kind.")
	made = append(made, "counter.for.", "counter.channel.", "counter.ground.", "counter.count.", "counter.return.",
		"counter.outcome.", "local.unit.", "local.fee.")
	made = append(made, "proposal.stage.", "done.", "docx.", "template.field.")
	made = append(made, "draft_field.how.", "draft_field.fault.")
	made = append(made, "colleague.column.", "colleague.does.")
	made = append(made, "reform.act.", "reform.does.", "reform.count.", "reform.gap.", "reform.stage.", "reform.fault.")
	made = append(made, "law.f.", "law.h.", "law.tile.", "law.standing.", "law.is.", "law.how.",
		"law.count.", "law.in.")
	made = append(made, "reform.done", "reform.looked", "refresh.declined") // of commands alone
	made = append(made, "outage.fault.", "raised.un", "why.", "search.topic.")
	made = append(made, "proof.by.", "code.title.", "card.do.", "card.hint.", "card.seen.")
	made = append(made, "behalf.kind.", "review.", "signinlog.way.", "money.is.", "money.do.")
	made = append(made, "round.how.", "round.app.", "holder.")
	made = append(made, "result.", "signature.", "signer.", "liaison.how", "liaison.verdict")
	made = append(made, "liaison.back_", "liaison.count_")
	made = append(made, "centre.act.", "centre.f.", "centre.h.", "centre.of.", "centre.sheet.", "centre.state.",
		"centre.did.", "centre.annex.", "centre.operation.")
	made = append(made, "builder.f.", "builder.h.", "builder.kind.", "builder.about.", "builder.known.", "builder.if.",
		"builder.topic.", "builder.note.", "builder.box.", "builder.key.")
	made = append(made, "word.title.", "word.mark.", "word.kind.", "word.why.", "word.lacks.", "word.refused.")
	made = append(made, "word.about.", "word.loses.")
	made = append(made, "online.level.", "online.why.", "unsure.mark.", "agency.", "editor.per.", "editor.by.")
	made = append(made, "editor.absence.", "refresh.kind.", "refresh.part.", "refresh.hint.")
	made = append(made, "decide.", "centre.warning")
	made = append(made, "import.is.", "numbers.agrees", "numbers.differs")
	made = append(made, "movein.column.", "movein.sheet.", "movein.status.", "movein.guide.", "movein.tool.")
	made = append(made, "certify.fault.", "certify.kind.", "certify.book.", "certify.way.", "certify.outcome.",
		"certify.persons.", "certify.run.", "certify.layout.", "certify.formulas.", "certify.choice.", "certify.remark.")
	made = append(made, "audit.by.", "audit.is.", "audit.means.", "audit.state.", "audit.flaw.", "audit.figure.",
		"audit.command.")
	made = append(made, "records.book.", "records.reason.", "records.state.")
	made = append(made, "archive.verify.") // of commands alone
	made = append(made, "rights.kind.", "rights.for.", "rights.errand.", "rights.gap.", "rights.tie.")
	made = append(made, "rights.way.", "rights.answer.", "rights.sex.")
	made = append(made, "inventory.persons.", "inventory.merger.", "inventory.loss.")
	made = append(made, "offers.view.", "offers.empty.", "offers.fact.", "offers.word.", "offers.way.", "offers.column.",
		"offers.fault.", "offers.hint.", "offers.means.")
	used := map[string]bool{}
	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		return scan(path, used)
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(used) < 100 {
		t.Fatalf("found only %d keys in use", len(used))
	}
	for key := range used {
		if _, ok := lookup(key); !ok {
			t.Errorf("%q is asked for and not in the table", key)
		}
	}
	for key := range phrases() {
		isMade := slices.ContainsFunc(made, func(p string) bool { return strings.HasPrefix(key, p) })
		if !used[key] && !isMade {
			t.Errorf("%q is in the table and nobody asks for it", key)
		}
	}
}

// scan adds the keys that a file names.
func scan(path string, used map[string]bool) error {
	switch filepath.Ext(path) {
	case ".html":
		b, err := os.ReadFile(path)
		for _, m := range keyUse.FindAllStringSubmatch(string(b), -1) {
			used[m[1]] = true
		}
		return err
	case ".go":
		if strings.HasSuffix(path, "_test.go") {
			return nil
		}
		return scanGo(path, used)
	}
	return nil
}

// scanGo takes every string literal that is a key: keys are also chosen in one place and asked for in another. The
// arguments that keysOf names count even if they are none, so that a slip is found.
func scanGo(path string, used map[string]bool) error {
	f, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
	if err != nil {
		return err
	}
	note := func(n ast.Node, anyway bool) {
		lit, ok := n.(*ast.BasicLit)
		if !ok || lit.Kind != token.STRING {
			return
		}
		s, err := strconv.Unquote(lit.Value)
		if _, known := lookup(s); err == nil && (known || anyway) {
			used[s] = true
		}
	}
	ast.Inspect(f, func(n ast.Node) bool {
		note(n, false)
		if call, ok := n.(*ast.CallExpr); ok {
			for _, key := range keysOf(call) {
				note(key, true)
			}
		}
		return true
	})
	return nil
}

// keysOf returns the arguments of a call that must be keys.
func keysOf(call *ast.CallExpr) (keys []ast.Expr) {
	sel, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return nil
	}

	name := sel.Sel.Name
	if owner := types.ExprString(sel.X); owner == "ui" || owner == "site" {
		name = owner + "." + name
	}
	for i, arg := range call.Args {
		isKey := false
		switch name {
		case "T", "N", "Message", "Count":
			isKey = i == 0
		case "Link", "Counted", "Tell", "site.Tag":
			isKey = i == 1
		case "ui.FaultAt":
			isKey = i == 2
		case "ui.Heads":
			isKey = i > 0
		case "ui.Rows":
			isKey = i%2 == 1
		}
		if isKey {
			keys = append(keys, arg)
		}
	}
	return keys
}

// TestFormats holds the ways of writing that people check with their eyes.
func TestFormats(t *testing.T) {
	at := time.Date(2026, 11, 25, 2, 5, 0, 0, time.UTC) // 09:05 in Việt Nam
	for got, want := range map[string]string{
		VI.Time(at):                          "25/11/2026 09:05",
		VI.Weekday(at):                       "thứ Tư, 25/11/2026",
		EN.Weekday(at):                       "Wednesday, 25/11/2026",
		VI.Date(time.Time{}):                 "–",
		VI.Moment(at, at.Add(time.Hour)):     "09:05",
		VI.Moment(at, at.Add(24*time.Hour)):  "25/11/2026 09:05",
		VI.Money(1234567):                    "1.234.567\u00a0₫",
		VI.Number(-1000):                     "−1.000",
		EN.Number(999):                       "999",
		EN.Number(1000):                      "1,000",
		VI.Size(2_450_000):                   "2,3\u00a0MB",
		EN.Size(2_450_000):                   "2.3\u00a0MB",
		VI.Size(20 << 20):                    "20\u00a0MB",
		EN.Size(50 << 20):                    "50\u00a0MB",
		VI.Size(20<<20 - 1):                  "19,9\u00a0MB",
		VI.Size(1<<20 - 1):                   "1023\u00a0KB",
		VI.Size(1023):                        "1.023\u00a0B",
		VI.Wait(0):                           "1 phút",
		VI.Wait(14*time.Minute + 1):          "15 phút",
		EN.Wait(time.Minute):                 "1 minute",
		VI.Wait(59*time.Minute + 1):          "1 giờ",
		EN.Wait(61 * time.Minute):            "2 hours",
		VI.Quarters(6):                       "1 ngày 4 giờ làm việc",
		EN.Quarters(4):                       "1 working day",
		VI.Limit(directory.Limit{Amount: 0}): "Trong ngày làm việc",
		EN.Limit(directory.Limit{Amount: 15, Unit: directory.WorkingDay}): "15 working days",
		EN.N("fresh.waiting", 1):           "1 dossier waiting to be sent",
		EN.T("no.such.key"):                "⟦no.such.key⟧",
		VI.Left(at.Add(48*time.Hour), at):  "còn 2 ngày",
		VI.Left(at.Add(24*time.Hour), at):  "đến hạn 09:05 ngày mai",
		VI.Left(at.Add(time.Hour), at):     "đến hạn 10:05 hôm nay",
		VI.Left(at.Add(-time.Hour), at):    "quá hạn từ 08:05 hôm nay",
		EN.Left(at.Add(-24*time.Hour), at): "1 day overdue",
		VI.Hours([]directory.Session{{From: 420, To: 690}, {From: 810, To: 1020}}): "07:00–11:30, 13:30–17:00",
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// TestPasswordsAreAskedAsTheyAreTaken holds the words to the bounds.
func TestPasswordsAreAskedAsTheyAreTaken(t *testing.T) {
	for _, l := range Langs() {
		for _, key := range []string{"fault.password", "register.password_hint"} {
			for _, bound := range []int{session.MinPassword, session.MaxPassword} {
				if s := l.T(key); !strings.Contains(s, strconv.Itoa(bound)) {
					t.Errorf("%s %s does not say %d: %q", l, key, bound, s)
				}
			}
		}
	}
}
