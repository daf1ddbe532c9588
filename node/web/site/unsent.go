package site

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"

	"motcua/node/base/formtoken"
	"motcua/node/base/sorting"
	"motcua/node/office"
	"motcua/node/store/blob"
	"motcua/node/store/quota"
	"motcua/node/web/ui"
	"motcua/node/web/unsent"
)

// unsentForms keeps what people have typed and chosen while they sign in again: see package unsent.
type unsentForms struct {
	Stamps unsent.Stamps
	Forms  unsent.Forms
	files  unsent.Files
	routes *http.ServeMux
	pages  *ui.Set

	hasRoom func(bytes uint64) bool // on the disk
}

func newUnsentForms(o *office.Office, routes *http.ServeMux) (*unsentForms, error) {
	secret, err := o.Ring.Now().Marshal()
	if err != nil {
		return nil, fmt.Errorf("make the secret of forms: %w", err)
	}
	stamps := unsent.Stamps{Secret: secret}
	return &unsentForms{
		Stamps: stamps, files: unsent.Files{Blobs: o.Blobs}, routes: routes, pages: ui.Templates(),
		hasRoom: o.Store.HasRoom,
	}, nil
}

// pageOf is the path of the page that shows the form of a POST: its own, or the nearest above it that has a page.
func (k *unsentForms) pageOf(c *Request) string {
	at := PathOf(c)
	if draft, ok := strings.CutSuffix(at, "/submit"); ok {
		return draft + "/check"
	}
	for at = strings.TrimSuffix(at, "/stick"); len(at) > 1; at = path.Dir(at) { // a GET of the stick is a download
		_, pattern := k.routes.Handler(&http.Request{Method: http.MethodGet, URL: &url.URL{Path: c.Base() + at}})
		if strings.HasPrefix(pattern, http.MethodGet) {
			break
		}
	}
	return at
}

// holdsSecrets reports whether a form has a password, a second factor, or whom an officer looks for. Such forms
// are never kept.
func holdsSecrets(action string) bool {
	return action == "/desk/return" || // its search; the act of that name is kept
		slices.Contains([]string{"password", "confirm", "totp", "key", "find", "suggest"}, path.Base(action))
}

// keep stores the form of a request whose sender must sign in first. It returns the notice for the next page, or ""
// for none.
func (k *unsentForms) keep(c *Request) (notice string) {
	if c.R.Method != http.MethodPost || holdsSecrets(PathOf(c)) {
		return ""
	}
	defer c.Drain()
	f := unsent.Form{Page: k.pageOf(c), Action: PathOf(c)}
	var err error
	if strings.HasPrefix(c.R.Header.Get("Content-Type"), "multipart/") {
		f.Values, _, err = c.FirstFile()
	} else {
		f.Values, err = c.Post()
	}
	f.Values.Del(PINControl)
	owner, known := k.Stamps.OwnerOf(f.Values.Get("once"))
	if err != nil || !known {
		return "not_kept"
	}
	if f.Files = k.keepFiles(c, owner); !k.Forms.Keep(owner, f, c.Now()) {
		return "not_kept"
	}
	return "kept"
}

// maxUnsentBytes is the most that package unsent keeps on the disk, in bytes.
const maxUnsentBytes = 512 << 20

// keepFiles reads a form to its end and keeps its files. One that cannot be kept is listed without an id.
func (k *unsentForms) keepFiles(c *Request, owner unsent.Owner) (out []blob.Upload) {
	for i := 0; i < len(c.Parts.Files); i++ {
		f, last := c.Parts.Files[i], i == len(c.Parts.Files)-1
		if last {
			k.keepFile(c, owner, f)
		}
		if f.Name != "" {
			out = append(out, blob.Upload{Field: f.Field, Name: f.Name, Kept: f.Kept})
		}
		if last {
			_, _ = c.Parts.Next() // of a form that breaks off, what has come is kept
		}
	}
	return out
}

// keepFile sets f.Kept, if the file is unread and there is room for it.
func (k *unsentForms) keepFile(c *Request, owner unsent.Owner, f *UploadReader) {
	ctx := blob.Metered(c.R.Context(), nil) // package unsent has bounds of its own
	hasRoom := c.Site == ui.Desk || k.hasRoom(quota.Floor+maxUnsentBytes)
	if !hasRoom || f.begun || !f.Kept.IsZero() {
		return
	}

	var err error
	if f.Kept, err = k.files.Put(ctx, owner, f.Name, f, c.Now()); err != nil {
		c.Log.Info("file of an unsent form not kept", "err", err)
	}
}

// EndUpload reads what is left of a form with files. If the form is shown again with a fault, its files stay chosen.
func (k *unsentForms) EndUpload(c *Request, again bool) {
	if again && len(c.Parts.Files) > 0 {
		files := k.keepFiles(c, c.owner())
		values := maps.Clone(c.Parts.Values)
		values.Del("once")
		c.again = unsent.Form{Action: PathOf(c), Values: values, Files: files}
	}
	c.Drain()
}

// WithKeptFiles keeps the files of a form that will be sent again. It returns the form's values, with those that stand
// for the files.
func (c *Request) WithKeptFiles() url.Values {
	values := url.Values{}
	for _, f := range c.Unsent.keepFiles(c, c.owner()) {
		values.Set(keptPrefix+f.Field, f.Kept.String())
	}
	maps.Copy(values, c.Parts.Values)
	return values
}

// render renders a page. For somebody who is signed in, it fills in what was kept, and binds the forms to the account.
func (k *unsentForms) render(c *Request, frame ui.Frame, p ui.Page) ([]byte, error) {
	render := func() ([]byte, error) {
		var b bytes.Buffer
		err := k.pages.Render(&b, frame, p)
		formtoken.DatePage(b.Bytes(), c.Now())
		return b.Bytes(), err
	}
	if c.Session.Account == "" && !c.showsResent() {
		return render()
	}
	owner, f := c.owner(), c.again
	if c.showsResent() {
		frame.Unsent.Waits = true
	} else if c.R.Method == http.MethodGet {
		f, frame.Unsent.Waits = k.Forms.Show(owner, PathOf(c), c.Now())
	}
	b, err := render()
	if err != nil || f.Action == "" {
		return k.Stamps.Stamp(b, owner), err
	}
	files, err := k.fileNotes(c, owner, f.Files)
	if err != nil {
		return nil, err
	}
	b, found := unsent.Fill(b, c.Base()+f.Action, f.Values, files)
	if !found && frame.Unsent.Waits { // the dossier has moved on meanwhile
		frame.Unsent = ui.Unsent{Texts: typedTexts(f.Values), Before: frame.Unsent.Before}
		if before := frame.Unsent.Before; before != nil {
			before.FormGone = true
		}
		b, err = render()
	}
	return k.Stamps.Stamp(b, owner), err
}

// fileNotes is what stands behind each control for a file: a tick to send the kept one, or that it is gone.
func (k *unsentForms) fileNotes(c *Request, owner unsent.Owner, files []blob.Upload) (map[string]string, error) {
	out := map[string]string{}
	for _, f := range files {
		note := ui.Field{Name: keptPrefix + f.Field, Label: f.Name}
		if k.files.Has(c.R.Context(), owner, f.Kept, c.Now()) {
			note.Value = f.Kept.String()
		}
		html, err := k.pages.KeptFile(c.Lang, note)
		if err != nil {
			return nil, err
		}
		out[f.Field] += html
	}
	return out, nil
}

// typedTexts are the values of a form that have several words: those that are worth copying.
func typedTexts(v url.Values) (out []string) {
	for _, name := range sorting.Keys(v) {
		if s := Multiline(v, name); len(strings.Fields(s)) > 1 {
			out = append(out, s)
		}
	}
	return out
}

// PINControl is the name of the field for a signing PIN. Its value is never kept.
const PINControl = "pin"
