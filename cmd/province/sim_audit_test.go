package province_test

import "motcua/directory"

// difference is one that `motcua node audit` reports.
type difference struct {
	Check, Kind, Chain, Page string
	Records                  []string
	What                     directory.Text
}

func auditTheme() theme { return theme{} }
