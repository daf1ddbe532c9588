package premises

import "cmp"

// Prepare makes Reach and Routes, where they are missing.
//
// Deprecated: use [New].
func (pr *Premises) Prepare() {
	pr.Reach, pr.Routes = cmp.Or(pr.Reach, &Reach{Premises: pr}), cmp.Or(pr.Routes, &Routes{Premises: pr})
}
