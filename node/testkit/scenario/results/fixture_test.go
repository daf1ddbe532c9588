package results_test

import "motcua/node/testkit/officetest"

// Short names for what most tests use.
const (
	xa        = officetest.Commune
	bien      = officetest.Island
	huyen     = officetest.District
	commune   = officetest.Commune
	island    = officetest.Island
	successor = officetest.Successor
	district  = officetest.District
)

var must = officetest.Must
