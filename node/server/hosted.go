package server

import (
	"path/filepath"

	"motcua/directory"
	"motcua/directory/datadir"
)

// hostSettings are what an office reads of its host's host.json. The host restarts the office when they change.
type hostSettings struct {
	Name        string                            `json:"name"`
	Former      []string                          `json:"former"`
	Aliases     map[directory.OfficeCode][]string `json:"aliases"`
	Certificate string                            `json:"certificate"`
}

// hostOf returns the settings of the host in whose folder dir lies. They are zero for an office's own machine.
func hostOf(dir string) (h hostSettings) {
	if directory.OfficeCode(filepath.Base(dir)).Validate() == nil {
		datadir.JSONFile{Path: filepath.Join(dir, "..", "host.json")}.Load(&h) // the host reports a damaged file
	}
	if h.Certificate != "" {
		h.Certificate = filepath.Join(dir, "..", "certificate.pem")
	}
	return h
}

// machine returns the names by which the host is or was known.
func (h hostSettings) machine() []string {
	if h.Name == "" {
		return nil
	}
	return append([]string{h.Name}, h.Former...)
}
