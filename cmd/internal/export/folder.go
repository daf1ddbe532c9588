package export

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"motcua/cmd/internal/export/parquet"
	"motcua/directory/datadir"
	"motcua/node/integration/dataset"
	"motcua/replication/storage/disk"
)

// folder is a sink with a Parquet file for each table, of one office. Such a file cannot be changed, so each update
// sweeps all dossiers. The rows are spooled first: only the end of the sweep tells which columns a form has.
type folder struct {
	dir    string
	lock   *os.File
	terms  dataset.Terms
	note   folderNote
	tables map[string]dataset.Table // of the running sweep, without rows
}

// folderNote is what a folder remembers.
type folderNote struct {
	progress
	Tables []string
}

// ownFolder holds lock, note and spool. Readers of Parquet pass over a name with a dot.
const ownFolder = ".motcua"

func parquetTarget(dir string) Target {
	return Target{Name: "parquet:" + dir, Every: time.Minute, open: func(t dataset.Terms) (_ sink, err error) {
		f := &folder{dir: dir, terms: t}
		if err = os.MkdirAll(f.own(), 0o700); err == nil {
			f.lock, err = disk.Lock(f.own())
		}
		return f, err
	}}
}

func (f *folder) own(names ...string) string {
	return filepath.Join(f.dir, ownFolder, filepath.Join(names...))
}
func (f *folder) file(table string) string {
	return filepath.Join(f.dir, filepath.Base(table)+".parquet")
}

func (f *folder) lacks(table string) bool {
	_, err := os.Stat(f.file(table))
	return err != nil
}

func (f *folder) progressFile() datadir.JSONFile {
	return datadir.JSONFile{Path: f.own("progress.json"), Required: true}
}

func (f *folder) begin(_ context.Context, rebuild bool) (string, error) {
	switch err := f.progressFile().Load(&f.note); {
	case errors.Is(err, fs.ErrNotExist):
		return "", nil
	case errors.As(err, new(*fs.PathError)):
		return "", err
	case err != nil:
		return "", refuse("%v; export to an empty folder", err)
	case f.note.Office != string(f.terms.Office):
		return "", refuse("it has the tables of office %s; give each office a folder of its own", f.note.Office)
	}
	if err := f.note.admits(f.terms, rebuild); err != nil || rebuild || slices.ContainsFunc(f.note.Tables, f.lacks) {
		return "", err
	}
	return f.note.Cursor, nil
}

func (f *folder) write(_ context.Context, b dataset.Batch) (cursor string, more bool, err error) {
	switch {
	case b.Sweep == nil && b.Dossiers > 0:
		return "", true, nil
	case b.Sweep == nil:
		return b.Cursor, b.More, nil
	case b.Sweep.After.IsZero():
		f.tables = map[string]dataset.Table{}
		err = errors.Join(os.RemoveAll(f.own("spool")), os.Mkdir(f.own("spool"), 0o700))
	}
	for _, t := range b.Tables {
		err = cmp.Or(err, f.spool(t))
	}
	if err == nil && b.Sweep.Last() {
		err = f.finish(b.Cursor)
	}
	return b.Cursor, !b.Sweep.Last(), err
}

func (f *folder) spool(t dataset.Table) error {
	out, err := os.OpenFile(f.own("spool", t.Name), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	err = json.NewEncoder(out).Encode(t.Rows)
	if t.Rows = nil; len(t.Columns) > len(f.tables[t.Name].Columns) {
		f.tables[t.Name] = t
	}
	return errors.Join(err, out.Close())
}

// finish makes all files, and then puts them in their places.
func (f *folder) finish(cursor string) error {
	all := []dataset.Table{dataset.Dictionary()}
	for _, name := range slices.Sorted(maps.Keys(f.tables)) {
		all = append(all, f.tables[name])
	}
	if err := f.spool(dataset.Dictionary(all...)); err != nil {
		return err
	}
	for _, t := range all {
		if !f.lacks(t.Name) && !slices.Contains(f.note.Tables, t.Name) {
			return refuse("%s was not made by an export; give a folder of its own", f.file(t.Name))
		}
		if err := convert(f.own("spool", t.Name), t.Columns); err != nil {
			return err
		}
	}
	return f.replace(slices.Sorted(maps.Keys(f.tables)), cursor)
}

func (f *folder) replace(tables []string, cursor string) error {
	gone := slices.DeleteFunc(f.note.Tables, func(name string) bool { return slices.Contains(tables, name) })
	if err := f.remember(slices.Concat(tables, gone), ""); err != nil {
		return err
	}
	// A crash from here on leaves whole files, old and new ones, and no cursor: the next export makes all again.
	var err error
	for _, name := range tables {
		err = cmp.Or(err, os.Rename(f.own("spool", name+".parquet"), f.file(name)))
	}
	for _, name := range slices.DeleteFunc(gone, f.lacks) {
		err = cmp.Or(err, os.Remove(f.file(name)))
	}
	if err := errors.Join(err, disk.SyncDir(f.dir), os.RemoveAll(f.own("spool"))); err != nil {
		return err
	}
	return f.remember(tables, cursor)
}

func (f *folder) remember(tables []string, cursor string) error {
	f.note = folderNote{progressOf(f.terms, cursor), tables}
	return f.progressFile().Save(f.note)
}

// convert writes the rows of a spool to a Parquet file beside it.
func convert(spool string, columns []dataset.Column) error {
	in, err := os.Open(spool)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.OpenFile(spool+".parquet", os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o640)
	if err != nil {
		return err
	}
	w := parquet.NewWriter(out, columns)
	for batches := json.NewDecoder(in); err == nil; {
		var rows []dataset.Row
		if err = batches.Decode(&rows); err == nil {
			err = w.Write(rows)
		}
	}
	if err == io.EOF {
		err = w.Close()
	}
	return errors.Join(err, out.Sync(), out.Close())
}

func (f *folder) close() {
	os.RemoveAll(f.own("spool"))
	f.lock.Close()
}
