package verification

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
	"motcua/node/base/workpool"
	"motcua/node/casework/query"
	"motcua/node/document/pades"
	"motcua/node/document/zipfile"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/overview"
	"motcua/node/office"
	"motcua/node/result"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// tellSignatures adds to the files on a page of the desk what their signatures are worth.
func tellSignatures(c *site.Request, ck *result.Checker, chain digest.Digest, slots []ui.Slot, results []ui.Download) {
	found, err := ck.Papers(c.R.Context(), chain)
	if err != nil {
		c.Log.Warn("signatures of papers are not checked", "err", err)
	}
	for _, slot := range append(slices.Clip(slots), ui.Slot{Files: results}) {
		for i, f := range slot.Files {
			switch worth, p := &slot.Files[i].Worth, found[f.Blob]; {
			case !f.Amended.IsZero(), f.OnPaper() && len(p.Signatures) == 0:
			case f.Requirement == dossier.PaperPrint:
				worth.Warning = c.Lang.T("signature.not_counted", p.Signatures[0].Signer)
			case p.Later:
				worth.Standing = c.Lang.T("signature.later")
			case p.Err != nil:
				worth.Warning = pades.Why(c.Lang, p.Err)
			default:
				if worth.ToldSigned = p.Tell(c.Lang); p.Unsealed || p.Unconfirmed || !p.Amended.IsZero() {
					worth.Warning = worth.Verdict.Means
				} else if p.OnlySHA1() {
					worth.Standing = strings.TrimSpace(worth.Verdict.Means + " " + worth.Standing)
				}
			}
		}
	}
}

// onlyResult leaves of a dossier the result that the address names.
func onlyResult(c *site.Request, v query.Dossier) (only query.Dossier, blob digest.Digest, err error) {
	for _, f := range v.Results {
		if f.Blob.String() == c.R.PathValue("blob") {
			only.Results = []overview.File{f}
			return only, f.Blob, nil
		}
	}
	return only, blob, site.ErrNotFound
}

// myProof sends the applicant one result with its slim proof.
func (h *wholePages) myProof(c *site.Request, who env.Citizen) error {
	ctx, code := c.R.Context(), c.R.PathValue("code")
	v, err := h.portal.MyDossier(ctx, who, code)
	if err != nil {
		return h.made.SendEvidence(c, peer.File{}, nil, err)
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
func (h *wholePages) deskProof(c *site.Request, a directory.Account) error {
	v, err := h.dossierPages.Load(c, a)
	if err != nil {
		return err
	}
	only, blob, err := onlyResult(c, v)
	if err != nil {
		return err
	}
	info, body, err := h.prover.Proof(c.R.Context(), a, v.Chain, blob)
	return h.whole(c, info, body, err, only, func(b digest.Digest) (peer.File, io.ReadCloser, error) {
		return h.desk.File(c.R.Context(), a, v.Chain, b)
	})
}

// verifySigned checks a PDF by its own signatures.
func (h *evidencePages) verifySigned(c *site.Request, file []byte) error {
	ctx, cancel := context.WithTimeout(c.R.Context(), checkTime)
	defer cancel()
	s, err := h.checker.File(ctx, file)
	if err != nil {
		why := pades.Why(c.Lang, err)
		if ctx.Err() != nil || errors.Is(err, workpool.ErrBusy) {
			why = c.Lang.T("evidence.busy")
		}
		return h.showVerify(c, nil, []ui.Problem{{Field: "evidence", Text: why}})
	}
	out := h.verifyPage(c, nil)
	out.Signed = new(s.Tell(c.Lang))
	return c.Show(out)
}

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
