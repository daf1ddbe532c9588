//go:build national

package taxoffice

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The sample is a receiver's of the tax system, with placeholders for values. It lies beside the national records.
func TestThePublishedResultOfACheckIsRead(t *testing.T) {
	body, err := os.ReadFile(filepath.Join(os.Getenv("MOTCUA_NATIONAL"), "..", "outside", "tax", "answer-01-TB-KTDL.xml"))
	if err != nil {
		t.Fatal(err)
	}
	a, err := readAnswer(body, "MTDTChieu")
	if a.Status != Refused || !strings.HasPrefix(a.Text, "255 - MTLoi0; 255 - HDXLy0; 255 - MTLoi1") {
		t.Errorf("%+v, %v", a, err)
	}
}
