package depot

import (
	"context"
	"errors"
	"io"

	"motcua/crypto/digest"
	"motcua/directory/command"
	"motcua/directory/health"
	"motcua/replication"
	"motcua/replication/transport"
)

// A node sends the digest of a file of the catalogue. It gets the size, 0 for none, and then the bytes.
const fileProtocol = health.FilesProtocol

// ErrNoFile means that a server has answered, and does not have the file.
var ErrNoFile = errors.New("it does not have the file")

// ServeFiles sends nodes the files of the catalogue, a few at a time. Read returns nil for an unknown file.
func ServeFiles(l *transport.Transport, read func(digest.Digest) []byte) {
	sending := make(chan struct{}, atOnce)
	l.Handle(fileProtocol, transport.Known, func(ctx context.Context, _ transport.Caller, s *transport.Stream) {
		var id digest.Digest
		s.SetStall(stallTime)
		if s.Receive(&id, maxMessage) != nil {
			return
		}
		select {
		case sending <- struct{}{}:
			defer func() { <-sending }()
		case <-ctx.Done():
			return
		}
		file := read(id)
		if s.Send(len(file)) == nil {
			s.Write(file) // the node checks the digest, and asks again
		}
	})
}

// File fetches a file of the catalogue, and checks its digest.
func (c Client) File(ctx context.Context, id digest.Digest) (file []byte, err error) {
	read := func(size uint32, rest io.Reader) error {
		b := make([]byte, min(size, command.MaxFile))
		if _, err := io.ReadFull(rest, b); err != nil {
			return err
		}
		if digest.Of(b) != id {
			return ErrNoFile
		}
		file = b
		return nil
	}
	err = c.anyServer(func(server replication.Name) error { return ask(ctx, c.Link, server, fileProtocol, id, read) })
	return file, err
}
