package demo

import (
	"fmt"
	"os"

	"motcua/node/mail"
	"motcua/node/server"
)

// LetterFolder is where the e-mails and SMS come that the offices of the demo write to applicants, a file each.
func (d *Demo) LetterFolder() string { return d.folder("letters") }

// openLetterbox has every office write its notices into LetterFolder, from its next start.
func (d *Demo) openLetterbox() error {
	dir := d.LetterFolder() // an absolute path, as the demo's own
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("letters of the demo: %w", err)
	}

	for _, o := range d.Plan.Offices {
		err := server.KeepNotices(d.folder(string(o.Code)), mail.Settings{
			Mail: &mail.MailServer{Server: mail.InFolder + dir, From: o.Slug + "@demo.invalid"},
			SMS:  &mail.Gateway{URL: mail.InFolder + dir, Night: true},
		})
		if err != nil {
			return fmt.Errorf("letters of the demo: %w", err)
		}
	}
	return nil
}
