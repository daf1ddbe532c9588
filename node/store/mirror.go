package store

import (
	"context"
	"errors"
	"fmt"
	"io"
)

// Pin keeps all later deletions in the dumps until release is called. Otherwise a merge of tables may forget them.
func (s *Store) Pin() (release func()) { return s.snapshots.take().release }

// DumpAndCount is [Store.Dump], but counts all rows that the snapshot has. It reads every key.
func (s *Store) DumpAndCount(ctx context.Context, w io.Writer, since uint64) (until uint64, rows int, err error) {
	return s.dump(ctx, w, since, true, nil)
}

// Apply takes the rows of a dump, in as many commits as they need.
func (s *Store) Apply(ctx context.Context, dump io.Reader) error { return s.fill(ctx, dump) }

// ErrFenced is how an [Options.Fence] refuses an update.
var ErrFenced = errors.New("this machine stores nothing now: the office has left it, " +
	"or it hears neither its standby nor the directory")

// AskFence fails as the fence would fail an update. It is for what must not begin in vain, such as taking a number.
func (s *Store) AskFence(ctx context.Context) error {
	if s.options.Fence == nil {
		return nil
	}
	return s.options.Fence(ctx, false)
}

// await runs a job between two questions to the fence.
func (s *Store) await(ctx context.Context, j *job) error {
	j.rowsRead = s.rowCounter()

	fence := s.options.Fence
	if fence == nil || j.alone != nil {
		return s.submit(ctx, j)
	}

	minor := j.evenIfFull || ctx.Value(migratingKey{}) != nil
	if err := fence(ctx, minor); err != nil {
		return err
	}
	if err := s.submit(ctx, j); err != nil {
		return err
	}
	if err := fence(context.WithoutCancel(ctx), minor); err != nil {
		return fmt.Errorf("%w: %w", ErrUnsure, err)
	}
	return nil
}
