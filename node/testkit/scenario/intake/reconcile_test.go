package intake_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/payment/reconcile"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
	"motcua/node/testkit/mock/nationmock"
	ot "motcua/node/testkit/officetest"
)

const bankAccount = "0123456789"

func gateway(t *testing.T, bank http.Handler) reconcile.Gateway {
	s, secret := httptest.NewServer(bank), filepath.Join(t.TempDir(), "secret")
	t.Cleanup(s.Close)
	ot.Must(t, os.WriteFile(secret, []byte("s3cret"), 0o600))
	return reconcile.Gateway{URL: s.URL + nationmock.BankPath, Secret: secret}
}

// bankDesk is a commune whose procedure costs 8,000 đồng, with a bank that says everything twice.
type bankDesk struct {
	*ot.Node
	t       *testing.T
	bank    *nationmock.Nation
	officer directory.Account
}

func newBankDesk(t *testing.T) bankDesk {
	p := ot.NewProvince(t)
	p.Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 8000}}
	bank := nationmock.New(nationmock.Config{Secret: "s3cret", Now: func() time.Time { return p.Now }})
	bank.SetFaults(nationmock.Doubled)
	d := bankDesk{p.Offices[ot.Commune], t, bank, p.Officer(ot.Commune)}
	to := vietqr.Account{Bank: "970436", Number: bankAccount, Holder: "UBND"}
	ot.Must(t, d.Till.SetFeeAccount(t.Context(), p.Admin(ot.Commune), to))
	d.Credits.Connect(gateway(t, bank))
	return d
}

func (d bankDesk) receive() dossier.State {
	s, err := d.Reception.Receive(d.t.Context(), d.officer, counter.Visit{
		Procedure: "1.001776", Intake: dossier.Intake{Channel: dossier.InPerson},
		Applicant: dossier.Applicant{Name: "Người nộp thử", Identity: "056190000001"},
	}, "")
	ot.Must(d.t, err)
	return s
}

func purpose(s dossier.State) string { return payment.PurposeOf(s.Code) }

// stands checks what is paid for a dossier, and why the one open credit is open; "" for none. It returns its name.
func (d bankDesk) stands(s dossier.State, paid uint64, why string) string {
	d.t.Helper()
	ot.Must(d.t, d.Credits.Turn(d.t.Context()), d.Credits.Turn(d.t.Context()))
	_, s, _ = d.Ledger.ChainHere(s.Chain)
	open, _ := d.Credits.Unbooked(d.officer)
	if s.Bill.Received() != paid || len(open) != min(len(why), 1) || !strings.Contains(fmt.Sprint(open), why) {
		d.t.Fatalf("paid %d, open %+v; want %d, %q", s.Bill.Received(), open, paid, why)
	}
	return append(open, reconcile.Credit{})[0].Notice.Name()
}

func TestNoticesFindTheirFeeAndNoDongIsBookedTwice(t *testing.T) {
	d, ctx := newBankDesk(t), t.Context()
	a, b, c := d.receive(), d.receive(), d.receive()
	d.bank.Transfer(bankAccount, -3000, purpose(a))
	d.bank.Transfer(bankAccount, 3000, purpose(a))
	d.stands(a, 0, "No electronic receipt")
	d.SetUpReceipts()
	d.stands(a, 3000, "")
	d.bank.Transfer(bankAccount, 3000, purpose(a))
	d.stands(a, 6000, "")
	d.bank.Transfer(bankAccount, 5000, purpose(a))
	ot.Must(t, d.Credits.Settle(ctx, d.officer, d.stands(a, 8000, "More came"), "Đã hoàn trả"))

	d.bank.Transfer(bankAccount, 2000, purpose(b)) // the desk sees it first
	ot.Must(t, d.Acts.Pay(ctx, d.officer, b.Chain, dossier.Paid{Amount: 2000, Means: dossier.Transfer}, ""))
	d.stands(b, 2000, "")

	d.bank.Transfer(bankAccount, 14000, purpose(b)+" "+purpose(c))
	name := d.stands(b, 2000, "several")
	err := d.Credits.Assign(ctx, d.Province.Officer(ot.Island), name, b.Code)
	if directory.CodeOf(err) != directory.Denied {
		t.Errorf("by a stranger: %v", err)
	}
	ot.Must(t, d.Credits.Assign(ctx, d.officer, name, b.Code), d.Credits.Assign(ctx, d.officer, name, c.Code))
	d.stands(b, 8000, "")
	d.stands(c, 8000, "")
	d.bank.Transfer(bankAccount, 8000, purpose(c))
	d.stands(c, 8000, "Nothing is owed")
}

func TestAStatementThatCannotBeReadPassesNoMoneyOver(t *testing.T) {
	const line = `{"next":"9","transactions":[{"time":"2026-11-25T09:00:00+07:00",%s}]}`
	for _, body := range []string{
		"<html>", "{}", fmt.Sprintf(line, `"id":"1","amount":"8.000"`), fmt.Sprintf(line, `"amount":8000`),
		fmt.Sprintf(line, `"id":"1","sum":8000`),
	} {
		g := gateway(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, body) }))
		if got, _, err := g.Notices(t.Context(), bankAccount, ""); err == nil {
			t.Errorf("%s is read as %v", body, got)
		}
	}
}

func TestMoneyThatMayBeBookedAlreadyWaitsForAPerson(t *testing.T) {
	d, ctx := newBankDesk(t), t.Context()
	d.SetUpReceipts()
	transfer := func(n uint64) dossier.Paid { return dossier.Paid{Amount: n, Means: dossier.Transfer} }
	settle := func(name string) { ot.Must(t, d.Credits.Settle(ctx, d.officer, name, "Đã kiểm tra")) }

	s := d.receive() // the desk has recorded another amount
	d.bank.Transfer(bankAccount, 3000, purpose(s))
	ot.Must(t, d.Acts.Pay(ctx, d.officer, s.Chain, transfer(5000), ""))
	settle(d.stands(s, 5000, "Check whether that is this money"))

	s = d.receive() // the desk has recorded the fee out of a larger sum
	d.bank.Transfer(bankAccount, 10000, purpose(s))
	ot.Must(t, d.Acts.Pay(ctx, d.officer, s.Chain, transfer(8000), ""))
	settle(d.stands(s, 8000, "More came"))

	s = d.receive() // paid on the platform and by transfer
	n := reconcile.Notice{Source: reconcile.Platform, ID: "1", Amount: 8000, At: d.Now().UnixMilli(), Text: s.Code}
	c, err := d.Credits.Arrive(ctx, n)
	ot.Must(t, err, d.Store.Update(ctx, c.Extra), d.Acts.Pay(ctx, d.officer, s.Chain, transfer(8000), ""))
	settle(d.stands(s, 8000, "Check whether that is this money"))

	s = d.receive() // paid twice, and the receipt is replaced
	d.bank.Transfer(bankAccount, 8000, purpose(s))
	d.bank.Transfer(bankAccount, 8000, purpose(s))
	d.stands(s, 8000, "Nothing is owed")
	_, s, _ = d.Ledger.ChainHere(s.Chain)
	wrong := dossier.Refunded{Payment: s.Bill.Payments[0].ID, Reason: "Sai tên"}
	ot.Must(t, d.Acts.ReplaceReceipt(ctx, d.officer, s.Chain, wrong, payment.Tender{Paid: transfer(8000)}, ""))
	settle(d.stands(s, 8000, "Nothing is owed"))
}

func TestARestoreGivesNoSecondReceiptByItself(t *testing.T) {
	d, ctx := newBankDesk(t), t.Context()
	d.SetUpReceipts()
	s := d.receive()
	restore := d.BackUp()
	d.bank.Transfer(bankAccount, 8000, purpose(s))
	d.stands(s, 8000, "")
	restore()
	d.Province.Now = d.Province.Now.Add(time.Hour)
	ot.Must(t, d.Store.Update(ctx, func(tx *store.Tx) error { return ledger.SetRestored(tx, d.Now()) }))
	d.Credits.Connect(gateway(t, d.bank))
	ot.Must(t, d.Credits.Assign(ctx, d.officer, d.stands(s, 0, "before a restore"), s.Code))
	d.stands(s, 8000, "")
}

func TestATransferWaitsForTheAnswerAboutTheNumbers(t *testing.T) {
	d, ctx := newBankDesk(t), t.Context()
	d.SetUpReceipts()
	s := d.receive()
	d.bank.Transfer(bankAccount, 8000, purpose(s))
	ot.Must(t, d.Auditor.BeginDoubt(ctx), d.Credits.Turn(ctx))

	ot.Must(t, d.Auditor.Answer(ctx, "Lan", numbering.Agrees))
	d.stands(s, 8000, "")
	if next := ot.MustOf(d.Reporter.Standing()).Next; next != "26TAA 00000002" {
		t.Errorf("next receipt = %s, want the second", next)
	}
}

func TestATransferToAClosedOfficeIsBookedAtItsSuccessor(t *testing.T) {
	d := newBankDesk(t)
	s, p := d.receive(), d.Province
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	p.HandOver(ot.Commune, ot.Successor)
	p.Carry()
	heir := bankDesk{p.Offices[ot.Successor], t, d.bank, p.Officer(ot.Successor)}
	heir.SetUpReceipts()
	d.bank.Transfer(bankAccount, 8000, purpose(s))
	d.stands(s, 0, "")
	p.Carry()
	heir.stands(s, 8000, "")
}

func TestADeskAssignsTransfersOnlyInItsField(t *testing.T) {
	d, ctx := newBankDesk(t), t.Context()
	d.SetUpReceipts()
	s := d.receive()
	d.bank.Transfer(bankAccount, 8000, "nop phi")
	ot.Must(t, d.Acts.Pay(ctx, d.officer, s.Chain, dossier.Paid{Amount: 8000, Means: dossier.Transfer}, ""))
	name := d.stands(s, 8000, "No code")
	other := ot.OnlyIn(ot.OnlyIn(d.officer, directory.DeskOfficer, "land"), directory.Signatory, "land")
	if err := d.Credits.Assign(ctx, other, name, s.Code); !strings.Contains(fmt.Sprint(err), "another field") {
		t.Errorf("the desk for land: %v", err)
	}
	ot.Must(t, d.Credits.Assign(ctx, d.officer, name, s.Code))
}

func TestAMistypedCodePaysNoOtherFee(t *testing.T) {
	d := newBankDesk(t)
	d.SetUpReceipts()
	mine, other := d.receive(), d.receive()
	code := ot.MustOf(d.Desk.Dossier(t.Context(), d.officer, mine.Chain)).Giro.Purpose
	d.bank.Transfer(bankAccount, 3000,
		strings.Replace(code, dossier.Reference(mine.Code), dossier.Reference(other.Code), 1))
	name := d.stands(other, 0, "Không thấy mã hồ sơ")
	d.suggests(name, mine)
	ot.Must(t, d.Credits.Assign(t.Context(), d.officer, name, code))
	d.stands(mine, 3000, "")
	d.bank.Transfer(bankAccount, 5000, code)
	d.stands(mine, 8000, "")
	d.bank.Transfer(bankAccount, 8000, dossier.Reference(other.Code))
	d.suggests(d.stands(other, 0, "lacks its check letters"), other)
}

func (d bankDesk) suggests(name string, want dossier.State) {
	d.t.Helper()
	if got := d.Credits.Suggested(ot.MustOf(d.Credits.Get(d.officer, name))); got != want.Code {
		d.t.Errorf("suggested = %q, want %s", got, want.Code)
	}
}

func TestASlipFromBeforeTheCheckLettersNeedsNone(t *testing.T) {
	d := newBankDesk(t)
	d.SetUpReceipts()
	older := d.receive()
	d.wait(24 * time.Hour)
	d.upgrade()
	later := d.receive()

	d.bank.Transfer(bankAccount, 8000, dossier.Reference(older.Code)+"CK")
	d.stands(older, 8000, "")
	d.bank.Transfer(bankAccount, 8000, dossier.Reference(later.Code)+"CK")
	d.stands(later, 0, "lacks its check letters")
}
