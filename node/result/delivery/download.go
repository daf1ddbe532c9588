package delivery

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// downloaded tells the root office that a portal has given the applicant a result. Only a node that was shown the
// result knows the id of its file.
type downloaded struct {
	Chain digest.Digest `cbor:"1,keyasint"`
	File  digest.Digest `cbor:"2,keyasint"`
}

// Downloaded records that a citizen has got a file of a dossier. If that returns a result, the dossier's office learns
// of it, also after a time offline.
func (rs *Returns) Downloaded(ctx context.Context, c env.Citizen, code string, file digest.Digest) error {
	v, err := rs.Portal.MyDossier(ctx, c, code)
	if err != nil || !v.ReturnsByDownload(file) || c.May(directory.MaySend) != nil {
		return err
	}

	var change ledger.Change
	m := downloaded{Chain: v.Chain, File: file}
	if v.Office.Code == rs.Code {
		change, err = rs.takeDownloaded(ctx, string(rs.Code), m)
	} else {
		err = rs.Post.Send(ctx, &change, string(v.Office.Code), downloadedTopic, ledger.ForRoot(v.Chain, m))
	}
	if err != nil {
		return fmt.Errorf("record the download of file %s: %w", file.Short(), err)
	}

	_, err = rs.Post.Commit(ctx, change)
	return err
}

// takeDownloaded changes nothing if the result does not count as returned by now.
func (rs *Returns) takeDownloaded(ctx context.Context, _ string, m downloaded) (c ledger.Change, _ error) {
	tree, err := rs.Ledger.ReadTree("delivery", m.Chain)
	if err != nil {
		return c, fmt.Errorf("the dossier may still be on its way here: %w", err)
	}

	root := tree.Root
	if root.Ended() {
		return c, nil
	}
	if !root.Holds(string(rs.Code)) {
		err = rs.passOn(ctx, &c, tree, downloadedTopic, m)
		return c, err
	}
	if returns, err := rs.Portal.ReturnsByDownload(ctx, tree, m.File); !returns {
		return c, err
	}

	event, err := returnOf(tree, rs.System(), m.File)
	if _, early := errors.AsType[*dossier.Rule](err); early {
		return c, nil
	}
	if err != nil {
		return c, err
	}

	batch := &ledger.Batch{Chain: tree.Chain, State: root, Root: root, Plan: tree.Plan}
	err = rs.Acts.Add(ctx, batch, event)
	return batch.Change, err
}

// returnOf hands out the result of a file. One of several parts is handed out alone. What an earlier step has decided
// on the way to the result ends nothing.
func returnOf(tree ledger.Tree, by dossier.Act, file digest.Digest) (dossier.Event, error) {
	all, route := tree.Issues(), tree.Plan.Procedure.Route
	got, _ := dossier.IssueOf(all, file)

	parts := slices.DeleteFunc(tree.Plan.Parts(tree.Root), func(p dossier.Part) bool { return !p.Waits() })
	isPart := slices.ContainsFunc(parts, func(p dossier.Part) bool { return p.Step == got.Step })
	otherParts := slices.ContainsFunc(parts, func(p dossier.Part) bool { return p.Step != got.Step })
	laterResult := slices.ContainsFunc(all, func(is dossier.Issue) bool {
		waits := is.Amended.IsZero() && tree.Root.PartsReturned[is.Step] == 0
		return waits && status.StepIndex(route, is.Step) > status.StepIndex(route, got.Step)
	})

	switch isLast := tree.Summary().Phase == status.Ready && !otherParts && !laterResult; {
	case isLast:
		return dossier.ReturnElsewhere(tree.Root, tree.Plan, by, dossier.Electronic, "")
	case isPart:
		return dossier.ReturnPartElsewhere(tree.Root, by, got.Step, dossier.Electronic, "")
	}
	return dossier.Event{}, &dossier.Rule{Code: dossier.RuleStepsLeft}
}
