package bridge

import (
	"cmp"
	"context"
	"crypto/subtle"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// ResultPath is where the nation fetches a paper or result from the bridge: the dossier's code and a ticket follow.
// The bridge keeps no file. It asks the office, which records the look, and gives nothing that was recalled or struck.
const ResultPath = "/vi/national/results/"

const pieceSize = 256 << 10

type pieceWanted struct {
	Chain digest.Digest `cbor:"1,keyasint,omitzero"`
	Token string        `cbor:"2,keyasint,omitzero"`
	From  int64         `cbor:"3,keyasint,omitzero"`
}

type piece struct {
	File  peer.File `cbor:"1,keyasint,omitzero"`
	Bytes []byte    `cbor:"2,keyasint,omitzero"`
}

func noResult() error {
	return directory.Errorf("result", directory.NotFound, "no such file holds, or its address has ended")
}

func sameToken(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

func (br *Branch) serveFile(ctx context.Context, from string, q pieceWanted) (p piece, err error) {
	if err := br.requireBridge(from); err != nil {
		return p, err
	}
	files, err := br.filesOf(q.Chain)
	if err != nil {
		return p, err
	}
	i := slices.IndexFunc(files, func(f dossier.Attachment) bool { return sameToken(tokenOf(f), q.Token) })
	if i < 0 {
		return p, noResult()
	}
	looked := map[digest.Digest]int64{q.Chain: br.Now().UnixMilli()}
	if err := br.Looks.RecordCopies(ctx, br.nationsLook("file"), looked); err != nil {
		return p, err
	}
	r, err := br.Files.OpenWhole(ctx, files[i])
	if err != nil {
		return p, err
	}
	defer r.Close()
	p.File = peer.File{Name: files[i].Name, MediaType: files[i].MediaType, Size: files[i].Size}
	if _, err = io.CopyN(io.Discard, r, q.From); err == nil {
		p.Bytes, err = io.ReadAll(io.LimitReader(r, pieceSize))
	}
	return p, err
}

// filesOf returns the papers and results of a dossier, or the papers of a submission that has no chain yet.
func (br *Branch) filesOf(chain digest.Digest) (files []dossier.Attachment, _ error) {
	d, err := br.Ledger.ReadTree("result", chain)
	if directory.CodeOf(err) != directory.NotFound {
		return append(standingResults(d), d.Root.Papers()...), err
	}
	err = br.Store.View(func(t *store.Tx) error {
		s, err := ledger.BeforeChain(t, chain)
		files = s.Papers()
		return err
	})
	return files, env.AsNotFound("result", err)
}

// Result opens a paper or result whose address the nation was given, until that address ends.
func (b *Bridge) Result(ctx context.Context, code, ticket string) (peer.File, io.Reader, error) {
	r, err := lifecycle.Get(b.Store, records, code)
	if err != nil || r.Chain.IsZero() {
		return peer.File{}, nil, cmp.Or(err, noResult())
	}
	key, err := b.ticketKey(ctx)
	token := key.opens(r, ticket, b.Now())
	if err != nil || token == "" {
		return peer.File{}, nil, cmp.Or(err, noResult())
	}
	in := &pieces{fetch: func(from int64) (piece, error) {
		return ask[piece](ctx, b.Line, b.Routes.Addressee(r.Office), topicFile, pieceWanted{r.Chain, token, from})
	}}
	in.piece, err = in.fetch(0)
	return in.File, in, err
}

// pieces reads a file that comes piece by piece.
type pieces struct {
	piece
	at    int64
	fetch func(from int64) (piece, error)
}

func (p *pieces) Read(b []byte) (n int, err error) {
	if p.at >= p.File.Size {
		return 0, io.EOF
	}
	if len(p.Bytes) == 0 {
		next, err := p.fetch(p.at)
		if p.Bytes = next.Bytes; len(p.Bytes) == 0 {
			return 0, cmp.Or(err, io.ErrUnexpectedEOF)
		}
	}
	n = copy(b, p.Bytes)
	p.Bytes, p.at = p.Bytes[n:], p.at+int64(n)
	return n, nil
}
