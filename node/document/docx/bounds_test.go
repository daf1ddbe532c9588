package docx

import (
	"errors"
	"testing"

	"motcua/node/testkit/papertest"
)

func TestScansOfAPictureAndEntriesOfTheArchiveAreBounded(t *testing.T) {
	body := paragraph(anchored("paragraph", 0, 0, 40, 40, "None", emblem))
	for scans, want := range map[int]error{32: nil, 33: ErrTooLarge} {
		f, err := Open(letterhead(t, string(papertest.JPEG(64, 64, scans, 0x11)), body))
		if err == nil {
			_, err = f.Layout()
		}
		if !errors.Is(err, want) {
			t.Errorf("a JPEG of %d scans: %v", scans, err)
		}
	}
	if _, err := Open(papertest.DOCX("", 0, 5000)); !errors.Is(err, ErrTooLarge) {
		t.Errorf("5,002 entries: %v", err)
	}
}
