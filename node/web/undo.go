package web

import (
	"cmp"
	"context"

	"motcua/node/page"
	"motcua/node/sheet"
)

func lastStepFields(x *actCall) []page.Field {
	step := cmp.Or(x.typed.Get("step"), x.shown.Undoable)
	only := page.Option{Value: step, Label: x.in(sheet.StepName(x.shown.Procedure, step)), Chosen: true}
	return []page.Field{{Name: "step", Label: x.l.T("undo.step"), Kind: page.RadioField, Options: []page.Option{only}}}
}

func undoLastStep(ctx context.Context, x *actCall, token string) error {
	return x.pages.results.Undo(ctx, x.actor, x.entry.Kind, x.shown.Chain, x.typed.Get("step"), x.got.reason, token)
}
