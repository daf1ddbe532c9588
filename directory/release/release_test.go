package release

import (
	"bytes"
	"errors"
	"fmt"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/health"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func seed(b byte) []byte { return bytes.Repeat([]byte{b}, signed.SeedSize) }

func TestOnlyTheProvincesKeySigns(t *testing.T) {
	ours, theirs := must(signed.NewKey(seed(1))), must(signed.NewKey(seed(2)))
	key := must(ReadKey(must(NewKey(ours, 7, seed(3)))))
	r := Release{"v1.2.0", map[string]File{"linux-amd64": {digest.Of(nil), 1}}}
	signed := must(key.Sign(r))
	golden.Check(t, "signed", signed)
	if got, n, err := signed.Verify(ours.Public().Bytes()); err != nil || n != 7 || got.Version != r.Version {
		t.Fatal(got, n, err)
	}
	for name, s := range map[string]Signed{
		"of another province": must(must(ReadKey(must(NewKey(theirs, 7, seed(3))))).Sign(r)),
		"of another key":      must(Key{seed(4), key.Certificate}.Sign(r)),
		"changed":             bytes.Replace(signed, []byte("v1.2.0"), []byte("v9.2.0"), 1),
		"cut off":             signed[:len(signed)-1],
	} {
		if _, _, err := s.Verify(ours.Public().Bytes()); !errors.Is(err, ErrUnsigned) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

type codes = []directory.OfficeCode

func TestEachOfficeHasAQuietTurnOfItsOwn(t *testing.T) {
	offices := []directory.Office{{Code: "H32.999"}}
	for i := range 170 {
		code := directory.OfficeCode(fmt.Sprint("H32.", i))
		offices = append(offices, directory.Office{Code: code, Parent: "H32.999"})
	}
	o := Offer{From: "2027-01-04", First: codes{"H32.7"}, Hold: codes{"H32.8"}, Nights: 3}
	turns, taken := o.Turns(offices), map[int64]bool{}
	for code, turn := range turns {
		if taken[turn.Unix()/300] || !Due(turn, turn.Add(time.Hour)) || Due(turn, turn.Add(-time.Second)) ||
			turn.Before(turns["H32.999"]) != (code == "H32.7") || directory.DateOf(turn) > "2027-01-08" {
			t.Errorf("%s at %v", code, turn)
		}
		taken[turn.Unix()/300] = true
	}
	if len(turns) != 170 || !turns["H32.8"].IsZero() {
		t.Errorf("%d turns, the held office's at %v", len(turns), turns["H32.8"])
	}
	for hours, want := range map[time.Duration]bool{7: false, 14: false, 24: true, 35: false, 38: true, 39: false} {
		if turn := turns["H32.7"]; Due(turn, turn.Add(hours*time.Hour)) != want {
			t.Errorf("%d hours after 22:00: want %t", hours, want)
		}
	}
}

func TestTheOthersWaitForTheFirstAndStopAtAFailure(t *testing.T) {
	o := Offer{Version: "v2.0.0", From: "2027-01-04", First: codes{"A"}, Hold: codes{"H"}}
	seen := map[directory.OfficeCode]health.Sighting{}
	for _, step := range []struct {
		office            directory.OfficeCode
		says              health.Pulse
		firstMay, restMay bool
	}{
		{"A", health.Pulse{Release: "v1.0.0"}, true, false},
		{"A", health.Pulse{}, true, false},
		{"A", health.Pulse{Release: "v2.0.0"}, true, true},
		{"H", health.Pulse{FailedOffer: o.ID()}, true, true},
		{"B", health.Pulse{FailedOffer: "v2.0.0@2027-01-01"}, true, true},
		{"B", health.Pulse{FailedOffer: o.ID()}, false, false},
	} {
		seen[step.office] = health.Sighting{Pulse: &step.says}
		a, c := o.Obstacle("A", seen), o.Obstacle("C", seen)
		if (a == "") != step.firstMay || (c == "") != step.restMay {
			t.Errorf("%+v: %q, %q", step, a, c)
		}
	}
}
