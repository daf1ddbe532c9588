// Package workbook imports and exports reorganisation plans, as a workbook or a CSV file. It is pure.
//
// A row is one sentence of a decree: on this day, by this decision, these offices merge into that one. Rows may stand
// on any sheets, and columns in any order. Offices, levels and fields are named by code or by name, with or without
// accents. Nothing is guessed. Each of these is a [Fault] with its place: a name that fits two offices, an unknown
// column, a cell that does not apply to its row, and anything hidden or repeated.
package workbook
