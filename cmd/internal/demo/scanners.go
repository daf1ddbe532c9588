package demo

import (
	"os"
	"path/filepath"
)

// scanFolder is where the scanner of an office writes.
func (d *Demo) scanFolder(o OfficePlan) string { return filepath.Join(d.folder("scans"), o.Slug) }

func (d *Demo) makeScanFolders() error {
	for _, o := range d.Plan.Offices {
		if err := os.MkdirAll(d.scanFolder(o), 0o700); err != nil {
			return err
		}
	}
	return nil
}
