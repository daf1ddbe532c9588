package page

import (
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
)

// Only a few pages have a script, and all of them can be used without it. The address of a script changes whenever its
// bytes do.

//go:embed key.js
var keyScript []byte

//go:embed hall.js
var hallScript []byte

// Script is the script of pages that ask a security key.
func Script() Style { return script("key", keyScript) }

// HallScript is the script that renews the screens of the waiting hall.
func HallScript() Style { return script("hall", hallScript) }

func script(name string, source []byte) Style {
	sum := sha256.Sum256(source)
	return Style{"/static/" + name + "-" + hex.EncodeToString(sum[:6]) + ".js", source}
}

// Scripts are the scripts of all pages.
func Scripts() []Style {
	return []Style{Script(), HallScript(), CounterScript(), PapersScript(), UploadScript(), FormScript(), CopyScript()}
}
