package exchange_test

import "motcua/node/office/officetest"

// Short names for what most tests use.
const (
	xa       = officetest.Commune
	moi      = officetest.Successor
	huyen    = officetest.District
	commune  = officetest.Commune
	island   = officetest.Island
	district = officetest.District
)

var must = officetest.Must
