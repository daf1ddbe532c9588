package checkout

import (
	"cmp"
	"context"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier/overview"
	"motcua/node/integration/national/paygate"
	"motcua/node/payment/receipt"
	"motcua/node/payment/reconcile"
	"motcua/node/payment/unpaid"
	"motcua/node/store/ledger"
)

// The part of the dossier's office.

// billQuestion names a dossier. A portal must also know its chain, which only those do who have seen the dossier.
type billQuestion struct {
	Code  string        `cbor:"1,keyasint"`
	Chain digest.Digest `cbor:"2,keyasint,omitzero"` // zero when the platform asks
}

type bill struct {
	Order     paygate.Order `cbor:"1,keyasint,omitzero"` // zero if nothing can be paid
	Code      string        `cbor:"2,keyasint,omitzero"` // the office's own
	Payments  int           `cbor:"3,keyasint,omitzero"` // how many the dossier has
	NoAccount bool          `cbor:"4,keyasint,omitzero"`
}

func (s *Service) serveBill(ctx context.Context, from string, q billQuestion) (bill, error) {
	if err := s.requireBridge(from); err != nil {
		return bill{}, err
	}
	row, err := s.Ledger.RowByCode("pay", q.Code, s.Ledger.AnswersFor)
	if err != nil {
		return bill{}, err
	}
	if !q.Chain.IsZero() && q.Chain != row.Chain {
		return bill{}, directory.Errorf("pay", directory.NotFound, "no such dossier")
	}
	if row.Code == "" {
		return bill{}, nil // it is charged after its acceptance
	}
	h, err := s.Ledger.Load("pay", row.Chain)
	if err != nil {
		return bill{}, err
	}
	owed := unpaid.WithForked(s.Store, row.Chain, s.Ledger.BillOf(h.State, h.Plan))
	account, known, err := s.Till.FeeAccount()
	if err != nil || owed.Owed() == 0 || !known {
		return bill{NoAccount: owed.Owed() > 0}, err
	}
	code, err := s.Disclose(ctx, h.State)
	return s.billOf(overview.Overview{
		Code: h.State.Code, Office: overview.RefTo(string(s.Code)), Applicant: h.State.Submission.Applicant,
		ProcCode: h.Plan.Procedure.Code, ProcVersion: h.Plan.Procedure.Version, Bill: &owed, FeeAccount: &account.Account,
	}, code), err
}

// billOf makes the order for what a sheet owes. The national code may be "".
func (s *Service) billOf(of overview.Overview, nationalCode string) bill {
	if of.Bill == nil || of.Bill.Owed() == 0 {
		return bill{}
	}
	if of.FeeAccount == nil {
		return bill{NoAccount: true}
	}

	office, who := string(of.Office.Code), of.Applicant
	procedure, _ := s.Catalogue.Procedure(of.ProcCode, of.ProcVersion)
	stillOwed := receipt.ItemsOf(of.Bill.Items, of.Bill.Received(), of.Bill.Total())
	return bill{Code: of.Code, Payments: len(of.Bill.Payments), Order: paygate.Order{
		Code: cmp.Or(nationalCode, of.Code), Office: office, OfficeName: s.Ref(office, s.Today()).Name.VI,
		Procedure: of.ProcCode, ProcedureName: procedure.Name.VI,
		Account: *of.FeeAccount, Items: stillOwed,
		Payer: who.Name, Identity: who.Identity, Address: input.Cut(who.Address, 400),
	}}
}

// takePaid also believes a former bridge, for as long as that may ask about its attempts.
func (s *Service) takePaid(ctx context.Context, from string, n reconcile.Notice) (ledger.Change, error) {
	if _, age := s.offerOf(from); age > askedFor+time.Hour && from != string(s.Code) {
		if err := s.requireBridge(from); err != nil {
			return ledger.Change{}, err
		}
	}
	n.Source = reconcile.Platform
	return s.Credits.Arrive(ctx, n)
}
