package server

import (
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/command"
)

// checkReaders refuses the first minutes of a step, and the first branches, until every node is known to read them.
// An older node would refuse the whole edition, or the dossiers of a branch.
func (s *publicAdmin) checkReaders(ctx context.Context, c *command.Publish) error {
	if !needsUpgradedNodes(c.Procedures, c.Annexes) {
		return nil
	}

	have, err := s.catalogue(ctx, "")
	if err != nil || needsUpgradedNodes(have.Procedures, have.Annexes) {
		return err
	}

	var older []string
	seen := s.sightings(ctx)
	for _, office := range have.Nodes {
		if !seen[office].Cases && !slices.Contains(older, string(office)) {
			older = append(older, string(office))
		}
	}

	if len(older) == 0 {
		return nil
	}
	return directory.Errorf("publish", directory.Invalid,
		"branches, and times of steps that are no multiple of 2 hours, wait for the nodes of %s: "+
			"upgrade and connect them, then publish again", strings.Join(older, ", "))
}

func needsUpgradedNodes(procedures []directory.Procedure, annexes []directory.Annex) bool {
	for _, p := range procedures {
		if slices.ContainsFunc(p.Route, func(s directory.Step) bool { return s.Minutes > 0 }) {
			return true
		}
	}
	return slices.ContainsFunc(annexes, func(a directory.Annex) bool { return a.Name == directory.BranchesAnnex })
}
