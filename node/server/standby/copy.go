package standby

import (
	"bufio"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/lifecycle"
	"motcua/replication/storage/disk"
)

// Rows reach the copy in two steps, because they may take several commits. They are first stored whole and named in
// the state. Then they are applied, again after a crash. The papers and files that they need come in between.

const (
	rowsFile      = "rows"
	nextFolder    = "next"
	scratchFolder = "scratch"
	tempFile      = "fetching"
	sealSize      = 64 << 10
)

// wholeStaged is followerState.Staged while nextFolder is to replace the copy's database.
const wholeStaged = "whole"

// openCopy opens the copy, and finishes what a crash has left.
func (f *Follower) openCopy(ctx context.Context) (err error) {
	if f.blobs == nil {
		if f.blobs, err = blob.Open(f.inCopy(blobFolder)); err != nil {
			return err
		}
	}
	if f.rows != nil && f.rows.Err() != nil { // it takes no updates until it is opened again
		f.cfg.Log.Warn("the copy's database has failed, and is opened again", "err", f.rows.Err())
		if err := f.closeRows(); err != nil {
			return err
		}
	}
	return f.apply(ctx)
}

func (f *Follower) openRows() (err error) {
	f.using.Lock()
	defer f.using.Unlock()
	if f.rows == nil && store.Exists(f.inCopy(storeFolder)) {
		f.rows, err = store.Open(f.inCopy(storeFolder), f.cfg.Store)
	}
	return err
}

func (f *Follower) closeRows() (err error) {
	f.using.Lock()
	defer f.using.Unlock()
	if f.rows != nil {
		err, f.rows = f.rows.Close(), nil
	}
	return err
}

func (f *Follower) closeCopy() error {
	err := f.closeRows()
	if f.blobs != nil {
		err, f.blobs = errors.Join(err, f.blobs.Close()), nil
	}
	return err
}

// apply takes staged rows into the copy.
func (f *Follower) apply(ctx context.Context) (err error) {
	staged := f.now().Staged
	if string(staged) == wholeStaged {
		err = f.replaceRows()
	}
	if err == nil {
		err = f.openRows()
	}
	if err == nil && len(staged) == encrypt.KeySize {
		err = f.applyChanges(ctx, encrypt.Key(staged))
	}
	if err == nil && staged != nil {
		err = f.save("applied", func(st *followerState) { st.Staged = nil })
	}
	if err != nil {
		return err
	}
	if f.rows != nil {
		has := signedIn(f.rows)
		f.note(func() { f.has = has })
	}
	return errors.Join(os.RemoveAll(f.path(rowsFile)), os.RemoveAll(f.path(nextFolder)),
		os.RemoveAll(f.path(scratchFolder)))
}

func (f *Follower) replaceRows() error {
	if !exists(f.path(nextFolder)) {
		return nil
	}
	if err := errors.Join(f.closeRows(), os.RemoveAll(f.inCopy(storeFolder)), f.step("old rows removed")); err != nil {
		return err
	}
	return move(f.path(nextFolder), f.inCopy(storeFolder))
}

func move(from, to string) error {
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return errors.Join(disk.SyncDir(filepath.Dir(to)), disk.SyncDir(filepath.Dir(from)))
}

// applyChanges also removes the papers that the changes have let go.
func (f *Follower) applyChanges(ctx context.Context, key encrypt.Key) error {
	if f.rows == nil {
		return errors.New("the copy's database is missing: wipe this folder, and join with another invitation")
	}
	if err := f.readStaged(key, func(r io.Reader) error { return f.rows.Apply(ctx, r) }); err != nil {
		return err
	}
	return f.stagedPapers(key, func(name digest.Digest, held bool) (err error) {
		if !held {
			held, err = isHeld(f.rows, name)
		}
		if held || err != nil {
			return err
		}
		return f.blobs.Remove(ctx, name)
	})
}

func isHeld(s *store.Store, paper digest.Digest) (bool, error) {
	return lifecycle.View(s, func(t *store.Tx) (bool, error) { return t.BlobHeld(paper) })
}

// stage stores changes durably, under a key of their own.
func (f *Follower) stage(r io.Reader) (key encrypt.Key, err error) {
	key = encrypt.NewKey()
	return key, writeFile(f.path(rowsFile), func(w io.Writer) error {
		sealed := encrypt.NewCipher(key).Encrypter(w, sealSize)
		_, err := io.Copy(sealed, r)
		return errors.Join(err, sealed.Close())
	})
}

func (f *Follower) readStaged(key encrypt.Key, read func(io.Reader) error) error {
	r, err := os.Open(f.path(rowsFile))
	if err != nil {
		return err
	}
	defer r.Close()
	return read(encrypt.NewCipher(key).Decrypter(bufio.NewReader(r), sealSize))
}

// stagedPapers calls each with the papers that the staged changes hold or let go.
func (f *Follower) stagedPapers(key encrypt.Key, each func(name digest.Digest, held bool) error) error {
	return f.readStaged(key, func(r io.Reader) error {
		return store.ReadDump(r, func(e store.Entry) error {
			if name, ok := e.Blob(); ok {
				return each(name, e.Value != nil)
			}
			return nil
		})
	})
}

// writeFile writes a file and syncs it. Its name is durable with the next sync of its folder.
func writeFile(path string, write func(io.Writer) error) error {
	w, err := os.OpenFile(path, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return disk.Full(err)
	}
	return disk.Full(errors.Join(write(w), disk.Sync(w), w.Close()))
}

// keepFile puts a fetched file in its place.
func (f *Follower) keepFile(v file) error {
	at, to := time.UnixMicro(v.Modified), f.inCopy(v.Name)
	if v.Fresh {
		at = at.Add(-time.Hour) // so that it differs from the primary's, after a restart too
	}
	if err := errors.Join(os.Chtimes(f.path(tempFile), at, at), makeFolders(filepath.Dir(to))); err != nil {
		return err
	}
	return move(f.path(tempFile), to)
}

func makeFolders(dir string) error {
	if exists(dir) {
		return nil
	}
	return errors.Join(makeFolders(filepath.Dir(dir)), os.Mkdir(dir, 0o700), disk.SyncDir(filepath.Dir(dir)))
}

func (f *Follower) hasFile(v file) bool {
	info, err := os.Stat(f.inCopy(v.Name))
	return err == nil && !v.Fresh && info.Size() == v.Size && info.ModTime().UnixMicro() == v.Modified
}

func (f *Follower) removeFile(name string) error {
	err := os.Remove(f.inCopy(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return errors.Join(err, disk.SyncDir(filepath.Dir(f.inCopy(name))))
}

// surplus marks as gone the files of the copy that a whole list lacks.
func (f *Follower) surplus(all []file) ([]file, error) {
	here, err := list(CopyIn(f.cfg.Dir), true)
	for _, v := range all {
		delete(here, v.Name)
	}
	for name := range here {
		all = append(all, file{Name: name, Gone: true})
	}
	return all, err
}

// sweep removes the papers that no row names.
func (f *Follower) sweep(ctx context.Context) error {
	return f.blobs.Each(ctx, func(e blob.Entry) error {
		if held, err := isHeld(f.rows, e.Name); held || err != nil {
			return err
		}
		return f.blobs.Remove(ctx, e.Name)
	})
}
