package casework_test

import "motcua/node/testkit/officetest"

// Short names for what most tests use.
const (
	commune   = officetest.Commune
	land      = officetest.Land
	labour    = officetest.Labour
	district  = officetest.District
	island    = officetest.Island
	successor = officetest.Successor
	huyen     = officetest.District
	xa        = officetest.Commune
	bien      = officetest.Island
	moi       = officetest.Successor
)

var must = officetest.Must
