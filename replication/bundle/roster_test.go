package bundle

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"testing"

	"motcua/crypto/encrypt"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/replication"
)

type rosterBasket struct {
	passing
	roster signed.Record
}

func (b *rosterBasket) Roster(_ context.Context, r signed.Record) error {
	b.roster = r
	return nil
}

func TestARosterOpensOnlyAtItsOfficeAndUnderItsWritersKey(t *testing.T) {
	var server, office, other *machinekey.Private
	for _, id := range []**machinekey.Private{&server, &office, &other} {
		var err error
		if *id, err = machinekey.Generate(); err != nil {
			t.Fatal(err)
		}
	}
	staff := []string{"Nguyễn Thị Hoa"}
	c := Contents{From: "dir-1"}
	to := replication.Peer{Name: "H32.1", Keys: &machinekey.Keys{Seal: office.Seal.Public()}}
	if err := c.SealRoster(server.Sign, to, staff); err != nil {
		t.Fatal(err)
	}

	file := written(t, c)
	if bytes.Contains(file, []byte(staff[0])) {
		t.Error("the drive shows a name")
	}
	var b rosterBasket
	rep, err := Read(t.Context(), bytes.NewReader(file), &b)
	if err != nil || !rep.Roster || !rep.Index.For(to.Name) {
		t.Fatalf("read = %+v, %v; want a roster for %s", rep, err, to.Name)
	}

	var got []string
	err = OpenRoster(b.roster, other.Sign.Public(), machinekey.NewRing(office), &got)
	if !errors.Is(err, signed.ErrSignature) {
		t.Errorf("under another writer's key: %v, want %v", err, signed.ErrSignature)
	}
	if err := OpenRoster(b.roster, server.Sign.Public(), machinekey.NewRing(other), &got); !errors.Is(err,
		encrypt.ErrOpen) {
		t.Errorf("at another office: %v, want %v", err, encrypt.ErrOpen)
	}
	rotated := machinekey.NewRing(other, office)
	if err := OpenRoster(b.roster, server.Sign.Public(), rotated, &got); err != nil || !slices.Equal(got, staff) {
		t.Errorf("with the office's former key: %q, %v; want %q", got, err, staff)
	}
}
