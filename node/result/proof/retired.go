package proof

import (
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/node/dossier"
)

// addEdition adds the edition in use, and the retired rows that it proves.
func (pv *Prover) addEdition(p *proof) (err error) {
	for {
		number := pv.Directory.Number()
		if p.Edition, err = pv.Province.Update(edition.Held{}); err != nil {
			return err
		}

		err = pv.addRetired(p)
		if err != nil || len(p.Retired) == 0 || pv.Directory.Number() == number {
			return err
		}
	}
}

// addRetired adds what the dossier is checked by, and editions do not hold any more: its version of the procedure, and
// the courses of the day on which it was accepted.
func (pv *Prover) addRetired(p *proof) (err error) {
	var tables []string
	if p.begun != "" {
		tables = append(tables, course.Annex)
	}
	p.Retired, err = pv.Province.Proofs(p.versions, p.begun, tables...)
	return err
}

// noteVersion notes which version a dossier was filed under, and when and under which it was accepted.
func (p *proof) noteVersion(root *dossier.State) {
	p.versions = []replica.Use{{Code: root.Submission.Procedure, Version: root.Submission.ProcVersion}}
	if root.Code != "" {
		p.versions = append(p.versions, replica.Use{Code: root.Procedure, Version: root.ProcVersion})
		p.begun = directory.DateOf(time.UnixMilli(root.Begun))
	}
}
