package centrecopy

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/peer"
)

func TestWhenAllCopiesAreCompared(t *testing.T) {
	empty, err := store.Open(t.TempDir(), store.Options{NoMerging: true})
	if err != nil {
		t.Fatal(err)
	}
	defer empty.Close()
	s := Service{Asker: &peer.Asker{Env: &env.Env{}}}
	s.Store = empty

	epoch := digest.Of([]byte("Monday"))
	nextDay := epoch
	nextDay[epochOfAll]++
	whole := digest.Of([]byte("Tuesday")) // as release 0.6 tells each day

	amidSome, amidAll := cursor{Compare: "H32.1/ab", Some: true}, cursor{Compare: "H32.1/ab"}
	for name, c := range map[string]struct {
		at   cursor
		news changes
		all  bool
	}{
		"midnight":            {cursor{}, changes{Epoch: nextDay}, false},
		"midnight, amid some": {amidSome, changes{Epoch: nextDay}, false},
		"midnight, amid all":  {amidAll, changes{Epoch: nextDay}, true},
		"an earlier release":  {cursor{Some: true}, changes{Epoch: whole}, true},
		"lost events":         {amidSome, changes{Epoch: epoch, Rewound: true}, true},
	} {
		c.at.Epoch = epoch
		if err := s.follow(t.Context(), "H32.1", c.news, &c.at); err != nil {
			t.Fatal(err)
		}
		if all := !c.at.Some; all != c.all {
			t.Errorf("%s: all are compared = %v, want %v", name, all, c.all)
		}
	}
}
