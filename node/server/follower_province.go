package server

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"motcua/directory/client"
	"motcua/directory/edition"
	"motcua/directory/replica"
	"motcua/node/backup"
	"motcua/node/server/standby"
	"motcua/node/store"
	"motcua/replication/transport"
)

// standbyProvince is the [standby.Province].
type standbyProvince struct {
	*client.Client
	copy *folder // without its stores
	link *transport.Transport
}

// asOffice reaches the other machines under the keys in a copy.
func (cfg StandbyConfig) asOffice(dir string, use func(standby.Province) error) error {
	e, g, err := loadEnrolment(dir)
	if err != nil {
		return err
	}
	known, err := replica.Open(filepath.Join(dir, replicaFolder), g)
	if err != nil {
		return err
	}
	ring, err := loadRing(dir)
	if err != nil {
		return err
	}
	conn, err := cfg.Listen()
	if err != nil {
		return err
	}
	f := &folder{cfg: Config{Dir: dir, Now: time.Now}, log: cfg.Log, enrolment: e, genesis: g, ring: ring, replica: known}
	l, err := transport.New(transport.Config{Name: f.self(), Identity: ring.Now(), Resolver: known, Conn: conn})
	if err != nil {
		return errors.Join(err, conn.Close())
	}
	defer l.Close()
	return use(standbyProvince{client.New(l, known).With(client.Linearizable), f, l})
}

// editionTime is enough for the edition of a whole province over a slow connection.
const editionTime = 5 * time.Minute

// RecoveredSinceCopy leaves the copy's edition as it is, so that the answer stays the same.
func (p standbyProvince) RecoveredSinceCopy(ctx context.Context, scratch string) (bool, error) {
	held := p.copy.replica.Held()
	ctx, cancel := context.WithTimeout(ctx, editionTime)
	defer cancel()
	newer, err := p.FetchEdition(ctx, edition.Held{Number: held.Number, Epoch: held.Epoch}) // whole: a delta may not fit
	if err != nil || len(newer) == 0 {
		return false, err
	}
	if err := os.RemoveAll(scratch); err != nil {
		return false, err
	}
	if err := os.CopyFS(scratch, os.DirFS(p.copy.path(replicaFolder))); err != nil {
		return false, err
	}
	latest, err := replica.Open(scratch, p.copy.genesis)
	if err != nil {
		return false, err
	}
	err = latest.Install(newer)
	return latest.Recovered() != p.copy.replica.Recovered(), err
}

func (p standbyProvince) FetchBackup(ctx context.Context, q standby.BackupRequest) (time.Time, error) {
	f := p.copy
	places := &guardianship{folder: f}
	return backup.CatchUp{
		From: backup.Source{
			Dir: q.Scratch, Self: f.self(), Identity: f.ring.Now(), Link: p.link, Guardians: places.toRestoreFrom(),
			Via: places.via, Resolver: f.replica, Blobs: q.Blobs,
		},
		Into: backup.Opening{
			Dir: q.Scratch, Store: q.Store, Self: f.self(), Resolver: f.replica, Options: store.Options{Log: f.log},
		},
		Ring: f.ring, State: f.path(backupFolder), After: q.After,
	}.Run(ctx)
}
