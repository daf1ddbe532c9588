package province

import (
	"fmt"
	"os"
	"path/filepath"

	"motcua/node/notice"
	"motcua/node/server"
)

// LetterFolder is where the e-mails and SMS come that the offices of the demo write to applicants, a file each.
func (d *Demo) LetterFolder() string { return d.folder("letters") }

// openLetterbox has every office write its notices into LetterFolder, from its next start.
func (d *Demo) openLetterbox() error {
	if err := os.MkdirAll(d.LetterFolder(), 0o700); err != nil {
		return fmt.Errorf("letters of the demo: %w", err)
	}
	dir, err := filepath.Abs(d.LetterFolder())
	if err != nil {
		return fmt.Errorf("letters of the demo: %w", err)
	}
	for _, o := range d.Plan.Offices {
		err := server.KeepNotices(d.folder(string(o.Code)), notice.Settings{
			Mail: &notice.MailServer{Server: notice.InFolder + dir, From: o.Slug + "@demo.invalid"},
			SMS:  &notice.Gateway{URL: notice.InFolder + dir, Night: true},
		})
		if err != nil {
			return fmt.Errorf("letters of the demo: %w", err)
		}
	}
	return nil
}
