//go:build e2e

package result

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
)

func TestTheMarkOfATrueCopyStandsAtTheTopRight(t *testing.T) {
	now := time.Date(2026, 11, 25, 9, 30, 5, 0, directory.Zone)
	ca := trustmock.NewAuthority(trustmock.ECDSA(), func() time.Time { return now })
	key := ca.Issue("UBND", trustmock.ECDSA())
	a4, card := pdf.Rect{W: 595, H: 842}, pdf.Rect{X: 10, Y: 10, W: 153, H: 243}
	for i, c := range []struct {
		page       pdf.Rect
		degrees    int
		right, top bool // before the page is turned
	}{{a4, 0, true, true}, {a4, 90, false, true}, {a4, 180, false, false}, {card, -90, true, false}} {
		b := pdf.NewBinder()
		b.AddPage(pdf.Dict{"MediaBox": c.page, "Rotate": c.degrees})
		o := pades.Options{Key: key.Private, Chain: key.Chain, At: now}
		file, err := pades.Sign(b.Bytes(), o)
		if err == nil {
			o.Drawing, o.Rect, err = trueCopyMark(file, "Ủy ban nhân dân phường"+strings.Repeat(" Vĩnh Hòa", 1+2*i), now)
		}
		if err == nil {
			file, err = pades.Sign(file, o)
		}
		if err != nil {
			t.Fatal(err)
		}
		printtest.Save(t, fmt.Sprintf("true-copy-%d.pdf", i), file)
		r, p := o.Rect, c.page
		if right, top := r.X-p.X > p.X+p.W-r.X-r.W, r.Y-p.Y > p.Y+p.H-r.Y-r.H; right != c.right || top != c.top {
			t.Errorf("%+v: the mark is at %v", c, r)
		}
		all, err := pades.Check(file, pades.Trust{Roots: key.Chain[1:]}, now)
		words, _ := Words(o.Drawing)
		if err != nil || pades.VerdictOf(all) != pades.Valid || !strings.Contains(words, "2026-11-25T09:30:05+07:00") {
			t.Errorf("%+v: %v, %+v, %q", c, err, all, words)
		}
	}
}
