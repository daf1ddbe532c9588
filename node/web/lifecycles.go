package web

import (
	"motcua/node/office"
	"motcua/node/office/services"
	"motcua/node/store/lifecycle"
)

// LifeCycles returns the tables that an office and all its services declare, for commands that have no office.
func LifeCycles() ([]lifecycle.Table, error) {
	o, err := office.Blank()
	if err != nil {
		return nil, err
	}

	services.Declare(o, nil)
	return o.LifeCycles.All(), nil
}
