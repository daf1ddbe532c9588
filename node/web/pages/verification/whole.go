package verification

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"strings"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier/overview"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
)

// wholePages hand out a whole dossier: its evidence and its files in one archive. They also check one result.
type wholePages struct {
	*evidencePages
	desk         *query.Desk
	dossierPages *desk.DossierPages
	portal       *query.Portal
}

// opener opens a paper or result.
type opener func(digest.Digest) (peer.File, io.ReadCloser, error)

// myWhole sends the applicant the whole of a dossier.
func (h *wholePages) myWhole(c *site.Request, who env.Citizen) error {
	code := c.R.PathValue("code")
	v, err := h.portal.MyDossier(c.R.Context(), who, code)
	if err != nil {
		return h.made.SendEvidence(c, peer.File{}, nil, err)
	}
	info, body, err := h.prover.MyEvidence(c.R.Context(), who, code)
	return h.whole(c, info, body, err, v, func(b digest.Digest) (peer.File, io.ReadCloser, error) {
		return h.portal.File(c.R.Context(), who, code, b)
	})
}

// deskWhole sends it to an officer.
func (h *wholePages) deskWhole(c *site.Request, a directory.Account) error {
	v, err := h.dossierPages.Load(c, a)
	if err != nil {
		return err
	}
	info, body, err := h.prover.Evidence(c.R.Context(), a, v.Chain)
	return h.whole(c, info, body, err, v, func(b digest.Digest) (peer.File, io.ReadCloser, error) {
		return h.desk.File(c.R.Context(), a, v.Chain, b)
	})
}

// whole sends the evidence with the papers and results, as one ZIP file. What is not at hand is left out: the evidence
// names it.
func (h *wholePages) whole(
	c *site.Request, info peer.File, evidence io.ReadCloser, err error, v query.Dossier, open opener,
) error {
	if err != nil {
		return h.made.SendEvidence(c, info, evidence, err)
	}
	defer evidence.Close()
	fresh, err := site.ReadMade(info, evidence)
	if err != nil {
		return err
	}
	a := archive{name: info.Name, open: open}
	a.add(c.Lang.T("evidence.results_in"), v.Results)
	a.add(c.Lang.T("evidence.papers_in"), v.Papers)
	a.evidence = h.made.Pin(c, fmt.Sprint(a.entries), fresh)
	a.send(c, h.made)
	return nil
}

// archive is the ZIP file of a whole dossier. With the same evidence and all its files at hand, it has the same bytes
// each time that it is written.
type archive struct {
	name     string // of the evidence
	evidence site.Download
	entries  []archiveEntry
	open     opener
}

type archiveEntry struct {
	prefix string // folder and number
	blob   digest.Digest
}

func (a *archive) add(folder string, files []overview.File) {
	for i, f := range files {
		a.entries = append(a.entries, archiveEntry{fmt.Sprintf("%s/%02d ", folder, i+1), f.Blob})
	}
}

// send sends the archive, or the range of it that is asked for.
func (a *archive) send(c *site.Request, made *site.Downloads) {
	name, _, _ := strings.Cut(a.name, ".motcua")
	info := peer.File{Name: name + ".zip", MediaType: "application/zip"}
	var size byteCount
	if c.R.Header.Get("Range") == "" || a.write(&size, nil) != nil {
		site.FileHeaders(c.W.Header(), a.evidence.ID, info)
		site.AbortOn(c, a.write(c.W, func() { made.Forget(a.evidence.ID) })) // a skipped file may come back
		return
	}
	var writer sync.WaitGroup
	defer writer.Wait()
	r, w := io.Pipe()
	defer r.Close()
	writer.Go(func() { w.CloseWithError(a.write(w, nil)) })
	info.Size = int64(size)
	site.ServeFile(c, a.evidence.ID, info, r)
}

type byteCount int64

func (n *byteCount) Write(p []byte) (int, error) {
	*n += byteCount(len(p))
	return len(p), nil
}

// write writes the archive. It calls skipped for each file that is not at hand; with nil, that is an error.
func (a *archive) write(w io.Writer, skipped func()) error {
	z := zip.NewWriter(w)
	if err := a.pack(z, a.name, bytes.NewReader(a.evidence.Bytes)); err != nil {
		return err
	}
	for _, e := range a.entries {
		info, body, err := a.open(e.blob)
		if directory.CodeOf(err) == directory.NotFound && skipped != nil {
			skipped()
			continue
		}
		if err == nil {
			err = a.pack(z, e.prefix+site.InFolder(info.Name), body)
			body.Close()
		}
		if err != nil {
			return err
		}
	}
	return z.Close()
}

// pack adds a file as it is: nearly all are compressed already. A ZIP file holds the time of a wall clock.
func (a *archive) pack(z *zip.Writer, name string, body io.Reader) error {
	w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store, Modified: a.evidence.At.In(directory.Zone)})
	if err == nil {
		_, err = io.Copy(w, body)
	}
	return err
}
