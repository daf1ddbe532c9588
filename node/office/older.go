package office

import (
	"context"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/node/casework/progress"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/result/delivery"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

const ruleUpgrade dossier.RuleCode = "upgrade"

func notUpgraded(key string) *dossier.Rule {
	return label.Refusal(ruleUpgrade, key)
}

// readableThere refuses a submission that would wait for the upgrade of a node while its applicant takes it for
// handed in.
func readableThere(ctx context.Context, k Releases, s dossier.Submission) error {
	switch {
	case s.Filer == nil && s.Delivery == (dossier.Delivery{}):
		return nil
	case !k.NeedsUpgrade(ctx, s.Office):
		return delivery.CheckDesk(ctx, k, s.Delivery)
	case s.Filer != nil:
		return notUpgraded("older.filer")
	}
	return notUpgraded("older.delivery")
}

// reportable refuses an act on a child chain after which its report would wait for the upgrade of the root's node.
func reportable(ctx context.Context, k Releases, h ledger.Held, kind action.Kind) error {
	switch kind {
	case action.Apologised, action.ScanAdded:
		asker, asks := k.(*peer.Asker)
		if to := h.Root.Answers(); asks && to != h.State.Office && progress.IsOlder(ctx, asker, to) {
			return notUpgraded("older.asker")
		}
	case action.Consulted, action.Referred, action.DutyAsked, action.Remarked, action.StepUndone, action.DecisionUndone,
		action.Interrupted,
		action.Registered, action.MemoIssued, action.MemoReturned:
		if h.State.IsChild && k.NeedsUpgrade(ctx, h.Root.Answers()) {
			return notUpgraded("older.asker")
		}
	}
	return nil
}

// survivesGoingBack refuses an act that release 0.6 cannot read, while the province may go back to that release.
func survivesGoingBack(here *env.Env, kind action.Kind) error {
	if kind != action.SlipRenewed && kind != action.Lost && kind != action.StillMailed {
		return nil
	}

	founded, known := here.Directory.(interface{ Genesis() directory.Genesis })
	wasUpgraded := known && founded.Genesis().Level < command.LevelNoWayBack
	if _, finished := here.Catalogue.Annex(directory.LevelAnnex, here.Today()); wasUpgraded && !finished {
		return notUpgraded("older.way_back")
	}
	return nil
}

// Releases tells the nodes of release 0.1 from later ones.
type Releases interface {
	NeedsUpgrade(ctx context.Context, office string) bool
}
