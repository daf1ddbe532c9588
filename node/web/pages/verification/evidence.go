package verification

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"mime/multipart"
	"net/url"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/filetype"
	"motcua/directory/input"
	"motcua/node/account/session"
	"motcua/node/base/workpool"
	"motcua/node/document/pades"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/result"
	"motcua/node/result/proof"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// evidencePages hand out the evidence of a dossier, and check evidence that anyone brings.
type evidencePages struct {
	checker *result.Checker
	made    *site.Downloads
	auth    *site.Auth
	limiter *session.Limiter
	prover  *proof.Prover
	memory  *workpool.Memory // of all uploads
}

func (h *evidencePages) myEvidence(c *site.Request, who env.Citizen) error {
	if _, ok := dossier.NormalCode(c.R.PathValue("code")); !ok {
		return site.ErrNotFound
	}
	info, body, err := h.prover.MyEvidence(c.R.Context(), who, c.R.PathValue("code"))
	return h.made.SendEvidence(c, info, body, err)
}

func (h *evidencePages) evidence(c *site.Request, a directory.Account) error {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return err
	}
	info, body, err := h.prover.Evidence(c.R.Context(), a, chain)
	return h.made.SendEvidence(c, info, body, err)
}

func (h *evidencePages) verify(c *site.Request) error { return h.showVerify(c, nil, nil) }

func (h *evidencePages) showVerify(c *site.Request, checked *Checked, faults []ui.Problem) error {
	out := h.verifyPage(c, faults)
	out.Checked = checked
	return c.Show(out)
}

func (h *evidencePages) verifyPage(c *site.Request, faults []ui.Problem) Verify {
	h.auth.Greet(c)
	return Verify{
		Form: site.NewForm(faults...), Fields: ui.Beside(VerifyFields(c.Lang), faults),
		Fingerprint: c.Lookup.Edition.Genesis().Charter().Fingerprint().String(),
	}
}

// checkTime bounds how long somebody waits for others who check.
const checkTime = 20 * time.Second

// verifyDo changes nothing and keeps nothing, so it answers by itself.
func (h *evidencePages) verifyDo(c *site.Request) error {
	fault := func(key string) error {
		c.Drain()
		return h.showVerify(c, nil, ui.FaultAt(c.Lang, "evidence", key))
	}
	if h.limiter.Ask(c.Address()) > 0 {
		return fault("fault.too_many")
	}
	sent, err := h.readEvidence(c)
	defer h.memory.Release(sent.evidence)
	switch {
	case errors.Is(err, workpool.ErrNoMemory):
		return fault("evidence.busy")
	case errors.Is(err, workpool.ErrTooLong):
		return fault("evidence.too_big")
	case err != nil:
		return err
	case len(sent.evidence) == 0:
		return fault("fault.file")
	}
	ok := true
	if filetype.IsZIP(sent.evidence) {
		err = site.InPool(c, func() error { sent, ok = sent.unpacked(); return nil })
	}
	if err != nil {
		return fault("evidence.busy")
	}
	if !ok {
		return fault("result.only_slim")
	}
	if sent.name == "" && pades.LooksSigned(sent.evidence) {
		return h.verifySigned(c, sent.evidence)
	}
	return h.checkSent(c, sent)
}

// checkSent checks evidence, and the file that came with it, if any.
func (h *evidencePages) checkSent(c *site.Request, sent sentEvidence) error {
	ctx, cancel := context.WithTimeout(c.R.Context(), checkTime)
	defer cancel()
	r, err := h.prover.CheckEvidence(ctx, sent.evidence)
	if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, workpool.ErrBusy) {
		return h.showVerify(c, nil, ui.FaultAt(c.Lang, "evidence", "evidence.busy"))
	}
	if err != nil {
		return h.showVerify(c, nil, []ui.Problem{{Field: "evidence", Text: evidence.Why(c.Lang, err)}})
	}
	out := &Checked{Told: r.Tell(c.Lang)}
	if sent.name != "" {
		out.File, out.FileGood = r.TellFile(c.Lang, sent.name, sent.sum)
	}
	return h.showVerify(c, out, nil)
}

// sentEvidence is what somebody wants to have checked.
type sentEvidence struct {
	evidence []byte
	name     string // of the file that is held against it, "" for none
	sum      digest.Digest

	leftEmpty bool // the control for the evidence
}

// readEvidence reads the form. The file that is held against the evidence may be of any size and is not kept.
func (h *evidencePages) readEvidence(c *site.Request) (s sentEvidence, err error) {
	parts, err := c.R.MultipartReader()
	if err != nil {
		return s, site.ErrMalformed
	}
	v := url.Values{}
	for range 5 { // the form has three fields
		p, err := parts.NextPart()
		if errors.Is(err, io.EOF) {
			return s, c.CheckOnce(v)
		}
		if err != nil {
			return s, site.ErrMalformed
		}
		if err := s.take(p, v, h.memory); errors.Is(err, workpool.ErrNoMemory) || errors.Is(err, workpool.ErrTooLong) {
			return s, err
		} else if err != nil {
			return s, site.ErrMalformed
		}
	}
	return s, site.ErrMalformed
}

func (s *sentEvidence) take(p *multipart.Part, v url.Values, m *workpool.Memory) (err error) {
	switch {
	case p.FormName() == "evidence" && s.evidence == nil:
		s.evidence, err = m.Read(p)
		s.leftEmpty = len(s.evidence) == 0
	case p.FormName() == "file" && s.leftEmpty && s.evidence == nil: // a signed result proves itself
		s.evidence, err = m.Read(p)
	case p.FormName() == "file" && p.FileName() != "":
		h := sha256.New()
		_, err = io.Copy(h, io.LimitReader(p, dossier.MaxFile+1))
		s.name, s.sum = input.Line(p.FileName()), digest.Digest(h.Sum(nil))
	default:
		var b []byte
		b, err = io.ReadAll(io.LimitReader(p, site.MaxOnce+1))
		v.Add(p.FormName(), string(b))
	}
	return err
}
