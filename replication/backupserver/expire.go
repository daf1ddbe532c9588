package backupserver

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/replication"
)

// Expire deletes what some offices have dropped more than [Grace] ago. Call it for a store; [Server.Jobs] do the
// same for a machine's own disk.
func (g *Server) Expire(ctx context.Context, offices []replication.Name) error {
	var failed error
	for _, office := range offices {
		failed = errors.Join(failed, g.expire(ctx, folderName(office)))
	}
	return failed
}

func (g *Server) expireFolders(ctx context.Context) error {
	folders, failed := os.ReadDir(g.cfg.Dir)
	for _, e := range folders {
		if len(e.Name()) == len(folderName("")) {
			failed = errors.Join(failed, g.expire(ctx, e.Name()))
		}
	}
	return failed
}

func (g *Server) expired(at int64) bool {
	return at != 0 && g.cfg.Now().Sub(time.Unix(at, 0)) >= Grace
}

func (g *Server) expire(ctx context.Context, folder string) error {
	f, err := g.unloadedShelf(ctx, folder)
	if err != nil {
		return err
	}
	d, err := f.drops()
	if err != nil || !slices.ContainsFunc(d.times(), g.expired) {
		return err
	}

	// The holder of a lease has two passes to do this itself, so that no round waits for a takeover.
	overdue := g.expired(slices.Min(d.times()) + int64(2*lookEvery/time.Second))
	err = g.alone(ctx, folder, func(v *visit) error {
		if s := v.f.store; s != nil && s.seen.Holder != s.self && !overdue {
			return errTaken
		}
		return v.deleteExpired()
	})
	switch {
	case errors.Is(err, errTaken):
		return nil
	case err != nil:
		return fmt.Errorf("delete dropped backups in %s: %w", folder, err)
	}
	g.log.Info("dropped backups are deleted", "path", folder)
	return nil
}

func (v *visit) deleteExpired() (err error) {
	v.f.Lock()
	defer v.f.Unlock()

	if err := v.f.hold(); err != nil {
		return err
	}
	if v.drops, err = v.f.drops(); err != nil {
		return err
	}

	streams := maps.Clone(v.drops.Streams)
	maps.DeleteFunc(streams, func(_ string, at int64) bool { return !v.g.expired(at) })
	stays := func(h Head) bool { return streams[streamName(h.Stream)] == 0 }
	if len(streams) > 0 {
		if err := v.f.erase(slices.DeleteFunc(v.f.list(), stays)); err != nil {
			return err
		}
	}

	files := maps.Clone(v.drops.Files)
	maps.DeleteFunc(files, func(_ digest.Digest, at int64) bool { return !v.g.expired(at) })
	if err := v.f.dropFiles(slices.Collect(maps.Keys(files))); err != nil {
		return err
	}

	left := v.g.expired(v.drops.AllFiles)
	empty := left && len(v.f.list()) == 0
	if empty {
		if err := v.f.tidy(true, true); err != nil {
			return err
		}
	}

	// A crash before this leaves the list, and the next pass deletes the rest.
	err = v.f.changeDrops(func(d *drops) {
		maps.DeleteFunc(d.Streams, func(name string, _ int64) bool { return streams[name] != 0 })
		maps.DeleteFunc(d.Files, func(name digest.Digest, _ int64) bool { return files[name] != 0 })
		if left {
			d.AllFiles = 0
		}
	})
	if err != nil || !empty || v.f.store == nil {
		return err
	}
	return v.f.store.release()
}
