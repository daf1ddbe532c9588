package dossier

import (
	"testing"

	"motcua/crypto/digest"
)

func TestGoldenTakenBack(t *testing.T) {
	goldenValue(t, "taken_back", Lapsed{
		Of: digest.Of([]byte("child")), Reason: "Không đến", To: "H32.05", TakenBack: true,
		Clock: Arrived{At: 1_795_500_200, Due: 1_795_900_000, Calendar: 1, PartDue: 1_795_900_000},
	})
}
