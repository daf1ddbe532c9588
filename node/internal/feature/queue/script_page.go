package queue

import "motcua/node/internal/ui"

// HallScript is the script that renews the screens of the waiting hall.
func HallScript() ui.Style { return ui.ScriptNamed("hall") }
