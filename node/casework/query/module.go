package query

import (
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

const calendarPrefix = "calendar/"

// Module declares the copies of calendars.
func Module() module.Module {
	return module.Module{Name: "view", Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(calendarPrefix)),
	}}
}
