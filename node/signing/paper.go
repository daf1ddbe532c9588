package signing

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/base/workpool"
	"motcua/node/document/pades"
	"motcua/node/dossier"
	"motcua/node/signing/signer"
)

// Why a paper that comes back is not taken.
const (
	ErrOtherFile   signer.Refusal = "other_file"
	ErrChangedFile signer.Refusal = "changed_file"
	ErrHidesText   signer.Refusal = "hides_text"
	ErrNoSignature signer.Refusal = "no_signature"
	ErrOtherSigner signer.Refusal = "other_signer"
	// ErrNotSigned is about one paper: it has not come back, or what it says has changed since.
	ErrNotSigned signer.Refusal = "not_signed"
	ErrRoundOver signer.Refusal = "round_over"
)

// Stops tells whether an error would meet the other papers of a batch too: a key has refused.
func Stops(err error) bool {
	why, refused := errors.AsType[signer.Refusal](err)
	return refused && why != ErrNotSigned
}

// Paper is a PDF for a key that is not at the node.
type Paper struct {
	PDF     []byte
	Options pades.Options // without Key and Chain; a PC takes only Next from them
	// Facts stands for all that the PDF says. When the act is repeated, it finds the signed file by them.
	Facts digest.Digest
	Label string // tells the official which paper it is
}

// paper is a paper of a round. Its files are sealed and held by no commit, so a sweep removes them.
type paper struct {
	facts   digest.Digest
	label   string
	use     Use
	offered dossier.Attachment // for a PC as it is fetched, for a phone with the gap for its signature

	token   string             // of the address from which a PC fetches it
	plain   digest.Digest      // of offered
	signed  dossier.Attachment // as it came back from a PC
	refusal signer.Refusal     // of the last file that came back

	shown, from, to int    // the length before the signature's revision, and its gap
	signature       []byte // from a phone
}

func (p *paper) isSigned() bool { return p.signature != nil || !p.signed.Blob.IsZero() }

// Awaited is the error of an act whose papers must first be signed away from the node. Nothing was decided. The caller
// calls [Awaited.Begin], and repeats the act when they are signed, with the round's ID in the place of a PIN.
type Awaited struct {
	keys   *Keys
	holder Holder
	own    *x509.Certificate
	papers []*paper
}

func (*Awaited) Error() string { return "signing: the papers wait for a key that is elsewhere" }

// Gather adds the papers of an error that is an Awaited, and tells whether it is one. A batch uses a zero Awaited.
func (w *Awaited) Gather(err error) bool {
	more, ok := errors.AsType[*Awaited](err)
	if ok {
		w.keys, w.holder, w.own, w.papers = more.keys, more.holder, more.own, append(w.papers, more.papers...)
	}
	return ok
}

// Err is w if it has papers, else nil.
func (w *Awaited) Err() error {
	if len(w.papers) == 0 {
		return nil
	}
	return w
}

// SignPaper is for a key whose Place is not AtNode. If the key was asked for without a PIN, it fails with an
// [Awaited]. With the ID of a round, it returns the file that was signed there, or fails with a [signer.Refusal].
func (k Key) SignPaper(p Paper) ([]byte, error) {
	p.Options.Chain = k.Chain
	return k.signPaper(p)
}

// heldKey is the key of a holder. Round is the ID of a round, "" for none yet.
func (ks *Keys) heldKey(ctx context.Context, h Holder, purpose Purpose, round string) (Key, error) {
	chain, judged, err := ks.judge(h.key())
	if err != nil {
		return Key{}, err
	}
	k := Key{Chain: chain, Title: h.Title, Picture: h.Picture, List: judged.List, Place: h.Place}
	k.sign = func([]byte) ([]byte, error) { return nil, signer.ErrNoKey }
	k.signPaper = func(p Paper) ([]byte, error) {
		if round != "" {
			return ks.collect(ctx, h, round, p)
		}
		offer, err := ks.prepare(ctx, h.Place, p, useOf(string(h.Account), chain[0], purpose))
		if err != nil {
			return nil, err
		}
		return nil, &Awaited{ks, h, chain[0], []*paper{offer}}
	}
	return k, nil
}

// prepare stores a paper as a PC fetches it, or as a phone signs it.
func (ks *Keys) prepare(ctx context.Context, place Place, p Paper, use Use) (*paper, error) {
	out := &paper{facts: p.Facts, label: p.Label, use: use, shown: len(p.PDF)}
	var file []byte
	err := ks.heavily(ctx, func() (err error) {
		if place == OnPC {
			file, err = pades.Announce(p.PDF, p.Options.Next)
			out.plain = digest.Of(file)
			out.use.Digest = out.plain[:]
			return err
		}
		u, err := pades.Prepare(p.PDF, p.Options)
		if err == nil {
			file, out.from, out.to, out.use.Digest = u.File, u.From, u.To, u.Digest(p.Options.Chain[0])
		}
		return err
	})
	if err == nil {
		out.offered, err = ks.Blobs.Put(ctx, bytes.NewReader(file), int64(len(file)))
	}
	return out, err
}

// collect returns the signed file of a paper. From then on the round takes and gives no more files.
func (ks *Keys) collect(ctx context.Context, h Holder, id string, want Paper) ([]byte, error) {
	r := ks.lockRound(h.Account, id)
	if r == nil {
		return nil, ErrRoundOver
	}
	defer r.mu.Unlock()
	if r.closed = true; !r.own.Equal(want.Options.Chain[0]) {
		return nil, ErrRoundOver
	}
	i := slices.IndexFunc(r.papers, func(p *paper) bool { return p.facts == want.Facts && p.isSigned() })
	if i < 0 {
		return nil, ErrNotSigned
	}
	p := r.papers[i]
	if p.signature == nil {
		return ks.read(ctx, p.signed)
	}
	file, err := ks.read(ctx, p.offered)
	if err == nil {
		file, err = pades.Unsigned{File: file, From: p.from, To: p.to}.Complete(p.signature, want.Options)
	}
	if err == nil {
		err = ks.checkSigned(ctx, file, p.shown, r)
	}
	return file, err
}

// checkSigned checks a file whose first bytes are known to be those that were shown.
func (ks *Keys) checkSigned(ctx context.Context, file []byte, shown int, r *round) error {
	return ks.heavily(ctx, func() error {
		s, err := pades.CheckAdded(file[:shown], file, ks.Roots().Trust, ks.Now())
		switch {
		case errors.Is(err, pades.ErrNoSignature):
			return ErrNoSignature
		case errors.Is(err, pades.ErrHidesText):
			return ErrHidesText
		case err != nil:
			return errors.Join(ErrChangedFile, err)
		case s.Mark != "" && r.holder.Place == OnPC: // it would pass the file off as another result
			return ErrChangedFile
		case !s.By(r.own):
			return ErrOtherSigner
		case s.Standing == pades.UnknownIssuer, s.Standing == pades.NoRoots:
			return ErrUntrusted
		case s.Standing != pades.Trusted, !s.Revoked.IsZero():
			return signer.ErrCertificate
		}
		return nil
	})
}

func (ks *Keys) heavily(ctx context.Context, work func() error) error {
	return ks.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) error { return work() })
}

func (ks *Keys) read(ctx context.Context, a dossier.Attachment) ([]byte, error) {
	r, err := ks.Blobs.Open(ctx, a.Blob, a.Key)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	return io.ReadAll(r)
}
