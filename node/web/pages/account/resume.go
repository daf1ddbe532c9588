package account

import (
	"errors"
	"time"

	"motcua/directory"
	"motcua/node/casework/dualcontrol"
	"motcua/node/web/site"
)

const resumePath = "/desk/resume"

// resumePages keep a suspended or stale account from the desk, until a colleague confirms who uses it.
type resumePages struct {
	behalf *BehalfPages
	line   site.Line
}

func mountResume(h *site.Host, p resumePages) {
	h.DetourSlot.Add(p.detour)
	h.Desk("GET POST "+resumePath, p.resume)
}

// awaited returns the confirmation that an account waits for, "" for none.
func (p resumePages) awaited(c *site.Request, a directory.Account) (dualcontrol.Kind, error) {
	online := p.line.Line() && p.line.DirectoryInReach()
	if suspended, err := p.behalf.Service.IsSuspended(c.R.Context(), a, online); suspended || err != nil {
		return dualcontrol.ResumeWork, err
	}
	if stale, err := p.behalf.Service.NeedsColleague(c.R.Context(), a, online); stale || err != nil {
		return dualcontrol.WorkOffline, err
	}
	return "", nil
}

func (p resumePages) detour(c *site.Request, d *site.Detour) error {
	at := site.PathOf(c)
	if at == resumePath || at == site.ClockPath {
		return nil
	}

	kind, err := p.awaited(c, d.Account)
	confirmsAnother := kind == dualcontrol.WorkOffline && at == confirmationsPath
	if kind != "" && !confirmsAnother {
		d.Path = resumePath
	}
	return err
}

func (p resumePages) resume(c *site.Request, a directory.Account) error {
	if _, err := site.PostedForm(c); err != nil {
		return err
	}
	kind, err := p.awaited(c, a)
	if err != nil {
		return err
	}

	ctx, service := c.R.Context(), p.behalf.Service
	action := dualcontrol.Action{Kind: kind, Account: a}
	if kind == dualcontrol.ResumeWork {
		// The time ties the confirmation to this password.
		action.Detail = time.Unix(a.Since, 0).In(directory.Zone).Format("02/01/2006 15:04:05")
		err = p.behalf.Do(c, a, action, func() error { return service.Resume(ctx, a) })
	} else if kind == dualcontrol.WorkOffline {
		err = p.behalf.Do(c, a, action, func() error { return service.Proofs.Accounts.ConfirmOffline(ctx, a.ID) })
	}

	switch {
	case errors.Is(err, ErrAsked):
		return nil
	case err != nil:
		return err
	}
	return c.Redirect("/desk")
}
