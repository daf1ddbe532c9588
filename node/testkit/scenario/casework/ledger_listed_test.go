package casework_test

import (
	"fmt"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

func TestAListIsOneLookADayAtEachDossier(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, asked := p.UnderWay()
	p.Carry()
	n, officer := p.Offices[officetest.District], p.Officer(officetest.District)
	chains := []digest.Digest{{}, asked.ID, asked.ID}
	for i := range 1200 { // several commits
		chains = append(chains, digest.Of(fmt.Append(nil, i)))
	}
	for _, step := range []struct {
		after time.Duration
		want  int
	}{{0, 1}, {time.Hour, 1}, {24 * time.Hour, 2}} {
		p.Now = p.Now.Add(step.after)
		officetest.Must(t, n.Looks.RecordList(t.Context(), officer, n.Looks.AtDesk(ledger.LookList), chains))
		officetest.Must(t, n.Store.View(func(tx *store.Tx) error {
			for chain, want := range map[digest.Digest]int{h.State.Chain: step.want, chains[1202]: step.want, {}: 0} {
				if got := officetest.MustOf(tx.Looks(chain, 9)); len(got) != want {
					t.Errorf("after %v: %v, want %d", step.after, got, want)
				}
			}
			return nil
		}))
	}
}
