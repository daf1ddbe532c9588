package payments_test

import "motcua/node/office/officetest"

var must = officetest.Must
