package page

import (
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"io/fs"
	"regexp"
	"sync"
)

//go:embed style.css css/*.css
var styleSources embed.FS

// Style is a style sheet or script. Its address changes with its bytes, so browsers may keep it for ever.
type Style struct {
	Path  string
	Bytes []byte
}

// styles has one sheet for each site: a citizen's phone loads none of the rules that only the desk needs.
var styles = sync.OnceValue(func() []Style {
	return []Style{
		Portal: joinStyles("style.css", "css/portal-*.css"),
		Desk:   joinStyles("style.css", "css/portal-*.css", "css/desk-*.css"),
	}
})

// CSS returns the style sheet of a site.
func CSS(s Site) Style { return styles()[s] }

// joinStyles joins the files of some patterns, without comments and needless spaces.
func joinStyles(patterns ...string) Style {
	var all []byte
	for _, pattern := range patterns {
		names, _ := fs.Glob(styleSources, pattern) // embedded files do not fail
		for _, name := range names {
			source, _ := styleSources.ReadFile(name)
			all = append(all, source...)
		}
	}
	all = regexp.MustCompile(`(?s)/\*.*?\*/\s*`).ReplaceAll(all, nil)
	all = regexp.MustCompile(` *([{};]) *`).ReplaceAll(all, []byte("$1"))
	sum := sha256.Sum256(all)
	return Style{"/static/motcua-" + hex.EncodeToString(sum[:6]) + ".css", all}
}
