package intake_test

import "motcua/node/testkit/officetest"

// Short names for what most tests use.
const (
	commune  = officetest.Commune
	district = officetest.District
	island   = officetest.Island
	huyen    = officetest.District
	xa       = officetest.Commune
	bien     = officetest.Island
)

var must = officetest.Must
