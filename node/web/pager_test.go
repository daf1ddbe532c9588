package web

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/dossier/overview"
	"motcua/node/store"
)

// manyRows is more than any page, and than any bound that lists ever had.
const manyRows = 3000

func placeCode(i int) string { return fmt.Sprintf("H32.9-261101-%04d", i+1) }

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
		b.get(path).says("trong tổng số 3.00")                                // with the looks of whoever reads
		list := b.body[max(0, strings.Index(b.body, `<section id="page">`)):] // what is needed stands above it again
		for _, code := range slices.Compact(shownPlace.FindAllString(list, -1)) {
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

func TestAnApplicantSeesEveryLook(t *testing.T) {
	t.Parallel()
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
		return tx.PutLook(overview.Look{
			Chain: row.Chain, At: p.clock().UnixMilli() - 60_000 - int64(i), Account: "cb", Name: placeCode(i),
			Role: string(directory.Specialist), Office: string(commune), Purpose: "work",
		})
	})
	hai.readsAll("/vi/dossiers/" + code)
}
