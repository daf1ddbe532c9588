package desk

import (
	"slices"

	"motcua/directory"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// mountMenu adds the work list with its filters, and the list of all dossiers.
func (h *listPages) mountMenu(m *site.Menu) {
	m.Add(site.Entry{
		Group: site.MenuWork, Label: "today.title", Path: site.WorkPath, Icon: "person", Daily: site.AllRoles(),
		Count: h.countToDo,
	})
	m.Add(site.Entry{
		Group: site.MenuWork, Rank: 10, Label: "list.mine", Path: ownList("todo").path(), Icon: "person",
		Also: []string{"/desk/list", officeList("unclaimed").path()},
	})
	m.Add(site.Entry{
		Group: site.MenuAll, Label: "list.office", Path: officeList("progress").path(), Icon: "list",
		Also: []string{"/desk/list?scope=all", "/desk/list?view=all", "/desk/list?view=taken"}, Daily: site.AllRoles(),
	})
	m.Attend(1, h.filters)
}

func (h *listPages) countToDo(c *site.Request, a directory.Account) (ui.Count, error) {
	all, err := count(c, h.lists, a, ownList("todo"))
	if err != nil {
		return ui.Count{}, err
	}
	return ui.Count{N: all[0].N}, nil
}

// workFilters are the lists of dossiers among the filters of the work list.
func workFilters(a directory.Account, roles []directory.Role) []listAddress {
	all := []listAddress{
		ownList("todo"), ownList("overdue"), ownList("today"), ownList("tomorrow"), ownList("news"),
		heldList("open", a.ID),
	}
	if slices.Contains(roles, directory.DeskOfficer) {
		all = append(all, ownList("new"))
	}
	if slices.Contains(roles, directory.Specialist) || slices.Contains(roles, directory.Signatory) {
		all = append(all, officeList("unclaimed"))
	}
	return all
}

// filterLabels name the filters whose queue has another title.
var filterLabels = map[string]string{"todo": "list.mine", "open": "work.held", "new": "list.online"}

func (h *listPages) filters(c *site.Request, a directory.Account) (out []ui.Count, _ error) {
	all := workFilters(a, h.roles(a))
	views, err := count(c, h.lists, a, all...)

	for i, v := range views {
		name := all[i].Get("view")
		if label, ok := filterLabels[name]; ok {
			v.Label = c.Lang.T(label)
		}
		if name == "new" && h.inbox.Centre() != "" {
			v.N = -1 // only the list itself asks the centre what waits there
		}
		out = append(out, ui.Count{Label: v.Label, URL: v.URL, N: v.N, Alarm: v.Alarm})
	}
	return out, err
}
