package api

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
)

type amendment struct {
	At        time.Time `json:"at"`
	Corrected bool      `json:"corrected" doc:"Another result has taken its place. Else it was recalled."`
}

func amendmentOf(a dossier.Amendment) *amendment {
	if a.IsZero() {
		return nil
	}
	return &amendment{local(time.UnixMilli(a.At)), a.Corrected}
}

type recallInput struct {
	File digest.Digest `json:"file" doc:"The id of the result that is not to hold."`
	reasonInput
}

func (x *actCall) recall(in recallInput) error {
	return x.office.Results.Recall(x.ctx, x.actor, x.chain, in.File, input.Text(in.Reason), x.token)
}

type correctionInput struct {
	recallInput
	Result namedUpload `json:"result" doc:"What takes its place."`
	numberInput
}

func (x *actCall) correct(in correctionInput) error {
	file, err := x.service.open(x.call, in.Result)
	if err != nil {
		return err
	}
	reason, given := input.Text(in.Reason), office.Given{File: file, Number: input.Line(in.Number)}
	return x.office.Results.Correct(x.ctx, x.actor, x.chain, in.File, reason, given, x.token)
}

type undoInput struct {
	Step string `json:"step" doc:"The step that was finished last. If the dossier has moved on, the action is refused."`
	reasonInput
}

func (x *actCall) undo(in undoInput) error {
	return x.office.Results.Undo(x.ctx, x.actor, x.kind, x.chain, in.Step, input.Text(in.Reason), x.token)
}

type signedInput struct {
	Reference string       `json:"reference" min:"1" doc:"That of the result, or memo for a memorandum."`
	Scan      *namedUpload `json:"scan,omitempty" doc:"Of the signed sheet. An office with a key signs it as a valid copy."`
}

func (s *service) addConfirmSigned() {
	add(s, operation{
		ID: "confirmSigned", Route: "POST /dossiers/{id}/signed", Summary: "Confirm that a result is signed by hand",
		Doc: "Signs the event hand_signed: the sheet of a result without a digital signature is signed and stamped. " +
			"It takes the role desk, or a mandate.",
	}, func(c *call, in actInput[signedInput]) (state, error) {
		return s.runAct(c, action.HandSigned, in.ID, func(x *actCall) error { return x.confirmSigned(in.Body) })
	})
}

func (x *actCall) confirmSigned(in signedInput) error {
	scan, err := x.enclosure(in.Scan)
	if err != nil {
		return err
	}

	return x.office.Results.ConfirmSigned(x.ctx, x.actor, x.chain, in.Reference, scan, x.token)
}
