package web

import "motcua/node/page"

// mountVerification mounts the evidence of dossiers, and the pages on which anybody checks evidence and sheets.
func mountVerification(h *host, atDesk *deskFeature) {
	o, applicant := h.office, h.gate.applicant
	proofs := &evidencePages{
		checker: &o.Signatures, edition: h.Edition, gate: h.gate, limiter: h.limiter, made: h.made, prover: &o.Prover,
	}
	whole := &wholePages{desk: &o.Desk, dossierPages: atDesk.dossiers, made: h.made, portal: &o.Portal, prover: &o.Prover}
	stamps := &stampPages{
		checker: &o.Checker, gate: h.gate, limiter: h.limiter, made: h.made, room: &proofs.room, signed: proofs,
	}
	h.portal("GET /dossiers/{code}/evidence", applicant(proofs.myEvidence))
	h.portal("GET /dossiers/{code}/evidence/whole", applicant(whole.myWhole))
	h.portal("GET /dossiers/{code}/files/{blob}/proof", applicant(whole.myProof))
	h.portal("GET /verify", proofs.verify)
	h.portal("POST /verify", proofs.verifyDo)
	h.portal("GET /verify/sheet", stamps.check)
	h.portal("POST /verify/sheet", stamps.checkDo)
	h.portal("GET /verify/keys", stamps.keyFile)
	h.portal("GET /verify/pocket", stamps.pocket)
	h.portal("GET /verify/pocket.js", pocketWorker)
	h.desk("GET /desk/evidence/{chain}", proofs.evidence)
	h.desk("GET /desk/evidence/{chain}/whole", whole.deskWhole)
	h.desk("GET /desk/files/{chain}/{blob}/proof", whole.deskProof)

	atDesk.slots.submission.add(func(c *call, s dossierSlot[page.Submission]) error {
		tellSignatures(c, &o.Signatures, s.dossier.Chain, s.page.Slots, nil)
		return nil
	})
	atDesk.slots.dossier.add(func(c *call, s dossierSlot[page.DeskDossier]) error {
		tellSignatures(c, &o.Signatures, s.dossier.Chain, s.page.Slots, s.page.Results)
		return nil
	})
}
