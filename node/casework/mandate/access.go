package mandate

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/base/sorting"
	"motcua/node/casework/attachment"
	"motcua/node/casework/filing"
	"motcua/node/casework/query"
	"motcua/node/store/env"
)

// Access opens a giver's drafts and dossiers to an agent. A role is the giver's [env.Citizen] with its Agent set.
type Access struct {
	Register *Register
	Kinds    *attachment.Kinds
	Mover    *filing.Mover
	Drafts   interface {
		View(ctx context.Context, c env.Citizen, id string) (query.Draft, error)
		List(context.Context, env.Citizen) ([]query.Draft, error)
		Submitted(c env.Citizen, id string) (code string, reply, ok bool, err error)
	}
	Portal interface {
		MyDossiers(context.Context, env.Citizen) ([]query.Track, bool, error)
		ProcedureOf(ctx context.Context, c env.Citizen, code string, ask bool) (directory.Procedure, bool)
	}
}

// Roles lists as whom a citizen may act today, the greatest power first. Among them is, without an Agent, the
// stand-in of the citizen's own account.
func (ac *Access) Roles(ctx context.Context, c env.Citizen) (out []env.Citizen) {
	r := ac.Register
	all := r.under(ctx, c.Identity).All
	sorting.SortStableFunc(all, func(a, b directory.Mandate) int { return cmp.Compare(b.Power, a.Power) })
	for _, m := range all {
		role := env.Citizen{Account: c.Account, SignedInAt: c.SignedInAt, Local: c.Local}
		listed := func(o env.Citizen) bool { return o.ID == m.Giver.Account }
		switch {
		case m.HasStandIn() && Is(c.Account, m.Giver) && !slices.ContainsFunc(out, listed):
			role.ID, role.Former = m.Giver.Account, nil
			out = append(out, role)
		case Is(c.Account, m.Agent) && m.InForce(r.Today()):
			if giver, proved, ok := r.giver(ctx, m); ok {
				if client.VoucherIn(ctx) != "" { // the agent is here, and may file
					giver = r.withContacts(ctx, giver)
				}
				role.Account, role.Agent = giver, &env.Agent{Account: c.Account, Mandate: m, GiverProved: proved}
				out = append(out, role)
			}
		}
	}
	return out
}

// ShownRoles is Roles for a page that offers them: see [env.Glance]. It opens nothing. Do not change the list.
func (ac *Access) ShownRoles(ctx context.Context, c env.Citizen) []env.Citizen {
	ask := func(ctx context.Context) ([]env.Citizen, error) { return ac.Roles(ctx, c), nil }
	roles, _, _ := env.Glance(ctx, ac.Register.Reach, fmt.Sprintln("roles", c.ID, c.Version, c.SignedInAt), ask)
	return roles
}

func covers(role env.Citizen, p directory.Procedure) bool {
	return role.Agent == nil || role.Agent.Mandate.Covers(p)
}

// writes tells whether a role may open a draft of a procedure.
func (ac *Access) writes(role env.Citizen, p directory.Procedure) bool {
	return role.Agent == nil || covers(role, p) && role.May(directory.MayPrepare) == nil && ac.Kinds.Book().ForOthers(p)
}

// Filing lists for whom a citizen may begin a procedure under a mandate, each giver once.
func (ac *Access) Filing(ctx context.Context, c env.Citizen, p directory.Procedure) (out []env.Citizen) {
	for _, role := range ac.ShownRoles(ctx, c) {
		listed := slices.ContainsFunc(out, func(o env.Citizen) bool { return o.ID == role.ID })
		if role.Agent != nil && !listed && ac.writes(role, p) {
			out = append(out, role)
		}
	}
	return out
}

// Draft returns as whom a citizen opens a draft: in a role if the draft is a giver's, else as before.
func (ac *Access) Draft(ctx context.Context, c env.Citizen, id string) env.Citizen {
	if _, err := ac.Drafts.View(ctx, c, id); directory.CodeOf(err) != directory.NotFound {
		return c
	}
	for _, role := range ac.Roles(ctx, c) {
		if d, err := ac.Drafts.View(ctx, role, id); err == nil && ac.writes(role, d.Procedure) {
			if role.Agent != nil {
				role.Agent.Waived = ac.Kinds.Book().Waived(d.Procedure)
			}
			return role
		}
		if code, _, sent, _ := ac.Drafts.Submitted(role, id); sent {
			return ac.Dossier(ctx, c, code)
		}
	}
	return c
}

// Dossier is [Access.Draft] for a dossier or submission.
func (ac *Access) Dossier(ctx context.Context, c env.Citizen, code string) env.Citizen {
	if _, own := ac.Portal.ProcedureOf(ctx, c, code, false); own {
		return c
	}
	roles := ac.Roles(ctx, c)
	for _, ask := range []bool{false, true} {
		for _, role := range roles {
			if p, ok := ac.Portal.ProcedureOf(ctx, role, code, ask); ok && covers(role, p) {
				return role
			}
		}
	}
	return c
}

// Shelf is what a citizen sees of a giver's account.
type Shelf struct {
	Giver    string
	Drafts   []query.Draft
	Away     []filing.Listed // drafts at other offices
	Dossiers []query.Track
	Complete bool // the directory and all offices have answered
}

// Shelf lists the drafts and dossiers of a giver's account that the citizen's mandates cover.
func (ac *Access) Shelf(ctx context.Context, c env.Citizen, giver directory.AccountID) (s Shelf, err error) {
	roles, err := ac.rolesFor(ctx, c, giver)
	if err != nil {
		return s, err
	}
	s.Giver = roles[0].Name
	if s.Dossiers, s.Complete, err = ac.Covered(ctx, roles...); err != nil {
		return s, err
	}
	away, complete := ac.elsewhere(ctx, roles)
	s.Away, s.Complete = away, s.Complete && complete
	s.Drafts, err = ac.Drafts.List(ctx, roles[0])
	s.Drafts = slices.DeleteFunc(s.Drafts, func(d query.Draft) bool {
		return !slices.ContainsFunc(roles, func(role env.Citizen) bool { return ac.writes(role, d.Procedure) })
	})
	return s, err
}

// Covered lists the dossiers that some roles cover. There is at least one role, and all are of one giver.
func (ac *Access) Covered(ctx context.Context, roles ...env.Citizen) (
	all []query.Track, complete bool, err error,
) {
	all, complete, err = ac.Portal.MyDossiers(ctx, roles[0])
	covered := func(p directory.Procedure) bool {
		return slices.ContainsFunc(roles, func(role env.Citizen) bool { return covers(role, p) })
	}
	if everything := covered(directory.Procedure{}); !everything {
		asked, cancel := context.WithTimeout(ctx, env.AskTime)
		defer cancel()
		all = slices.DeleteFunc(all, func(t query.Track) bool {
			p, _ := ac.Portal.ProcedureOf(asked, roles[0], t.Code, asked.Err() == nil)
			complete = complete && p.Code != ""
			return !covered(p)
		})
	}
	return all, complete, err
}
