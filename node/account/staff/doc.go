// Package staff handles staff onboarding: the admin of an office makes the accounts of its staff, one by one or
// from a workbook.
//
// [Read] finds the rows of a workbook. [Maker.Plan] checks all of them before any account is made. [Maker.Make] asks
// the directory for each account, and [Maker.Letters] prints the first passwords. An account that exists is left as it
// is, so a workbook can be corrected and uploaded again.
//
// The directory judges who may make accounts, by [motcua/directory.Staffing]. No account can be made offline.
package staff
