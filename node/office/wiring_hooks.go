package office

import (
	"context"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/internal/statistics/charge"
	"motcua/node/ledger"
	"motcua/node/store"
)

// Released services can be compared with ==, so they take these functions as methods, and not as fields.

// renewedCharges tells the office in charge of a dossier that its figure has changed.
type renewedCharges struct{}

func (renewedCharges) Recounted(t *store.Tx, root digest.Digest, now time.Time) error {
	return charge.Renew(t, root, now)
}

// prices prices a corrected dossier again.
type prices struct{ acts *Acts }

func (p prices) PriceAgain(ctx context.Context, b *ledger.Batch, by dossier.Act, before dossier.State) error {
	return p.acts.priceAgain(ctx, b, by, before)
}
