package page_test

import (
	"strings"
	"testing"

	"motcua/node/internal/ui"
	"motcua/node/page/sample"
)

func TestConstantsChangeNoPage(t *testing.T) {
	plain := ui.PlainTemplates()
	for _, s := range sample.All() {
		var want, got strings.Builder
		errWant, errGot := plain.Render(&want, s.Frame, s.Page), ui.Templates().Render(&got, s.Frame, s.Page)
		if errWant != nil || errGot != nil || got.String() != want.String() {
			t.Errorf("%s: %d bytes and %v, want %d bytes and %v", s.Name, got.Len(), errGot, want.Len(), errWant)
		}
	}
}
