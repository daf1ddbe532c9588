package certification

import (
	"cmp"
	"context"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification/certprint"
)

// Layouts are what formulas are printed on: the short one of a copy, and the long ones of all other kinds. Keys are
// append only.
type Layouts struct {
	Short certprint.Layout `cbor:"1,keyasint,omitempty"`
	Long  certprint.Layout `cbor:"2,keyasint,omitempty"`
}

// Of is the layout of a kind. Until an office has chosen, it is one that needs no labels.
func (l Layouts) Of(k certentry.Kind) certprint.Layout {
	if k == certentry.Copy {
		return cmp.Or(l.Short, certprint.LastPage)
	}
	return cmp.Or(l.Long, certprint.OwnSheet)
}

// SetLayouts chooses the office's usual layouts. It is for those who lead the office.
func (b *Books) SetLayouts(ctx context.Context, actor directory.Account, in Layouts) error {
	return b.changeSettings(ctx, actor, func(s *Settings) error {
		if !in.Short.Valid() || !in.Long.Valid() {
			return refusal(RuleEntry, "certify.no_layout")
		}
		s.Layouts = in
		return nil
	})
}
