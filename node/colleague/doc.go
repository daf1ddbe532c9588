// Package colleague lets the admin of an office make the accounts of its staff, one or a workbook of them.
//
// [Read] finds the rows of a workbook, [Maker.Plan] checks all of them before any account is made, [Maker.Make] asks
// the directory for each, and [Maker.Letters] prints the first passwords. Who has an account already is left as he
// or she is, so a workbook can be mended and given again.
//
// The directory judges who may, by [motcua/directory.Staffing]. No account is made with the line cut.
package colleague
