//go:build national

package main

import (
	"testing"

	"motcua/crypto/testenv"
)

func TestImportAccountsForEveryNationalRecord(t *testing.T) {
	importsEveryRecord(t, testenv.National(t, "procedures.jsonl"))
}

func TestThreeLevelsBecomeTwoInTheWholeProvince(t *testing.T) {
	becomeTwo(t, readReform(t, testenv.National(t, "offices-two-tier-2025.json")), true)
}
