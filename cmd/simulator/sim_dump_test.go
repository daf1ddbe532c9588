package simulator_test

import (
	"fmt"
	"math"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// dump has a line for each row of each running office, with the history that this office has of it.
func (s *simulation) dump() string {
	var b strings.Builder
	for _, code := range s.running() {
		err := s.node(code).Store.View(func(t *store.Tx) error {
			rows, _, err := t.Rows().Newest("", math.MaxInt32)
			for _, r := range rows {
				fmt.Fprintf(&b, "%s has %s %s %s: %s, root %s, holder %s, list %q:%s\n", code,
					ledger.LineCode(r), r.Alias, r.Chain.Short(), r.Status, r.Root, r.Holder, r.Bucket, historyOf(t, r))
			}
			return err
		})
		if err != nil {
			fmt.Fprintln(&b, code, err)
		}
	}
	return b.String()
}

func historyOf(t *store.Tx, r store.Row) string {
	chain, _, err := ledger.ReadChain(t, r.Chain)
	if err != nil {
		return " " + err.Error()
	}
	var history, last string
	for _, signed := range chain {
		e := signed.Event
		if where := fmt.Sprintf(" [%s %s]", e.Office, directory.DateOf(time.UnixMilli(e.At))); where != last {
			history += where
			last = where
		}
		history += " " + action.Of(e.Kind).Event
	}
	return history
}
