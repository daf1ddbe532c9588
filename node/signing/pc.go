package signing

import (
	"bytes"
	"cmp"
	"context"
	"crypto/subtle"
	"errors"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/signing/signer"
)

// VGCASocket is where VGCA Sign Service listens on an official's PC.
const VGCASocket = "wss://127.0.0.1:8987"

// Socket is the address at which a page finds the program of its PC.
func (ks *Keys) Socket() string { return cmp.Or(ks.reached().Socket, VGCASocket) }

// maxGrowth bounds what a PC adds to a paper, in bytes: a picture, fonts, and revocation lists.
const maxGrowth = 16 << 20

func (r *round) takesFiles() bool { return r.holder.Place == OnPC && !r.closed && r.refusal == "" }

func sameToken(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

// Fetch returns the one paper that a token is for, until it has come back signed. The program on a PC has no session,
// so the token is all that it shows. It fails with [ErrRoundOver].
func (ks *Keys) Fetch(ctx context.Context, token string) ([]byte, error) {
	has := func(p *paper) bool { return sameToken(p.token, token) }
	r := ks.findRound(func(r *round) bool { return slices.ContainsFunc(r.papers, has) })
	if r == nil {
		return nil, ErrRoundOver
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	p := r.papers[slices.IndexFunc(r.papers, has)]
	if !r.takesFiles() || p.isSigned() {
		return nil, ErrRoundOver
	}
	return ks.read(ctx, p.offered)
}

// Receive takes a file that a PC sends back, and returns the place of its paper in the round, from 1. The file must be
// one of the round's papers with one more signature, by the round's certificate. A paper keeps its first good file.
// What is wrong with a file is a [signer.Refusal], and the round shows it.
func (ks *Keys) Receive(ctx context.Context, token string, body io.Reader) (place int, err error) {
	r := ks.findRound(func(r *round) bool { return sameToken(r.upload, token) })
	if r == nil {
		return 0, ErrRoundOver
	}
	most := slices.MaxFunc(r.papers, func(a, b *paper) int { return cmp.Compare(a.offered.Size, b.offered.Size) })
	file, err := io.ReadAll(io.LimitReader(body, most.offered.Size+maxGrowth+1))
	if err != nil {
		return 0, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.takesFiles() {
		return 0, ErrRoundOver
	}
	i := slices.IndexFunc(r.papers, func(p *paper) bool {
		return int64(len(file)) >= p.offered.Size && digest.Of(file[:p.offered.Size]) == p.plain
	})
	if i < 0 {
		r.stray = ErrOtherFile
		return 0, ErrOtherFile
	}
	r.stray = ""
	return i + 1, ks.take(ctx, r, r.papers[i], file)
}

func (ks *Keys) take(ctx context.Context, r *round, p *paper, file []byte) error {
	var err error = ErrChangedFile
	if int64(len(file)) <= p.offered.Size+maxGrowth {
		err = ks.checkSigned(ctx, file, int(p.offered.Size), r)
	}
	why, refused := errors.AsType[signer.Refusal](err)
	switch {
	case p.isSigned(): // a repeat, after an answer that was lost
	case refused && why != p.refusal:
		p.refusal = why
		return errors.Join(err, ks.recordRefusal(ctx, p.use, why))
	case err == nil:
		p.refusal = ""
		p.signed, err = ks.Blobs.Put(ctx, bytes.NewReader(file), int64(len(file)))
	}
	return err
}
