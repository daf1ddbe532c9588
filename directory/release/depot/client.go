package depot

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"

	"motcua/crypto/digest"
	"motcua/directory/release"
	"motcua/replication"
	"motcua/replication/transport"
)

// Client is a node's way to the depots.
type Client struct {
	Link    *transport.Transport
	Servers func() []replication.Name
}

// Obstacle asks for [release.Offer.Obstacle]. An error means that no server has answered.
func (c Client) Obstacle(ctx context.Context, o release.Offer) (obstacle string, err error) {
	q := request{Version: o.Version, From: o.From, First: o.First, Hold: o.Hold}
	err = c.anyServer(func(server replication.Name) error {
		return ask(ctx, c.Link, server, protocol, q, func(r reply, _ io.Reader) error {
			obstacle = r.Refusal
			return nil
		})
	})
	return obstacle, err
}

// Fetch completes the file at path, from where an earlier call broke off. After nil it has the signed digest.
func (c Client) Fetch(ctx context.Context, want release.File, path string) error {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return err
	}
	defer f.Close()
	return c.anyServer(func(server replication.Name) error {
		if err := c.complete(ctx, server, want, f); err != nil {
			return err
		}
		h := sha256.New()
		if _, err := io.Copy(h, io.NewSectionReader(f, 0, want.Size+1)); err != nil {
			return err
		}
		if digest.Digest(h.Sum(nil)) != want.Digest {
			return errors.Join(errors.New("its program is not the one that was signed"), f.Truncate(0))
		}
		return nil
	})
}

func (c Client) complete(ctx context.Context, server replication.Name, want release.File, f *os.File) error {
	have, err := f.Seek(0, io.SeekEnd)
	if err != nil || have >= want.Size {
		return err
	}
	q := request{File: want.Digest, Offset: have}
	return ask(ctx, c.Link, server, protocol, q, func(r reply, rest io.Reader) error {
		if r.Refusal != "" {
			return fmt.Errorf("%.200s", r.Refusal)
		}
		_, err := io.CopyN(f, rest, want.Size-have)
		return err
	})
}

func (c Client) anyServer(try func(replication.Name) error) error {
	all := errors.New("no server of the directory could help")
	for _, server := range c.Servers() {
		err := try(server)
		if err == nil {
			return nil
		}
		all = fmt.Errorf("%w; %s: %w", all, server, err)
	}
	return all
}

// ask sends q to a machine, and hands read its reply and the bytes that follow.
func ask[R any](
	ctx context.Context, l *transport.Transport, to replication.Name, proto string, q any, read func(R, io.Reader) error,
) error {
	s, err := l.Dial(ctx, to, proto)
	if err != nil {
		return err
	}
	defer s.Cancel()
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(stallTime)
	if err := s.Send(q); err != nil {
		return err
	}
	var r R
	if err := s.Receive(&r, maxMessage); err != nil {
		return err
	}
	return read(r, s)
}
