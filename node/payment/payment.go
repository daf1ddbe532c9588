package payment

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"sync"

	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication/job"
)

// Service keeps the office's bank account and its book of payments.
type Service struct {
	*env.Env
	Rights rights
	Press  sheetKeeper

	turn    chan struct{} // full while a Drawer holds numbers
	signing chan struct{} // full while the office's key is in use
	work    job.Signal    // there may be receipts to sign or to report
	orders  job.Signal    // there may be receipts to order from the provider
	rating  sync.Mutex    // held while a rate is entered
}

// rights says who may see and change the book of payments.
type rights = interface {
	RequireAdmin(op string, a directory.Account) error
	RequireSight(op string, a directory.Account, procedure string, version uint32) error
	SeesRow(directory.Account, store.Row) bool
	Leads(directory.Account) bool
}

// sheetKeeper keeps printed sheets.
type sheetKeeper = interface {
	Keep(context.Context, string, layout.Paper, func() (layout.Sheet, error)) ([]byte, error)
}

// New makes the till of an office.
func New(here *env.Env, r rights, press sheetKeeper) Service {
	return Service{
		Env: here, Rights: r, Press: press, turn: make(chan struct{}, 1), signing: make(chan struct{}, 1),
	}
}

// recordOutside checks the typed receipt of a dossier's last payment, and remembers it for the officer's next one.
func (tl *Service) recordOutside(t *store.Tx, s dossier.State, by dossier.Actor) error {
	last := s.Bill.Payments[len(s.Bill.Payments)-1].Paid
	if err := tl.receiptUsed(t, s, last); err != nil {
		return err
	}
	ref, _ := receipt.RefOf(last)
	if holder, i, _ := holderOf(t, ref); i >= 0 {
		return label.Refusal(dossier.RuleReceipt, "bl.number_used", ref.String(), holder.Code)
	}
	return errors.Join(t.Set(seriesName(by.Account), []byte(last.Series)),
		t.Set(numberName(by.Account), []byte(last.Number)))
}

// receiptUsed forbids the number of a receipt that stands for another payment for the same dossier, or for somebody
// else's: it was mistyped, now or then, or a form was sent again. One person may have paid for several dossiers at
// once.
func (tl *Service) receiptUsed(t *store.Tx, to dossier.State, in dossier.Paid) error {
	chains, err := t.Rows().ByReceipt(in.Number, string(tl.Code))
	if err != nil {
		return err
	}
	by := to.Submission.Applicant
	for _, chain := range chains {
		_, s, err := ledger.ReadChain(t, chain)
		if err != nil {
			return err
		}
		n := 0
		for _, p := range s.Bill.Payments {
			if p.Back == 0 && p.Office == string(tl.Code) && p.SameReceipt(in) {
				n++
			}
		}
		who := s.Submission.Applicant
		if chain == to.Chain && n > 1 || n > 0 && (who.Identity != by.Identity || who.Name != by.Name) {
			return &dossier.Rule{Code: dossier.RuleReceipt, Message: directory.Text{
				VI: fmt.Sprintf("Biên lai %s đã ghi cho hồ sơ %s. Kiểm tra lại số biên lai.", in.Receipt(), s.Code),
				EN: fmt.Sprintf("Receipt %s is recorded for dossier %s. Check the number.", in.Receipt(), s.Code),
			}}
		}
	}
	return nil
}

// ReceiptNumber matches a search that may be the number of a receipt.
var ReceiptNumber = regexp.MustCompile(`^[0-9]{1,15}$`)

func seriesName(a directory.AccountID) string { return seriesPrefix + string(a) }
func numberName(a directory.AccountID) string { return numberPrefix + string(a) }
