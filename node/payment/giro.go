package payment

import (
	"context"
	"encoding/binary"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Where fees are transferred to. Whoever changes the account could send the money of applicants elsewhere and put it
// back, so that every change is kept, and the whole desk sees them all.

// Giro is how an applicant pays by transfer: what a VietQR code holds, and the same for typing.
type Giro struct {
	vietqr.Account
	Amount  uint64 // đồng
	Purpose string
	Code    string
}

// GiroOf is nil where there is nothing to pay, or nowhere to.
func GiroOf(code string, bill dossier.Bill, to *vietqr.Account) *Giro {
	if to == nil || bill.Owed() == 0 {
		return nil
	}
	g := Giro{Account: *to, Amount: bill.Owed(), Purpose: PurposeOf(code)}
	var err error
	if g.Code, err = vietqr.Text(*to, g.Amount, g.Purpose); err != nil {
		return nil // an account at a bank that this version does not know
	}
	return &g
}

// PurposeOf is what the payer of a dossier writes into a transfer: its reference, with check letters.
func PurposeOf(code string) string { return vietqr.PaymentCode(dossier.Reference(code)) }

// LettersSince is the day from which the office's slips have check letters, "" if that is not known. The release
// that brought them is also the first to run [Service.RebuildTakings], which notes its day.
func (tl *Service) LettersSince() directory.Date {
	day, _ := read(tl.Store, progress, rebuiltName)
	return day
}

// AccountSet is a change of the account to which applicants transfer fees, with who has made it; its Account is the
// zero value where there is none from then on.
type AccountSet struct {
	vietqr.Account
	By  string              `cbor:"4,keyasint"`
	At  int64               `cbor:"5,keyasint"` // Unix milliseconds
	Who directory.AccountID `cbor:"6,keyasint"` // whose name By is
}

// accountsName keeps all changes, the last one last. There is room for some thousand: a further one fails rather than
// push out the first.
const accountsName = "fee-accounts"

// FeeAccounts are all changes of the account, the last one first. Doubtful is true after the office was brought back
// from a backup: the last may not be known here, and nobody is asked to transfer anything until an admin has set the
// account anew.
func (tl *Service) FeeAccounts() (all []AccountSet, doubtful bool, err error) {
	err = tl.Store.View(func(t *store.Tx) (err error) { all, doubtful, err = feeAccounts(t); return err })
	slices.Reverse(all)
	return all, doubtful, err
}

func feeAccounts(t *store.Tx) (all []AccountSet, doubtful bool, err error) {
	b, known, err := t.Get(accountsName)
	if err != nil || !known {
		return nil, false, err
	}
	if err := cbor.Unmarshal(b, &all); err != nil || len(all) == 0 {
		return nil, false, err
	}
	at, restored, err := t.Get(ledger.RestoredName)
	doubtful = restored && len(at) == 8 && all[len(all)-1].At < 1000*int64(binary.BigEndian.Uint64(at))
	return all, doubtful, err
}

// FeeAccount is the office's account, false where it has none that is certain.
func (tl *Service) FeeAccount() (v AccountSet, ok bool, err error) {
	all, doubtful, err := tl.FeeAccounts()
	if err != nil || doubtful || len(all) == 0 || all[0].Account == (vietqr.Account{}) {
		return v, false, err
	}
	return all[0], true, nil
}

// SetFeeAccount sets the account, as an admin of this office and with a signatory's approval. The zero value is for
// none, and needs no approval. Its error wraps one of package vietqr where something is wrong with the account.
func (tl *Service) SetFeeAccount(ctx context.Context, actor directory.Account, a vietqr.Account) error {
	if err := tl.Rights.RequireAdmin("set account", actor); err != nil {
		return err
	}

	approved := countersign.Unrecorded
	if a != (vietqr.Account{}) {
		a.Number, a.Holder = vietqr.Number(a.Number), strings.TrimSpace(env.Visible(a.Holder))
		if err := a.Validate(); err != nil {
			return err
		}
		now, _, err := tl.FeeAccount()
		if err != nil || now.Account == a {
			return err
		}
		name := func(a vietqr.Account) string { return i18n.Address(vietqr.BankName(a.Bank), a.Number, a.Holder) }
		step := countersign.Setting("setting.bank", i18n.VI.T("setting.new", name(a)))
		if now.Account.Number != "" {
			step.Details = append(step.Details, i18n.VI.T("setting.old", name(now.Account)))
		}
		if approved, err = tl.SecondOfficer.Require(ctx, actor, step); err != nil {
			return err
		}
	}

	err := tl.Store.Update(ctx, func(t *store.Tx) error {
		all, doubtful, err := feeAccounts(t)
		if err != nil || !doubtful && len(all) > 0 && all[len(all)-1].Account == a {
			return err
		}
		if err := approved(t); err != nil {
			return err
		}
		all = append(all, AccountSet{a, actor.Name, tl.Now().UnixMilli(), actor.ID})
		return lifecycle.PutSetting(t, accountsName, all)
	})
	if err == nil {
		tl.Log.Info("the account for fees is changed", "account", actor.ID)
	}
	return err
}
