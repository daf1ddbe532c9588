// Package sheettest writes tables for tests, as other programs write them.
package sheettest

import (
	"archive/zip"
	"bytes"
	"fmt"
	"html"
	"maps"
	"slices"
	"strings"

	"motcua/directory/catalogue"
)

// Sheet makes a sheet of lines with semicolons. A "~" hides what it stands before: the sheet by its name, a line, or a
// column by a cell that is not the first of its line.
func Sheet(name string, lines ...string) catalogue.Sheet {
	s := catalogue.Sheet{Hidden: catalogue.Hidden{Rows: map[int]bool{}, Columns: map[int]bool{}}}
	s.Name, s.Hidden.Sheet = strings.CutPrefix(name, "~")
	for i, line := range lines {
		line, s.Hidden.Rows[i] = strings.CutPrefix(line, "~")
		cells := strings.Split(line, ";")
		for j := range cells {
			var hidden bool
			cells[j], hidden = strings.CutPrefix(cells[j], "~")
			s.Hidden.Columns[j] = s.Hidden.Columns[j] || hidden
		}
		s.Rows = append(s.Rows, cells)
	}
	return s
}

// Formats are the writers of all formats that can hide something, by name.
func Formats() map[string]func(...catalogue.Sheet) []byte {
	return map[string]func(...catalogue.Sheet) []byte{"XLSX": XLSX, "XML": XML, "HTML": HTML}
}

func when(yes bool, s string) string {
	if yes {
		return s
	}
	return ""
}

// table writes the columns and rows of a sheet. Each format has a verb for the attribute that hides, or for the text.
func table(s catalogue.Sheet, hides, column, between, row, cell, rowEnd string) string {
	var b strings.Builder
	for j := range len(s.Hidden.Columns) {
		b.WriteString(strings.ReplaceAll(fmt.Sprintf(column, when(s.Hidden.Columns[j], hides)), "#", fmt.Sprint(j+1)))
	}
	b.WriteString(between)
	for i, cells := range s.Rows {
		fmt.Fprintf(&b, row, when(s.Hidden.Rows[i], hides))
		for _, text := range cells {
			fmt.Fprintf(&b, cell, html.EscapeString(text))
		}
		b.WriteString(rowEnd)
	}
	return b.String()
}

// XLSX writes a workbook.
func XLSX(sheets ...catalogue.Sheet) []byte {
	parts, tabs := map[string]string{}, ""
	for i, s := range sheets {
		tabs += fmt.Sprintf(`<sheet name=%q r:id="s%d"%s/>`, s.Name, i, when(s.Hidden.Sheet, ` state="hidden"`))
		parts[fmt.Sprintf("xl/s%d.xml", i)] = "<worksheet><cols>" + table(s, ` hidden="1"`, `<col min="#" max="#"%s/>`,
			"</cols><sheetData>", "<row%s>", `<c t="inlineStr"><is><t>%s</t></is></c>`, "</row>") +
			"</sheetData>" + mergeCells(s) + "</worksheet>"
	}
	parts["xl/workbook.xml"] = "<workbook><sheets>" + tabs + "</sheets></workbook>"
	return Archive(parts)
}

func mergeCells(s catalogue.Sheet) (out string) {
	for _, a := range s.Merged {
		out += fmt.Sprintf(`<mergeCell ref="%v:%v"/>`,
			catalogue.Cell{Row: a.Top, Column: a.Left}, catalogue.Cell{Row: a.Bottom, Column: a.Right})
	}
	return when(out != "", "<mergeCells>"+out+"</mergeCells>")
}

// Worksheet writes a workbook of one sheet, given the XML within it. More are further parts: name, content, name, …
func Worksheet(xml string, more ...string) []byte {
	parts := map[string]string{
		"xl/workbook.xml": `<workbook><sheets><sheet name="S" r:id="s0"/></sheets></workbook>`,
		"xl/s0.xml":       "<worksheet>" + xml + "</worksheet>",
	}
	for pair := range slices.Chunk(more, 2) {
		parts[pair[0]] = pair[1]
	}
	return Archive(parts)
}

// Archive packs the parts of a workbook, and links the id sN to the part xl/sN.xml.
func Archive(parts map[string]string) []byte {
	var b bytes.Buffer
	z, links := zip.NewWriter(&b), ""
	add := func(name, content string) {
		w, _ := z.Create(name) // a buffer takes all
		w.Write([]byte(content))
	}
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		add(name, parts[name])
	}
	for i := 0; parts[fmt.Sprintf("xl/s%d.xml", i)] != ""; i++ {
		links += fmt.Sprintf(`<Relationship Id="s%d" Type="x/worksheet" Target="s%[1]d.xml"/>`, i)
	}
	add("xl/_rels/workbook.xml.rels", "<Relationships>"+links+"</Relationships>")
	z.Close()
	return b.Bytes()
}

// XML writes the XML of Excel 2003.
func XML(sheets ...catalogue.Sheet) []byte {
	var out strings.Builder
	out.WriteString(`<?xml version="1.0"?><?mso-application progid="Excel.Sheet"?>` + "\n" +
		`<Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet">`)
	for _, s := range sheets {
		out.WriteString(fmt.Sprintf(`<Worksheet ss:Name=%q><Table>%s</Table><WorksheetOptions>%s</WorksheetOptions></Worksheet>`,
			s.Name, table(s, ` ss:Hidden="1"`, "<Column%s/>", "", "<Row%s>",
				`<Cell><Data ss:Type="String">%s</Data></Cell>`, "</Row>"),
			when(s.Hidden.Sheet, "<Visible>SheetHidden</Visible>")))
	}
	return []byte(out.String() + "</Workbook>")
}

// HTML writes a web page. Its tables have no names.
func HTML(sheets ...catalogue.Sheet) []byte {
	const hides = ` style="display:none"`
	var out strings.Builder
	out.WriteString(`<html><head><meta charset="utf-8"></head><body>`)
	for _, s := range sheets {
		out.WriteString("<table" + when(s.Hidden.Sheet, hides) + ">" +
			table(s, hides, "<col%s>", "", "<tr%s>", "<td>%s</td>", "</tr>\n") + "</table>")
	}
	return []byte(out.String() + "</body></html>")
}
