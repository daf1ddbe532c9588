//go:build e2e && linux && !race

package intake_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"
	"syscall"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/directorytest/sheettest"
	"motcua/directory/reform/workbook"
	"motcua/node/account/staff"
	"motcua/node/office/console"
)

// numbered repeats a text, with the count in place of each "#".
func numbered(n int, text string) string {
	var b strings.Builder
	for i := range n {
		b.WriteString(strings.ReplaceAll(text, "#", fmt.Sprint(i+2)))
	}
	return b.String()
}

// worstFiles are small files that ask for much, and large ones just within the budget of an upload.
func worstFiles() map[string]func() []byte {
	const heads = "Mã thủ tục,Tên thủ tục,Thành phần hồ sơ,Lĩnh vực,Họ và tên,Vai trò,Việc,Văn bản,Phí\n"
	rep := strings.Repeat
	text := func(s ...string) func() []byte { return func() []byte { return []byte(strings.Join(s, "")) } }
	book := func(rows, after string, more ...string) func() []byte {
		head := `<row><c t="str"><v>` + strings.ReplaceAll(heads, ",", `</v></c><c t="str"><v>`) + "</v></c></row>"
		return func() []byte { return sheettest.Worksheet("<sheetData>"+head+rows+"</sheetData>"+after, more...) }
	}
	const shared = "xl/sharedStrings.xml"
	return map[string]func() []byte{
		"empty far cells": book(numbered(20_000, `<row r="#"><c r="XFD#" s="0"/></row>`), ""),
		"far cells":       book(numbered(20_000, `<row r="#"><c r="XFD#"><v>1</v></c></row>`), ""),
		"wide rows":       book(numbered(20_000, `<row r="#"><c r="AMJ#"><v>1</v></c></row>`), ""),
		"merges": book(numbered(10_000, `<row r="#"><c r="Z#"><v>1</v></c></row>`),
			rep(`<mergeCell ref="A1:XFD1048576"/>`, 100_000)),
		"small merges": book(numbered(40_000, `<row><c><v>#</v></c></row>`), numbered(40_000, `<mergeCell ref="C#:D#"/>`)),
		"one text": book(rep(`<row><c t="s"><v>0</v></c></row>`, 10_000), "", shared,
			"<sst><si><t>"+rep("a ", 400_000)+"</t></si></sst>"),
		"many texts":  book("", "", shared, "<sst>"+rep("<si/>", 3_000_000)+"</sst>"),
		"styles":      book("", "", "xl/styles.xml", "<s><cellXfs>"+rep("<xf/>", 3_000_000)+"</cellXfs></s>"),
		"bomb":        book("", rep(" ", 70<<20)),
		"attributes":  book("", "<a"+rep(` a=""`, 3_000_000)+"/>"),
		"nesting":     book("", rep("<a>", 3_000_000)),
		"columns":     book("", rep(`<col min="1" max="16384" hidden="1"/>`, 300_000)),
		"many sheets": book("", "", "xl/workbook.xml", "<w><sheets>"+rep(`<sheet r:id="s0"/>`, 100_000)+"</sheets></w>"),
		"wide sheets": book(rep("<row>"+rep("<c><v>x</v></c>", 120)+"</row>", 29), "", "xl/workbook.xml",
			"<w><sheets>"+numbered(100, `<sheet name="#" r:id="s0"/>`)+"</sheets></w>"),
		"spans":       text("<table>", rep("<tr><td colspan=1000 rowspan=65534>a<td>b", 20_000), "</table>"),
		"tables":      text(rep("<table><td>", 90_000)),
		"indexes":     text("<Workbook><Worksheet><Table>", rep(`<Row><Cell Index="1024"><Data>a</Data></Cell></Row>`, 19_000)),
		"commas":      text(rep(",", 8<<20)),
		"procedures":  text(heads, numbered(49_000, "#,#,,#\n")),
		"papers":      text(heads, `1.000001,a,"`, rep("a\n", 100_000), `"`),
		"fees":        text(heads, "1.000001,a\n", numbered(49_000, ",,,,,,,,Phí #: # đồng\n")),
		"ditto marks": text(heads, "1,", rep("a ", 400_000), "\n", rep("1,nt\n", 40_000)),
		"long names":  text(heads, numbered(1000, "#,"+rep("Thủ tục ", 190)+"\n")),
		"JSON":        text(`{"format":"`, catalogue.Format, `","procedures":[`, rep("{},", 2_000_000), "{}]}"),
		"JSON lines":  text(rep("{}\n", 59_000)),
	}
}

// The caps of a process that reads one file with every reader of the pages.
const (
	memoryCap  = 512 << 20
	secondsCap = 60 // of processor time
)

func TestTheWorstFilesFitUnderACapOnMemory(t *testing.T) {
	const variable = "MOTCUA_TEST_TABLE"
	if path := os.Getenv(variable); path != "" {
		readUnderCaps(t, path)
		return
	}
	for name, write := range worstFiles() {
		path := filepath.Join(t.TempDir(), "a.xls")
		if err := os.WriteFile(path, write(), 0o600); err != nil {
			t.Fatal(err)
		}
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
		child.Env = append(os.Environ(), variable+"="+path)
		out, err := child.CombinedOutput()
		if err != nil {
			t.Errorf("%s: %v\n%.600s", name, err, out)
			continue
		}
		used := child.ProcessState.UserTime() + child.ProcessState.SystemTime()
		t.Logf("%s: %.1f s, %s", name, used.Seconds(), strings.TrimSuffix(string(out), "PASS\n"))
	}
}

func readUnderCaps(t *testing.T, path string) {
	for resource, most := range map[int]uint64{syscall.RLIMIT_DATA: memoryCap, syscall.RLIMIT_CPU: secondsCap} {
		if err := syscall.Setrlimit(resource, &syscall.Rlimit{Cur: most, Max: most}); err != nil {
			t.Fatal(err)
		}
	}
	debug.SetMemoryLimit(memoryCap / 2) // as a node has one
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	tables := catalogue.Tables{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), Fields: khanhhoa.Fields(), On: "2026-11-24",
	}
	_, errStaff := staff.ReadList(b)
	_, errReform := workbook.Read("a.xls", b, tables)
	errCatalogue := new(console.Draft).AddFile("a.xls", b, tables)
	status, _ := os.ReadFile("/proc/self/status")
	_, peak, _ := strings.Cut(string(status), "VmHWM:")
	fmt.Printf("%.12s kB: %.50v | %.50v | %.80v", strings.Fields(peak)[0], errStaff, errReform, errCatalogue)
}
