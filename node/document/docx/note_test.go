package docx

import (
	"errors"
	"testing"
)

func TestATrackedInsertionInANoteIsAccepted(t *testing.T) {
	for change, want := range map[string]error{"ins": nil, "del": ErrChanges} {
		f, err := Open(letterhead(t, redDot(t), paragraph(piece(`<footnoteReference id="4"/>`))))
		if err != nil {
			t.Fatal(err)
		}
		first(f.footnotes, "p").CreateElement(change).CreateElement("r").CreateElement("t").SetText("thêm")
		file, err := f.Bytes()
		if err != nil {
			t.Fatal(err)
		}

		if _, err := printed(file); !errors.Is(err, want) {
			t.Errorf("%s: error = %v, want %v", change, err, want)
		}
	}
}
