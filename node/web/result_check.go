package web

import (
	"archive/zip"
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/evidence"
	"motcua/node/internal/heavy"
	"motcua/node/internal/zipfile"
	"motcua/node/office"
	"motcua/node/pades"
	"motcua/node/page"
	"motcua/node/peer"
	"motcua/node/premises"
	"motcua/node/result"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

func amendedWords(l text.Lang, f sheet.File) string {
	if f.Amended.IsZero() {
		return ""
	}
	return evidence.Standing{Amended: f.Amended}.Words(l)
}

// resultRows lists the results of a dossier: with a proof where they hold, and else with the reason why not.
func resultRows(l text.Lang, v view.Dossier, link func(digest.Digest) string) []page.Download {
	rows := fileRows(l, v.Results, link)
	for i, f := range rows {
		if rows[i].Worth.Warning = amendedWords(l, f.File); f.Amended.IsZero() {
			rows[i].Worth.Proof = f.URL + "/proof"
		} else if e := slices.IndexFunc(v.History, func(e sheet.Event) bool {
			return (e.Kind.Amends() || e.Kind.Undoes()) && int64(e.At) == f.Amended.At
		}); e >= 0 {
			rows[i].Worth.Standing = l.T("label.reason") + ": " + v.History[e].Note
		}
	}
	return rows
}

// tellSignatures adds to the files on a page of the desk what their signatures are worth.
func tellSignatures(c *call, ck *result.Checker, chain digest.Digest, slots []page.Slot, results []page.Download) {
	found, err := ck.Papers(c.r.Context(), chain)
	if err != nil {
		c.log.Warn("signatures of papers are not checked", "err", err)
	}
	for _, slot := range append(slices.Clip(slots), page.Slot{Files: results}) {
		for i, f := range slot.Files {
			switch worth, p := &slot.Files[i].Worth, found[f.Blob]; {
			case !f.Amended.IsZero():
			case p.Later:
				worth.Standing = c.l.T("signature.later")
			case p.Err != nil:
				worth.Warning = pades.Why(c.l, p.Err)
			default:
				if worth.ToldSigned = p.Tell(c.l); p.Unsealed || p.Unconfirmed || !p.Amended.IsZero() {
					worth.Warning = worth.Verdict.Means
				} else if p.OnlySHA1() {
					worth.Standing = strings.TrimSpace(worth.Verdict.Means + " " + worth.Standing)
				}
			}
		}
	}
}

// onlyResult leaves of a dossier the result that the address names.
func onlyResult(c *call, v view.Dossier) (only view.Dossier, blob digest.Digest, err error) {
	for _, f := range v.Results {
		if f.Blob.String() == c.r.PathValue("blob") {
			only.Results = []sheet.File{f}
			return only, f.Blob, nil
		}
	}
	return only, blob, errNotFound
}

// myProof sends the applicant one result with its slim proof.
func (h *wholePages) myProof(c *call, who premises.Citizen) error {
	ctx, code := c.r.Context(), c.r.PathValue("code")
	v, err := h.portal.MyDossier(ctx, who, code)
	if err != nil {
		return h.made.sendEvidence(c, peer.File{}, nil, err)
	}
	only, blob, err := onlyResult(c, v)
	if err != nil {
		return err
	}
	info, body, err := h.prover.MyProof(ctx, who, code, blob)
	return h.whole(c, info, body, err, only, func(b digest.Digest) (peer.File, io.ReadCloser, error) {
		return h.portal.File(ctx, who, code, b)
	})
}

// deskProof sends it to an officer.
func (h *wholePages) deskProof(c *call, a directory.Account) error {
	v, err := h.dossierPages.load(c, a)
	if err != nil {
		return err
	}
	only, blob, err := onlyResult(c, v)
	if err != nil {
		return err
	}
	info, body, err := h.prover.Proof(c.r.Context(), a, v.Chain, blob)
	return h.whole(c, info, body, err, only, func(b digest.Digest) (peer.File, io.ReadCloser, error) {
		return h.desk.File(c.r.Context(), a, v.Chain, b)
	})
}

// verifySigned checks a PDF by its own signatures.
func (h *evidencePages) verifySigned(c *call, file []byte) error {
	ctx, cancel := context.WithTimeout(c.r.Context(), checkTime)
	defer cancel()
	s, err := h.checker.File(ctx, file)
	if err != nil {
		why := pades.Why(c.l, err)
		if ctx.Err() != nil || errors.Is(err, heavy.ErrBusy) {
			why = c.l.T("evidence.busy")
		}
		return h.showVerify(c, nil, []page.Problem{{Field: "evidence", Text: why}})
	}
	out := h.verifyPage(c, nil)
	out.Signed = new(s.Tell(c.l))
	return c.show(out)
}

func isZIP(b []byte) bool { return bytes.HasPrefix(b, []byte("PK\x03\x04")) }

// unpacked reads the ZIP file of a slim proof as if its two files had been sent. A file that was sent beside it is
// the one to compare. The proof must be stored as a node stores it, so nothing is inflated into memory.
func (s sentEvidence) unpacked() (_ sentEvidence, ok bool) {
	packed := s.evidence
	z, err := zipfile.Open(packed)
	if err != nil || len(z.File) != 2 || z.File[0].Method != zip.Store || path.Ext(z.File[0].Name) != evidence.Extension {
		return s, false
	}
	var proof bytes.Buffer
	sum := sha256.New()
	err = errors.Join(copyEntry(&proof, z.File[0]), copyEntry(sum, z.File[1]))
	if s.evidence = proof.Bytes(); s.name == "" {
		s.name, s.sum = input.Line(path.Base(z.File[1].Name)), digest.Digest(sum.Sum(nil))
	}
	return s, err == nil
}

func copyEntry(w io.Writer, f *zip.File) error {
	r, err := f.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	_, err = io.Copy(w, io.LimitReader(r, office.MaxResult+1))
	return err
}
