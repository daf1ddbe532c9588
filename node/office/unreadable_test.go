package office_test

import (
	"errors"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/testkit/officetest"
)

func TestAReceiptDoesNotSayDeliveredWhereThatCannotBeRead(t *testing.T) {
	p := officetest.NewProvince(t)
	portal, c := p.Offices[officetest.District], p.Citizen("binh")
	code := p.Submit(officetest.District, c)
	if v := officetest.MustOf(portal.Portal.Receipt(t.Context(), c, code)); v.Delivered {
		t.Fatal("delivered before the parcel has left")
	}
	portal.CannotReadSent(message.KindSubmission, portal.ChainOf(code))
	if v, err := portal.Portal.Receipt(t.Context(), c, code); !errors.Is(err, store.ErrNewer) {
		t.Errorf("delivered: %v, error: %v", v.Delivered, err)
	}
}

func TestAnOldMessageIsKeptWhileItsParcelMayWait(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	n := p.Offices[officetest.Commune]
	var c ledger.Change
	officetest.Must(t, n.Post.Send(ctx, &c, string(officetest.District), "greeting", "chào"))
	officetest.MustOf(n.Post.Commit(ctx, c))
	messages := func() (ids []digest.Digest) {
		officetest.Must(t, n.Store.View(func(tx *store.Tx) error {
			return ledger.EachMessage(tx, "", "", func(_ string, id digest.Digest) (bool, error) {
				ids = append(ids, id)
				return true, nil
			})
		}))
		return ids
	}
	n.CannotReadSent(message.KindMessage, messages()[0])
	p.Now = p.Now.Add(100 * 24 * time.Hour)
	if n.Sweep(ctx); len(messages()) != 1 {
		t.Error("the only copy of a message that has not arrived is gone")
	}
}
