package scan

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/attachment"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// viewerPages let staff look at papers and results without saving them to their computer.
type viewerPages struct {
	desk         *query.Desk
	dossierPages *desk.DossierPages
	viewer       *attachment.Viewer
	slots        *Slots
}

// viewPapers gives the dossier's page its viewer, if there is anything to look at.
func viewPapers(c *site.Request, v query.Dossier) {
	if len(viewable(v)) > 0 {
		c.Viewer = c.Base() + "/desk/view/" + v.Chain.String()
	}
}

// viewable are the papers in the order of the requirements, and then the results.
func viewable(v query.Dossier) []overview.File {
	rank := func(f overview.File) int {
		all := v.Procedure.Requirements
		if i := slices.IndexFunc(all, func(r directory.Requirement) bool { return r.ID == f.Requirement }); i >= 0 {
			return i
		}
		return len(all)
	}
	files, seen := slices.Concat(v.Papers, v.Results), map[digest.Digest]bool{}
	for _, e := range v.Entries {
		files = append(files, e.File)
	}
	sorting.SortStableFunc(files, func(a, b overview.File) int { return rank(a) - rank(b) })
	return slices.DeleteFunc(files, func(f overview.File) (again bool) {
		again, seen[f.Blob] = seen[f.Blob], true
		return again
	})
}

func viewerURL(c *site.Request, chain, file digest.Digest) string {
	return c.Base() + "/desk/view/" + chain.String() + "?file=" + file.String()
}

// linkViewer makes the names of files lead to the viewer, in place.
func linkViewer(c *site.Request, v query.Dossier, files []ui.Download) []ui.Download {
	strike := desk.ActURL(c, v, action.Struck)
	for i, f := range files {
		files[i].View = viewerURL(c, v.Chain, f.Blob)
		if f.Scan != nil && strike != "" && f.Added >= v.Decided {
			files[i].Strike = strike + "/" + f.Scan.ID.String()
		}
	}
	return files
}

// framedHere lets this server's own pages show an answer in a frame.
func framedHere(h http.Header, policy string) {
	h.Set("Content-Security-Policy", strings.Replace(policy, "frame-ancestors 'none'", "frame-ancestors 'self'", 1))
	h.Set("X-Frame-Options", "SAMEORIGIN")
}

// drawingOf reads how a page is to be shown. Addresses count pages from 1.
// DrawingOf reads from the address which page is wanted, and how.
func DrawingOf(c *site.Request) attachment.Drawing {
	q := c.R.URL.Query()
	n, _ := strconv.Atoi(q.Get("page"))
	turns, _ := strconv.Atoi(q.Get("turn"))
	how := attachment.Drawing{Page: max(n, 1) - 1, Turns: turns & 3, Side: attachment.Screen}
	if q.Has("small") {
		how.Side = attachment.Thumbnail
	}
	return how
}

// viewing is where a reader is among the pages of a dossier.
type viewing struct {
	*site.Request
	dossier query.Dossier
	files   []overview.File
	at      int
	how     attachment.Drawing
	zoomed  bool
	sight   attachment.Sight
}

// lastPage stands in an address for the last page of a file.
const lastPage = 9998

func (h *viewerPages) show(c *site.Request, a directory.Account) error {
	v, err := h.dossierPages.Load(c, a)
	if err != nil {
		return err
	}
	q := c.R.URL.Query()
	x := viewing{Request: c, dossier: v, files: viewable(v), how: DrawingOf(c), zoomed: q.Has("zoom")}
	x.at = slices.IndexFunc(x.files, func(f overview.File) bool {
		return !q.Has("file") || f.Blob.String() == q.Get("file")
	})
	if x.at < 0 {
		return site.ErrNotFound
	}
	x.sight, err = h.viewer.Look(c.R.Context(), a, v.Chain, x.files[x.at].Blob, x.how)
	if last := max(x.sight.Pages, 1) - 1; err == nil && x.how.Page > last {
		x.how.Page = last
		x.sight, err = h.viewer.Look(c.R.Context(), a, v.Chain, x.files[x.at].Blob, x.how)
	}
	_, lost := errors.AsType[*ledger.FileLost](err)
	blocked := errors.Is(err, blob.ErrMalware)
	if err != nil && !lost && !blocked {
		return err
	}
	out := x.page(lost, blocked)
	if err := h.slots.Viewer.Fill(c, ViewerSlot{v, x.files[x.at].Blob, x.how.Page, &out}); err != nil {
		c.Log.Error("a page is shown without its text", "err", err)
	}
	framedHere(c.W.Header(), site.FetchPolicy+site.WithFrames+"; object-src 'self'")
	return c.Show(out)
}

func (x viewing) url(file, page, turns int, zoomed bool) string {
	if file < 0 || file >= len(x.files) {
		return ""
	}
	u := fmt.Sprintf("%s&page=%d&turn=%d", viewerURL(x.Request, x.dossier.Chain, x.files[file].Blob), page+1, turns&3)
	if zoomed {
		u += "&zoom"
	}
	return u
}

func (x viewing) fileURL(file int) string {
	return x.Base() + "/desk/view/" + x.dossier.Chain.String() + "/" + x.files[file].Blob.String()
}

func (x viewing) page(lost, blocked bool) Viewer {
	f, n, turns := x.files[x.at], x.how.Page, x.how.Turns
	out := Viewer{
		Script: PapersScript().Path, Name: f.Name, Rows: scanRows(x.Lang, f), Thumbnails: x.thumbnails(),
		Place: x.Lang.T("viewer.paper", x.at+1, len(x.files)), Self: x.url(x.at, n, turns, false), Zoomed: x.zoomed,
		Previous: x.url(x.at-1, lastPage, 0, x.zoomed), Next: x.url(x.at+1, 0, 0, x.zoomed),
	}
	out.Warning = present.AmendedWords(x.Lang, f)
	if !lost && x.Unscanned(f.Blob) {
		out.Warning = strings.TrimSpace(out.Warning + " " + x.Lang.T("papers.unscanned"))
	}
	if x.sight.Pages > 0 {
		out.Place += " · " + x.Lang.T("viewer.page", n+1, x.sight.Pages)
		out.Turn, out.Zoom = x.url(x.at, n, turns+1, x.zoomed), x.url(x.at, n, turns, !x.zoomed)
	}
	if n > 0 {
		out.Previous = x.url(x.at, n-1, turns, x.zoomed)
	}
	if n+1 < x.sight.Pages {
		out.Next = x.url(x.at, n+1, turns, x.zoomed)
	}
	switch download := desk.FileURL(x.Request, x.dossier.Chain)(f.Blob); {
	case lost:
		out.Note = x.Lang.T("papers.lost")
	case blocked:
		out.Note = x.Lang.T("problem.malware")
	case x.sight.JPEG != nil:
		out.Picture = fmt.Sprintf("%s?page=%d&turn=%d", x.fileURL(x.at), n+1, turns)
	case f.MediaType == blob.PDF && x.sight.Pages == 0: // the browser's dialog would take the keys from the form
		out.Note, out.Self = x.Lang.T("viewer.locked"), x.fileURL(x.at)+"/whole"
	case f.MediaType == blob.PDF:
		out.PDF = fmt.Sprintf("%s/whole?turn=%d#page=%d&toolbar=0&view=FitH", x.fileURL(x.at), turns, n+1)
	case f.MediaType == blob.JPEG || f.MediaType == blob.PNG: // a browser shows more of a damaged or huge picture
		out.Picture, out.Turn, out.Note = x.fileURL(x.at)+"/whole", "", x.Lang.T("viewer.undrawn")
	case x.sight.Paragraphs != nil:
		out.Paragraphs, out.Note, out.Download = x.sight.Paragraphs, x.Lang.T("viewer.text_only"), download
	default:
		out.Note, out.Download = x.Lang.T("viewer.none"), download
	}
	return out
}

// nearPages bounds the thumbnails before and behind the page at hand.
const nearPages = 20

// thumbnails show the pages of the file at hand, and the first page of every other.
func (x viewing) thumbnails() (out []Thumbnail) {
	for i, f := range x.files {
		first, last, turns := 0, 0, 0
		if n := x.how.Page; i == x.at {
			first, last, turns = max(n-nearPages, 0), min(n+nearPages, max(x.sight.Pages-1, 0)), x.how.Turns
		}
		for n := first; n <= last; n++ {
			out = append(out, Thumbnail{
				URL: x.url(i, n, turns, x.zoomed), Picture: fmt.Sprintf("%s?page=%d&small", x.fileURL(i), n+1),
				Label: fmt.Sprintf("%d.%d", i+1, n+1), Name: f.Name, Here: i == x.at && n == x.how.Page,
			})
		}
	}
	return out
}

func (h *viewerPages) picture(c *site.Request, a directory.Account) error {
	chain, file, err := desk.FileOfPath(c)
	if err != nil {
		return err
	}
	s, err := h.viewer.Look(c.R.Context(), a, chain, file, DrawingOf(c))
	if err != nil {
		return err
	}
	return ShowBytes(c, blob.JPEG, s.JPEG)
}

// whole gives the browser a PDF or picture to show by its own means.
func (h *viewerPages) whole(c *site.Request, a directory.Account) error {
	chain, file, err := desk.FileOfPath(c)
	if err != nil {
		return err
	}
	if turns := DrawingOf(c).Turns; turns != 0 {
		if b, _ := h.viewer.Turned(c.R.Context(), a, chain, file, turns); b != nil {
			return ShowBytes(c, blob.PDF, b)
		}
	}
	info, body, err := h.desk.File(c.R.Context(), a, chain, file)
	if err != nil {
		return err
	}
	defer body.Close()
	if !slices.Contains([]string{blob.PDF, blob.JPEG, blob.PNG}, info.MediaType) {
		return site.ErrNotFound
	}
	inlineHeaders(c.W.Header(), info.MediaType, info.Size)
	_, err = io.Copy(c.W, body)
	site.AbortOn(c, err)
	return nil
}

// inlinePolicy is for files that browsers show in viewers of their own, apart from this site. Under "sandbox" they
// would download a PDF instead.
const inlinePolicy = "default-src 'none'; img-src 'self'; object-src 'self'; style-src 'unsafe-inline'; " +
	"form-action 'none'; frame-ancestors 'self'"

func inlineHeaders(h http.Header, mediaType string, size int64) {
	framedHere(h, inlinePolicy)
	h.Set("Content-Type", mediaType)
	h.Set("Content-Disposition", "inline")
	h.Set("Content-Length", strconv.FormatInt(size, 10))
}

// ShowBytes sends what was made for the screen, and an icon for nil.
func ShowBytes(c *site.Request, mediaType string, b []byte) error {
	if b == nil {
		mediaType, b = "image/svg+xml", []byte(SheetIcon)
	}
	inlineHeaders(c.W.Header(), mediaType, int64(len(b)))
	c.W.Write(b)
	return nil
}

var sourceWords = map[dossier.Source]string{
	dossier.FromScanner: "scan.from_scanner", dossier.FromFile: "scan.from_file",
	dossier.FromPhone: "scan.from_phone", dossier.FromDossier: "scan.from_dossier",
}

// scanRows are all that was recorded with a scan; nothing for another file.
func scanRows(l i18n.Lang, f overview.File) []ui.Row {
	s := f.Scan
	if s == nil {
		return nil
	}
	return present.FilledRows(l,
		"scan.title", s.Title, "scan.kind_code", s.KindCode, "scan.number", s.Number,
		"scan.date", present.OptionalDay(l, s.Date), "scan.issuer", s.Issuer,
		"scan.until", present.OptionalDay(l, s.Until),
		"scan.owner", i18n.Address(s.Owner, l.Identity(s.OwnerID)),
		"scan.by", i18n.Address(s.By, l.Time(f.Added.Time())),
		"scan.source", i18n.Address(l.T(sourceWords[s.Source]), s.Origin),
		"scan.flawed", pageNumbers(s.Flawed), "scan.code", s.Code,
	)
}

func pageNumbers(ns []int) string {
	var out []string
	for _, n := range ns {
		out = append(out, strconv.Itoa(n))
	}
	return strings.Join(out, ", ")
}

// linkSlots is linkViewer for the files of all papers.
func linkSlots(c *site.Request, v query.Dossier, slots []ui.Slot) []ui.Slot {
	for _, s := range slots {
		linkViewer(c, v, s.Files)
	}
	return slots
}
