package storybook_test

import (
	"regexp"
	"slices"
	"testing"

	"motcua/node/base/i18n"
)

func TestEveryQRCodeSaysWhatItIsFor(t *testing.T) {
	label := regexp.MustCompile(`<svg class="qr[^>]*aria-label="([^"]*)"`)
	var all []string
	for name, html := range render(t) {
		first := len(all)
		for _, m := range label.FindAllStringSubmatch(html, -1) {
			if m[1] == "" || slices.Contains(all[first:], m[1]) {
				t.Errorf("%s: the label %q is empty or that of another code", name, m[1])
			}
			all = append(all, m[1])
		}
	}
	for _, key := range []string{"stamp.label", "qr.submission", "qr.pay", "qr.number"} {
		if !slices.Contains(all, i18n.VI.T(key)) {
			t.Errorf("no code is announced as %q", i18n.VI.T(key))
		}
	}
}
