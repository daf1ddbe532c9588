package server

import (
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/server/update"
)

func TestOnlyAProgramWithoutBooksPutsThemInDoubt(t *testing.T) {
	withOffice(t, func(t *testing.T, w *twoMachines, office *machine) {
		next := func() string {
			number, err := office.node.office.Results.Outgoing.Next("Quyết định")
			w.must(err)
			return number
		}
		program := func(version string) *update.Program {
			return &update.Program{Version: version, Digest: digest.Of([]byte(version))}
		}
		for _, c := range []struct {
			before, running string
			skips           bool
		}{
			{"first build", "second build", false},
			{"second build", "third build", false},
			{"first build", "third build", true},
			{"v0.3.0", "v0.4.0", false},
			{"v0.2.0", "v0.4.0", true},
		} {
			before := next()
			office.stop()
			time.Sleep(time.Second)
			w.must(update.Folder(office.dir).Edit(func(s *update.State) error {
				*s = update.State{Before: program(c.before), Running: program(c.running), Since: time.Now()}
				return nil
			}))
			w.must(office.serve())
			after := next()
			if (after != before) != c.skips {
				t.Errorf("%+v: the next number was %s, and is %s", c, before, after)
			}
			office.stop()
			w.must(office.serve())
			if again := next(); again != after {
				t.Errorf("%+v: a restart leads from %s to %s", c, after, again)
			}
		}
	})
}
