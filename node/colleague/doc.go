// Package colleague lets the admin of an office make the accounts of its staff, one by one or from a workbook.
//
// [Read] finds the rows of a workbook, [Maker.Plan] checks all of them before any account is made, [Maker.Make] asks
// the directory for each, and [Maker.Letters] prints the first passwords. An account that exists is left as it is, so
// a workbook can be mended and given again.
//
// The directory judges who may make accounts, by [motcua/directory.Staffing]. No account is made with the line cut.
package colleague
