package storybook_test

import (
	"strings"
	"testing"

	"motcua/node/web/ui"
)

func TestConstantsChangeNoPage(t *testing.T) {
	pages := render(t)
	plain := ui.PlainTemplates()
	for _, s := range samples() {
		var want strings.Builder
		err := plain.Render(&want, s.Frame, s.Page)
		if got := pages[s.Name]; err != nil || got != want.String() {
			t.Errorf("%s: %d bytes, want %d bytes: %v", s.Name, len(got), want.Len(), err)
		}
	}
}
