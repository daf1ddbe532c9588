//go:build e2e

package province_test

import (
	"fmt"
	"time"

	"motcua/directory"
)

func (s *story) passes(d time.Duration) *story {
	return s.line(d.String()+" pass", func() error { time.Sleep(d); return nil })
}

// notYet checks that the dossier is in none of an office's lists.
func (s *story) notYet(code directory.OfficeCode) *story {
	return s.line("not yet at "+string(code), func() error {
		if line, err := s.find(code); err == nil {
			return fmt.Errorf("it is there: %s", line.Status)
		}
		return nil
	})
}
