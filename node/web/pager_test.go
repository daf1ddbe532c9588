package web

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/crypto/testdata/testenv"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/sheet"
	"motcua/node/store"
	"motcua/replication"
)

// manyRows is more than any page, and than any bound that lists ever had.
const manyRows = 3000

func placeCode(i int) string { return fmt.Sprintf("H32.9-261101-%04d", i+1) }

func placeChain(i int) digest.Digest { return digest.Of([]byte(placeCode(i))) }

// fillMany stores manyRows things in no order. Each is told the place that it should have in its list.
func (n *node) fillMany(t *testing.T, put func(tx *store.Tx, place int) error) {
	for part := range slices.Chunk(testenv.Rand(1).Perm(manyRows), 200) {
		must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error {
			for _, place := range part {
				if err := put(tx, place); err != nil {
					return err
				}
			}
			return nil
		}))
	}
}

var (
	shownPlace = regexp.MustCompile(`H32\.9-261101-\d+`)
	nextPage   = regexp.MustCompile(`href="([^"#]*)[^"]*" rel="next"`)
)

// readsAll follows a list to its end: every page says how many there are, and each row comes once, at its place.
func (b *browser) readsAll(path string) {
	b.t.Helper()
	place := 0
	for path != "" {
		b.get(path).says("trong tổng số 3.00") // with the looks of whoever reads
		for _, code := range slices.Compact(shownPlace.FindAllString(b.body, -1)) {
			if code != placeCode(place) {
				b.t.Fatalf("%s shows %s at place %d", path, code, place+1)
			}
			place++
		}
		if path = ""; nextPage.MatchString(b.body) {
			path = html.UnescapeString(nextPage.FindStringSubmatch(b.body)[1])
		}
	}
	if place != manyRows {
		b.t.Errorf("%s ends after %d rows", b.path, place)
	}
}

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
			Account: string(p.accounts["hai.nguyen"].ID), Status: string(states[i/1000]),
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
		parcel := replication.Parcel{Record: record.Record{Body: []byte(placeCode(i))}, Manifest: m}
		return tx.Parcels().PutOutgoing(parcel, placeChain(i), "request")
	})
	xa.readsAll("/vi/desk/outbox")
	if !strings.Contains(xa.get("/vi/desk").body, `alarm"><a href="/vi/desk/outbox"><b>3.000`) {
		t.Error("the first page does not count all parcels, or does not see the late ones")
	}
	if all, _, err := n.Sendings.Unsettled(); err != nil || len(all) != manyRows || all[0].Code != placeCode(0) {
		t.Errorf("status and doctor are given %d parcels, or not the oldest first: %v", len(all), err)
	}
}

func TestAnApplicantSeesEveryLook(t *testing.T) {
	p := newProvince(t)
	n, hai := p.nodes[commune], p.nodes[island].registered(t, "hai.nguyen")
	code := fileCopies(t, hai)
	p.carry()
	hai.get("/vi/dossiers/" + code) // a look of his own
	n.fillMany(t, func(tx *store.Tx, i int) error {
		row, err := tx.Rows().ByCode(code)
		if err != nil {
			return err
		}
		return tx.PutLook(sheet.Look{
			Chain: row.Chain, At: p.clock().UnixMilli() - 60_000 - int64(i), Account: "cb", Name: placeCode(i),
			Role: string(directory.Specialist), Office: string(commune), Purpose: "work",
		})
	})
	hai.readsAll("/vi/dossiers/" + code)
}
