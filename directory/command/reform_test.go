package command_test

import (
	"testing"

	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/reform"
)

func TestReformCommandsKeepTheirForm(t *testing.T) {
	p := reform.Plan{
		On: "2027-07-01",
		Offices: []reform.Change{
			{Office: "H32.1", Decision: "NQ 1", Closes: true, To: []directory.OfficeCode{"H32.2"}},
			{
				Office: "H32.2", Decision: "NQ 1", Opens: true, Name: text("UBND xã"), Place: text("xã"), Parent: "H32",
				Level: "zone", Unit: "2", Contact: reform.Contact{Address: text("Thôn 1"), Phone: "1022"},
			},
		},
		Levels: []reform.LevelChange{
			{ID: "district", Decision: "NQ 2", Closes: true, To: "zone"},
			{ID: "zone", Decision: "NQ 2", Name: text("Đặc khu"), Rank: 1},
		},
		Shares: []reform.Share{
			{Office: "H32.1", To: "H32.2", Area: "thôn 1"},
			{Level: "district", To: "H32.2", Field: "land", Procedure: "1.000001"},
		},
		Postings: []reform.Posting{{Login: "hoa", To: "H32.2", Roles: []directory.Role{"desk"}, Account: "a1"}},
	}
	later := &command.Reform{Act: reform.Postpone, Decision: "CV", Plans: []reform.Plan{{On: p.On}}, To: "2028-01-01"}
	for name, c := range map[string]command.Command{
		"kind-213":          &command.Reform{Act: reform.Publish, Decision: "NQ", Plans: []reform.Plan{p}},
		"kind-213-postpone": later,
		"kind-214":          &command.FollowReform{},
	} {
		b, err := command.Encode(command.RequestID{1}, 1_795_000_000_000, c)
		if err != nil {
			t.Fatal(err)
		}
		golden.Check(t, name, b)
	}
}
