package web

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"

	"motcua/node/blob"
	"motcua/node/internal/quota"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/unsent"
)

// keeper keeps what people have typed and chosen while they sign in again: see package unsent.
type keeper struct {
	stamps unsent.Stamps
	forms  unsent.Forms
	files  unsent.Files
	routes *http.ServeMux
	pages  *page.Set

	hasRoom func(bytes uint64) bool // on the disk
}

func newKeeper(o *office.Office, routes *http.ServeMux) (*keeper, error) {
	secret, err := o.Ring.Now().Marshal()
	if err != nil {
		return nil, fmt.Errorf("make the secret of forms: %w", err)
	}
	stamps := unsent.Stamps{Secret: secret}
	return &keeper{
		stamps: stamps, files: unsent.Files{Blobs: o.Blobs}, routes: routes, pages: page.Templates(),
		hasRoom: o.Store.HasRoom,
	}, nil
}

// pathOf is the path of a request below its language.
func pathOf(c *call) string { return strings.TrimPrefix(c.r.URL.EscapedPath(), c.base()) }

// pageOf is the path of the page that shows the form of a POST: its own, or the nearest above it that has a page.
func (k *keeper) pageOf(c *call) string {
	at := pathOf(c)
	if draft, ok := strings.CutSuffix(at, "/submit"); ok {
		return draft + "/check"
	}
	for at = strings.TrimSuffix(at, "/stick"); len(at) > 1; at = path.Dir(at) { // a GET of the stick is a download
		_, pattern := k.routes.Handler(&http.Request{Method: http.MethodGet, URL: &url.URL{Path: c.base() + at}})
		if strings.HasPrefix(pattern, http.MethodGet) {
			break
		}
	}
	return at
}

// holdsSecrets tells the forms of passwords and second factors, which are never kept.
func holdsSecrets(action string) bool {
	return slices.Contains([]string{"password", "confirm", "totp", "key"}, path.Base(action))
}

// keep keeps the form of a request that cannot be served before its sender has shown who they are. It returns the
// notice for the next page, "" for none.
func (k *keeper) keep(c *call) (notice string) {
	if c.r.Method != http.MethodPost || holdsSecrets(pathOf(c)) {
		return ""
	}
	defer c.drain()
	f := unsent.Form{Page: k.pageOf(c), Action: pathOf(c)}
	var err error
	if strings.HasPrefix(c.r.Header.Get("Content-Type"), "multipart/") {
		f.Values, _, err = c.firstFile()
	} else {
		f.Values, err = c.post()
	}
	f.Values.Del(pinControl)
	owner, known := k.stamps.OwnerOf(f.Values.Get("once"))
	if err != nil || !known {
		return "not_kept"
	}
	if f.Files = k.keepFiles(c, owner); !k.forms.Keep(owner, f, c.now()) {
		return "not_kept"
	}
	return "kept"
}

// unsentRoom is the most that package unsent keeps on the disk, in bytes.
const unsentRoom = 512 << 20

// keepFiles reads a form to its end and keeps its files. One that cannot be kept is listed without an id.
func (k *keeper) keepFiles(c *call, owner unsent.Owner) (out []blob.Upload) {
	ctx := blob.Metered(c.r.Context(), nil) // package unsent has bounds of its own
	hasRoom := c.door == page.Desk || k.hasRoom(quota.Floor+unsentRoom)
	for i := 0; i < len(c.parts.files); i++ {
		f, last := c.parts.files[i], i == len(c.parts.files)-1
		if last && hasRoom && !f.begun && f.Kept.IsZero() {
			var err error
			if f.Kept, err = k.files.Put(ctx, owner, f.Name, f, c.now()); err != nil {
				c.log.Info("file of an unsent form not kept", "err", err)
			}
		}
		if f.Name != "" {
			out = append(out, blob.Upload{Field: f.Field, Name: f.Name, Kept: f.Kept})
		}
		if last {
			_, _ = c.parts.next() // of a form that breaks off, what has come is kept
		}
	}
	return out
}

// endUpload reads what is left of a form with files. If the form is shown again with a fault, its files stay chosen.
func (k *keeper) endUpload(c *call, again bool) {
	if again && len(c.parts.files) > 0 {
		files := k.keepFiles(c, k.stamps.Owner(c.signed.Account))
		values := maps.Clone(c.parts.values)
		values.Del("once")
		c.again = unsent.Form{Action: pathOf(c), Values: values, Files: files}
	}
	c.drain()
}

// render renders a page. For somebody who is signed in, it fills in what was kept, and binds the forms to the account.
func (k *keeper) render(c *call, frame page.Frame, p page.Page) ([]byte, error) {
	render := func() ([]byte, error) {
		var b bytes.Buffer
		err := k.pages.Render(&b, frame, p)
		return b.Bytes(), err
	}
	if c.signed.Account == "" {
		return render()
	}
	owner, f := k.stamps.Owner(c.signed.Account), c.again
	if c.r.Method == http.MethodGet {
		f, frame.Unsent.Waits = k.forms.Show(owner, pathOf(c), c.now())
	}
	b, err := render()
	if err != nil || f.Action == "" {
		return k.stamps.Stamp(b, owner), err
	}
	files, err := k.fileNotes(c, owner, f.Files)
	if err != nil {
		return nil, err
	}
	b, found := unsent.Fill(b, c.base()+f.Action, f.Values, files)
	if !found && frame.Unsent.Waits { // the dossier has moved on meanwhile
		frame.Unsent = page.Unsent{Texts: typedTexts(f.Values)}
		b, err = render()
	}
	return k.stamps.Stamp(b, owner), err
}

// fileNotes is what stands behind each control for a file: a tick to send the kept one, or that it is gone.
func (k *keeper) fileNotes(c *call, owner unsent.Owner, files []blob.Upload) (map[string]string, error) {
	out := map[string]string{}
	for _, f := range files {
		note := page.Field{Name: keptPrefix + f.Field, Label: f.Name}
		if k.files.Has(c.r.Context(), owner, f.Kept, c.now()) {
			note.Value = f.Kept.String()
		}
		html, err := k.pages.KeptFile(c.l, note)
		if err != nil {
			return nil, err
		}
		out[f.Field] += html
	}
	return out, nil
}

// typedTexts are the values of a form that have several words: those that are worth copying.
func typedTexts(v url.Values) (out []string) {
	for _, name := range slices.Sorted(maps.Keys(v)) {
		if s := multiline(v, name); len(strings.Fields(s)) > 1 {
			out = append(out, s)
		}
	}
	return out
}
