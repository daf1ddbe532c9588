package command_test

import (
	"testing"

	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/directory/command"
)

func TestMandateCommandsKeepTheirForm(t *testing.T) {
	deed := directory.Deed{Office: "H32.22327", Account: "a1", Name: "Sáu", AtDesk: true}
	m := directory.Mandate{
		Code: "UQ-AAAA-BBBB-CCCC", Giver: directory.Party{Account: "a1", Name: "Sáu", Identity: "056150000777"},
		Agent: directory.Party{Name: "Hải", Identity: "056185000123"}, Post: "Cháu", Field: "land", Papers: true,
		Power: directory.MaySend, Valid: directory.Period{From: "2026-01-01", To: "2027-01-01"}, Given: deed,
	}
	for name, c := range map[string]command.Command{
		"kind-170": &command.GiveMandate{Mandate: m},
		"kind-171": &command.ChangeMandate{Code: m.Code, By: deed, End: true},
		"kind-172": &command.Point{Office: deed.Office, Pointers: directory.Pointers{Tags: []directory.Tag{{7}}}},
	} {
		b, err := command.Encode(command.RequestID{1}, 1_795_000_000_000, c)
		if err != nil {
			t.Fatal(err)
		}
		golden.Check(t, name, b)
	}
}
