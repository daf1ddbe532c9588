package scan

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/casework/query"
	"motcua/node/document/scan"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/office"
	"motcua/node/result"
	"motcua/node/store/blob"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// scanPages let an officer digitise the papers of a dossier, and a phone take their pictures.
type scanPages struct {
	acts         *office.Acts
	dossierPages *desk.DossierPages
	auth         *site.Auth
	holdings     *attachment.Holdings
	repeats      *site.Repeats
	trays        *attachment.Trays
	issuer       *result.Issuer
	slots        Slots
}

// scanRequest is a request for the page of a tray.
type scanRequest struct {
	*site.Request
	*scanPages
	actor   directory.Account
	dossier query.Dossier
	loose   *Loose // in the place of the dossier; nil for a paper of one
	open    func(directory.Account) (*attachment.Tray, error)
	tray    *attachment.Tray
	typed   url.Values
	added   []attachment.Page // by this request
	faults  []ui.Problem
}

func (h *scanPages) begin(c *site.Request, a directory.Account) (x *scanRequest, err error) {
	x = &scanRequest{Request: c, scanPages: h, actor: a}
	x.open = func(a directory.Account) (*attachment.Tray, error) { return h.trays.Open(a, x.dossier.Chain) }
	if x.dossier, err = h.dossierPages.Load(c, a); err == nil {
		x.tray, err = x.open(a)
	}
	return x, err
}

func (h *scanPages) scan(c *site.Request, a directory.Account) error {
	x, err := h.begin(c, a)
	if err != nil {
		return err
	}
	return x.showTray()
}

// errShownAgain keeps a form that came back with a fault from being remembered as done.
var errShownAgain = errors.New("the form has a fault")

func (h *scanPages) scanDo(c *site.Request, a directory.Account) error {
	x, err := h.begin(c, a)
	if err != nil {
		c.Drain()
		return err
	}
	return x.post()
}

// post takes the files and scans that were chosen, and then does what the button says.
func (x *scanRequest) post() (err error) {
	c := x.Request
	var next func() (*blob.Upload, error)
	if x.typed, next, err = scanUploads(c); err != nil {
		return err
	}
	key := "scan/" + c.Token(x.actor, x.typed)
	anchor, err := x.repeats.Once(c.R.Context(), key, func() (string, error) { return x.do(next) })
	c.Drain()
	switch {
	case errors.Is(err, errAwaited):
		return nil
	case errors.Is(err, errShownAgain):
		return x.showTray()
	case err != nil:
		return err
	case anchor != "":
		return c.Redirect(x.path() + x.query() + anchor)
	case x.loose != nil:
		return x.loose.Saved()
	}
	return c.RedirectDone(x.path(), action.Of(action.Scanned).Name)
}

// do returns the part of the page to go on at, "" where a paper was saved.
func (x *scanRequest) do(next func() (*blob.Upload, error)) (anchor string, err error) {
	if saved, err := x.tray.Saved(x.Token(x.actor, x.typed)); err != nil || saved {
		return "", err
	}
	x.faults, err = addUploads(x.Request, next, func(u *blob.Upload) error {
		pages, err := x.tray.AddFile(x.R.Context(), u.Body)
		x.added = append(x.added, pages...)
		return err
	})
	if err == nil {
		err = x.addFound()
	}
	taken := ui.Take(x.typed)
	x.note()
	if err == nil && len(x.faults) == 0 && taken != "" {
		return "#filling", nil
	}
	if err == nil && len(x.faults) == 0 {
		if anchor, err = x.obey(); err != nil {
			err = x.fault("", err)
		}
	}
	if err == nil && len(x.faults) > 0 {
		err = errShownAgain
	}
	return anchor, err
}

// maxScanForm bounds a form with scans, in bytes: a little more than a tray holds.
const maxScanForm = 6 * attachment.MaxFile

func scanUploads(c *site.Request) (url.Values, func() (*blob.Upload, error), error) {
	c.R.Body = http.MaxBytesReader(c.W, c.R.Body, maxScanForm)
	return c.Uploads()
}

// addUploads reads a form to its end. A file that is refused does not keep the others out, unless as many are
// refused as a tray has pages.
func addUploads(
	c *site.Request, next func() (*blob.Upload, error), add func(*blob.Upload) error,
) (faults []ui.Problem, err error) {
	for {
		u, err := next()
		if u == nil {
			return faults, err
		}
		if err = add(u); err == nil {
			continue
		}
		words, other := scanFault(c, err)
		faults = append(faults, ui.Problem{Field: "file", Text: u.Name + ": " + words})
		if other != nil {
			return nil, other
		}
		if len(faults) == dossier.MaxScanPages {
			return faults, nil
		}
	}
}

func (x *scanRequest) addFound() error {
	if !x.typed.Has("found") {
		return nil
	}
	waiting, _ := x.tray.Waiting()                        // for the names alone
	for _, s := range slices.Backward(x.typed["found"]) { // the page lists the newest first
		id, _ := digest.Parse(s)
		pages, err := x.tray.AddFound(x.R.Context(), id)
		if x.added = append(x.added, pages...); err == nil {
			continue
		}
		name := ""
		if i := slices.IndexFunc(waiting, func(f attachment.Found) bool { return f.ID == id }); i >= 0 {
			name = foundName(waiting[i]) + ": "
		}
		if err := x.fault(name, err); err != nil {
			return err
		}
	}
	return nil
}

// fault notes what the officer can mend, and returns any other error.
func (x *scanRequest) fault(about string, err error) error {
	words, other := scanFault(x.Request, err)
	x.faults = append(x.faults, ui.Problem{Field: "pages", Text: about + words})
	return other
}

// ticked are the pages that the officer has seen, and has ticked or not.
func (x *scanRequest) ticked(is bool) []string {
	return slices.DeleteFunc(strings.Fields(x.typed.Get("shown")), func(id string) bool {
		return (x.typed.Get("page-"+id) != "") != is
	})
}

// note keeps the form for the page that follows.
func (x *scanRequest) note() {
	if !x.typed.Has("owner") { // it was not read so far
		return
	}
	kept := map[string]string{"unticked": strings.Join(x.ticked(x.typed.Get("do") == "invert"), " ")}
	fields := slices.Concat(x.fields(nil))
	if x.loose != nil {
		fields, kept[typedFor] = x.loose.Fields(nil, 0), x.loose.Path
	}
	for _, f := range fields {
		kept[f.Name] = site.Typed(x.typed, f.Name)
	}
	x.tray.Note(kept)
}

func (x *scanRequest) obey() (anchor string, err error) {
	verb, id, _ := strings.Cut(x.typed.Get("do"), ":")
	switch anchor = "#p-" + url.PathEscape(id); verb {
	case "save", "sign": // the Enter key after a PIN says "save", and what is saved cannot be signed later
		return "", x.save(verb == "sign" || x.typed.Get(site.PINControl) != "")
	case "reuse":
		if x.loose != nil {
			return "", site.ErrMalformed
		}
		pick := attachment.Pick{ID: id, Requirement: requirementOf(x.typed.Get("as-" + id))}
		return "", x.tray.Reuse(x.R.Context(), x.actor, pick, x.Token(x.actor, x.typed))
	case "phone":
		x.tray.OpenLinkWhile(site.AddressOf(x.Request), mayStillScan(x.auth, x.Session, x.open))
		return "#phone", nil
	case "close":
		x.tray.CloseLink()
	case "earlier":
		x.tray.Move(id, -1)
	case "later":
		x.tray.Move(id, 1)
	case "turn":
		x.tray.Turn(id)
	case "reverse":
		x.tray.Reverse()
	case "remove", "blanks", "clear":
		x.tray.Remove(func(p attachment.Page) bool {
			return p.ID == id || verb == "clear" || verb == "blanks" && p.Flaw == scan.Blank
		})
	}
	if id == "" || verb == "remove" {
		anchor = "#f-pages"
	}
	return anchor, nil
}

func (x *scanRequest) save(signed bool) (err error) {
	var p attachment.Paper
	if x.loose == nil {
		p = x.paper()
	}
	if len(x.faults) > 0 {
		return nil
	}
	p.Pages, p.KeepFlawed = x.ticked(true), x.typed.Get("keep") != ""
	for _, added := range x.added {
		p.Pages = append(p.Pages, added.ID)
		p.KeepFlawed = p.KeepFlawed && !added.Flaw.Grave() // nobody has looked at it
	}
	if x.loose != nil {
		x.faults, err = x.loose.Save(x.typed, p)
		return err
	}
	if signed {
		return x.signAndSave(p)
	}
	return x.tray.Save(x.R.Context(), x.actor, p, x.Token(x.actor, x.typed))
}

// scanFaults word what is wrong with a file or with the pages, the most general cause last.
var scanFaults = []struct {
	err error
	key string
}{
	{blob.ErrEmpty, "fault.file_empty"},
	{blob.ErrHEIC, "fault.file_heic"},
	{scan.ErrKind, "scan.fault_kind"},
	{scan.ErrCutShort, "scan.fault_cut"},
	{scan.ErrLocked, "scan.fault_locked"},
	{scan.ErrOnlyWhole, "scan.fault_whole"},
	{scan.ErrTooLarge, "scan.fault_pixels"},
	{scan.ErrUnreadable, "scan.fault_unreadable"},
	{attachment.ErrWriting, "scan.writing"},
	{attachment.ErrChanged, "scan.fault_changed"},
	{attachment.ErrFull, "scan.fault_full"},
	{attachment.ErrNoPages, "scan.fault_no_pages"},
	{attachment.ErrGone, "scan.fault_gone"},
	{attachment.ErrFlawed, "scan.fault_flawed"},
	{attachment.ErrSigned, "scan.fault_signed"},
	{result.ErrSignedScan, "scan.fault_signed_scan"},
	{errUnsignable, "scan.fault_unsignable"},
	{attachment.ErrNotPaper, "scan.fault_not_paper"},
}

// scanFault words what a person can mend; the error is any other.
func scanFault(c *site.Request, err error) (string, error) {
	for _, f := range scanFaults {
		if errors.Is(err, f.err) {
			return c.Lang.T(f.key), nil
		}
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		return c.In(rule.Message), nil
	}
	return c.FileFault(err, attachment.MaxFile)
}

func (h *scanPages) trayPicture(c *site.Request, a directory.Account) error {
	chain, _ := c.PathDigest("chain")
	tray, err := h.trays.Open(a, chain)
	if err != nil {
		return err
	}
	return TrayPicture(c, tray)
}

// TrayPicture sends the page of a tray that the path names, or the first of a file in the scanner's folder.
func TrayPicture(c *site.Request, tray *attachment.Tray) error {
	ctx, id, side := c.R.Context(), c.R.PathValue("page"), DrawingOf(c).Side
	if file, err := digest.Parse(id); err == nil {
		return ShowBytes(c, blob.JPEG, tray.DrawFound(ctx, file))
	}
	mediaType := blob.JPEG
	b, err := tray.Draw(ctx, id, side)
	if err == nil && b == nil && side == attachment.Screen {
		mediaType = blob.PDF
		b, err = tray.PDF(ctx, id)
	}
	if errors.Is(err, attachment.ErrGone) {
		return site.ErrNotFound
	}
	if err != nil {
		return err
	}
	return ShowBytes(c, mediaType, b)
}

func (h *scanPages) strike(c *site.Request, a directory.Account) error {
	return h.showStrike(c, a, "", nil)
}

func strikeReason(c *site.Request, reason string) ui.Field {
	f := ui.ReasonField(c.Lang, reason)
	f.Label, f.Hint = c.Lang.T("label.reason"), ""
	return f
}

func (h *scanPages) showStrike(c *site.Request, a directory.Account, reason string, faults []ui.Problem) error {
	v, err := h.dossierPages.Load(c, a)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(v.Papers, func(f overview.File) bool {
		return f.Scan != nil && f.Scan.ID.String() == c.R.PathValue("scan")
	})
	if i < 0 || desk.ActURL(c, v, action.Struck) == "" {
		return site.ErrNotFound
	}
	form := desk.NewDo(c, v, c.R.URL.EscapedPath(), faults, strikeReason(c, reason))
	form.Heading, form.Text = c.Lang.T("act.strike"), c.Lang.T("scan.strike", v.Papers[i].Name)
	form.Button, form.Danger, form.Stays = c.Lang.T("act.strike_do"), true, true
	return h.dossierPages.ShowBeside(c, a, v, desk.PapersTab, form)
}

func (h *scanPages) strikeDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	chain, _ := c.PathDigest("chain")
	in := dossier.Struck{Reason: site.Multiline(v, "reason")}
	in.Scan, _ = c.PathDigest("scan")
	faults := ui.Overlong(c.Lang, strikeReason(c, in.Reason))
	if in.Reason == "" {
		faults = ui.FaultAt(c.Lang, "reason", "fault.reason")
	}
	if len(faults) > 0 {
		return h.showStrike(c, a, in.Reason, faults)
	}
	if err := h.acts.Strike(c.R.Context(), a, chain, in, c.Token(a, v)); err != nil {
		return err
	}
	return c.RedirectDone("/desk/dossiers/"+chain.String(), action.Of(action.Struck).Name)
}
