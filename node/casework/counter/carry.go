package counter

import (
	"cmp"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/casework/attachment"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/store/ledger"
)

// This file says what a dossier takes along when its procedure is changed. The counter's page shows that.

// CarriedReceipt is what the right dossier records of the wrong one. Now is in Unix milliseconds.
func CarriedReceipt(wrong dossier.State, counted indicator.Item, now int64) *dossier.Changed {
	c := &dossier.Changed{Chain: wrong.Chain, Code: wrong.Code, Accepted: wrong.AcceptedAt()}
	c.FirstChain, c.FirstCode = wrong.FirstReceipt()
	if counted.Due < now {
		c.Missed = counted.Due / 1000
	}
	return c
}

// CarriedChannel is that of the right dossier. What was filed online stays online, with an officer's help.
func CarriedChannel(wrong dossier.Submission) dossier.Channel {
	return cmp.Or(wrong.Channel(), dossier.Assisted)
}

// CarriedRequirement finds a document of the wrong procedure in the right one, by its name: one id can mean two
// documents. The id is "" where the right procedure does not list it.
func CarriedRequirement(wrong ledger.Held, id string, right directory.Procedure) (rightID, name string) {
	name = attachment.Requirement(wrong.Plan.Procedure, id).Name.VI
	for _, r := range right.Requirements {
		if normalize.Fold(r.Name.VI) == normalize.Fold(name) {
			return r.ID, name
		}
	}
	return "", name
}

// CarriedAttachments are the files that the applicant has sent, under the requirements of the right procedure.
func CarriedAttachments(wrong ledger.Held, right directory.Procedure) (files []dossier.Attachment) {
	wrong.State.Scans = nil
	for _, file := range wrong.State.Papers() {
		file.Requirement, _ = CarriedRequirement(wrong, file.Requirement, right)
		files = append(files, file)
	}
	return files
}

// CarriedScans is [CarriedAttachments] for what the office has digitised.
func CarriedScans(wrong ledger.Held, right directory.Procedure) (scans []dossier.Scanned) {
	for _, scan := range wrong.State.ValidScans() {
		scan.File.Requirement, _ = CarriedRequirement(wrong, scan.File.Requirement, right)
		scans = append(scans, scan.Scanned)
	}
	return scans
}
