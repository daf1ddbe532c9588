package ui

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"sync"

	"motcua/node/base/sorting"
)

// scripts holds the scripts by name. Only a few pages have one, and all of them can be used without it. The address of
// a script changes whenever its bytes do.
var scripts = sync.OnceValue(func() map[string]Style {
	all := map[string]Style{}
	for _, f := range filesNamed("*.js") {
		name, sum := strings.TrimSuffix(f.name, ".js"), sha256.Sum256(f.source)
		all[name] = Style{"/static/" + name + "-" + hex.EncodeToString(sum[:6]) + ".js", f.source}
	}
	return all
})

// ScriptNamed returns the script of the file NAME.js. Names are written in the program, so it panics for a wrong one.
func ScriptNamed(name string) Style {
	s, ok := scripts()[name]
	if !ok {
		panic("ui: no feature has the file " + name + ".js")
	}
	return s
}

// Scripts are the scripts of all pages.
func Scripts() (all []Style) {
	for _, name := range sorting.Keys(scripts()) {
		all = append(all, scripts()[name])
	}
	return all
}

// Scripted reports whether a page uses a security key or copies values, and so needs a script.
func Scripted(p Page) bool {
	if _, copies := p.(interface{ CopyScript() string }); copies {
		return true
	}
	s, ok := p.(interface{ PageKey() *KeyAsk })
	return ok && s.PageKey() != nil
}

// Asks reports whether a page's script sends requests to this server.
func Asks(p Page) bool {
	_, ok := p.(interface{ Script() string })
	return ok
}

// Renews reports whether a page reloads itself, and so needs a script.
func Renews(p Page) bool {
	r, ok := p.(interface{ PageRenews() bool })
	return ok && r.PageRenews()
}
