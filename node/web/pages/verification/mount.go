// Package verification is the pages of verification: the evidence of a dossier, and the checks of evidence, signatures
// and printed sheets.
package verification

import (
	"strings"

	"motcua/node/base/workpool"
	"motcua/node/dossier/evidence"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
)

// Feature is what later features use of this one.
type Feature struct{ stamps *stampPages }

// Brought reads a form that has the fields of [SheetCheckFields], and lends what was sent to use. All visitors share
// the memory for such files. [Why] words the error.
func (f *Feature) Brought(c *site.Request, use func(typed string, file []byte) error) error {
	typed, file, err := f.stamps.read(c)
	defer f.stamps.memory.Release(file)
	if err != nil {
		c.Drain()
		return err
	}
	return use(strings.ToValidUTF8(typed, ""), file)
}

// Mount mounts the evidence of dossiers, and the pages on which anybody checks evidence and sheets.
func Mount(h *site.Host, atDesk *desk.Feature) *Feature {
	o, applicant := h.Office, h.Auth.Applicant
	proofs := &evidencePages{
		checker: &o.Signatures, auth: h.Auth, limiter: h.Limiter, made: h.Downloads, prover: &o.Prover,
		memory: &workpool.Memory{Each: evidence.MaxSize, All: 2 * evidence.MaxSize},
	}
	whole := &wholePages{evidencePages: proofs, desk: &o.Desk, dossierPages: atDesk.Dossiers, portal: &o.Portal}
	stamps := &stampPages{
		evidencePages: proofs, sheets: &o.Checker, ledger: &o.Ledger, press: &o.Press, asker: &o.Asker,
	}
	h.Portal("GET /dossiers/{code}/evidence", applicant(proofs.myEvidence))
	h.Portal("GET /dossiers/{code}/evidence/whole", applicant(whole.myWhole))
	h.Portal("GET /dossiers/{code}/files/{blob}/proof", applicant(whole.myProof))
	h.Portal("GET /dossiers/{code}/files/{blob}/check", applicant(whole.check))
	h.Portal("GET /verify", proofs.verify)
	h.Portal("POST /verify", proofs.verifyDo)
	h.Portal("GET /verify/sheet", stamps.check)
	h.Portal("POST /verify/sheet", stamps.checkDo)
	h.Portal("GET /verify/keys", stamps.keyFile)
	h.Portal("GET /verify/pocket", stamps.pocket)
	h.Portal("GET /verify/pocket.js", pocketWorker)
	h.Desk("GET /desk/evidence/{chain}", proofs.evidence)
	h.Desk("GET /desk/evidence/{chain}/whole", whole.deskWhole)
	h.Desk("GET /desk/files/{chain}/{blob}/proof", whole.deskProof)

	atDesk.Slots.Dossier.Add(func(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
		tellSignatures(c, &o.Signatures, s.Dossier.Chain, s.Page.Slots, s.Page.Results)
		return nil
	})
	return &Feature{stamps}
}
