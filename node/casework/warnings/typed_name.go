package warnings

import (
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
)

// TypedName warns that a result will tell of a person whose name and number somebody has only typed.
const TypedName warning.Kind = "typed_name"

// typedName finds such a dossier, until it is decided. At a counter the clerk sees who comes.
func (c checks) typedName(s warning.Subject) (warning.List, error) {
	cameInPerson := s.Root.Submission.Channel() == dossier.InPerson
	if cameInPerson || s.Root.Outcome != 0 || !c.Routes.NeedsCard(*s.Root) {
		return nil, nil
	}
	return warning.List{warning.New(TypedName)}, nil
}
