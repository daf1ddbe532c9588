package cluster

import (
	"errors"
	"io"
	"os"

	"motcua/directory/server/atrest"
	"motcua/replication/storage/disk"
)

// tableFile is an encrypted file with all tables, on their way to or from another server or into a backup. It is
// written to its end, rewound, and read.
type tableFile struct {
	io.Reader // set by rewind
	file      *os.File
	key       atrest.Key
	w         io.WriteCloser // nil once it is written
	size      int64          // of the plain bytes that were written
	temporary bool           // Close removes it
}

// createTableFile begins a temporary file in a folder.
func createTableFile(dir string, key atrest.Key) (*tableFile, error) {
	file, err := os.CreateTemp(dir, "tables-*"+partSuffix)
	if err != nil {
		return nil, err
	}
	f := &tableFile{file: file, key: key, temporary: true}
	if f.w, err = key.Encrypt(file); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

func openTableFile(path string, key atrest.Key) (*tableFile, error) {
	file, err := disk.Open(path)
	if err != nil {
		return nil, err
	}
	f := &tableFile{file: file, key: key}
	if err := f.rewind(); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

func (f *tableFile) Write(b []byte) (int, error) {
	n, err := f.w.Write(b)
	f.size += int64(n)
	return n, err
}

// rewind ends the writing, and reads from the beginning.
func (f *tableFile) rewind() (err error) {
	if f.w != nil {
		if err := f.w.Close(); err != nil {
			return err
		}
		f.w = nil
	}
	if _, err = f.file.Seek(0, io.SeekStart); err == nil {
		f.Reader, err = f.key.Decrypt(f.file)
	}
	return err
}

// keepAs syncs the file, closes it and gives it a lasting name, or else removes it. The caller syncs the folder.
func (f *tableFile) keepAs(path string) error {
	err := errors.Join(disk.Sync(f.file), f.file.Close()) // Windows renames no open file
	if err == nil {
		err = os.Rename(f.file.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.file.Name()))
	}
	return nil
}

func (f *tableFile) Close() error {
	if f.temporary {
		return errors.Join(f.file.Close(), os.Remove(f.file.Name()))
	}
	return f.file.Close()
}
