package intake_test

import (
	"testing"

	"motcua/node/payment"
	"motcua/node/store"
)

func TestAProvidersReceiptIsFoundInItsSeriesOnly(t *testing.T) {
	withEachProvider(t, func(t *testing.T, d *providerDesk) {
		finds := func(series string, want int) {
			must(t, d.Store.View(func(tx *store.Tx) error {
				chains, err := payment.BySeriesAndNumber(tx, series, "01")
				if len(chains) != want {
					t.Errorf("%s: dossiers = %d, want %d", series, len(chains), want)
				}
				return err
			}))
		}
		d.take(120_000)
		finds("26TBB", 0)
		must(t, d.order(), d.order())
		finds("26TBB", 1)
		finds("26TCC", 0)
	})
}
