package present

import (
	"motcua/node/text"
	"motcua/node/view"
)

// Forgotten words what an old copy of the office's data has done to a dossier.
func Forgotten(l text.Lang, v view.Dossier) (out []string) {
	if v.ActsLost {
		out = append(out, l.T("forgotten.acts"))
	}
	if v.CodeDoubled {
		out = append(out, l.T("forgotten.code", v.Alias))
	}
	return out
}
