package account

import "motcua/node/internal/ui"

// Only a few pages have a script, and all of them can be used without it. The address of a script changes whenever its
// bytes do.

// Script is the script of pages that ask a security key.
func Script() ui.Style { return ui.ScriptNamed("key") }
