package server_test

import (
	"errors"
	"net/http"
	"slices"
	"testing"
	"testing/synctest"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server"
)

func TestMandatesAndPointersHoldAtEveryOffice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, ctx := newWorld(t, addrOf), t.Context()
		w.startAll()
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		a, b := client.Persons{Client: w.join(commune, 1).Client}, client.Persons{Client: w.join(other, 2).Client}
		m := directory.Mandate{
			Code: "UQ-AAAA-BBBB-CCCC", Giver: directory.Party{Account: "a1", Name: "Sáu", Identity: "056150000777"},
			Agent: directory.Party{Name: "Hải", Identity: "056185000123"}, Power: directory.MaySend,
			Valid: directory.Period{From: "2026-01-01", To: "2027-01-01"},
			Given: directory.Deed{Account: "a1", Office: other},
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
