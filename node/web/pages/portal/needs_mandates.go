package portal

import (
	"cmp"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store/env"
	"motcua/node/web/site"
)

// allNeeds is a citizen's one list of things to do: in own affairs, and in the dossiers that mandates let her work on.
// Supplements come first, by their last day, and drafts last.
func (h *myPages) allNeeds(c *site.Request, who env.Citizen, own affairs, most int) ([]Need, error) {
	needs, err := h.needsOf(c, who, own, most)
	if err != nil {
		return nil, err
	}

	var roles []env.Citizen
	if !who.ID.IsGuest() {
		roles = h.mandates.ShownRoles(c.R.Context(), who)
	}
	found, errs := make([][]Need, len(roles)), make([]error, len(roles))
	severalAtOnce(len(roles), func(i int) { found[i], errs[i] = h.needsAs(c, roles[i], most) })
	for _, n := range slices.Concat(found...) {
		listed := func(o Need) bool { return o.Page == n.Page && o.Text == n.Text } // two mandates may cover it
		if !slices.ContainsFunc(needs, listed) {
			needs = append(needs, n)
		}
	}

	sorting.SortStableFunc(needs, func(a, b Need) int { return cmp.Or(a.rank-b.rank, a.until.Compare(b.until)) })
	return needs, errors.Join(errs...)
}

// needsAs lists what waits under one mandate. Who may only follow has nothing to do.
func (h *myPages) needsAs(c *site.Request, role env.Citizen, most int) ([]Need, error) {
	if role.May(directory.MayPrepare) != nil {
		return nil, nil
	}
	lines, _, err := h.mandates.Covered(c.R.Context(), role)
	if err != nil {
		return nil, err
	}
	return h.needsOf(c, role, affairs{dossiers: lines, mandated: true, headlines: headlines{}}, most)
}
