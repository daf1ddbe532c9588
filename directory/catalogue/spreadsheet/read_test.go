package spreadsheet_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/directorytest/sheettest"
)

// shown writes a book as [sheettest.Sheet] takes it: "|" ends a row, " / " a sheet, and hidden columns follow "~~".
func shown(b catalogue.Book) string {
	var sheets []string
	tilde := map[bool]string{true: "~"}
	for _, s := range b.Sheets {
		var rows []string
		for i, cells := range s.Rows {
			rows = append(rows, tilde[s.Hidden.Rows[i]]+strings.Join(cells, ";"))
		}
		text := tilde[s.Hidden.Sheet] + strings.Join(rows, "|")
		if len(s.Hidden.Columns) > 0 {
			text += fmt.Sprint("~~", slices.Sorted(maps.Keys(s.Hidden.Columns)))
		}
		if len(s.Merged) > 0 {
			text += fmt.Sprint(s.Merged)
		}
		sheets = append(sheets, text)
	}
	return strings.Join(sheets, " / ")
}

func encoded(t testing.TB, e encoding.Encoding, s string) string {
	out, err := e.NewEncoder().String(s)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func worksheet(xml string, more ...string) string { return string(sheettest.Worksheet(xml, more...)) }

func xml2003(table string) string {
	return `<?xml version="1.0"?><ss:Workbook><ss:Worksheet ss:Name="S"><ss:Table>` + table +
		`</ss:Table></ss:Worksheet></ss:Workbook>`
}

type example struct{ what, file, want string }

func examples(t testing.TB) []example {
	const (
		ab, cd = "<tr><td>a</td><td>b</td></tr>", "<tr><td>c</td><td>d</td></tr>"
		list   = "<table>" + ab + cd + "</table>"
		one    = "<c><v>1</v></c>"
		cell   = `<Cell><Data ss:Type="String">a</Data></Cell>`
		names  = "<table><tr><th>Họ tên<th>Vai trò<tr><td>Lê Thị Đào<td>Một cửa</table>"
		read   = "Họ tên;Vai trò|Lê Thị Đào;Một cửa"
		tabbed = "Danh sách, năm 2026\r\nHọ tên\tVai trò\r\nLê Thị Đào\tMột cửa\r\n"
	)
	marked := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	return []example{
		{"empty far cells", worksheet(`<cols><col min="1" max="16384" style="1"/></cols><sheetData><row r="1">` + one +
			`<c r="XFD1" s="1"/></row><row r="1048576"><c r="XFD1048576" t="str"><v> </v></c></row></sheetData>`), "1"},
		{"a merge of all", worksheet("<sheetData><row>" + one + one + "</row><row>" + one + "</row></sheetData>" +
			`<mergeCells><mergeCell ref="XFD1048576:A1"/><mergeCell ref="F9:G9"/></mergeCells>`), "1;1|1[{0 0 1 1}]"},
		{"texts", worksheet(`<sheetData><row><c t="s"><v>1</v></c><c r="C1" t="inlineStr"><is><r><t>x</t></r>`+
			`<r><t>_x005F_x0041_</t></r></is></c><c><f>1+1</f><v>2</v></c></row></sheetData>`, "XL\\sharedStrings.xml",
			`<sst><si><t/></si><si><r><t>a_x000A_</t></r><r><t>b</t></r><rPh><t>no</t></rPh></si></sst>`), "a\nb;;x_x0041_;2"},
		{"hidden in a workbook", worksheet(`<cols><col min="2" max="3" hidden="true"/><col min="5" max="5" width="0"/>`+
			`</cols><sheetData><row hidden="1">`+one+`</row><row ht="0" customHeight="1">`+one+
			`</row><row outlineLevel="1" hidden="1">`+one+`</row><row collapsed="1" hidden="0" ht="15">`+one+
			`</row></sheetData>`, "xl/workbook.xml",
			`<workbook><sheets><sheet name="S" state="veryHidden" r:id="s0"/></sheets></workbook>`), "~~1|~1|~1|1~~[1 2 4]"},
		{"a character in two halves", worksheet(`<sheetData><row ht="-1"><c t="inlineStr"><is>` +
			`<t>_xD83D__xDE00__x0041_</t></is></c></row></sheetData>`), "😀A"},
		{"a part in Latin-1", worksheet(`<sheetData><row><c t="s"><v>0</v></c></row></sheetData>`, "xl/sharedStrings.xml",
			`<?xml version="1.0" encoding="ISO-8859-1"?><sst><si><t>`+"L\xea Th&#7883;</t></si></sst>"), "Lê Thị"},
		{"a part that is padded", worksheet(`<sheetData><row><c t="s"><v>0</v></c></row></sheetData>`,
			"xl/sharedStrings.xml", "<sst><si><t>a</t></si></sst>\r\n\x00\x00"), "a"},
		{"CSV that begins with a bracket", "<Họ tên>,b\n", "<Họ tên>;b"},

		{"UTF-8", names, read},
		{"words before the page", "Danh sách, năm 2026\r\n<br>\r\n" + names, read},
		{"a page in a cell of CSV", "a,b\nc,\"d\n<table>\"\ne,<table>", "a;b|c;d\n<table>||e;<table>"},
		{"hidden words in a cell", "<table><tr><td><span hidden>9<span>9</span>9</span>a<td>b<div style='display:none'>9" +
			"<tr><td><input hidden>c<td>d</table>", "a;b|c;d"},
		{"a class that hides a row's cells", "<style>tr.old td, .gone>td {display:none}</style><table>" + ab +
			"<tr class=old><td>1<td>1<tr class=gone><td>2<td>2</table>", "a;b|~1;1|~2;2"},
		{"UTF-8 that is called Latin-1", `<meta charset="iso-8859-1">` + names, read},
		{"Windows-1258", encoded(t, charmap.Windows1258, vietnamese1258(
			`<META http-equiv=Content-Type content="text/html; charset=windows-1258">`+names)), read},
		{"Windows-1252 with entities", "<meta charset=windows-1252><table><tr><td>Ngh\xe3a &amp; &#272;&agrave;o<td>\xd5" +
			cd + "</table>", "Nghãa & Đào;Õ|c;d"},
		{"a page in UTF-16", encoded(t, marked, names), read},
		{"white space", "\ufeff\n<TABLE><tr><td> a\n  <b>b</b>c<br>d<p>e</p><script>no()</script><td><!-- no -->f" +
			cd + "</TABLE>", "a bc\nd\ne;f|c;d"},
		{"spans", `<table><tr><td rowspan=2>a<td colspan="2">b<td>c<tr><td>d<td>e<td>f</table>`,
			"a;b;;c|;d;e;f[{0 0 1 0} {0 1 0 2}]"},
		{"spans without end", "<table><tr><td colspan=2000000000>t" + ab + "<tr><td rowspan=2000000000>c<td>d</table>",
			"t|a;b|c;d[{0 0 0 1} {2 0 2 0}]"},
		{"layout", "<table><tr><td>logo<td>title<tr><td colspan=2>" + list + "<tr><td>foot</table>", "a;b|c;d"},
		{"headings apart", "<table>" + ab + "</table><table>" + cd + "<tr hidden><td>e<td>f</table>", "a;b|c;d|~e;f"},
		{"two lists", list + "<table><tr><td>1<td>2<td>3<tr><td>4<td>5</table>", "a;b|c;d / 1;2;3|4;5"},
		{"two lists as wide", list + names, "a;b|c;d / " + read},
		{"a table in a cell", "<table>" + ab + "<tr><td><table><tr><td>c<td>1</table><td>d</table>", "a;b|c 1;d"},
		{"hidden in a page", "<style><!-- tr.old, .gone {display: none} @media print {.web {display:none}} --></style>" +
			"<table><col><col span=2 width=0><tr class='x old'><td>1<td>1<tr style='height:0pt'><td>2<td>2" +
			"<tr class=web style='line-height:0'><td>3<td>3<td>3<td class=gone>3<tr><td hidden>4<td hidden>4" +
			"<tbody style='visibility: collapse'><tr><td>5</tbody><tr><td>6</table>" +
			"<div style='display:none'><div></div>" + list + "</div>" + list,
			"~1;1|~2;2|3;3;3;3|~4;4|~5|6~~[1 2 3] / ~a;b|c;d / a;b|c;d"},

		{"indexes", xml2003(`<Column ss:Index="2" ss:Span="1" ss:Hidden="1"/><Column ss:Width="0"/><Row ss:Index="2">` +
			`<Cell ss:MergeAcross="1" ss:MergeDown="1"><Data>x & y</Data><Comment><ss:Data>no</ss:Data></Comment></Cell>` +
			cell + `</Row><Row ss:Height="0"><Cell ss:Index="3"><ss:Data><B>b</B>&#10;c</ss:Data></Cell></Row>` +
			`<Row ss:Index="1048576"><Cell ss:Index="16384" ss:StyleID="s"/></Row>`),
			"|x & y;;a|~;;b\nc~~[1 2 3][{1 0 2 1}]"},
		{"XML in Windows-1258", encoded(t, charmap.Windows1258, strings.Replace(xml2003(
			"<Row><Cell><Data>Đào</Data></Cell></Row>"), "?>", ` encoding="windows-1258"?>`, 1)), "Đào"},

		{"tabs in UTF-16", encoded(t, marked, tabbed), "Danh sách, năm 2026|" + read},
		{"empty cells to the far right", "a" + strings.Repeat(strings.Repeat(",", 16383)+"\n", 3),
			"a" + strings.Repeat(";", 63)},
	}
}

func TestTablesAsProgramsWriteThem(t *testing.T) {
	for _, c := range examples(t) {
		if b, err := spreadsheet.Read("x.xls", []byte(c.file), spreadsheet.Upload()); err != nil || shown(b) != c.want {
			t.Errorf("%s: %q, %v; want %q", c.what, shown(b), err, c.want)
		}
	}
}

func TestDatesOfExcel2003(t *testing.T) {
	file := strings.Replace(xml2003(`<Row><Cell><Data ss:Type="DateTime">2027-07-01T12:00:00.000</Data></Cell>`+
		`<Cell ss:StyleID="m"><Data ss:Type="DateTime">2026-12-01T00:00:00.000</Data></Cell>`+
		`<Cell ss:StyleID="n"><Data ss:Type="Number">46569</Data></Cell></Row>`), "<ss:Worksheet",
		`<Styles><Style ss:ID="m"><NumberFormat ss:Format="mmm\-yy"/></Style>`+
			`<Style ss:ID="n"><NumberFormat ss:Format="Standard"/></Style></Styles><ss:Worksheet`, 1)
	b, err := spreadsheet.Read("x.xls", []byte(file), spreadsheet.Upload())
	want := map[catalogue.Cell]catalogue.DateCell{
		{}: {Date: "2027-07-01", Typed: "01/07/2027"}, {Column: 1}: {Date: "2026-12-01", Typed: "12/2026"},
	}
	if err != nil || shown(b) != "46569.5;46357;46569" || !maps.Equal(b.Sheets[0].Dates, want) {
		t.Errorf("%+v, %v", b, err)
	}
}

func TestARefusalNamesItsCause(t *testing.T) {
	const one = "<c><v>1</v></c>"
	rows := func(n int, cells string) string {
		return "<sheetData>" + strings.Repeat("<row>"+cells+"</row>", n) + "</sheetData>"
	}
	for _, c := range []example{
		{"file", strings.Repeat("a", 2<<20+1), "over 2 MB"},
		{"unpacked", worksheet(strings.Repeat("<a/>", 1<<20+1)), "unpacks to more than 4 MB"},
		{"rows", worksheet(rows(101, one)), "more than 100 rows"},
		{"a far row", worksheet(`<sheetData><row r="1048576">` + one + "</row></sheetData>"), "more than 100 rows"},
		{"a far column", worksheet(rows(1, `<c r="XFD1"><v>1</v></c>`)), "cell S!XFD1 has text"},
		{"cells", worksheet(rows(50, `<c><v>1</v></c>`+strings.Repeat(one, 200))), "more than 10000 cells"},
		{"merged cells", worksheet(rows(100, one+one) + strings.Repeat(`<mergeCell ref="A1:B100"/>`, 50)), "10000 cells"},
		{"shared text", worksheet(rows(100, `<c t="s"><v>0</v></c>`), "xl/sharedStrings.xml",
			"<sst><si><t>"+strings.Repeat("a", 32000)+"</t></si></sst>"), "more than 1 MB of text"},
		{"sheets", string(sheettest.XLSX(make([]catalogue.Sheet, 257)...)), "more than 256 sheets"},
		{"nesting", worksheet(strings.Repeat("<a>", 200)), "nested"},
		{"nested tables", strings.Repeat("<table><td>", 200), "nested"},
		{"a span", "<table><tr><td colspan=16000><td>a</table>", "has text, but lies beyond"},
		{"an index", xml2003(`<Row ss:Index="2000000000"><Cell><Data>a</Data></Cell></Row>`), "more than 100 rows"},
		{"a line", strings.Repeat(",", 3<<19), "longer than 1 MB"},
		{"a lost text", worksheet(rows(1, `<c t="s"><v>7</v></c>`)), "text of cell A1 is missing"},
		{"half a page", "<table><tr><td>a<td>b<tr><td>c<td>15", "cut off"},
		{"half the XML", strings.TrimSuffix(xml2003(""), "</ss:Workbook>"), "cut off"},
		{"MHTML", "MIME-Version: 1.0\r\nX-Document-Type: Workbook\r\nContent-Type: multipart/related; boundary=x", "MHTML"},
		{"frames", `<html><frameset rows="*,39"><frame src="a_files/sheet001.htm"></frameset></html>`, "frameset"},
		{"a page to sign in", "<html><body><p>Hết phiên làm việc</p></body></html>", "no table"},
		{"a PDF", "%PDF-1.7\n", "no table"},
		{"ODS", string(sheettest.Archive(map[string]string{"content.xml": "<a/>"})), ".ods"},
		{"an unknown encoding", "<meta charset=tcvn><table><td>\xd6\xd0", "line 1 is not in UTF-8"},
		{"a page that names none", "<table>\n<td>L\xea</table>", "line 2 is not in UTF-8"},
		{"a bad byte in a page", "<meta charset=utf-8><table><td>L\xea</table>", "not in UTF-8"},
		{"a bad byte after the mark of UTF-8", "\ufeffa,L\xea", "not in UTF-8"},
		{"Windows-1258 with a dash", "a;b\r\n12/Q\xd0\x96UBND;L\xea", "line 2 is not in UTF-8; save the file as CSV UTF-8"},
		{"UTF-16 without its mark", "a\x00;\x00b\x00\n\x00", "CSV UTF-8"},
	} {
		budget := spreadsheet.Budget{File: 2 << 20, Unpacked: 4 << 20, Rows: 100, Cells: 10_000, Text: 1 << 20}
		_, err := spreadsheet.Read("x.xls", []byte(c.file), budget)
		if r, ok := errors.AsType[*spreadsheet.Refusal](err); !ok || !strings.Contains(r.Why.EN, c.want) ||
			strings.Contains(r.Why.VI+r.Why.EN, "%!") {
			t.Errorf("%s: %v; want %q", c.what, err, c.want)
		}
	}
}

// TestTooManyRowsAreRefused counts those of all sheets.
func TestTooManyRowsAreRefused(t *testing.T) {
	for rows, refused := range map[int]bool{catalogue.MaxRows: false, catalogue.MaxRows + 2: true} {
		xml := fmt.Sprintf(`<x:sheetData><x:row r="%d"><x:c><x:v>1</x:v></x:c></x:row></x:sheetData>`, rows/2)
		_, err := spreadsheet.ReadXLSX("x.xlsx", sheettest.Worksheet(xml, "xl/workbook.xml",
			`<workbook><sheets><sheet name="a" r:id="s0"/><sheet name="b" r:id="s0"/></sheets></workbook>`))
		if strings.Contains(fmt.Sprint(err), "divide the workbook") != refused || !refused && err != nil {
			t.Errorf("%d rows: %v", rows, err)
		}
	}
	if _, err := spreadsheet.ReadCSV("x.csv", []byte(strings.Repeat("a,b\n", catalogue.MaxRows+2))); err == nil ||
		!strings.Contains(err.Error(), "divide the workbook") {
		t.Errorf("a table: %v", err)
	}
}

func TestASmallFileGetsASmallerBudget(t *testing.T) {
	for want, xml := range map[string]string{
		"rows":    "<sheetData>" + strings.Repeat("<row><c><v>1</v></c></row>", 60_000) + "</sheetData>",
		"cells":   "<sheetData><row><c r='AMJ9000'><v>1</v></c></row></sheetData><mergeCell ref='A1:AMJ9000'/>",
		"unpacks": strings.Repeat(" ", 30<<20),
	} {
		if _, err := spreadsheet.ReadXLSX("x", sheettest.Worksheet(xml)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}

// TestCellsAreThoseThatExcelizeReads holds the reader against another.
func TestCellsAreThoseThatExcelizeReads(t *testing.T) {
	written, err := spreadsheet.WriteXLSX(catalogue.WriteBook(own(), tables()), tables(), []string{"_x0041_ <&>"})
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range [][]byte{written, office(t)} {
		book, err := spreadsheet.ReadXLSX("x.xlsx", file)
		f, errOther := excelize.OpenReader(bytes.NewReader(file), excelize.Options{RawCellValue: true})
		if err != nil || errOther != nil || len(book.Sheets) != f.SheetCount {
			t.Fatal(len(book.Sheets), err, errOther)
		}
		for _, s := range book.Sheets {
			if want, err := f.GetRows(s.Name); err != nil || !slices.EqualFunc(s.Rows, want, slices.Equal) {
				t.Errorf("%s is read otherwise: %v", s.Name, err)
			}
		}
		f.Close()
	}
}

// FuzzRead also gives its text as the sheet of a workbook, for no change to an archive passes its checksum.
func FuzzRead(f *testing.F) {
	for _, c := range examples(f) {
		f.Add(c.file[:min(len(c.file), 2000)])
	}
	f.Add(`<cols><col min="1" max="2" hidden="1"/></cols><sheetData><row r="2"><c r="B2"><v>1</v></c></row></sheetData>` +
		`<mergeCell ref="A1:B2"/>`)
	budget := spreadsheet.Budget{File: 1 << 20, Unpacked: 1 << 20, Rows: 100, Cells: 5000, Text: 1 << 20}
	f.Fuzz(func(t *testing.T, text string) {
		for _, file := range []string{text, worksheet(text)} {
			book, _ := spreadsheet.Read("x", []byte(file), budget)
			rows, cells := 0, 0
			for _, s := range book.Sheets {
				for _, row := range s.Rows {
					rows, cells = rows+1, cells+len(row)
				}
				for _, a := range s.Merged {
					if a.Top < 0 || a.Left < 0 || a.Bottom < a.Top || a.Bottom >= len(s.Rows) {
						t.Errorf("%v lies outside %d rows", a, len(s.Rows))
					}
				}
			}
			if rows > budget.Rows || cells > budget.Cells {
				t.Errorf("%d rows, %d cells", rows, cells)
			}
		}
	})
}
