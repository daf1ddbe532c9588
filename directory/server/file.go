package server

import (
	"context"
	"net/http"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/state"
)

// catalogueFiles keeps the files of the catalogue in the tables, so that snapshots and backups have them. Storing one
// needs no second person: no office fetches it before a publication names it.
type catalogueFiles struct{ store *store }

func (f catalogueFiles) routes(mux *http.ServeMux) {
	mux.HandleFunc("POST /files", answer(f.putAll))
	mux.HandleFunc("POST /files/read", answer(f.get))
}

func (f catalogueFiles) putAll(ctx context.Context, files [][]byte) (struct{}, error) {
	ctx = context.WithValue(ctx, askerKey{}, asker{}) // the proposal that names a file says whose it is
	for _, file := range files {
		if err := f.put(ctx, file); err != nil {
			return struct{}{}, err
		}
	}
	return struct{}{}, nil
}

// put stores a file. If it is cut off the file does not exist, and the next call writes the same pieces.
func (f catalogueFiles) put(ctx context.Context, file []byte) error {
	c := command.StoreFile{File: digest.Of(file), Size: uint32(len(file))}
	stored, err := readFresh(ctx, f.store, func(r state.Reader) (bool, error) { return state.HasFile(r, c.File) })
	if err != nil || stored {
		return err
	}
	total, err := readFresh(ctx, f.store, state.FileBytes)
	if err != nil {
		return err
	}
	if total+int64(len(file)) > command.MaxFiles {
		return directory.Errorf("store file", directory.Exhausted,
			"the files of the catalogue would have more than %d MiB in all", command.MaxFiles>>20)
	}
	for c.Bytes = range slices.Chunk(file, command.FilePiece) {
		if _, err := f.store.change(ctx, new(c)); err != nil {
			return err
		}
		c.Piece++
	}
	return nil
}

func (f catalogueFiles) get(ctx context.Context, id digest.Digest) ([]byte, error) {
	file, err := readFresh(ctx, f.store, func(r state.Reader) ([]byte, error) { return state.File(r, id) })
	if err == nil && file == nil {
		err = noSuchFile(id)
	}
	return file, err
}

// local returns a file or a retired version. It needs no majority.
func (f catalogueFiles) local(id digest.Digest) (file []byte) {
	f.store.lookOrLog("catalogue file", func(r state.Reader) (err error) {
		if file, err = state.File(r, id); err != nil || file != nil {
			return err
		}
		file, err = state.RetiredBytes(r, id)
		return err
	})
	return file
}

func noSuchFile(id digest.Digest) error {
	return directory.Errorf("catalogue", directory.NotFound, "the directory has no file %s: attach it again", id.Short())
}

// checkFiles refuses forms and annexes that name a file which no office could fetch.
func checkFiles(r state.Reader, rows *command.Publish) error {
	var named []digest.Digest
	for _, p := range rows.Procedures {
		named = append(named, edition.FilesIn(p.Form)...)
	}
	for _, a := range rows.Annexes {
		named = append(named, edition.FilesIn(a.Body)...)
	}
	for _, id := range named {
		stored, err := state.HasFile(r, id)
		if err != nil {
			return err
		}
		if !stored {
			return noSuchFile(id)
		}
	}
	return nil
}
