package page

// Only a few pages have a script, and all of them can be used without it. The address of a script changes whenever its
// bytes do.

// Script is the script of pages that ask a security key.
func Script() Style { return script("key") }

// HallScript is the script that renews the screens of the waiting hall.
func HallScript() Style { return script("hall") }

func script(name string) Style { return Style{} }

func Scripts() []Style { return nil }
