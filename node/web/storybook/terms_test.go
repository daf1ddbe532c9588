package storybook_test

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

var (
	deskAvoids   = regexp.MustCompile(`(?im)ông/bà|trễ hạn|^trễ|bị chậm|huỷ|^thôi$`)
	portalAvoids = regexp.MustCompile(`(?i)(?:^|\PL)bạn(?:\PL|$)|trễ hạn|huỷ`)
	// technical finds a hash, an edition's number, a command, a flag, a folder and a mark of a template.
	technical = regexp.MustCompile(`[0-9a-f]{12,}|(?i:ấn bản)|motcua [a-z]+|\s--[a-z]+|thư mục|\{\{`)
	// longNumber is an identity number or the purpose of a bank transfer, which is no hash.
	longNumber = regexp.MustCompile(`\b(?:HS)?[0-9]{12,}(?:Z[A-Z]{2})?\b`)
)

// A text that both the desk and the portal show must do without a pronoun; only the pages tell which texts those are.
func TestPagesSpeakToTheirReader(t *testing.T) {
	set := ui.Templates()
	for _, s := range samples() {
		if s.Frame.Lang != i18n.VI {
			continue
		}
		var b bytes.Buffer
		if err := set.Render(&b, s.Frame, s.Page); err != nil {
			t.Fatalf("%s: %v", s.Name, err)
		}
		avoid := []*regexp.Regexp{portalAvoids}
		if s.Frame.Site == ui.Desk {
			avoid = []*regexp.Regexp{deskAvoids}
			// The province's stewards also use the commands. Only an admin sees what hinders a hand-over, or a key.
			if !strings.HasPrefix(s.Name, "vi-console") && s.Name != "vi-hand-over-hindered" && s.Name != "vi-keys-made" {
				avoid = append(avoid, technical)
			}
		}
		for _, line := range shownTexts(b.String()) {
			for _, re := range avoid {
				if found := re.FindString(longNumber.ReplaceAllString(line, "0")); found != "" {
					t.Errorf("%s has %q in %q", s.Name, found, line)
				}
			}
		}
	}
}

// shownTexts returns the texts of a page.
func shownTexts(src string) (texts []string) {
	z := html.NewTokenizer(strings.NewReader(src))
	for tt := z.Next(); tt != html.ErrorToken; tt = z.Next() {
		if tt == html.TextToken {
			texts = append(texts, strings.TrimSpace(string(z.Text())))
		}
	}
	return texts
}
