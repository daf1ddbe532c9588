package site

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"

	"motcua/directory"
	"motcua/node/catalogue/branding"
	"motcua/node/web/ui"
)

// brand is the annex of package branding, ready to be served.
type brand struct {
	branding.Brand
	emblem     []byte
	emblemPath string // it changes with the picture; "" for none
}

const emblemsPath = "/static/emblem/"

func readBrand(body []byte) brand {
	b := brand{Brand: branding.Read(body)}
	if b.emblem, _ = b.PNG(); b.emblem != nil { // Read has checked it
		b.emblemPath = fmt.Sprintf("%s%.6x.png", emblemsPath, sha256.Sum256(b.emblem))
	}
	return b
}

func (b brand) in(c *Request) ui.Brand {
	say := func(t directory.Text) string { return strings.TrimSpace(c.In(t)) }
	return ui.Brand{
		Name: say(b.Name), Responsible: say(b.Responsible), Hotline: b.Hotline, DataContact: say(b.DataContact),
		Emblem: b.emblemPath,
	}
}

func (h *Host) serveEmblem(w http.ResponseWriter, r *http.Request) {
	b := h.framer.brand.On(directory.DateOf(h.Office.Now()))
	if r.URL.Path != b.emblemPath {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "image/png")
	w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	w.Write(b.emblem)
}
