package sso

import (
	"slices"
	"strings"

	"motcua/directory"
)

// grant is a role with its limits, as the claim "grants" has it. An empty list means all.
type grant struct {
	Role   directory.Role      `json:"role"`
	Fields []string            `json:"fields"`
	Steps  []string            `json:"steps"`
	For    directory.AccountID `json:"for,omitempty"` // who has delegated it
}

// grants are those that an account has at this office today, in the order of the roles.
func (ts *Tools) grants(a directory.Account) (out []grant) {
	for _, role := range ts.Roles(a) {
		add := func(g directory.Grant, from directory.AccountID) {
			if g.Office == ts.Code && g.Role == role && g.Valid.Contains(ts.Today()) {
				out = append(out, grant{role, append([]string{}, g.Fields...), append([]string{}, g.Steps...), from})
			}
		}
		for _, g := range a.Grants {
			add(g, "")
		}
		for _, d := range a.Acting {
			add(d.Grant, d.From)
		}
	}
	return out
}

// roleNames is the claim "roles". A role stands alone only where it holds for every field, so a tool that reads
// nothing else gives nobody too much.
func roleNames(grants []grant) (out []string) {
	for _, g := range grants {
		for _, name := range g.names() {
			if !slices.Contains(out, name) {
				out = append(out, name)
			}
		}
	}
	return out
}

// names are "desk", or "desk:land" for each field, or "desk:1.001193/sign" where the grant has only single steps.
func (g grant) names() (out []string) {
	limits := g.Fields
	isKind := func(step string) bool { return !strings.Contains(step, "/") }
	if len(g.Steps) > 0 && !slices.ContainsFunc(g.Steps, isKind) {
		limits = g.Steps
	}
	if len(limits) == 0 {
		return []string{string(g.Role)}
	}
	for _, limit := range limits {
		out = append(out, string(g.Role)+":"+limit)
	}
	return out
}
