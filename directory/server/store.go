package server

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync/atomic"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/server/cluster"
	"motcua/directory/server/tables"
	"motcua/directory/state"
)

// store reads and changes the tables through the cluster. All parts of the server share it.
type store struct {
	cluster *cluster.Cluster
	log     *slog.Logger

	listeners listeners
	// behind is set while a backup target shows a later directory. A change would take numbers that are given.
	behind atomic.Bool
}

// look reads the tables as this server has them.
func (s *store) look(f func(r state.Reader) error) error {
	return s.read(context.Background(), cluster.Local, f)
}

// lookOrLog is look for callers that go on without an answer. It logs nothing while a snapshot replaces the tables,
// or after the server has closed or failed.
func (s *store) lookOrLog(what string, f func(r state.Reader) error) {
	err := s.look(f)
	expected := directory.CodeOf(err) == directory.NoLeader || errors.Is(err, tables.ErrClosed)
	if err != nil && !expected && s.cluster.Err() == nil {
		s.log.Warn("the tables cannot be read", "op", what, "err", err)
	}
}

// complete is the newest edition that may be handed out, zero if there is none.
func (s *store) complete() (h state.Head) {
	s.lookOrLog("newest edition", func(r state.Reader) (err error) {
		h, err = state.Complete(r)
		return err
	})
	return h
}

// deposited returns the secret that was deposited under name, if any.
func (s *store) deposited(name string) ([]byte, error) {
	return readLocal(s, func(r state.Reader) ([]byte, error) { return state.Deposited(r, name) })
}

// propose makes a change of the server's own. That another did it first is no error; that there is no room is.
func (s *store) propose(ctx context.Context, c command.Command) error {
	ctx, cancel := context.WithTimeout(ctx, proposeTime)
	defer cancel()
	r, err := s.cluster.Propose(ctx, cluster.NewRequest(), c)
	switch {
	case err != nil:
		return err
	case r.Failure != nil && r.Failure.Code == directory.Exhausted:
		return r.Failure
	case r.Failure != nil:
		s.log.Debug("duty was done already", "op", c.Kind().String(), "err", r.Failure)
	}
	return s.await(ctx, r.Index)
}

// await waits until this server's tables include a change.
func (s *store) await(ctx context.Context, index uint64) error {
	return s.read(ctx, cluster.AtLeast(index), func(state.Reader) error { return nil })
}

// change proposes and reads a failure as an error.
func (s *store) change(ctx context.Context, c command.Command) (state.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, proposeTime)
	defer cancel()
	r, err := s.submit(ctx, cluster.NewRequest(), c)
	if err == nil {
		err = r.Err()
	}
	return r, err
}

// consult reads for a tool, which sets no time of its own: without a majority nothing would ever end the wait.
func (s *store) consult(ctx context.Context, f cluster.Freshness, read func(state.Reader) error) error {
	ctx, cancel := context.WithTimeout(ctx, proposeTime)
	defer cancel()
	return s.read(ctx, f, read)
}

// read calls f with the tables, once they are as fresh as asked.
func (s *store) read(ctx context.Context, fresh cluster.Freshness, f func(state.Reader) error) error {
	return s.cluster.Read(ctx, fresh, func(r state.Reader, _ uint64) error { return f(r) })
}

// readFresh returns what read finds in tables that have every change so far.
func readFresh[T any](ctx context.Context, s *store, read func(state.Reader) (T, error)) (T, error) {
	return readAt(ctx, s, cluster.Linearizable, read)
}

// readAt returns what read finds in tables of the given freshness.
func readAt[T any](
	ctx context.Context, s *store, fresh cluster.Freshness, read func(state.Reader) (T, error),
) (out T, err error) {
	err = s.consult(ctx, fresh, func(r state.Reader) error {
		out, err = read(r)
		return err
	})
	return out, err
}

// readLocal returns what read finds in the tables as this server has them.
func readLocal[T any](s *store, read func(state.Reader) (T, error)) (out T, err error) {
	err = s.look(func(r state.Reader) error {
		out, err = read(r)
		return err
	})
	return out, err
}

// newestBytes are those of the newest complete edition, whole, for a reader that knows only the genesis.
func (s *store) newestBytes() (b []byte, number uint64, err error) {
	var signed edition.Signed
	err = s.look(func(r state.Reader) error {
		h, err := state.Complete(r)
		if err != nil || h.Number == 0 {
			return err
		}
		number = h.Number
		signed, _, err = state.SignedEdition(r, h.Number)
		return err
	})

	if err == nil && number > 0 {
		b, err = lacking(signed, 0).Encode()
	}
	return b, number, err
}

// amend proposes a change of accounts and reads them as they then stand. A change that changed nothing has its target
// alone.
func (s *store) amend(
	ctx context.Context, id command.RequestID, cmd command.Command,
) (list []directory.Account, index uint64, err error) {
	r, err := s.submit(ctx, id, cmd)
	if err == nil {
		err = r.Err()
	}
	if err != nil {
		return nil, 0, err
	}
	v, err := decodeValue[state.Amended](r)
	if err != nil {
		return nil, 0, err
	}
	err = s.read(ctx, cluster.AtLeast(r.Index), func(t state.Reader) error {
		for _, id := range v.IDs {
			a, _, err := state.AccountByID(t, id)
			if err != nil {
				return err
			}
			list = append(list, a)
		}
		return nil
	})
	if slices.ContainsFunc(list, func(a directory.Account) bool { return a.Version > 1 }) { // a new one has no sessions
		s.awaitListeners(ctx, r.Index)
	}
	return list, r.Index, err
}

// who finds an account by what province IT calls it.
func (s *store) who(ctx context.Context, name string) (directory.Account, error) {
	return readAt(ctx, s, cluster.Leader, func(r state.Reader) (directory.Account, error) {
		if a, ok, err := state.AccountByLogin(r, name); err != nil || ok {
			return a, err
		}
		if a, ok, err := state.AccountByID(r, directory.AccountID(name)); err != nil || ok {
			return a, err
		}

		a, ok, err := state.AccountByIdentity(r, directory.NormalIdentity(name))
		if err == nil && !ok {
			err = directory.Errorf("account", directory.NotFound, "no account has this login, id or identity number")
		}
		return a, err
	})
}
