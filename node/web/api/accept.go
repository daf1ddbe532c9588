package api

import (
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier/action"
	"motcua/node/dossier/terms"
	payments "motcua/node/payment"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

type acceptInput struct {
	Fees   []acceptedFee `json:"fees,omitempty" max:"64" doc:"Those that are not known. Else it warns: fee_unset."`
	Reason string        `json:"reason,omitempty" doc:"Required for an exemption, or another amount than the catalogue's."`
}

type acceptedFee struct {
	Fee    uint16 `json:"fee" max:"63" doc:"Its place among the fees of the procedure, from 0."`
	Amount uint64 `json:"amount" doc:"Đồng."`
}

func (in acceptInput) choice() payments.Choice {
	ch := payments.Choice{Amounts: map[int]uint64{}, Reason: input.Text(in.Reason)}
	for _, f := range in.Fees {
		ch.Amounts[int(f.Fee)] = f.Amount
	}
	return ch
}

// accept accepts a submission, here or at the centre. Its answer asks for a fee that is left without an amount.
func (s *service) accept(c *call, in actInput[acceptInput]) (out state, _ error) {
	row, atCentre, err := s.atCentre(c, in.ID)
	if err != nil {
		return out, err
	}

	var unset bool
	if atCentre {
		unset = len(in.Body.Fees) == 0 && s.lacksFeeAtCentre(c, row)
		row, err = s.office.CentreInbox.AcceptWithFee(c.ctx, s.actor(c), row, in.Body.choice(), c.token)
		out = s.stateOf(row)
	} else {
		out, err = s.runAct(c, action.Accepted, in.ID, func(x *actCall) error {
			_, err := x.acts.AcceptWithFee(x.ctx, x.actor, ledger.LineCode(x.row), in.Body.choice(), x.token)
			return err
		})
		unset = err == nil && unpaid.OfChain(&s.office.Ledger, out.ID).Unset
	}

	if unset {
		out.Warnings = append(out.Warnings, warning{"fee_unset", i18n.EN.T("fee.unset_warning")})
	}
	return out, err
}

// lacksFeeAtCentre tells whether the terms of a filing that waits at the centre leave its fee to an officer.
func (s *service) lacksFeeAtCentre(c *call, row store.Row) bool {
	filed, err := s.office.CentreInbox.Read(c.ctx, s.reader(c), row)
	return err == nil && !terms.FeesKnown(s.office.Desk.Sheets.View(filed).Terms.AtAnotherOffice().Fees)
}
