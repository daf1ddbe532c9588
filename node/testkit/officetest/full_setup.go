package officetest

import (
	"slices"

	"motcua/directory"
	"motcua/node/office"
)

// FullSetup is what a full province has beside the fields of Province.
type FullSetup struct {
	// The published tables. Parallel tests may share them: replace a slice, and never write into it.
	Offices    []directory.Office
	Fields     []directory.Field
	Procedures []directory.Procedure
	Calendar   directory.Calendar

	Withdrawals map[string]directory.Withdrawal // by the code of the procedure
	Policy      directory.FactorPolicy

	// Configure changes an office's configuration before the office opens. It may be nil.
	Configure func(*office.Config)

	DirectoryDown bool                            // no server of the directory answers
	FreeBytes     map[directory.OfficeCode]uint64 // on the disk; an office that is not listed has plenty

	// What the offices have told the directory.
	ResetCodes map[string]string // codes for a new password, by login
	Sought     []directory.Sought
}

// Procedure finds a published procedure, even a withdrawn one.
func (f *FullSetup) Procedure(code string) (directory.Procedure, bool) {
	i := slices.IndexFunc(f.Procedures, func(p directory.Procedure) bool { return p.Code == code })
	if i < 0 {
		return directory.Procedure{}, false
	}
	return f.Procedures[i], true
}
