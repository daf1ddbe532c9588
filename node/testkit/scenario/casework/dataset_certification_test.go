package casework_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier/certentry"
	"motcua/node/integration/dataset"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

// certifications are some columns of a batch's rows in the books.
func certifications(b dataset.Batch, columns ...string) (out string) {
	t := b.Tables[slices.IndexFunc(b.Tables, func(t dataset.Table) bool { return t.Name == "so_chung_thuc" })]
	for _, row := range t.Rows {
		for _, name := range columns {
			out += row[slices.IndexFunc(t.Columns, func(c dataset.Column) bool { return c.Name == name })] + "|"
		}
	}
	return out
}

func TestALaterSignatureOrStrikeArrives(t *testing.T) {
	p := officetest.NewProvince(t)
	n, r := p.Certifying(), dataset.Request{Purpose: dataset.Statistics}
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
	officetest.MustOf(n.Certification.Confirm(t.Context(), officer, []certentry.Ref{e.Ref}))
	expect("1|2|4000|true|2026-11-25T10:00:00+07:00|", false)
	restore()
	officetest.Must(t, n.Certification.Strike(t.Context(), officer, e.Ref, "sai")) // in the place of the lost change
	expect("1|2|4000|false||", true)
}

func TestOnlyARegisterGetsWhoAndWhatWasCertified(t *testing.T) {
	n := officetest.NewProvince(t).Certifying()
	e := n.CertifiesCopies("Học bạ")
	officetest.Must(t, n.Certification.Strike(t.Context(), n.Province.Officer(n.Code), e.Ref, "Nhầm người"))
	for _, purpose := range dataset.Purposes() {
		terms := dataset.Terms{Purpose: purpose, Recipient: "Sở", Basis: "Luật"}
		b := officetest.MustOf(next(n, dataset.Request{Terms: terms}))
		isBook := func(t dataset.Table) bool { return t.Name == "so_chung_thuc" }
		sent := fmt.Sprint(b.Tables[slices.IndexFunc(b.Tables, isBook)])
		for _, data := range []string{"Học bạ", "Trần Thị Sáu", "056150000123", "Nhầm người", e.Signer.Name} {
			if got := strings.Contains(sent, data); got != (purpose == dataset.Register) {
				t.Errorf("%s has %q: %v", purpose, data, got)
			}
		}
		if !slices.ContainsFunc(b.Tables, func(t dataset.Table) bool { return t.Name == "chung_thuc" }) {
			t.Error("the field of work has lost the name of its table")
		}
	}
}

func TestEntriesAreExportedAsLongAsTheirBookIsKept(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	terms := dataset.Terms{Purpose: dataset.Statistics, Fields: []string{"authentication"}}
	n, r := p.Certifying(), dataset.Request{Terms: terms}
	e := n.CertifiesCopies("Học bạ")
	row := fmt.Sprintf("%s|%s|", e.Code, n.Code)
	expect := func(want string, sweeps bool) {
		t.Helper()
		b := officetest.MustOf(next(n, r))
		r.Cursor = b.Cursor
		if got := certifications(b, "ma_ho_so", "ma_co_quan", "con_hieu_luc"); got != want || (b.Sweep != nil) != sweeps {
			t.Errorf("got %q, want %q; sweep %v", got, want, b.Sweep)
		}
	}
	expect(row+"true|", true)
	officetest.MustOf(n.Eraser.Destroy(ctx, erasure.Decision{Number: "5/QĐ"}, []digest.Digest{e.Chain}, nil))
	expect(row+"true|", true)

	p.CloseOffices(nil)
	n = p.Offices[officetest.Successor]
	expect("", true)
	p.Merge(officetest.Commune, n.Code)
	expect(row+"true|", true)
	kept := officetest.MustOf(n.Certification.Of(officetest.Commune))
	officetest.Must(t, kept.Strike(ctx, p.Officer(n.Code), e.Ref, "sai"))
	expect(row+"false|", false)

	officetest.Must(t, n.Store.Update(ctx, func(tx *store.Tx) error {
		var entry store.Aged
		first := func(_ string, a store.Aged) bool { entry = a; return false }
		err := kept.Aged()(tx.Inherited(string(officetest.Commune)), "", first)
		return errors.Join(err, entry.Delete(), tx.WantRewrite())
	}))
	expect("", true)
}

func TestAnUnsignedCertificationIsNotExportedAsReturned(t *testing.T) {
	p := officetest.NewProvince(t)
	n, r := p.Certifying(), dataset.Request{Purpose: dataset.Statistics}
	expect := func(words string) {
		t.Helper()
		b := officetest.MustOf(next(n, r))
		r.Cursor = b.Cursor

		table := b.Tables[slices.IndexFunc(b.Tables, func(t dataset.Table) bool { return t.Name == "ho_so" })]
		for name, want := range map[string]string{"trang_thai": words, "ma_trang_thai": "returned"} {
			column := slices.IndexFunc(table.Columns, func(c dataset.Column) bool { return c.Name == name })
			if got := table.Rows[0][column]; got != want {
				t.Errorf("%s = %q, want %q", name, got, want)
			}
		}
	}

	e := n.CertifiesCopies("Học bạ")
	expect("Chờ ký")
	db := follow(n)
	db.has(t, "ket_qua", "", "ngay_quyet_dinh", "", "ngay_tra", "", "hinh_thuc_tra", "")

	officetest.MustOf(n.Certification.Confirm(t.Context(), p.Officer(n.Code), []certentry.Ref{e.Ref}))
	expect("Đã trả kết quả")
	db.has(t, "ket_qua", "Phê duyệt", "ngay_quyet_dinh", "*", "ngay_tra", "*", "hinh_thuc_tra", "*")
}
