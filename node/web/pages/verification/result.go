package verification

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/base/workpool"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// check verifies a result for its applicant, as the page of evidence would.
func (h *wholePages) check(c *site.Request, who env.Citizen) error {
	blob, err := c.PathDigest("blob")
	if err != nil {
		return err
	}
	if h.limiter.Ask(c.Address()) > 0 {
		return h.showVerify(c, nil, ui.FaultAt(c.Lang, "", "fault.too_many"))
	}

	v, err := h.portal.MyDossier(c.R.Context(), who, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	for _, f := range v.Results {
		if f.Blob == blob && f.Requirement == dossier.PaperCopy {
			return h.checkCopy(c, who, blob)
		}
		if worth := present.PaperWords(c.Lang, f); f.Blob == blob && worth != "" {
			verdict := i18n.StateWords{Label: c.Lang.T("by_hand.no_original"), Means: worth, Tone: i18n.Wait}
			return h.showVerify(c, &Checked{Verdict: verdict}, nil)
		}
	}

	sent, err := h.fetch(c.R.Context(), who, c.R.PathValue("code"), blob)
	defer h.memory.Release(sent.evidence)
	if errors.Is(err, workpool.ErrNoMemory) {
		return h.showVerify(c, nil, ui.FaultAt(c.Lang, "", "evidence.busy"))
	}
	if err != nil {
		return err
	}
	return h.checkSent(c, sent)
}

// checkCopy verifies the office's copy of a sheet by its signature. It has no proof, because the decision has given
// another file.
func (h *wholePages) checkCopy(c *site.Request, who env.Citizen, blob digest.Digest) error {
	_, body, err := h.portal.File(c.R.Context(), who, c.R.PathValue("code"), blob)
	if err != nil {
		return err
	}
	defer body.Close()

	file, err := h.memory.Read(body)
	defer h.memory.Release(file)
	if errors.Is(err, workpool.ErrNoMemory) {
		return h.showVerify(c, nil, ui.FaultAt(c.Lang, "", "evidence.busy"))
	}
	if err != nil {
		return err
	}
	return h.verifySigned(c, file)
}

// fetch reads the proof of a result, and the digest of the file as the applicant would download it.
func (h *wholePages) fetch(
	ctx context.Context, who env.Citizen, code string, blob digest.Digest,
) (sent sentEvidence, err error) {
	info, file, err := h.portal.File(ctx, who, code, blob)
	if err != nil {
		return sent, err
	}
	defer file.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, io.LimitReader(file, dossier.MaxFile+1)); err != nil {
		return sent, err
	}
	sent.name, sent.sum = info.Name, digest.Digest(sum.Sum(nil))
	_, proof, err := h.prover.MyProof(ctx, who, code, blob)
	if err != nil {
		return sent, err
	}
	defer proof.Close()
	sent.evidence, err = h.memory.Read(proof)
	return sent, err
}
