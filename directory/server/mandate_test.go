package server_test

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
)

func TestMandatesAndPointersHoldAtEveryOffice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, first, second := twoOffices(t)
		giver := first.by("nguyenvana", goodSum)
		ctx := first.as(giver)
		a, b := client.Persons{Client: first.Client}, client.Persons{Client: second.Client}
		m := directory.Mandate{
			Code: "UQ-AAAA-BBBB-CCCC", Giver: directory.Party{Account: giver.Account, Name: "Sáu", Identity: "056090000001"},
			Agent: directory.Party{Name: "Hải", Identity: "056185000123"}, Power: directory.MaySend,
			Valid: directory.Period{From: "2026-01-01", To: "2027-01-01"},
			Given: directory.Deed{Account: giver.Account, Office: other},
		}
		err := errors.Join(a.GiveMandate(ctx, m),
			b.ChangeMandate(ctx, command.ChangeMandate{Code: m.Code, By: m.Given, End: true}), a.GiveMandate(ctx, m),
			a.Point(ctx, directory.Pointers{Secret: directory.Tag{1}, Tags: []directory.Tag{{7}}}),
			b.Point(ctx, directory.Pointers{Secret: directory.Tag{2}}))
		all, errRead := a.Mandates(ctx, m.Agent.Identity)
		if errors.Join(err, errRead) != nil || len(all) != 1 || all[0].Given.Office != commune || all[0].Ended.At == 0 {
			t.Fatalf("%+v, %v, %v", all, err, errRead)
		}
		found, err := b.Follow(ctx,
			[]directory.Probe{{Office: commune, Secret: directory.Tag{1}, Tag: directory.Tag{7}}})
		if err != nil || !slices.Equal(found.Holders, []directory.OfficeCode{commune}) || len(found.Unasked) != 1 {
			t.Errorf("%+v, %v", found, err)
		}
		if m.Agent = m.Giver; directory.CodeOf(a.GiveMandate(ctx, m)) != directory.Invalid {
			t.Error("a mandate to its giver is taken")
		}
	})
}
