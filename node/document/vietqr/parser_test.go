//go:build e2e

package vietqr

import (
	"encoding/json"
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"motcua/crypto/testenv"
)

// A reading is what vietnam-qr-pay finds in a code. Built is the code that it writes for the same transfer.
type reading struct {
	Valid                         bool
	Bank, Number, Amount, Purpose string
	Currency, Built               string
}

// readByAnother has vietnam-qr-pay read some codes.
func readByAnother(t *testing.T, codes ...string) (readings []reading) {
	t.Helper()
	library := testenv.Installed(t, "node_modules/vietnam-qr-pay")
	cmd := exec.Command(testenv.Program(t, "node"), append([]string{"testdata/read.cjs", library}, codes...)...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}

	if err := json.Unmarshal(out, &readings); err != nil {
		t.Fatal(err)
	}
	if len(readings) != len(codes) {
		t.Fatalf("readings = %d, want %d", len(readings), len(codes))
	}
	return readings
}

func TestAnotherLibraryReadsAndWritesTheSameCodes(t *testing.T) {
	// The lengths of these lists have no common factor, so the banks get them in different combinations.
	numbers := []string{"0123", "0123456789", "VCB0123456789ABCDEF"}
	amounts := []uint64{1, 8_000, 150_000, 9_999_999_999_999}
	purposes := []string{"A", "LP HS 261123 0001", "6304", "08 62", strings.Repeat("Z", MaxPurpose), "0", ""}

	var codes []string
	var want []reading
	for i, bank := range Banks() {
		to := Account{Bank: bank.BIN, Number: numbers[i%len(numbers)], Holder: account.Holder}
		amount, purpose := amounts[i%len(amounts)], purposes[i%len(purposes)]
		code, err := Text(to, amount, purpose)
		if err != nil {
			t.Fatal(err)
		}

		codes = append(codes, code)
		want = append(want, reading{
			Valid: true, Bank: to.Bank, Number: to.Number, Amount: strconv.FormatUint(amount, 10), Purpose: purpose,
			Currency: "704", Built: code,
		})
	}

	for i, got := range readByAnother(t, codes...) {
		if got != want[i] {
			t.Errorf("\n got %+v\nwant %+v", got, want[i])
		}
	}

	altered := strings.Replace(codes[1], "54048000", "54049000", 1)
	if readByAnother(t, altered)[0].Valid {
		t.Error("the library takes a code whose amount was altered")
	}
}
