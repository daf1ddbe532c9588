package dataset

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/node/internal/certification/certbook"
	"motcua/node/office/officetest"
)

// certifications are some columns of a batch's rows in the books.
func certifications(b Batch, columns ...string) (out string) {
	t := b.Tables[slices.IndexFunc(b.Tables, func(t Table) bool { return t.Name == "so_chung_thuc" })]
	for _, row := range t.Rows {
		for _, name := range columns {
			out += row[slices.IndexFunc(t.Columns, func(c Column) bool { return c.Name == name })] + "|"
		}
	}
	return out
}

func TestALaterSignatureOrStrikeArrives(t *testing.T) {
	p := officetest.NewProvince(t)
	n, r := p.Certifying(), Request{Terms: Terms{Purpose: Statistics}}
	officer := p.Officer(n.Code)
	expect := func(want string, sweeps bool) {
		t.Helper()
		b := officetest.MustOf(next(n, r))
		got := certifications(b, "so_chung_thuc", "so_ban", "phi", "con_hieu_luc", "ngay_ky")
		if r.Cursor = b.Cursor; got != want || (b.Sweep != nil) != sweeps {
			t.Errorf("got %q, want %q; sweep %v", got, want, b.Sweep)
		}
	}
	expect("", true)
	e := n.CertifiesCopies("Học bạ")
	expect("1|2|4000|true||", false)
	expect("", false)
	restore := n.BackUp()
	p.Now = p.Now.Add(time.Hour)
	officetest.MustOf(n.Reception.Books.Confirm(t.Context(), officer, []certbook.Ref{e.Ref}))
	expect("1|2|4000|true|2026-11-25T10:00:00+07:00|", false)
	restore()
	officetest.Must(t, n.Reception.Books.Strike(t.Context(), officer, e.Ref, "sai")) // in the place of the lost change
	expect("1|2|4000|false||", true)
}

func TestOnlyARegisterGetsWhoAndWhatWasCertified(t *testing.T) {
	n := officetest.NewProvince(t).Certifying()
	e := n.CertifiesCopies("Học bạ")
	officetest.Must(t, n.Reception.Books.Strike(t.Context(), n.Province.Officer(n.Code), e.Ref, "Nhầm người"))
	for _, purpose := range Purposes() {
		b := officetest.MustOf(next(n, Request{Terms: Terms{Purpose: purpose, Recipient: "Sở", Basis: "Luật"}}))
		sent := fmt.Sprint(b.Tables[slices.IndexFunc(b.Tables, func(t Table) bool { return t.Name == "so_chung_thuc" })])
		for _, data := range []string{"Học bạ", "Trần Thị Sáu", "056150000123", "Nhầm người", e.Signer.Name} {
			if got := strings.Contains(sent, data); got != (purpose == Register) {
				t.Errorf("%s has %q: %v", purpose, data, got)
			}
		}
		if !slices.ContainsFunc(b.Tables, func(t Table) bool { return t.Name == "chung_thuc" }) {
			t.Error("the field of work has lost the name of its table")
		}
	}
}
