package recovery

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/numbering"
)

// These names are stored, so they never change.
const (
	placeName      = "place"
	reservedPrefix = "code/"
	numbersPrefix  = "numbers/"
)

// Module declares the comparison with the directory, and the codes that are reserved.
func (a *Auditor) Module() module.Module {
	title := directory.Text{VI: "Số đã cấp", EN: "Numbers given"}
	lost := lifecycle.Lost(directory.Text{
		VI: "Đối chiếu các số đã cấp với bản giấy.",
		EN: "Compare the numbers given with the printed sheets.",
	})
	return module.Module{Name: "regain/auditor", Jobs: a.Jobs, Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(bookmarkName), store.SettingPlace(placeName)),
		lifecycle.Cache(lifecycle.Book(leases), store.SettingPlace(numbersPrefix)),
		{
			Place:   lifecycle.Book(numbering.Answers),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.NotNeeded,
			Loss:    lost,
		},
		{
			Place:   store.SettingPlace(reservedPrefix),
			Title:   title,
			Owner:   lifecycle.Dossier(lifecycle.ByName),
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.NotNeeded,
			Loss:    lost,
		},
		{
			Place:   lifecycle.Book(store.ResumedSeries),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.NotNeeded,
			Loss: lifecycle.Deposited(func(t *store.Tx, name string, r store.Resumed) error {
				return t.Prints().RestoreResumed(name, r)
			}),
		},
	}}
}

// Module declares the recovery from other offices.
func (rg *Recoverer) Module() module.Module {
	return module.Module{Name: "regain/regainer", Jobs: rg.Jobs, Tables: []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(regainName), lifecycle.Book(regained)),
	}}
}

// Module declares the repair of damage.
func (m *Mender) Module() module.Module {
	return module.Module{Name: "regain/mender", Jobs: m.Jobs}
}
