package simulator_test

import (
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/backup/scrub"
	node "motcua/node/server"
	"motcua/node/store/damage"
)

// stored is what an office's status says of its data.
func (w *world) stored(code directory.OfficeCode) scrub.Report { return w.nodeStatus(code).Data }

func (w *world) nodeStatus(code directory.OfficeCode) node.Status {
	w.t.Helper()
	s, err := w.machines[string(code)].node.Status()
	w.fatal(err)
	return s
}

// nothingIsDamaged has every office read its data through. Whatever else has happened to it, that raises no alarm.
// Some offices may lack files: a portal gives a lost dossier back, but has not all of its files.
func (w *world) nothingIsDamaged(mayLackFiles ...directory.OfficeCode) {
	w.t.Helper()
	begun := time.Now().Truncate(time.Second)
	for _, code := range w.running() {
		askAdmin[any](w, string(code), "/check", nil)
	}
	for _, code := range w.running() {
		found := func(g damage.Group) bool {
			lost := g.Kind == damage.Paper && slices.Contains(mayLackFiles, code)
			return g.State == damage.Open && g.Kind != damage.OldCopy && g.Kind != damage.Code && !lost
		}
		w.fatal(eventually(time.Minute, "reading through at "+string(code), func() error {
			if r := w.stored(code); r.Read.Before(begun) || slices.ContainsFunc(r.Damage, found) {
				return fmt.Errorf("%+v", r)
			}
			return nil
		}))
	}
}
