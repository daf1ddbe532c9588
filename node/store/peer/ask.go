package peer

import (
	"context"
	"fmt"
	"io"

	"motcua/directory"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication"
	"motcua/replication/ratelimit"
)

// Asker asks other offices, and checks on whose behalf they ask this one.
type Asker struct {
	*env.Env
	Peers Peers

	askers ratelimit.Limiter
}

// Peers asks another office's node about a dossier it answers for. Package office has the side that answers.
type Peers interface {
	// Ask sends one question and returns the answer; a file's bytes follow in the reader, which is nil for every other
	// question. Close it.
	Ask(ctx context.Context, office replication.Name, q Question) (Answer, io.ReadCloser, error)
}

// Ask asks another office a question that has no file for an answer, for a short time.
func (k *Asker) Ask(ctx context.Context, office string, q Question) (Answer, error) {
	turn, ok := k.Reach.Begin(replication.Name(office))
	if !ok {
		return Answer{}, env.NoAnswerFrom("office " + office)
	}
	within := env.AskTime
	if k.Reach.IsSilent(env.TheDirectory) {
		within = env.HurriedTime
	}
	asked, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	q.Version = 1
	a, r, err := k.Peers.Ask(asked, replication.Name(office), q)
	k.Reach.End(ctx, turn, err)
	if r != nil {
		r.Close()
	}
	switch {
	case err != nil:
		return a, err
	case a.Version != 1:
		return a, fmt.Errorf("ask %s: its answer is of format %d, this version reads format 1; upgrade",
			office, a.Version)
	case a.Error != nil:
		return a, a.Error
	}
	k.Reach.HeardOffice()
	return a, nil
}

// AskFor asks another office about a dossier of a citizen who is signed in here.
func (k *Asker) AskFor(ctx context.Context, c env.Citizen, office string, q Question) (a Answer, err error) {
	if q.Behalf, err = k.behalf(c, q.Code, office); err != nil {
		return a, err
	}
	return k.Ask(ctx, office, q)
}

// FileFrom asks an office for a file of a citizen's dossier. Close the reader.
func (k *Asker) FileFrom(ctx context.Context, c env.Citizen, root string,
	q Question) (_ File, _ io.ReadCloser, err error) {
	if q.Behalf, err = k.behalf(c, q.Code, root); err != nil {
		return File{}, nil, err
	}
	turn, ok := k.Reach.Begin(replication.Name(root))
	if !ok {
		return File{}, nil, env.NoAnswerFrom("office " + root)
	}
	a, r, err := k.Peers.Ask(ctx, replication.Name(root), q)
	k.Reach.End(ctx, turn, err)
	switch {
	case err != nil:
		return File{}, nil, directory.Errorf("file", directory.NoLeader,
			"office %s cannot be reached now; try again later", root)
	case a.Error != nil && a.Error.Op == ledger.LostFileOp:
		return File{}, nil, &ledger.FileLost{Op: "file"}
	case a.Error != nil && a.Error.Op == ledger.BlockedFileOp:
		return File{}, nil, blob.ErrMalware
	case a.Error != nil:
		return File{}, nil, a.Error
	case a.File == nil || r == nil:
		return File{}, nil, directory.Errorf("file", directory.Internal, "office %s gave no file", root)
	}
	k.Reach.HeardOffice()
	info := *a.File
	info.Name = env.FileName(info.Name, info.MediaType)
	return info, r, nil
}
