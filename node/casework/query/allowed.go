package query

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/apikey"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/incharge"
	"motcua/node/dossier/letter"
	"motcua/node/store/ledger"
)

// allowed lists what somebody may do to a chain here, and why not.
func (dk *Desk) allowed(a directory.Account, s dossier.State, pl dossier.Plan) []dossier.Action {
	var out []dossier.Action
	for _, k := range []action.Kind{action.StepDone, action.Scanned, action.Paid} {
		works := account.WorksFor(k, pl, s)
		alike := dossier.AllowedOf(s, pl, dk.Rights.ActOn(a, works...), func(x action.Kind) bool {
			return x.OfFee() == k.OfFee() && x.OfPapers() == k.OfPapers()
		})
		for _, x := range dk.named(a, alike, works...) {
			if x.Why == nil {
				x.Why = dk.FeeClosed(x.Kind, s)
			}
			out = append(out, x)
		}
	}
	return out
}

// actFor is the officer with the rights that count for an act of a kind.
func (dk *Desk) actFor(a directory.Account, k action.Kind, s dossier.State, pl dossier.Plan) dossier.Act {
	return dk.Rights.ActOn(a, account.WorksFor(k, pl, s)...)
}

func (v *Dossier) dropAction(k action.Kind) {
	v.Allowed = slices.DeleteFunc(v.Allowed, func(a dossier.Action) bool { return a.Kind == k })
}

// addInCharge offers the apology and scanning on the child chain of the office in charge, and lists its letter.
func (dk *Desk) addInCharge(v *Dossier, a directory.Account, d ledger.Tree, child dossier.State) {
	if !incharge.WorksOn(d.Root, child) {
		return
	}

	pl := d.Plan.Asked(child)
	for _, k := range []action.Kind{action.Extended, action.Scanned} {
		why := dossier.MayInCharge(k, d.Root, child, pl, dk.actFor(a, k, child, pl))
		v.Allowed = append(v.Allowed, dossier.Action{Kind: k, Why: why})
	}
	if l, ok := letter.Find(letter.All(d.Chain, d.Kids), letter.Extend, 0); ok {
		v.Letters = append(v.Letters, l)
	}
}

// named adds to each refusal for want of a role who has that role. A program is not told, and finding them would take
// longer than reading the dossier.
func (dk *Desk) named(a directory.Account, all []dossier.Action, works ...directory.Work) []dossier.Action {
	if a.Kind == apikey.Kind {
		return all
	}
	return dk.Rights.NameRules(all, works...)
}

// FeeClosed forbids what is about fee, papers or results of a dossier that has ended, once the office has closed: its
// chain goes to the successor as it is.
func (dk *Desk) FeeClosed(k action.Kind, s dossier.State) *dossier.Rule {
	if !k.OfFee() && !k.OfPapers() && !k.Amends() && k != action.Reopened && k != action.Registered ||
		!s.Ended() || !dk.HasClosed() {
		return nil
	}
	return &dossier.Rule{Code: dossier.RuleEnded, Message: directory.Text{
		VI: "Cơ quan đã ngừng hoạt động, hồ sơ đã kết thúc không thay đổi được nữa.",
		EN: "The office has closed; a dossier that has ended can no longer be changed.",
	}}
}

// cannotAccept leaves the refusal alone to be chosen, for a submission whose procedure cannot be planned here.
func (dk *Desk) cannotAccept(v *Dossier) {
	for i := range v.Allowed {
		if v.Allowed[i].Kind == action.Accepted {
			v.Allowed[i].Why = &dossier.Rule{Code: dossier.RuleProcedure, Message: unplanned()}
		}
	}
}

func unplanned() directory.Text {
	return directory.Text{
		VI: "Danh mục tại đây chưa có thủ tục này, hoặc chưa xác định được cơ quan thực hiện các bước. " +
			"Cập nhật danh mục, hoặc từ chối và nêu lý do.",
		EN: "The catalogue here has not this procedure, or no office for one of its steps. " +
			"Update the catalogue, or refuse and say why.",
	}
}

func receiveRule(root dossier.State, c dossier.Child, a dossier.Act) (*dossier.Rule, error) {
	_, err := dossier.Receive(root, c.ID, a)
	rule, _ := errors.AsType[*dossier.Rule](err)
	return rule, err
}
