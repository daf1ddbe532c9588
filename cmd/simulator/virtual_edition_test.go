package simulator_test

import (
	"time"

	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/dossier/evidence"
)

// current returns the version of a procedure that an office has in force.
func (w *world) current(at directory.OfficeCode, code string) directory.Procedure {
	p, _ := w.machines[string(at)].node.Replica().Current(code, directory.DateOf(time.Now()))
	return p
}

// editionAt returns the edition that an office has.
func (w *world) editionAt(at directory.OfficeCode) *edition.Edition {
	replica := w.machines[string(at)].node.Replica()
	tables, err := evidence.OpenTables(replica.Genesis().Charter(), replica.Bytes())
	w.fatal(err)
	return tables.Edition
}
