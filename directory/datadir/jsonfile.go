package datadir

import (
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"motcua/directory/input"
	"motcua/replication/storage/disk"
)

// maxJSON bounds a [JSONFile], in bytes.
const maxJSON = 16 << 20

var errTooLarge = fmt.Errorf("it is larger than %d MiB", maxJSON>>20)

// JSONFile is a file of settings, or of a little state, in JSON. A person may have edited it.
type JSONFile struct {
	Path   string
	Remedy string // what to do if the file cannot be read; it ends the error's message
	// Required makes a missing file an error, which wraps [fs.ErrNotExist].
	Required bool
	// Strict refuses unknown keys, which are typing mistakes in a file that only people write. Other files may hold
	// the keys of a later version.
	Strict bool
}

// Load decodes the file into v. A missing file leaves v as it is. After an error v may be filled in part. The error
// names file, cause and remedy, and wraps an [fs.PathError] if the operating system could not read the file.
func (f JSONFile) Load(v any) error {
	b, err := readBounded(f.Path)
	if err == nil {
		err = f.decode(b, v)
	}
	if err == nil || errors.Is(err, fs.ErrNotExist) && !f.Required {
		return nil
	}
	if _, named := errors.AsType[*fs.PathError](err); !named {
		err = fmt.Errorf("read %s: %w", f.Path, err)
	}
	switch {
	case errors.Is(err, fs.ErrPermission):
		return fmt.Errorf("%w; let the user who runs this program read the file", err)
	case f.Remedy != "":
		return fmt.Errorf("%w; %s", err, f.Remedy)
	}
	return err
}

func readBounded(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	b, err := io.ReadAll(io.LimitReader(file, maxJSON+1))
	if len(b) > maxJSON {
		return nil, errTooLarge
	}
	return b, err
}

func (f JSONFile) decode(b []byte, v any) error {
	return input.JSON(input.Decode(b), v, jsonv2.RejectUnknownMembers(f.Strict))
}

// Save replaces the file with v, durably, and whole or not at all. Only the owner may read it.
func (f JSONFile) Save(v any) error {
	b, err := json.MarshalIndent(v, "", "  ")
	if len(b) >= maxJSON {
		err = errTooLarge // Load would refuse it
	}
	if err == nil {
		err = disk.WriteFile(f.Path, append(b, '\n'))
	}
	if err != nil {
		return fmt.Errorf("save %s: %w", f.Path, err)
	}
	return nil
}
