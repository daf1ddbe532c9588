package catalogue

import "motcua/directory"

// PlanOfVersions tells what versions and withdrawals change that are numbered and dated already. It leaves none out.
// Stale is true if one of the procedures was published again since they were numbered.
func PlanOfVersions(
	next []directory.Procedure, ended []directory.Withdrawal, t Tables, nodes []directory.OfficeCode,
) (out Plan, stale bool) {
	lives := t.lives()
	for _, p := range next {
		known := lives[p.Code]
		c := Change{
			Kind: Added, Code: p.Code, Name: p.Name, Old: known.newest().Version, Version: p.Version,
			From: p.Valid.From, Touches: t.Touches(p.Code, nodes), next: p,
		}
		if c.Old > 0 {
			c.Kind, c.Differs = Changed, known.differ(known.on(c.From), p, c.From, t)
			if _, gone := t.withdrawn(known.newest(), "9999-12-31"); gone {
				c.Kind = Revived
			}
		}
		out.Changes, stale = append(out.Changes, c), stale || c.Version <= c.Old
	}
	for _, w := range ended {
		old := lives[w.Code].newest()
		c := Change{
			Kind: Ended, Code: w.Code, Name: old.Name, Old: old.Version, From: w.From,
			Touches: t.Touches(w.Code, nodes),
		}
		out.Changes, stale = append(out.Changes, c), stale || w.Version < old.Version
	}
	return out, stale
}
