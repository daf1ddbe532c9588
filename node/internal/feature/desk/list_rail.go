package desk

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
)

// railList is a list that has an entry in the rail of some roles.
type railList struct {
	rank        int
	label, icon string
	at          listAddress
	roles       []directory.Role
	also        []string // addresses of other lists that it stands for
}

var railLists = []railList{
	{10, "list.mine", "person", ownList("todo"), site.AllRoles(), []string{"/desk/list"}},
	{20, "list.online", "globe", ownList("new"), site.Roles(directory.DeskOfficer), nil},
	{25, "work.nobody", "in", officeList("unclaimed"), site.Roles(directory.Specialist, directory.Signatory), nil},
	{40, "list.office", "list", officeList("progress"), site.AllRoles(), []string{
		"/desk/list?scope=all", "/desk/list?view=all", "/desk/list?view=taken",
	}},
}

func (h *listPages) mountRail(m *site.Menu) {
	for i, l := range railLists {
		m.Add(site.Entry{
			Group: site.MenuWork, Rank: l.rank, Label: l.label, Icon: l.icon, Path: l.at.path(), Also: l.also,
			Daily: l.roles,
			For: func(a directory.Account) bool {
				return slices.ContainsFunc(h.roles(a), func(r directory.Role) bool { return slices.Contains(l.roles, r) })
			},
			Count: func(c *site.Request, a directory.Account) (ui.Count, error) {
				all, err := h.railCounts(c, a)
				if err != nil {
					return ui.Count{}, err
				}
				return ui.Count{N: all[i].N}, nil
			},
		})
	}
}

type railCountsKey struct{}

// railCounts counts all lists of the rail, once in a request.
func (h *listPages) railCounts(c *site.Request, a directory.Account) (all []ui.View, err error) {
	if c.R.Context().Value(railCountsKey{}) == nil {
		_, err = h.countWithRail(c, a, nil)
	}
	all, _ = c.R.Context().Value(railCountsKey{}).([]ui.View)
	return all, err
}

// countWithRail is [count] for a page that changes nothing. The same reading counts the rail, and the request keeps
// that.
func (h *listPages) countWithRail(c *site.Request, a directory.Account, own []listAddress) ([]ui.View, error) {
	var rail []listAddress
	for _, l := range railLists {
		rail = append(rail, l.at)
	}
	all, err := count(c, h.lists, a, append(rail, own...)...)
	if err != nil {
		return nil, err
	}
	c.R = c.R.WithContext(context.WithValue(c.R.Context(), railCountsKey{}, all[:len(rail)]))
	return all[len(rail):], nil
}
