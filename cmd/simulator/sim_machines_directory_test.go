package simulator_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"
)

// restoreEarlierDirectory publishes a version, receives a dossier under it, and restores the directory from the backup
// of before. The editor then publishes other terms. It happens once in a story.
func (t *turn) restoreEarlierDirectory() {
	if t.machines["dir-1"].name != "dir-1" {
		t.pass("the directory has been restored")
	}
	d := &toldDossier{applicant: t.somebody(), keeper: t.someCommune(), procedure: revisedProcedures[0]}
	t.repairAll()

	backup := t.backUpDirectory()
	t.publishRevision(d.procedure, 2)
	t.fileAtCounter(d)
	t.dossiers = append(t.dossiers, d)
	before := t.lookUp(d)
	keepsItsTerms := func(since string) {
		if v := t.lookUp(d); !bytes.Equal(v.Terms, before.Terms) {
			t.fail("%s had the terms %s, and has %s since %s", v.Code, before.Terms, v.Terms, since)
		}
	}

	t.loseDirectory(backup)
	keepsItsTerms("the directory was restored")

	t.publishRevision(d.procedure, 3)
	keepsItsTerms("the next publication")

	// The offices' backups were on the lost servers.
	for _, code := range t.running() {
		t.discardImages(code, time.Time{})
		t.try(func() { t.makeFirstBackup(code) }) // an office with a standby gets no image
	}
}

// checkTermsStay wants one content for each version that a dossier has, at all offices and on all days.
func (t *turn) checkTermsStay() {
	if t.cases.versions == nil {
		t.cases.versions = map[string][]byte{}
	}

	for _, d := range t.cases.readable {
		v := d.seen
		if !d.isCasework() || v.Accepted.IsZero() || !t.isOn(v.at) {
			continue
		}
		p, known := t.node(v.at).Catalogue.Procedure(d.procedure, v.Version)
		if !known {
			t.fail("%s lacks version %d of %s, which %s has", v.at, v.Version, d.procedure, v.Code)
		}

		content, err := json.Marshal(p)
		t.fatal(err)
		name := fmt.Sprint(p.Code, " ", p.Version)
		if first, seen := t.cases.versions[name]; seen && !bytes.Equal(content, first) {
			t.fail("version %s was %s, and is %s at %s", name, first, content, v.at)
		}
		t.cases.versions[name] = content
	}
}
