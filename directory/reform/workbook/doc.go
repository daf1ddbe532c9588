// Package workbook reads the plans of a reform from a workbook or a CSV file, and writes them. It is pure.
//
// A row is one sentence of a decree: on this day, by this decision, these offices merge into that one. Rows may stand
// on any sheets, and columns in any order. Offices, levels and fields are named by code or by name, with or without
// accents. Nothing is guessed: a name that fits two offices, a column that is not known, a cell that means nothing
// to its row, and what is hidden or repeated are each a [Fault] with its place.
package workbook
