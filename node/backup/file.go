package backup

import (
	"context"
	"fmt"
	"io"

	"motcua/crypto/digest"
	"motcua/replication/backupserver"
)

// visit waits until nobody else of this office talks with its guardian, which lets one in at a time.
func (s *Streamer) visit(ctx context.Context) error { return s.visiting.take(ctx) }

func (s *Streamer) leave() { s.visiting.release() }

// File writes a sealed file of this office that the guardian keeps, as it is kept: the caller checks it. It goes
// before what is being streamed.
func (s *Streamer) File(ctx context.Context, name digest.Digest, size int64, w io.Writer) error {
	s.urgent.Add(1)
	defer s.urgent.Add(-1)
	if err := s.visit(ctx); err != nil {
		return err
	}
	defer s.leave()
	st, err := s.loadState()
	if err != nil {
		return err
	}
	if st.Guardian == "" {
		return ErrNoBackup
	}
	c, err := s.route().Dial(ctx, st.Guardian)
	if err != nil {
		return fmt.Errorf("fetch file from backup target %s: %w", st.Guardian, err)
	}
	defer c.Close()
	return c.Get(backupserver.File{Name: name, Size: size}, 0, w)
}
