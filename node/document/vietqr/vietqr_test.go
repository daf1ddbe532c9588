package vietqr

import (
	"errors"
	"strings"
	"testing"
)

var account = Account{Bank: "970436", Number: "0123456789", Holder: "UBND XA VINH LUONG"}

// TestGoldenText holds the bytes to codes that the apps of banks read.
func TestGoldenText(t *testing.T) {
	got, err := Text(account, 150_000, "LP HS 261123 0001")
	want := "00020101021238540010A00000072701240006970436011001234567890208QRIBFTTA53037045406" +
		"1500005802VN62210817LP HS 261123 0001630425AB"
	if err != nil || got != want {
		t.Errorf("%v\n got %s\nwant %s", err, got, want)
	}
	// The check value of the polynomial, and the sum of NAPAS's own example.
	napas := "00020101021238570010A00000072701270006970403011300110123456780208QRIBFTTA53037045406" +
		"1800005802VN62340107NPS68690819thanh toan don hang6304"
	if a, b := crc("123456789"), crc(napas); a != 0x29B1 || b != 0x2E2E {
		t.Errorf("sums %04X and %04X", a, b)
	}
}

func TestWhatNoBankCanRead(t *testing.T) {
	for want, a := range map[error]Account{
		ErrBank:   {Bank: "123456", Number: account.Number, Holder: "A"},
		ErrNumber: {Bank: account.Bank, Number: "0123.456", Holder: "A"},
		ErrHolder: {Bank: account.Bank, Number: account.Number},
	} {
		if _, err := Text(a, 1, ""); !errors.Is(err, want) {
			t.Errorf("%+v: %v, want %v", a, err, want)
		}
	}
	for _, what := range []string{"Lệ phí", "hs 1", "HS-1", strings.Repeat("A", MaxPurpose+1)} {
		if _, err := Text(account, 1, what); err == nil {
			t.Errorf("purpose %q was taken", what)
		}
	}
	if _, err := Text(account, 0, ""); err == nil {
		t.Error("a transfer of nothing was taken")
	}
	if n := Number(" 0123.456-789 a"); n != "0123456789A" {
		t.Error(n)
	}
}

func TestBanksAreKnownOnce(t *testing.T) {
	seen := map[string]bool{}
	for _, b := range Banks() {
		if len(b.BIN) != 6 || seen[b.BIN] || BankName(b.BIN) != b.Name {
			t.Errorf("%+v", b)
		}
		seen[b.BIN] = true
	}
}

// TestEveryBankOfTheStateBanksListTakesTransfers: letter 1589/NHNN-TT, without finance companies and CIMB's cards.
func TestEveryBankOfTheStateBanksListTakesTransfers(t *testing.T) {
	const ends = `00 03 05 06 07 08 09 10 12 14 15 16 18 19 21 22 23 24 25 26 27 28 29 30 31 32 33 34 36 37 38 39
		40 41 42 43 44 46 48 49 52 54 55 56 57 58 62 63 65 66 67`
	for end := range strings.FieldsSeq(ends) {
		code, err := Text(Account{"9704" + end, account.Number, "A"}, 1, "")
		if err != nil || !strings.Contains(code, "00069704"+end) {
			t.Errorf("9704%s: %q %v", end, code, err)
		}
	}
}
