package web

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/papers"
	"motcua/node/scan"
	"motcua/node/sheet"
	"motcua/node/view"
)

// scanPages let an officer digitise the papers of a dossier, and a phone take their pictures.
type scanPages struct {
	acts         *office.Acts
	dossierPages *dossierPages
	gate         *gate
	holdings     *papers.Holdings
	repeats      *repeats
	trays        *papers.Trays
}

// scanCall is a request for the page of a tray.
type scanCall struct {
	*call
	*scanPages
	actor   directory.Account
	dossier view.Dossier
	tray    *papers.Tray
	typed   url.Values
	added   []papers.Page // by this request
	faults  []page.Problem
}

func (h *scanPages) begin(c *call, a directory.Account) (x *scanCall, err error) {
	x = &scanCall{call: c, scanPages: h, actor: a}
	if x.dossier, err = h.dossierPages.load(c, a); err == nil {
		x.tray, err = h.trays.Open(a, x.dossier.Chain)
	}
	return x, err
}

func (h *scanPages) scan(c *call, a directory.Account) error {
	x, err := h.begin(c, a)
	if err != nil {
		return err
	}
	return x.showTray()
}

// errShownAgain keeps a form that came back with a fault from being remembered as done.
var errShownAgain = errors.New("the form has a fault")

// scanDo takes the files and scans that were chosen, and then does what the button says.
func (h *scanPages) scanDo(c *call, a directory.Account) error {
	x, err := h.begin(c, a)
	if err != nil {
		c.drain()
		return err
	}
	var next func() (*blob.Upload, error)
	if x.typed, next, err = scanUploads(c); err != nil {
		return err
	}
	key := "scan/" + c.token(a, x.typed)
	anchor, err := h.repeats.once(c.r.Context(), key, func() (string, error) { return x.do(next) })
	c.drain()
	switch {
	case errors.Is(err, errShownAgain):
		return x.showTray()
	case err != nil:
		return err
	case anchor == "":
		return c.seeDone(actPath(x.dossier, act.Scanned), act.Of(act.Scanned).Name)
	}
	return c.see(actPath(x.dossier, act.Scanned) + anchor)
}

// do returns the part of the page to go on at, "" where a paper was saved.
func (x *scanCall) do(next func() (*blob.Upload, error)) (anchor string, err error) {
	if saved, err := x.tray.Saved(x.token(x.actor, x.typed)); err != nil || saved {
		return "", err
	}
	x.faults, err = addUploads(x.call, next, func(u *blob.Upload) error {
		pages, err := x.tray.AddFile(x.r.Context(), u.Body)
		x.added = append(x.added, pages...)
		return err
	})
	if err == nil {
		err = x.addFound()
	}
	x.note()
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
const maxScanForm = 6 * papers.MaxFile

func scanUploads(c *call) (url.Values, func() (*blob.Upload, error), error) {
	c.r.Body = http.MaxBytesReader(c.w, c.r.Body, maxScanForm)
	return c.uploads()
}

// addUploads reads a form to its end. A file that is refused does not keep the others out, unless as many are
// refused as a tray has pages.
func addUploads(
	c *call, next func() (*blob.Upload, error), add func(*blob.Upload) error,
) (faults []page.Problem, err error) {
	for {
		u, err := next()
		if u == nil {
			return faults, err
		}
		if err = add(u); err == nil {
			continue
		}
		words, other := scanFault(c, err)
		faults = append(faults, page.Problem{Field: "file", Text: u.Name + ": " + words})
		if other != nil {
			return nil, other
		}
		if len(faults) == dossier.MaxScanPages {
			return faults, nil
		}
	}
}

func (x *scanCall) addFound() error {
	if !x.typed.Has("found") {
		return nil
	}
	waiting, _ := x.tray.Waiting()                        // for the names alone
	for _, s := range slices.Backward(x.typed["found"]) { // the page lists the newest first
		id, _ := digest.Parse(s)
		pages, err := x.tray.AddFound(x.r.Context(), id)
		if x.added = append(x.added, pages...); err == nil {
			continue
		}
		name := ""
		if i := slices.IndexFunc(waiting, func(f papers.Found) bool { return f.ID == id }); i >= 0 {
			name = foundName(waiting[i]) + ": "
		}
		if err := x.fault(name, err); err != nil {
			return err
		}
	}
	return nil
}

// fault notes what the officer can mend, and returns any other error.
func (x *scanCall) fault(about string, err error) error {
	words, other := scanFault(x.call, err)
	x.faults = append(x.faults, page.Problem{Field: "pages", Text: about + words})
	return other
}

// ticked are the pages that the officer has seen, and has ticked or not.
func (x *scanCall) ticked(is bool) []string {
	return slices.DeleteFunc(strings.Fields(x.typed.Get("shown")), func(id string) bool {
		return (x.typed.Get("page-"+id) != "") != is
	})
}

// note keeps the form for the page that follows.
func (x *scanCall) note() {
	if !x.typed.Has("owner") { // it was not read so far
		return
	}
	kept := map[string]string{"unticked": strings.Join(x.ticked(x.typed.Get("do") == "invert"), " ")}
	for _, f := range slices.Concat(x.fields(nil)) {
		kept[f.Name] = typed(x.typed, f.Name)
	}
	x.tray.Note(kept)
}

func (x *scanCall) obey() (anchor string, err error) {
	verb, id, _ := strings.Cut(x.typed.Get("do"), ":")
	switch anchor = "#p-" + url.PathEscape(id); verb {
	case "save":
		return "", x.save()
	case "reuse":
		pick := papers.Pick{ID: id, Requirement: requirementOf(x.typed.Get("as-" + id))}
		return "", x.tray.Reuse(x.r.Context(), x.actor, pick, x.token(x.actor, x.typed))
	case "phone":
		x.tray.OpenLinkWhile(addressOf(x.call), mayStillScan(x.gate, x.trays, x.signed, x.dossier.Chain))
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
		x.tray.Remove(func(p papers.Page) bool {
			return p.ID == id || verb == "clear" || verb == "blanks" && p.Flaw == scan.Blank
		})
	}
	if id == "" || verb == "remove" {
		anchor = "#f-pages"
	}
	return anchor, nil
}

func (x *scanCall) save() error {
	p := x.paper()
	if len(x.faults) > 0 {
		return nil
	}
	p.Pages, p.KeepFlawed = x.ticked(true), x.typed.Get("keep") != ""
	for _, added := range x.added {
		p.Pages = append(p.Pages, added.ID)
		p.KeepFlawed = p.KeepFlawed && !added.Flaw.Grave() // nobody has looked at it
	}
	return x.tray.Save(x.r.Context(), x.actor, p, x.token(x.actor, x.typed))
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
	{papers.ErrWriting, "scan.writing"},
	{papers.ErrChanged, "scan.fault_changed"},
	{papers.ErrFull, "scan.fault_full"},
	{papers.ErrNoPages, "scan.fault_no_pages"},
	{papers.ErrGone, "scan.fault_gone"},
	{papers.ErrFlawed, "scan.fault_flawed"},
	{papers.ErrSigned, "scan.fault_signed"},
}

// scanFault words what a person can mend; the error is any other.
func scanFault(c *call, err error) (string, error) {
	for _, f := range scanFaults {
		if errors.Is(err, f.err) {
			return c.l.T(f.key), nil
		}
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		return c.in(rule.Message), nil
	}
	return c.fileFault(err, papers.MaxFile)
}

// trayPicture sends a page of the tray, or the first of a file in the scanner's folder.
func (h *scanPages) trayPicture(c *call, a directory.Account) error {
	chain, _ := digest.Parse(c.r.PathValue("chain"))
	tray, err := h.trays.Open(a, chain)
	if err != nil {
		return err
	}
	ctx, id, side := c.r.Context(), c.r.PathValue("page"), drawingOf(c).Side
	if file, err := digest.Parse(id); err == nil {
		return showBytes(c, blob.JPEG, tray.DrawFound(ctx, file))
	}
	mediaType := blob.JPEG
	b, err := tray.Draw(ctx, id, side)
	if err == nil && b == nil && side == papers.Screen {
		mediaType = blob.PDF
		b, err = tray.PDF(ctx, id)
	}
	if errors.Is(err, papers.ErrGone) {
		return errNotFound
	}
	if err != nil {
		return err
	}
	return showBytes(c, mediaType, b)
}

func (h *scanPages) strike(c *call, a directory.Account) error { return h.showStrike(c, a, "", nil) }

func strikeReason(c *call, reason string) page.Field {
	f := page.ReasonField(c.l, reason)
	f.Label, f.Hint = c.l.T("label.reason"), ""
	return f
}

func (h *scanPages) showStrike(c *call, a directory.Account, reason string, faults []page.Problem) error {
	v, err := h.dossierPages.load(c, a)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(v.Papers, func(f sheet.File) bool {
		return f.Scan != nil && f.Scan.ID.String() == c.r.PathValue("scan")
	})
	if i < 0 || actURL(c, v, act.Struck) == "" {
		return errNotFound
	}
	c.viewer = viewerURL(c, v.Chain, v.Papers[i].Blob)
	return c.askForm(page.Ask{
		Heading: c.l.T("act.strike"), Text: c.l.T("scan.strike", v.Papers[i].Name), Button: c.l.T("act.strike_do"),
		Back: c.base() + deskPath(v), Danger: true, Fields: []page.Field{strikeReason(c, reason)},
	}, faults)
}

func (h *scanPages) strikeDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	chain, _ := digest.Parse(c.r.PathValue("chain"))
	in := dossier.Struck{Reason: multiline(v, "reason")}
	in.Scan, _ = digest.Parse(c.r.PathValue("scan"))
	faults := page.Overlong(c.l, strikeReason(c, in.Reason))
	if in.Reason == "" {
		faults = []page.Problem{{Field: "reason", Text: c.l.T("fault.reason")}}
	}
	if len(faults) > 0 {
		return h.showStrike(c, a, in.Reason, faults)
	}
	if err := h.acts.Strike(c.r.Context(), a, chain, in, c.token(a, v)); err != nil {
		return err
	}
	return c.seeDone("/desk/dossiers/"+chain.String(), act.Of(act.Struck).Name)
}
