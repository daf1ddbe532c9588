package records_test

import "motcua/node/office/officetest"

// Short names for what most tests use.
const (
	commune   = officetest.Commune
	successor = officetest.Successor
)

var must = officetest.Must
