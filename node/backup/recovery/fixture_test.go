package recovery_test

import "motcua/node/testkit/officetest"

// Short names for what most tests use.
const (
	xa    = officetest.Commune
	huyen = officetest.District
	bien  = officetest.Island
	moi   = officetest.Successor
)

var must = officetest.Must
