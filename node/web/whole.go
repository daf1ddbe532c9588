package web

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"strings"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/peer"
	"motcua/node/premises"
	"motcua/node/proof"
	"motcua/node/sheet"
	"motcua/node/view"
)

// wholePages hand out a whole dossier: its evidence and its files in one archive.
type wholePages struct {
	desk         *view.Desk
	dossierPages *dossierPages
	made         *madeFiles
	portal       *view.Portal
	prover       *proof.Prover
}

// opener opens a paper or result.
type opener func(digest.Digest) (peer.File, io.ReadCloser, error)

// myWhole sends the applicant the whole of a dossier.
func (h *wholePages) myWhole(c *call, who premises.Citizen) error {
	code := c.r.PathValue("code")
	v, err := h.portal.MyDossier(c.r.Context(), who, code)
	if err != nil {
		return h.made.sendEvidence(c, peer.File{}, nil, err)
	}
	info, body, err := h.prover.MyEvidence(c.r.Context(), who, code)
	return h.whole(c, info, body, err, v, func(b digest.Digest) (peer.File, io.ReadCloser, error) {
		return h.portal.File(c.r.Context(), who, code, b)
	})
}

// deskWhole sends it to an officer.
func (h *wholePages) deskWhole(c *call, a directory.Account) error {
	v, err := h.dossierPages.load(c, a)
	if err != nil {
		return err
	}
	info, body, err := h.prover.Evidence(c.r.Context(), a, v.Chain)
	return h.whole(c, info, body, err, v, func(b digest.Digest) (peer.File, io.ReadCloser, error) {
		return h.desk.File(c.r.Context(), a, v.Chain, b)
	})
}

// whole sends the evidence with the papers and results, as one ZIP file. What is not at hand is left out: the evidence
// names it.
func (h *wholePages) whole(
	c *call, info peer.File, evidence io.ReadCloser, err error, v view.Dossier, open opener,
) error {
	if err != nil {
		return h.made.sendEvidence(c, info, evidence, err)
	}
	defer evidence.Close()
	fresh, err := readMade(info, evidence)
	if err != nil {
		return err
	}
	a := archive{name: info.Name, open: open}
	a.add(c.l.T("evidence.results_in"), v.Results)
	a.add(c.l.T("evidence.papers_in"), v.Papers)
	a.evidence = h.made.pin(c, fmt.Sprint(a.entries), fresh)
	a.send(c, h.made)
	return nil
}

// archive is the ZIP file of a whole dossier. With the same evidence and all its files at hand, it has the same bytes
// each time that it is written.
type archive struct {
	name     string // of the evidence
	evidence madeFile
	entries  []archiveEntry
	open     opener
}

type archiveEntry struct {
	prefix string // folder and number
	blob   digest.Digest
}

func (a *archive) add(folder string, files []sheet.File) {
	for i, f := range files {
		a.entries = append(a.entries, archiveEntry{fmt.Sprintf("%s/%02d ", folder, i+1), f.Blob})
	}
}

// send sends the archive, or the range of it that is asked for.
func (a *archive) send(c *call, made *madeFiles) {
	name, _, _ := strings.Cut(a.name, ".motcua")
	info := peer.File{Name: name + ".zip", MediaType: "application/zip"}
	var size byteCount
	if c.r.Header.Get("Range") == "" || a.write(&size, nil) != nil {
		fileHeaders(c.w.Header(), a.evidence.id, info)
		abortOn(c, a.write(c.w, func() { made.forget(a.evidence.id) })) // a skipped file may come back
		return
	}
	var writer sync.WaitGroup
	defer writer.Wait()
	r, w := io.Pipe()
	defer r.Close()
	writer.Go(func() { w.CloseWithError(a.write(w, nil)) })
	info.Size = int64(size)
	serveFile(c, a.evidence.id, info, r)
}

type byteCount int64

func (n *byteCount) Write(p []byte) (int, error) {
	*n += byteCount(len(p))
	return len(p), nil
}

// write writes the archive. It calls skipped for each file that is not at hand; with nil, that is an error.
func (a *archive) write(w io.Writer, skipped func()) error {
	z := zip.NewWriter(w)
	if err := a.pack(z, a.name, bytes.NewReader(a.evidence.bytes)); err != nil {
		return err
	}
	for _, e := range a.entries {
		info, body, err := a.open(e.blob)
		if directory.CodeOf(err) == directory.NotFound && skipped != nil {
			skipped()
			continue
		}
		if err == nil {
			err = a.pack(z, e.prefix+inFolder(info.Name), body)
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
	w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store, Modified: a.evidence.at.In(directory.Zone)})
	if err == nil {
		_, err = io.Copy(w, body)
	}
	return err
}

// inFolder makes of a stranger's name one that leads nowhere else.
func inFolder(name string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || strings.ContainsRune(`/\:*?"<>|`, r) {
			return '_'
		}
		return r
	}, name)
}
