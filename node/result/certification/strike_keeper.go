package certification

import (
	"context"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// Books travel only to their keeper. But the closed office that wrote them still counts their dossiers, and waits for
// their signatures. So the keeper tells it of each strike and recall.

const strikeTopic = "certify/strike"

// keepersStrike is the body of that message. Keys are append only.
type keepersStrike struct {
	Office directory.OfficeCode `cbor:"1,keyasint"` // that wrote the book
	Fact   struck               `cbor:"2,keyasint"`
}

// tellWriter packs that message, if the books are inherited. Write it in the transaction of the strike, and then call
// [Books.wakeWriter]. A transfer that is not committed is swept from the spool.
func (b *Books) tellWriter(ctx context.Context, fact struck) (message ledger.Change, err error) {
	if b.from != "" && !b.Routes.IsGone(string(b.from)) {
		err = b.Post.Send(ctx, &message, string(b.from), strikeTopic, keepersStrike{b.from, fact})
	}
	return message, err
}

func (b *Books) wakeWriter() {
	if b.from != "" {
		b.Post.Wake(replication.Name(b.from))
	}
}

// takeStrike passes over a strike whose sender has ceased to keep the books: it comes back with them.
func (b *Books) takeStrike(_ context.Context, from string, m keepersStrike) (none ledger.Change, _ error) {
	if tooLong(m.Fact.Strike.Why, m.Fact.Strike.By) {
		return none, message.Refuse("the words of a strike are too long", nil)
	}
	if m.Office != b.Code || !custody.Of(b.Env, b.Code).Has(directory.OfficeCode(from)) {
		return none, nil
	}
	return ledger.Change{Reports: true, Extra: func(t *store.Tx) error { return b.restoreStrike(t, "", m.Fact) }}, nil
}
