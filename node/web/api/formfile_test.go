package api

import (
	"context"
	"io"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/store/blob"
	ot "motcua/node/testkit/officetest"
)

func TestAProgramDownloadsAPrescribedForm(t *testing.T) {
	const procedure, file = "/procedures/1.001776", `{\rtf1 mau}`
	p := ot.NewProvince(t)
	g := newProgram(p, ot.Commune)
	p.Annexes = append(p.Annexes, ot.Attaching("1.001776", "form", []byte(file)))
	g.get(procedure).is(200, "form_files.0.name", "mau.doc", "form_files.0.here", "false")
	g.get(procedure + "/files/form").is(404)
	p.PublishFile([]byte(file))
	g.get(procedure).is(200, "form_files.0.here", "true")
	g.get(procedure + "/files/other").is(404)
	if got := g.raw("GET", procedure+"/files/form", "").Body.String(); got != file {
		t.Errorf("file = %q, want %q", got, file)
	}

	infected := func(context.Context, digest.Digest, io.Reader) error { return blob.ErrMalware }
	p.Offices[ot.Commune].Blobs.ScreenBy(infected)
	g.get(procedure + "/files/form").is(415)
}
