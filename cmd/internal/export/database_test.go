//go:build e2e

package export

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/integration/dataset"
	"motcua/node/testkit/officetest"
)

// testDB is a database, read with its own client.
type testDB struct {
	t      *testing.T
	to     string
	client []string
}

func (db testDB) ask(statements string) string {
	db.t.Helper()
	cmd := exec.Command(db.client[0], db.client[1:]...)
	cmd.Stdin = strings.NewReader(statements + ";\n")
	return output(db.t, cmd)
}

func (db testDB) expect(query, want string) {
	db.t.Helper()
	if got := db.ask(query); got != want {
		db.t.Errorf("%s\n got: %s\nwant: %s", query, got, want)
	}
}

// equals compares all rows but those that say how far the offices have come.
func (db testDB) equals(other testDB) {
	db.t.Helper()
	all := db.ask("SELECT DISTINCT 'SELECT * FROM ' || bang || ' ORDER BY 1;' FROM tu_dien WHERE bang <> 'dong_bo'")
	db.expect(all, other.ask(all))
}

func TestSQLite(t *testing.T) {
	testenv.Need(t, "sqlite3")
	testDatabase(t, func(t *testing.T) testDB {
		path := t.TempDir() + "/hồ sơ.db"
		return testDB{t, path, []string{"sqlite3", "-bail", path}}
	})
}

// testDatabase is what every engine must do.
func testDatabase(t *testing.T, fresh func(*testing.T) testDB) {
	t.Run("three offices equal a rebuild", func(t *testing.T) { testProvince(t, fresh(t), fresh(t)) })
	t.Run("damage, a restored node, refusals", func(t *testing.T) { testMishaps(t, fresh(t), fresh(t)) })
	t.Run("rows of a form follow corrections", func(t *testing.T) {
		p, db := officetest.NewProvince(t).WithOfficialForms(), fresh(t)
		testRows(t, p, db, func(c directory.OfficeCode) { exported(p.Offices[c], db.to, register) })
	})
	t.Run("books of certification", func(t *testing.T) { testCertifications(t, fresh(t), fresh(t)) })
	t.Run("values, later columns, a second export", func(t *testing.T) { testValues(t, fresh(t)) })
}

func testProvince(t *testing.T, kept, rebuilt testDB) {
	p := officetest.NewProvince(t).WithFields()
	p.Procedures[0].Fees = []directory.Fee{{Name: directory.Text{VI: "Lệ phí"}, Amount: 20_000}}
	all := func(db testDB) { // at the same time
		errs := make(chan error)
		for _, n := range p.Offices {
			go func() { errs <- newJob(n, db.to, register).Run(t.Context()) }()
		}
		for range p.Offices {
			must(t, <-errs)
		}
		p.Now = p.Now.Add(time.Hour)
	}
	_, code, h, asked := p.UnderWay()
	p.Offices[island].ReceivesBirth()
	all(kept)
	kept.expect("SELECT hinh_thuc_nop, ngay_hen_tra, han_giai_quyet FROM ho_tich", "Trực tiếp||")
	p.Carry()
	p.Decided(asked.ID)
	p.Submit(commune, p.Citizen("binh"))
	all(kept)
	kept.expect("SELECT nguon, ket_qua FROM phan_viec WHERE ngay_xong IS NOT NULL", "H32.568|Phê duyệt")
	p.Carry()
	acts, officer := &p.Offices[commune].Acts, p.Officer(commune)
	paid := dossier.Paid{Amount: 20_000, Means: dossier.Cash, Series: "AA-26P", Number: "0000001"}
	must(t, acts.Pay(t.Context(), officer, h.State.Chain, paid, ""),
		acts.Return(t.Context(), officer, h.State.Chain, dossier.AtDesk, "r"))
	all(kept)
	kept.expect(`SELECT count(*), count(ma_ho_so), count(ngay_hen_tra) FROM ho_so;
		SELECT ma_ho_so, trang_thai, tien_do, date(ngay_hen_tra), phi_da_thu, to_khai->>'ly_do'
			FROM bao_tro_xa_hoi WHERE ngay_tra IS NOT NULL;
		SELECT chu_ho_so, ho_va_ten_tre, ngay_sinh, nam_sinh, gioi_tinh FROM ho_tich_dang_ky_khai_sinh_1_001193;
		SELECT count(*) FROM qua_trinh_xu_ly JOIN bao_tro_xa_hoi USING (id_ho_so);
		SELECT so_tien, hinh_thuc FROM thu_phi; SELECT ten_tep FROM giay_to WHERE la_ket_qua AND con_hieu_luc;
		SELECT y_nghia FROM tu_dien WHERE cot = 'ho_va_ten_tre' AND ca_nhan`,
		"3|2|2\n"+code+"|Đã trả kết quả|Trước hạn|2026-12-09|20000|Người cao tuổi\n"+
			"Trần Thị Sáu|Trần Bảo An|2026-11-02|2026|Nữ\n9\n20000|tiền mặt\nkết quả.pdf\nHọ và tên trẻ")
	if r := exported(p.Offices[commune], kept.to, register); r.Dossiers > 0 || r.Whole {
		t.Errorf("with nothing to do: %+v", r)
	}
	p.Recalls(asked.ID)
	all(kept)
	kept.expect("SELECT ten_tep FROM giay_to JOIN ho_so USING (id_ho_so) WHERE bi_thu_hoi AND NOT con_hieu_luc",
		"kết quả.pdf")
	kept.ask("DROP TABLE thu_phi")
	exported(p.Offices[district], kept.to, register)
	all(kept)
	p.Now = p.Now.AddDate(0, 1, 0)
	all(rebuilt)
	rebuilt.equals(kept)
}

func testCertifications(t *testing.T, kept, rebuilt testDB) {
	p := officetest.NewProvince(t)
	n, officer := p.Certifying(), p.Officer(commune)
	terms := register
	terms.Fields = []string{"chung_thuc"}
	wrong, unwanted := n.CertifiesCopies("Học ba"), n.CertifiesCopies("Hộ chiếu")
	exported(n, kept.to, terms)
	books := n.Certification
	again := officetest.MustOf(books.CaseOf(wrong.Chain)).Entries
	again[0].Ref.Year, again[0].Ref.Book, again[0].Ref.Number, again[0].Paper = 0, "", 0, "Học bạ"
	must(t, books.Strike(t.Context(), officer, wrong.Ref, "sai"),
		books.EnterFor(t.Context(), officer, wrong.Chain, again, ""),
		books.Strike(t.Context(), officer, unwanted.Ref, "sai"))
	must(t, n.Acts.Refund(t.Context(), officer, unwanted.Chain,
		officetest.MustOf(n.Ledger.Load("test", unwanted.Chain)).State.Bill.Payments[0].ID, "sai", ""))
	exported(n, kept.to, terms)
	kept.expect(`SELECT so_chung_thuc, ten_giay_to, thay_cho FROM so_chung_thuc WHERE con_hieu_luc;
		SELECT count(*) FROM so_chung_thuc JOIN chung_thuc USING (id_ho_so);
		SELECT sum(phi) FROM so_chung_thuc WHERE con_hieu_luc; SELECT sum(so_tien) FROM thu_phi WHERE ngay_hoan IS NULL;
		SELECT cot FROM tu_dien WHERE bang = 'so_chung_thuc' AND ca_nhan AND cot LIKE 'so%'`,
		"3|Học bạ|2026-copies-1\n3\n4000\n4000\nso_dinh_danh")
	exported(n, rebuilt.to, terms)
	rebuilt.equals(kept)
}

func testMishaps(t *testing.T, db, other testDB) {
	n := officetest.NewProvince(t).WithFields().Offices[commune]
	first, restore := n.ReceivesBirth(), n.BackUp()
	n.ReceivesBirth()
	exported(n, db.to, births)
	restore()
	later := n.ReceivesBirth() // with the numbers of the lost one
	exported(n, db.to, births)
	db.expect("SELECT id_ho_so FROM ho_so ORDER BY ma_ho_so", first.Chain.String()+"\n"+later.Chain.String())
	db.ask("UPDATE ho_so SET trang_thai = 'x'; UPDATE tu_dien SET y_nghia = 'của phiên bản trước'")
	mend := n.LosesEvent(first.Chain)
	again := newJob(n, db.to, births)
	again.Rebuild = true
	refused(t, again, "left out")
	db.expect("SELECT ma_ho_so FROM ho_so WHERE trang_thai = 'x'", first.Code)
	mend()
	exported(n, db.to, births)

	other.ask("CREATE TABLE ho_so (theirs text)")
	refused(t, newJob(n, other.to, births), "has a table ho_so")
	other.ask("DROP TABLE ho_so")
	exported(n, other.to, births)
	other.equals(db)
	refused(t, newJob(n, db.to, register), "one purpose")
	refused(t, newJob(n, db.to, dataset.Terms{Purpose: dataset.Statistics}), "same --field")
}

// oddText must stay text.
const oddText = "O'Hara \\' \"%s\" $1 --\r\n.quit\ngo\n/\n;😀"

// everyType is a table with each type, and rows of values, extremes and nulls.
func everyType() dataset.Table {
	t := dataset.Table{Name: "order", Rows: []dataset.Row{
		{"a", "H32", "1", oddText, "true", "1850-02-28", "2026-11-25T00:30:00.123+07:00", "250.5"},
		{"b", "H32", "-999999999999999", "it's", "false", "9999-12-31", "", "-0.05"},
		{"c", "H32", "1"},
	}}
	for i, kind := range []dataset.Type{
		dataset.Text, dataset.Text, dataset.Integer, dataset.Text, dataset.Boolean, dataset.Date, dataset.Time,
		dataset.Decimal,
	} {
		name := strings.Fields("id_ho_so nguon thu_hang chu co ngay luc so")[i]
		t.Columns = append(t.Columns, dataset.Column{Name: name, Type: kind})
	}
	return t
}

func testValues(t *testing.T, db testDB) {
	open := func() sink {
		s := officetest.MustOf(officetest.MustOf(ParseTarget(db.to)).open(dataset.Terms{Purpose: "p", Office: "H32"}))
		t.Cleanup(s.close)
		officetest.MustOf(s.begin(t.Context(), false))
		return s
	}
	write := func(s sink, columns int, rows ...dataset.Row) error {
		table := everyType()
		table.Columns, table.Rows = table.Columns[:columns], append(table.Rows, rows...)
		_, _, err := s.write(t.Context(), dataset.Batch{Cursor: fmt.Sprint(columns), Tables: []dataset.Table{table}})
		return err
	}
	first := open()
	must(t, write(first, 3))
	second := open()
	must(t, write(first, 8))
	if err := write(second, 3, dataset.Row{"d"}); err == nil || !strings.Contains(err.Error(), "another export") {
		t.Errorf("a second export of one office: %v", err)
	}
	db.expect(`SELECT chu, ngay, date(luc) FROM "order" WHERE co; SELECT chu FROM "order" WHERE NOT co;
		SELECT count(*), count(chu), sum(so), min(thu_hang) FROM "order"`,
		oddText+"|1850-02-28|2026-11-25\nit's\n3|2|250.45|-999999999999999")
}
