package statistics

import (
	"cmp"
	"context"
	"errors"
	"time"

	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/indicator/published"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/result/printing"
	"motcua/node/result/proof"
	"motcua/node/store/env"
	"motcua/node/web/pages/portal"
	"motcua/node/web/pages/verification"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Check asks for a receipt or the evidence of a dossier, or else for its code.
type Check struct {
	ui.Form
	Paper, ByCode []ui.Field
}

// Uploads tells that the page takes files.
func (Check) Uploads() bool { return true }

func (Check) PageFile() string             { return "public_check" }
func (Check) PageTitle(l i18n.Lang) string { return l.T("public.check") }

// Counted says how a dossier was counted.
type Counted struct {
	published.Told
	Code string
}

func (Counted) PageFile() string               { return "public_counted" }
func (p Counted) PageTitle(l i18n.Lang) string { return l.T("public.in_figures") + ": " + p.Code }

// checkPages change nothing and keep nothing, so their forms answer by themselves.
type checkPages struct {
	auth    *site.Auth
	limiter *session.Limiter
	service *publish.Service
	sheets  *verification.Feature
	checker *printing.Checker
	prover  *proof.Prover
}

func checkForm(l i18n.Lang, code string, faults []ui.Problem) Check {
	paper := []ui.Field{
		{Name: "file", Label: l.T("public.file"), Hint: l.T("public.file_hint"), Kind: ui.FileField},
		{Name: "text", Label: l.T("public.text"), Hint: l.T("public.text_hint"), Auto: "off"},
	}
	return Check{
		Form:  site.NewForm(faults...),
		Paper: ui.Beside(paper, faults), ByCode: ui.Beside(ui.TrackFields(l, code, ""), faults),
	}
}

func (h *checkPages) ask(c *site.Request) error {
	return h.askAgain(c, site.Typed(c.R.URL.Query(), "code"))
}

func (h *checkPages) askAgain(c *site.Request, code string, faults ...ui.Problem) error {
	h.auth.Greet(c)
	c.OwnPath = "/figures/check"
	return c.Show(checkForm(c.Lang, code, faults))
}

// checkTime bounds how long somebody waits for others who check.
const checkTime = 20 * time.Second

func (h *checkPages) byPaper(c *site.Request) error {
	if h.limiter.Ask(c.Address()) > 0 {
		c.Drain()
		return h.askAgain(c, "", ui.Problem{Text: c.Lang.T("fault.too_many")})
	}
	var claim published.Claim
	field := "file"
	err := h.sheets.Brought(c, func(typed string, file []byte) (err error) {
		if len(file) == 0 && typed != "" {
			field, file = "text", []byte(typed)
		}
		claim, err = h.claimIn(c.R.Context(), file)
		return err
	})
	switch why := whyNot(c.Lang, err); {
	case err == nil:
		return h.show(c, claim)
	case errors.Is(err, published.ErrNoKey):
		return h.askAgain(c, claim.Code.String(), ui.Problem{Field: "last", Text: c.Lang.T("public.old_receipt")})
	case why != "":
		return h.askAgain(c, "", ui.Problem{Field: field, Text: why})
	}
	return err
}

var errNothing = errors.New("neither a file nor a text was sent")

func whyNot(l i18n.Lang, err error) string {
	switch {
	case errors.Is(err, errNothing):
		return l.T("public.nothing")
	case errors.Is(err, context.DeadlineExceeded):
		return l.T("evidence.busy")
	case errors.Is(err, evidence.ErrShort), errors.Is(err, evidence.ErrDamaged):
		return evidence.Why(l, err)
	}
	return cmp.Or(published.Why(l, err), verification.Why(l, err))
}

// claimIn reads evidence, or a receipt: its PDF, a picture of it, or the text of its QR code.
func (h *checkPages) claimIn(ctx context.Context, b []byte) (claim published.Claim, err error) {
	if len(b) == 0 {
		return claim, errNothing
	}
	ctx, cancel := context.WithTimeout(ctx, checkTime)
	defer cancel()
	if evidence.Is(b) {
		err = h.prover.OpenEvidence(ctx, b, func(o evidence.Opened) (err error) {
			claim, err = published.FromEvidence(o)
			return err
		})
		return claim, err
	}
	sheet, err := h.checker.Check(ctx, b)
	if err != nil {
		return claim, err
	}
	return published.FromReceipt(sheet)
}

func (h *checkPages) byCode(c *site.Request) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	code, last, faults := portal.TypedProof(c.Lang, v)
	if len(faults) > 0 {
		return h.askAgain(c, code, faults...)
	}

	var claim published.Claim
	err = site.Guess(c, h.limiter, site.FourDigits, code, func() (err error) {
		claim, err = h.service.ClaimOf(c.R.Context(), code, last)
		return err
	})
	switch {
	case err == nil:
		return h.show(c, claim)
	case directory.CodeOf(err) == directory.Conflict:
		faults = ui.FaultAt(c.Lang, "code", "public.not_accepted")
	case directory.CodeOf(err) == directory.NoLeader:
		faults = ui.FaultAt(c.Lang, "file", "public.office_silent")
	default:
		if faults, err = portal.TrackFault(c.Lang, err); err != nil {
			return err
		}
	}
	return h.askAgain(c, code, faults...)
}

// mine checks an applicant's dossier by its evidence, which it fetches as a download of it would.
func (h *checkPages) mine(c *site.Request, who env.Citizen) error {
	code, err := dossier.ParseCode(c.R.PathValue("code"))
	if err != nil {
		return site.ErrNotFound
	}
	if h.limiter.Ask(c.Address()) > 0 {
		return h.askAgain(c, code.String(), ui.Problem{Text: c.Lang.T("fault.too_many")})
	}
	info, body, err := h.prover.MyEvidence(c.R.Context(), who, code.String())
	if directory.CodeOf(err) == directory.NoLeader {
		return h.askAgain(c, "", ui.Problem{Field: "file", Text: c.Lang.T("public.office_silent")})
	} else if err != nil {
		return err
	}
	defer body.Close()
	var claim published.Claim
	b, err := site.ReadMade(info, body)
	if err == nil {
		claim, err = h.claimIn(c.R.Context(), b)
	}
	if why := whyNot(c.Lang, err); why != "" {
		return h.askAgain(c, code.String(), ui.Problem{Text: why})
	} else if err != nil {
		return err
	}
	return h.show(c, claim)
}

func (h *checkPages) show(c *site.Request, claim published.Claim) error {
	r, err := h.service.Check(claim)
	if err != nil {
		return err
	}
	h.auth.Greet(c)
	if c.R.Method == "POST" {
		c.OwnPath = "/figures/check"
	}
	name := func(code directory.OfficeCode) string { return c.Lookup.OfficeName(c, code) }
	return c.Show(Counted{r.Tell(c.Lang, name), r.Code})
}
