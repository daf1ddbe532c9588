package storybook_test

import (
	"strings"
	"testing"
)

func TestNoControlCutsWhatIsPasted(t *testing.T) {
	for name, html := range render(t) {
		if strings.Contains(html, "maxlength") {
			t.Errorf("%s has a maxlength", name)
		}
	}
}
