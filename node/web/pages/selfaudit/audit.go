package selfaudit

import (
	"context"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/records/selfaudit"
	"motcua/node/records/selfaudit/dossieraudit"
	"motcua/node/records/selfaudit/money"
	"motcua/node/store/longread"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

type auditPages struct {
	auditor  selfaudit.Auditor
	dossiers dossieraudit.Checks
	money    money.Service
	rights   *account.Rights
	long     *longread.Reader
	running  chan struct{} // full while a request audits
}

func (p *auditPages) requireLeader(a directory.Account) error {
	if !p.rights.Leads(a) {
		return directory.Errorf("self-audit", directory.Denied, "it is for the office's signatories and admins")
	}
	return nil
}

func (p *auditPages) addLine(c *site.Request, a directory.Account, line *ui.Count) error {
	if !p.rights.Leads(a) {
		return nil
	}

	open, err := c.Memo(money.GlanceKey{}, p.money.Glance)
	if err != nil { // the first page opens all the same, without a verdict
		c.Log.Error("the open matters of money are not known", "err", err)
		return nil
	}

	last, err := p.auditor.Summary()
	last.Open = len(open)
	if last.At != 0 || last.Open > 0 {
		*line = ui.Count{Label: last.Verdict(c.Lang), URL: c.Base() + path, Alarm: last.NeedsAttention()}
	}
	return err
}

// run makes the handler of a button. Requests take turns, so impatient clicks do not slow the desk.
func (p *auditPages) run(do func(context.Context) error) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		if err := p.requireLeader(a); err != nil {
			return err
		}
		if _, err := c.Post(); err != nil {
			return err
		}
		ctx := c.R.Context()
		select {
		case p.running <- struct{}{}:
			defer func() { <-p.running }()
		case <-ctx.Done():
			return ctx.Err()
		}
		if err := p.long.Do(ctx, do); err != nil {
			return err
		}
		return c.Redirect(path)
	}
}

func (p *auditPages) auditAgain(ctx context.Context) error {
	_, err := p.auditor.Changes(ctx)
	return err
}

func (p *auditPages) rebuild(ctx context.Context) error {
	scope, err := p.auditor.WholeScope(ctx)
	if err != nil {
		return err
	}
	if err := p.dossiers.Rebuild(ctx, scope); err != nil {
		return err
	}
	return p.auditAgain(ctx)
}
