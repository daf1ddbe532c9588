//go:build e2e

package web

import (
	"fmt"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/replication"
)

func placeChain(i int) digest.Digest { return digest.Of([]byte(placeCode(i))) }

func TestLongListsAreWholeAndInOrder(t *testing.T) {
	p := newProvince(t)
	p.staff("xa", commune)
	n, now := p.nodes[commune], p.clock()
	hai, xa := n.registered(t, "hai.nguyen"), n.officer(t, "xa")
	// What waits for the citizen comes first, though it is the oldest.
	states := []dossier.Status{dossier.StatusSupplement, dossier.StatusProcessing, dossier.StatusReturned}
	n.fillMany(t, func(tx *store.Tx, i int) error {
		return tx.Rows().Put(store.Row{
			Chain: placeChain(i), Kind: store.RowRoot, Code: placeCode(i), Root: string(commune), Procedure: funeral,
			Account: string(p.Accounts["hai.nguyen"].ID), Status: string(states[i/1000]),
			Updated: now.UnixMilli() + int64(i/1000*manyRows-i),
		})
	})
	hai.readsAll("/vi/dossiers")
	hai.get("/vi/dossiers?page=99999999999999999999").says(placeCode(manyRows - 1))
	hai.get("/vi/dossiers?page=-1").says(placeCode(0))

	n.fillMany(t, func(tx *store.Tx, i int) error {
		return tx.PutRating(store.Rating{Chain: placeChain(i), At: now.UnixMilli() - int64(i), Grade: uint8(1 + i/1000)})
	})
	xa.readsAll("/vi/desk/opinions")
	xa.says("Không hài lòng 1.000 (33 %)")

	xa.get("/vi/desk")
	n.fillMany(t, func(tx *store.Tx, i int) error { // the oldest are for the last of the recipients
		m := replication.Manifest{
			To: replication.Name(fmt.Sprint("H32.", 9-i/500)), Created: now.Unix() - 90_000 + int64(30*i), Expires: 1 << 40,
		}
		parcel := replication.Parcel{Record: signed.Record{Body: []byte(placeCode(i))}, Manifest: m}
		return tx.Parcels().PutOutgoing(parcel, placeChain(i), "request")
	})
	xa.readsAll("/vi/desk/outbox")
	if !strings.Contains(xa.get("/vi/desk").body, `tone-bad"><p><a href="/vi/desk/outbox">Chưa gửi được: 3.000`) {
		t.Error("the first page does not count all parcels, or does not see the late ones")
	}
	if all, _, err := n.Sendings.Unsettled(); err != nil || len(all) != manyRows || all[0].Code != placeCode(0) {
		t.Errorf("status and doctor are given %d parcels, or not the oldest first: %v", len(all), err)
	}
}
