package web

import (
	"cmp"
	"errors"
	"regexp"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/filing"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/peer"
	"motcua/node/premises"
	"motcua/node/view"
)

// carryPages take a draft elsewhere, and begin one with what is there already.
type carryPages struct {
	carrier    *filing.Carrier
	catalogue  premises.Catalogue
	draftPages *draftPages
	drafts     *office.Drafts
	lookup     *lookup
	mover      *filing.Mover
}

func (h *carryPages) carry(c *call, who premises.Citizen) error {
	d, head, err := h.draftPages.openDraft(c, who)
	if err != nil {
		return err
	}
	ticket, err := h.carrier.Ticket(who, d.ID)
	if err != nil {
		return err
	}
	digits, whole, err := ticket.Text()
	if err != nil {
		return err
	}
	qr, err := page.NewQR(digits)
	if err != nil {
		return err
	}
	return c.show(page.Carry{Draft: head, Code: d.Alias, Phone: ticket.Draft.Person.Phone, QR: qr, Whole: whole})
}

func (h *carryPages) file(c *call, who premises.Citizen) error {
	id := c.r.PathValue("id")
	ticket, err := h.carrier.Ticket(who, id)
	if err != nil {
		return err
	}
	fileHeaders(c.w.Header(), ticket.Draft.Mark(), peer.File{Name: "ho-so-nhap-" + ticket.Draft.Procedure + ".motcua"})
	c.w.Header().Set("Accept-Ranges", "none")
	abortOn(c, h.carrier.Write(c.r.Context(), c.w, who, id, ticket))
	return nil
}

// paper lets the owner of a draft look at what was uploaded.
func (h *carryPages) paper(c *call, who premises.Citizen) error {
	id, err := digest.Parse(c.r.PathValue("blob"))
	if err != nil {
		return errNotFound
	}
	info, body, err := h.drafts.File(c.r.Context(), who, c.r.PathValue("id"), id)
	if err != nil {
		return err
	}
	defer body.Close()
	return sendFile(c, id, info, body)
}

func (h *carryPages) askFile(c *call, _ premises.Citizen) error {
	return c.askForm(page.OpenFile(c.l), nil)
}

func (h *carryPages) takeFile(c *call, who premises.Citizen) error {
	v, file, err := c.upload()
	if err != nil {
		return err
	}
	if file == nil {
		return c.askForm(page.OpenFile(c.l), []page.Problem{{Field: "file", Text: c.l.T("fault.file")}})
	}
	d, err := h.carrier.Read(c.r.Context(), file.Body)
	c.drain()
	if faults := badPaperFault(c, err); faults != nil {
		return c.askForm(page.OpenFile(c.l), faults)
	}
	if errors.Is(err, filing.ErrUnreadable) {
		return c.askForm(page.OpenFile(c.l), []page.Problem{{Field: "file", Text: c.l.T("open.unreadable")}})
	} else if err != nil {
		return err
	}
	d.For = d.OpenedBy(who)
	id, err := h.carrier.Begin(c.r.Context(), who, d, v.Get("once")+d.Code)
	if err != nil {
		return err
	}
	if d.For.Open() {
		id += "/for"
	}
	return c.seeDone("/drafts/"+id, "begun_with")
}

// elsewhere lists the drafts that other offices hold.
func (h *carryPages) elsewhere(c *call, who premises.Citizen) (out []page.Away) {
	for _, d := range h.mover.Elsewhere(c.r.Context(), who) {
		p, _ := h.catalogue.Procedure(d.Procedure, d.ProcVersion)
		out = append(out, page.Away{Holder: d.Holder, Once: newOnce(), Begun: page.Begun{
			ID: d.ID, Procedure: cmp.Or(c.in(p.Name), d.Procedure), At: premises.Millis(d.Updated),
			Office: h.lookup.officeName(c, directory.OfficeCode(d.Holder)),
		}})
	}
	return out
}

var draftID = regexp.MustCompile(`^[0-9a-f]{32}$`)

func (h *carryPages) bring(c *call, who premises.Citizen) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	if _, ok := h.lookup.offices.Node(directory.OfficeCode(v.Get("office"))); !ok || !draftID.MatchString(v.Get("id")) {
		return errMalformed
	}
	id, err := h.mover.Bring(c.r.Context(), who, v.Get("office"), v.Get("id"))
	if err != nil {
		return err
	}
	return c.see("/drafts/" + id)
}

func (h *carryPages) correct(c *call, who premises.Citizen) error {
	if _, err := c.post(); err != nil {
		return err
	}
	id, err := h.drafts.StartCorrection(c.r.Context(), who, c.r.PathValue("code"))
	if err != nil {
		return err
	}
	if code, _, sent, _ := h.drafts.Submitted(who, id); sent {
		return c.seeDone("/dossiers/"+code, "correction_waits")
	}
	return c.see("/drafts/" + id + "/check")
}

func (h *carryPages) again(c *call, who premises.Citizen) error {
	v, err := c.post()
	if err = cmp.Or(err, who.May(directory.MaySend)); err != nil {
		return err
	}
	id, whole, err := h.carrier.Again(c.r.Context(), who, c.r.PathValue("code"), v.Get("once"))
	if err == nil {
		err = h.carrier.Guests.AddDraft(c.r.Context(), c.visit, who, id)
	}
	switch {
	case err != nil:
		return err
	case !whole:
		return c.seeDone("/drafts/"+id+"/papers", "begun_partly")
	}
	return c.seeDone("/drafts/"+id+"/check", "begun_with")
}

// onward is how an applicant can go on from the page of a dossier.
func onward(c *call, v view.Dossier) page.Onward {
	return page.Onward{
		Once: newOnce(), Back: cameFrom(c, "/dossiers?"), Correct: v.Correctable(), Calendar: hasDate(nextDate(v)),
		Again:  v.Status.Ended() && !v.Chain.IsZero(),
		Failed: v.Status != dossier.StatusReturned || v.Outcome == dossier.Rejected,
	}
}
