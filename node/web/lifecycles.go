package web

import (
	"motcua/node/internal/records/lifecycle"
	"motcua/node/office"
)

// LifeCycles returns the tables that an office and all its features declare, for commands that have no office.
func LifeCycles() ([]lifecycle.Table, error) {
	o, err := office.Blank()
	if err != nil {
		return nil, err
	}
	// Mounting takes methods of the tables, which a nil interface does not allow.
	n := Node{Edition: struct{ Edition }{}, Offices: struct{ OfficeTables }{}, Procedures: struct{ ProcedureTables }{}}
	if _, err := New(o, n); err != nil {
		return nil, err
	}
	return o.LifeCycles.All(), nil
}
