package receipt

import "motcua/node/base/i18n"

// InWords writes an amount as accountants do: "Một trăm linh năm nghìn đồng".
func InWords(dong uint64) string { return i18n.SpellAmount(dong) }
