package view

import (
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/store"
)

const calendarPrefix = "calendar/"

// Module declares the copies of calendars.
func Module() module.Module {
	return module.Module{Name: "view", Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(calendarPrefix)),
	}}
}
