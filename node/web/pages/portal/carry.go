package portal

import (
	"cmp"
	"errors"
	"regexp"

	"motcua/directory"
	"motcua/node/casework/filing"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// carryPages take a draft elsewhere, and begin one with what is there already.
type carryPages struct {
	*draftPages
	carrier   *filing.Carrier
	catalogue env.Catalogue
}

func (h *carryPages) carry(c *site.Request, who env.Citizen) error {
	d, head, err := h.OpenDraft(c, who)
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
	qr, err := ui.NewQR(digits)
	if err != nil {
		return err
	}
	return c.Show(Carry{Draft: head, Code: d.Alias, Phone: ticket.Draft.Person.Phone, QR: qr, Whole: whole})
}

func (h *carryPages) file(c *site.Request, who env.Citizen) error {
	id := c.R.PathValue("id")
	ticket, err := h.carrier.Ticket(who, id)
	if err != nil {
		return err
	}
	site.FileHeaders(c.W.Header(), ticket.Draft.Mark(), peer.File{
		Name: "ho-so-nhap-" + ticket.Draft.Procedure + ".motcua",
	})
	c.W.Header().Set("Accept-Ranges", "none")
	site.AbortOn(c, h.carrier.Write(c.R.Context(), c.W, who, id, ticket))
	return nil
}

// Paper lets the owner of a draft look at what was uploaded.
func (h *carryPages) Paper(c *site.Request, who env.Citizen) error {
	id, err := c.PathDigest("blob")
	if err != nil {
		return err
	}
	info, body, err := h.drafts.File(c.R.Context(), who, c.R.PathValue("id"), id)
	if err != nil {
		return err
	}
	defer body.Close()
	return site.SendFile(c, id, info, body)
}

func (h *carryPages) askFile(c *site.Request, _ env.Citizen) error {
	return c.AskForm(ui.OpenFile(c.Lang), nil)
}

func (h *carryPages) takeFile(c *site.Request, who env.Citizen) error {
	v, file, err := c.StreamedUpload()
	if err != nil {
		return err
	}
	if file == nil {
		return c.AskForm(ui.OpenFile(c.Lang), ui.FaultAt(c.Lang, "file", "fault.file"))
	}
	d, err := h.carrier.Read(c.R.Context(), file.Body)
	c.Drain()
	if faults := site.BadPaperFault(c, err); faults != nil {
		return c.AskForm(ui.OpenFile(c.Lang), faults)
	}
	if errors.Is(err, filing.ErrUnreadable) {
		return c.AskForm(ui.OpenFile(c.Lang), ui.FaultAt(c.Lang, "file", "open.unreadable"))
	} else if err != nil {
		return err
	}
	d.For = d.OpenedBy(who)
	id, err := h.carrier.Begin(c.R.Context(), who, d, c.Once(v)+d.Code)
	if err != nil {
		return err
	}
	if d.For.Open() {
		id += "/for"
	}
	return c.RedirectDone("/drafts/"+id, "begun_with")
}

// elsewhere lists the drafts that other offices hold.
func (h *carryPages) elsewhere(c *site.Request, who env.Citizen) (out []Away) {
	for _, d := range h.mover.Elsewhere(c.R.Context(), who) {
		p, _ := h.catalogue.Procedure(d.Procedure, d.ProcVersion)
		out = append(out, Away{Holder: d.Holder, Once: site.NewOnce(),
			ID: d.ID, Procedure: cmp.Or(c.Short(p), d.Procedure), At: env.Millis(d.Updated),
			Office: c.Lookup.OfficeName(c, directory.OfficeCode(d.Holder))})
	}
	return out
}

var DraftID = regexp.MustCompile(`^[0-9a-f]{32}$`)

func (h *carryPages) bring(c *site.Request, who env.Citizen) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if _, ok := c.Lookup.Offices.Node(directory.OfficeCode(v.Get("office"))); !ok || !DraftID.MatchString(v.Get("id")) {
		return site.ErrMalformed
	}
	id, err := h.mover.Bring(c.R.Context(), who, v.Get("office"), v.Get("id"))
	if err != nil {
		return err
	}
	return c.Redirect("/drafts/" + id)
}

func (h *carryPages) correct(c *site.Request, who env.Citizen) error {
	if _, err := c.Post(); err != nil {
		return err
	}
	id, err := h.drafts.StartCorrection(c.R.Context(), who, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	if code, _, sent, _ := h.drafts.Submitted(who, id); sent {
		return c.RedirectDone("/dossiers/"+code, "correction_waits")
	}
	return c.Redirect("/drafts/" + id + "/check")
}

func (h *carryPages) again(c *site.Request, who env.Citizen) error {
	v, err := c.Post()
	if err = cmp.Or(err, who.May(directory.MaySend)); err != nil {
		return err
	}
	id, whole, err := h.carrier.Again(c.R.Context(), who, c.R.PathValue("code"), c.Once(v))
	if err == nil {
		err = h.carrier.Guests.AddDraft(c.R.Context(), c.Visit, who, id)
	}
	switch {
	case err != nil:
		return err
	case !whole:
		return c.RedirectDone("/drafts/"+id+"/papers", "begun_partly")
	}
	return c.RedirectDone("/drafts/"+id+"/check", "begun_with")
}

// onward is how an applicant can go on from the page of a dossier.
func onward(c *site.Request, v query.Dossier) Onward {
	phase := v.Summary().Phase
	over := phase.Ended() && !phase.Replaced() || phase.HasResult() && v.Outcome == dossier.Rejected
	return Onward{
		Once: site.NewOnce(), Back: site.CameFrom(c, "/dossiers?"), Correct: v.Correctable(), Calendar: hasDate(v.AsTrack()),
		Again: over && !v.Chain.IsZero(),
	}
}
