package mandate

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/casework/filing"
	"motcua/node/store/env"
)

// elsewhere lists the drafts of one giver at other offices that one of the roles may open.
func (ac *Access) elsewhere(ctx context.Context, roles []env.Citizen) (all []filing.Listed, complete bool) {
	complete = true
	all = slices.DeleteFunc(ac.Mover.Elsewhere(ctx, roles[0]), func(d filing.Listed) bool {
		p, known := ac.Register.Catalogue.Procedure(d.Procedure, d.ProcVersion)
		complete = complete && known
		return !known || !slices.ContainsFunc(roles, func(role env.Citizen) bool { return ac.writes(role, p) })
	})
	return all, complete
}

// Bring moves a giver's draft here from the office where a colleague wrote it, and returns its id here.
func (ac *Access) Bring(
	ctx context.Context, c env.Citizen, giver directory.AccountID, id string,
) (string, error) {
	roles, err := ac.rolesFor(ctx, c, giver)
	if err != nil {
		return "", err
	}
	all, _ := ac.elsewhere(ctx, roles)
	if i := slices.IndexFunc(all, func(d filing.Listed) bool { return d.ID == id }); i >= 0 {
		return ac.Mover.Bring(ctx, roles[0], all[i].Holder, id)
	}
	return id, nil // it may have been brought already
}

func (ac *Access) rolesFor(
	ctx context.Context, c env.Citizen, giver directory.AccountID,
) ([]env.Citizen, error) {
	roles := slices.DeleteFunc(ac.Roles(ctx, c), func(role env.Citizen) bool { return !role.Is(giver) })
	if len(roles) == 0 {
		return nil, refusal(RuleOther, "Ông/bà không có ủy quyền còn hiệu lực cho những hồ sơ này.",
			"You hold no mandate in force for these dossiers.")
	}
	return roles, nil
}
