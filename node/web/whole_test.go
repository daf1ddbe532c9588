package web

import (
	"archive/zip"
	"strings"
	"testing"
)

// TestFilesInAZipHaveTheTimeOfVietnam, though the machine's clock is set to UTC.
func TestFilesInAZipHaveTheTimeOfVietnam(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.setClock(p.clock().UTC())
	body := acceptedAtCommune(t, p).link("/whole").body
	z, err := zip.NewReader(strings.NewReader(body), int64(len(body)))
	if err != nil || len(z.File) == 0 {
		t.Fatalf("no files: %v", err)
	}
	for _, f := range z.File {
		if got := f.Modified.Format("15:04 -07"); got != "09:00 +07" {
			t.Errorf("%s is of %s", f.Name, got)
		}
	}
}
