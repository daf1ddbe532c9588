package verification

import (
	"errors"
	"io"
	"net/url"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/base/workpool"
	"motcua/node/document/pades"
	"motcua/node/document/signedqr"
	"motcua/node/document/signedqr/verifier"
	"motcua/node/dossier/letter"
	"motcua/node/result/printing"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// stampPages check printed sheets for anyone, and hand out what checks them without a network.
type stampPages struct {
	*evidencePages
	sheets *printing.Checker
	ledger *ledger.Ledger
	press  *printing.Printer
	asker  *peer.Asker
}

func (h *stampPages) check(c *site.Request) error { return h.show(c, nil, "", nil) }

func (h *stampPages) show(c *site.Request, told *signedqr.Told, typed string, faults []ui.Problem) error {
	h.auth.Greet(c)
	c.OwnPath = "/verify/sheet"
	return c.Show(SheetCheck{
		Form: site.NewForm(faults...), Told: told,
		Fields: ui.Beside(SheetCheckFields(c.Lang, typed, told == nil && faults == nil), faults),
	})
}

// checkDo changes nothing and keeps nothing, so it answers by itself.
func (h *stampPages) checkDo(c *site.Request) error {
	typed, file, err := h.read(c)
	defer h.memory.Release(file)
	var r signedqr.Report
	field := "file"
	switch {
	case err != nil:
	case pades.LooksSigned(file):
		return h.verifySigned(c, file)
	case len(file) == 0:
		field = "text"
		r, err = h.sheets.Check(c.R.Context(), []byte(strings.ToValidUTF8(typed, ""))) // so it is no picture
	case h.limiter.Ask(c.Address()) > 0:
		err = workpool.ErrNoMemory
	default:
		r, err = h.sheets.Check(c.R.Context(), file)
	}
	if err != nil {
		return h.refuse(c, field, typed, err)
	}

	told := r.Tell(c.Lang)
	if r.Claim != nil {
		h.addLaterEvents(c, r.Claim, &told.Verdict)
	}
	return h.show(c, &told, "", nil)
}

// addLaterEvents adds to the verdict on a genuine sheet what has become of its dossier since: that another has taken
// its place, or that the sheet is a void slip.
func (h *stampPages) addLaterEvents(c *site.Request, sheet *signedqr.Claim, verdict *i18n.StateWords) {
	l := c.Lang
	row, _ := h.ledger.RowByCode("check sheet", sheet.Code, h.ledger.AnswersFor) // the check holds without it
	if code := ledger.RowSummary(&row).ChangedTo(); code != "" {
		verdict.Means += " " + l.T("change.means", code)
	}
	if sheet.Kind != string(letter.Receipt) || verdict.Tone == i18n.Bad {
		return
	}

	slip, err := h.press.SlipState(c.R.Context(), h.asker, sheet)
	switch {
	case env.OutOfReach(err):
		verdict.Means += " " + l.T("slip.not_asked")
	case slip.IsVoid:
		*verdict = i18n.StateWords{
			Label: l.T("slip.void"), Means: l.T("slip.void_before", l.Time(env.Millis(slip.VoidedAt))),
			Do: l.T("slip.void_do"), Tone: i18n.Bad,
		}
	}
}

// Why says why a sheet was not checked; "" for an error that is not the visitor's matter.
func Why(l i18n.Lang, err error) string {
	if errors.Is(err, workpool.ErrNoMemory) || errors.Is(err, workpool.ErrBusy) {
		return l.T("evidence.busy")
	}
	return signedqr.Why(l, err)
}

// refuse says beside a field why nothing was checked.
func (h *stampPages) refuse(c *site.Request, field, typed string, err error) error {
	why := Why(c.Lang, err)
	if why == "" {
		return err
	}
	c.Drain()
	return h.show(c, nil, strings.ToValidUTF8(typed, ""), []ui.Problem{{Field: field, Text: why}})
}

// read reads the form. The file is to be released to the memory.
func (h *stampPages) read(c *site.Request) (typed string, file []byte, err error) {
	parts, err := c.R.MultipartReader()
	if err != nil {
		v, err := c.Post()
		return v.Get("text"), nil, err
	}
	v := url.Values{}
	for range 5 { // the form has three fields
		p, err := parts.NextPart()
		switch {
		case errors.Is(err, io.EOF):
			return v.Get("text"), file, c.CheckOnce(v)
		case err != nil:
		case p.FormName() == "file" && file == nil:
			file, err = h.memory.Read(io.LimitReader(p, signedqr.MaxFile+1))
		default:
			var b []byte
			b, err = io.ReadAll(io.LimitReader(p, signedqr.MaxText+1))
			v.Add(p.FormName(), string(b))
		}
		switch {
		case errors.Is(err, workpool.ErrTooLong) || len(file) > signedqr.MaxFile:
			return "", file, signedqr.ErrTooLarge
		case errors.Is(err, workpool.ErrNoMemory):
			return "", file, err
		case err != nil:
			return "", file, site.ErrMalformed
		}
	}
	return "", file, site.ErrMalformed
}

func (h *stampPages) keyFile(c *site.Request) error {
	if h.limiter.Ask(c.Address()) > 0 {
		return h.refuse(c, "", "", workpool.ErrNoMemory)
	}
	var b []byte
	err := site.InPool(c, func() error { // packing the keys takes tens of megabytes
		f, err := h.sheets.KeyFile()
		if err == nil {
			b, err = f.Encode()
		}
		return err
	})
	if err != nil {
		return h.refuse(c, "", "", err)
	}
	return h.made.Send(c, "motcua.keys", "", b)
}

// pocket is the page that a phone keeps.
func (h *stampPages) pocket(c *site.Request) error {
	keys, err := h.sheets.Keys()
	if err != nil {
		return err
	}
	b, err := verifier.Page(c.Lang, keys, c.Now())
	if err != nil {
		return err
	}
	head := c.W.Header()
	head.Set("Content-Type", "text/html; charset=utf-8")
	head.Set("Content-Security-Policy", verifier.Policy()+"; frame-ancestors 'none'")
	head.Set("Permissions-Policy", "camera=(self), microphone=(), geolocation=()")
	if c.HasParam("save") {
		head.Set("Content-Disposition", site.Disposition(c.Lang.T("stamp.file_name")))
	}
	if head.Set("Vary", "Accept-Encoding"); site.Zips(c.R) {
		b = site.Zipped(b)
		head.Set("Content-Encoding", "gzip")
	}
	c.W.Write(b)
	return nil
}

func pocketWorker(c *site.Request) error {
	c.W.Header().Set("Content-Type", "text/javascript; charset=utf-8")
	c.W.Header().Set("Content-Security-Policy", "default-src 'none'; connect-src 'self'")
	io.WriteString(c.W, verifier.Worker)
	return nil
}
