package badgerfiles

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"

	"motcua/replication/storage/disk"
)

// A mended file shows no damage at the next start. So a loss is written to findingsFile, beside the database, before
// the file is changed. It stays there until the database's owner has told people of it.
const findingsFile = "findings"

// Finding is damage that was found in a file.
type Finding struct {
	Loss
	SetRight bool // nothing is lost
}

// Findings returns what was found since [ForgetFindings]. A list that cannot be read is a finding itself.
func Findings(dir string) (all []Finding) {
	b, err := os.ReadFile(filepath.Join(dir, findingsFile))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil || json.Unmarshal(b, &all) != nil {
		return []Finding{{File: findingsFile, Rows: true, Detail: "the list of damage cannot be read"}}
	}
	return all
}

// ForgetFindings empties the list.
func ForgetFindings(dir string) error { return os.RemoveAll(filepath.Join(dir, findingsFile)) }

func addFinding(dir string, f Finding) error {
	all := Findings(dir)
	if slices.Contains(all, f) {
		return nil
	}
	return writeJSON(filepath.Join(dir, findingsFile), append(all, f))
}

func writeJSON(path string, v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return disk.WriteFile(path, b)
}

// NoteSetRight adds a finding: a file was damaged, and nothing is lost.
func NoteSetRight(dir, name string) error {
	return addFinding(dir, Finding{Loss{File: name, Detail: "changed bytes were set right"}, true})
}

// setRight reports damage that has cost nothing.
func (m *mender) setRight(name string) {
	m.log.Warn("a damaged file of the database was set right", "path", filepath.Join(m.db, name))
	if err := NoteSetRight(m.dir, name); err != nil {
		m.log.Error("damage not noted", "err", err)
	}
}
