package ui

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"sync"
)

// Style is a style sheet or script. Its address changes with its bytes, so browsers may keep it for ever.
type Style struct {
	Path  string
	Bytes []byte
}

// styles has one sheet for each site: a citizen's phone loads none of the rules that only the desk needs.
var styles = sync.OnceValue(func() []Style {
	return []Style{
		Portal: joinStyles("style.css", "front.css", "portal-*.css", "front-*.css"),
		Desk:   joinStyles("style.css", "portal-*.css", "desk-*.css"),
	}
})

// CSS returns the style sheet of a site.
func CSS(s Site) Style { return styles()[s] }

// joinStyles joins the files of some patterns, without comments and needless spaces.
func joinStyles(patterns ...string) Style {
	var all []byte
	for _, pattern := range patterns {
		for _, f := range filesNamed(pattern) {
			all = append(all, f.source...)
		}
	}
	all = append(squeezed(all), conditionRules()...)
	sum := sha256.Sum256(all)
	return Style{"/static/motcua-" + hex.EncodeToString(sum[:6]) + ".css", all}
}

// squeezed leaves out comments, spaces around braces and semicolons, those after colons and commas, and a rule's last
// semicolon. Regular expressions would slow a node's start.
func squeezed(css []byte) (out []byte) {
	for len(css) > 0 {
		switch c := css[0]; {
		case bytes.HasPrefix(css, []byte("/*")):
			_, css, _ = bytes.Cut(css[2:], []byte("*/"))
			css = bytes.TrimLeft(css, " \t\r\n")
		case c == '{' || c == '}' || c == ';':
			if out = bytes.TrimRight(out, " "); c == '}' {
				out = bytes.TrimSuffix(out, []byte(";"))
			}
			out, css = append(out, c), bytes.TrimLeft(css[1:], " \r\n")
		case c == ':' || c == ',':
			out, css = append(out, c), bytes.TrimLeft(css[1:], " ")
		default:
			out, css = append(out, c), css[1:]
		}
	}
	return out
}
