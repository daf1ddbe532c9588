package web

import "motcua/node/complaint"

// mountComplaint mounts complaints and feedback, at the portal and at the desk.
func mountComplaint(h *host, atPortal *portalFeature, leaders *oversightFeature) {
	o := h.office
	p := &complaintPages{
		quota: o.Quota, made: h.made, gate: h.gate, ledger: &o.Ledger, limiter: h.limiter, lookup: h.lookup,
		register: &o.Complaints, raised: leaders.raised,
	}
	h.job(o.Complaints.Jobs()...)
	h.portal("GET POST "+complaintsPath, p.home)
	h.portal("GET POST "+complaintsPath+"/new", p.writeAtPortal)
	h.portal("GET "+complaintsPath+"/{case}", p.found(p.show))
	h.portal("GET POST "+complaintsPath+"/{case}/{act}", p.found(p.say))
	h.portal("GET "+complaintsPath+"/{case}/letters/{n}", p.found(p.letter))
	h.desk("GET "+deskComplaintsPath, p.list)
	h.desk("GET POST "+deskComplaintsPath+"/new", p.writeAtDesk)
	h.desk("GET "+deskComplaintsPath+"/{case}", p.atDesk)
	h.desk("GET POST "+deskComplaintsPath+"/{case}/{act}", p.do)
	h.menu.link(menuWork, 130, "complaint.enter", deskComplaintsPath+"/new", nil)
	h.menu.link(menuLead, 50, "complaint.title", deskComplaintsPath, o.Rights.Leads)
	h.menu.attend(100, p.counts)
	offerComplaining(atPortal.slots)
}

// offerComplaining leads from a dossier to a complaint about it, and from the code of a complaint to its page.
func offerComplaining(slots *portalSlots) {
	slots.confirmation.add(func(c *call, s confirmationSlot) error {
		s.page.Complain = complainURL(c, s.receipt.Alias, s.receipt.Office.Code)
		return nil
	})
	slots.dossier.add(func(c *call, s myDossierSlot) error {
		s.page.Complain = complainURL(c, s.page.Code, s.dossier.Office.Code)
		return nil
	})
	slots.tracked.add(func(c *call, s trackedSlot) error {
		s.page.Complain = complainURL(c, s.code, s.track.Office.Code)
		return nil
	})
	slots.otherCode.add(func(_ *call, s *otherCode) error {
		if code, _, ok := complaint.ParseCode(s.code); ok {
			s.path = complaintsPath + "/" + code
		}
		return nil
	})
}
