package desk

import (
	"cmp"
	"context"

	"motcua/node/dossier/overview"
	"motcua/node/web/ui"
)

func lastStepFields(x *ActRequest) []ui.Field {
	step := cmp.Or(x.Typed.Get("step"), x.Dossier.Undoable)
	only := ui.Option{Value: step, Label: x.In(overview.StepName(x.Dossier.Procedure, step)), Chosen: true}
	return []ui.Field{{Name: "step", Label: x.Lang.T("undo.step"), Kind: ui.RadioField, Options: []ui.Option{only}}}
}

func undoLastStep(ctx context.Context, x *ActRequest, token string) error {
	return x.pages.results.Undo(ctx, x.Actor, x.Entry.Kind, x.Dossier.Chain, x.Typed.Get("step"), x.Input.Reason, token)
}
