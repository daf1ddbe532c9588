package web

import (
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/filing"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/premises"
)

// paperPages attach papers to a draft and remove them.
type paperPages struct {
	draftPages *draftPages
	drafts     *office.Drafts
	repeats    *repeats
	slots      *portalSlots
	uploads    *filing.Uploads
}

// The page of a draft's papers is one form, so that every button on it saves every file that was chosen.

func (h *paperPages) papers(c *call, who premises.Citizen) error { return h.showPapers(c, who, nil) }

func (h *paperPages) showPapers(c *call, who premises.Citizen, faults []page.Problem) error {
	d, head, err := h.draftPages.openDraft(c, who)
	if err != nil {
		return err
	}
	form := page.Form{Once: newOnce(), Problems: faults}
	out := page.Papers{Form: form, Draft: head, Slots: draftSlots(c, d), Max: office.MaxPaper}
	for i, s := range out.Slots {
		out.Slots[i].Error = form.Fault(s.ID)
		out.Slots[i].Closed = !d.AsksFor(s.ID)
	}
	if err := h.slots.papers.fill(c, draftSlot[page.Papers]{who, d, &out}); err != nil {
		return err
	}
	return c.show(out)
}

// attach saves the files that were chosen, then does what the button says. A file that is refused costs no other.
func (h *paperPages) attach(c *call, who premises.Citizen) error {
	v, f, err := c.firstFile()
	var faults []page.Problem
	for ; err == nil && f != nil; f, err = c.parts.next() {
		fault, err := h.attachFile(c, who, v.Get("once"), f)
		if err != nil {
			c.drain()
			return err
		}
		if fault != "" {
			faults = append(faults, page.Problem{Field: f.slot(), Text: strings.TrimPrefix(f.Name+": "+fault, ": ")})
		}
	}
	if err == nil && v.Has("remove") {
		err = h.removePaper(c, who, v.Get("remove"))
	}
	at, some := "/drafts/"+c.r.PathValue("id"), len(c.parts.files) > 0 || v.Has("uploaded")
	here := at + "/papers"
	if fromCheck(c) {
		here += "?back=check"
	}
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		return h.showPapers(c, who, faults)
	case v.Has("remove"):
		return c.seeDone(here, "detached")
	case v.Has("continue"):
		return h.seeCheck(c, who, v.Has("join"), some)
	case some:
		return c.seeDone(here, "attached")
	}
	return h.showPapers(c, who, []page.Problem{{Field: v.Get("requirement"), Text: c.l.T("fault.file")}})
}

// seeCheck leads on to the page that checks the draft, and says what has happened to its files.
func (h *paperPages) seeCheck(c *call, who premises.Citizen, join, attached bool) error {
	check, notice := "/drafts/"+c.r.PathValue("id")+"/check", ""
	if join {
		notice = h.join(c, who)
	}
	switch {
	case notice != "":
		return c.seeDone(check, notice)
	case attached:
		return c.seeDone(check, "attached")
	}
	return c.see(check)
}

// attachFile saves one file, or words why not. A repeat of the same form with the same file is answered like the
// first.
func (h *paperPages) attachFile(
	c *call, who premises.Citizen, once string, f *uploadReader,
) (fault string, err error) {
	ctx, id := c.r.Context(), c.r.PathValue("id")
	key := strings.Join([]string{"attach", string(who.ID), id, once, f.slot(), f.Name}, "/")
	for _, x := range c.parts.files {
		if x != f && x.Field == f.Field && x.Name == f.Name { // a phone calls every photo image.jpg
			key = digest.Of([]byte(key + f.Kept.String())).String()
		}
	}
	_, err = h.repeats.once(ctx, key, func() (string, error) {
		return "", h.drafts.Attach(ctx, who, id, f.slot(), f.upload())
	})
	return paperFault(c, err)
}

// paperFault words why a draft does not take a file; the error is one that is not the file's.
func paperFault(c *call, err error) (string, error) {
	if directory.CodeOf(err) == directory.Exhausted {
		return c.l.T("fault.files_many"), nil
	}
	return c.fileFault(err, office.MaxPaper)
}

func (h *paperPages) detach(c *call, who premises.Citizen) error {
	v, err := c.post()
	if err == nil {
		err = h.removePaper(c, who, v.Get("file"))
	}
	if err != nil {
		return err
	}
	return c.seeDone("/drafts/"+c.r.PathValue("id")+"/papers", "detached")
}

func (h *paperPages) removePaper(c *call, who premises.Citizen, id string) error {
	f, err := digest.Parse(id)
	if err != nil {
		return errMalformed
	}
	return h.drafts.Detach(c.r.Context(), who, c.r.PathValue("id"), f)
}
