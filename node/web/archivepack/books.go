package archivepack

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier/overview"
	"motcua/node/integration/national/bridge"
	"motcua/node/oversight/complaint"
	"motcua/node/oversight/statistics/periodic"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/payment/reconcile"
	"motcua/node/result/certification"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/numbering"
)

// mirrorBook and a code name the access log of another system's dossier.
const mirrorBook = "bridge/mirrors"

// books writes those of one office that are not among the tables of package dataset. It reads them by their stored
// names, which never change.
type books struct {
	*packing
	from  string          // the closed office that they were inherited from; "" for the office's own
	begun map[string]bool // the files that have their heading
}

func (j *packing) writeBooks(ctx context.Context, by overview.Look) error {
	var all []books
	err := finding.InBooks(j.Office.Env, func(t *store.Tx) error {
		all = append(all, books{j, t.InheritedFrom(), map[string]bool{}})
		return nil
	})

	for _, b := range all {
		xml := func(name string, file []byte) error { return b.add(b.path("xml/"+slug(name)+".xml"), file) }
		ecopy := func(_ string, c certification.ECopy) error { return b.ecopy(ctx, c) }
		mirror := func(_ string, m bridge.Mirror) error { return b.mirror(ctx, m, by) }
		pdf := func(id string, file []byte) error { return b.add(b.path(periodicPath(id)), file) }
		err = errors.Join(err,
			each(b, "receipt", b.receipt),
			each(b, "xml", xml),
			each(b, "closing", b.closing),
			each(b, "credit/all", b.credit),
			each(b, "reports/signed", b.periodic),
			each(b, "reports/files", pdf),
			each(b, mirrorBook, mirror),
			each(b, "outgoing/entries", b.outgoing),
			each(b, "complaint/cases", b.complaint),
			each(b, "certify/ecopies", ecopy))
	}
	return errors.Join(err, books{j, "", map[string]bool{}}.stopNotices())
}

// each writes the rows of a book. No transaction is open while the stream waits for its reader.
func each[T any](b books, book string, write func(name string, row T) error) error {
	for next, more := "", true; more; {
		var writes []func() error
		more = false
		err := b.Office.Store.View(func(t *store.Tx) error {
			return store.BookPlace(book).Each(t.Inherited(b.from), next, func(s store.Stored) (bool, error) {
				next = s.Name
				more = len(writes) == pageSize
				if more {
					return false, nil
				}

				row, err := store.Decode[T](s)
				writes = append(writes, func() error {
					if err != nil {
						return b.noteMissing(b.path(book+" "+s.Name), err)
					}
					return write(s.Name, row)
				})
				return true, nil
			})
		})

		for i := 0; i < len(writes) && err == nil; i++ {
			err = writes[i]()
		}
		if err != nil {
			return fmt.Errorf("%s: %w", book, err)
		}
	}
	return nil
}

func (b books) path(name string) string {
	return "books/" + cmp.Or(b.from, string(b.Office.Code)) + "/" + name
}

// line adds a line to a table. Columns and their values come in turn.
func (b books) line(table string, pairs ...any) error {
	var columns, cells []string
	for i := 0; i < len(pairs); i += 2 {
		columns = append(columns, fmt.Sprint(pairs[i]))
		cells = append(cells, fmt.Sprint(pairs[i+1]))
	}

	var heading []byte
	if !b.begun[table] {
		heading = append([]byte(input.ByteOrderMark), csvOf(columns)...)
		b.begun[table] = true
	}
	return b.add(b.path(table+".csv"), append(heading, csvOf(cells)...))
}

func timeOf(ms int64) string {
	if ms == 0 {
		return ""
	}
	return time.UnixMilli(ms).In(directory.Zone).Format(time.DateTime)
}

func numbersOf(all ...receipt.Ref) string {
	var names []string
	for _, ref := range all {
		if ref.Number > 0 {
			names = append(names, ref.String())
		}
	}
	return strings.Join(names, "; ")
}

func (b books) receipt(_ string, r receipt.Receipt) error {
	return b.line("receipts", "so", r.Name(), "so_cua_nha_cung_cap", numbersOf(r.Numbers()...), "ngay", timeOf(r.At),
		"ma_ho_so", r.Code, "nguoi_nop", r.Payer.Name, "ma_so_thue", r.Payer.TaxCode, "dia_chi", r.Payer.Address,
		"khoan_thu", r.Line(receipt.Receipt{}).Fees, "so_tien", r.Amount, "nguoi_thu", r.Cashier,
		"thay_cho", numbersOf(r.Replaces), "ngay_hoan", timeOf(r.CancelledAt), "ly_do", r.Reason)
}

func (b books) closing(name string, signed signed.Record) error {
	var c payment.Closing
	if err := cbor.Unmarshal(signed.Body, &c); err != nil {
		return b.noteMissing(b.path(name), err)
	}

	var lines []string
	for _, e := range c.Entries {
		lines = append(lines, fmt.Sprintf("%s (%s): %d", e.Code, e.Receipt, e.Sum))
	}
	return b.line("cash-closings", "so", c.Name(), "ngay", timeOf(c.At), "nguoi_thu", c.By, "nguoi_nhan", c.To,
		"tien_mat", c.Count.Amount, "ly_do_chenh_lech", c.Count.Reason, "cac_khoan", strings.Join(lines, "; "))
}

func (b books) credit(_ string, c reconcile.Credit) error {
	var uses []string
	for _, u := range c.Uses {
		uses = append(uses, fmt.Sprintf("%s (%s): %d", u.Code, u.Receipt, u.Amount))
	}

	n := c.Notice
	return b.line("bank-credits", "tai_khoan", n.Source, "ma_giao_dich", cmp.Or(c.Reference, n.ID), "ngay", timeOf(n.At),
		"so_tien", n.Amount, "noi_dung", n.Text, "cac_khoan", strings.Join(uses, "; "), "de_rieng", c.SetAside,
		"con_lai", c.Rest(), "nguoi_xu_ly", c.SettledBy, "ly_do", c.Reason)
}

func periodicPath(id string) string { return "reports/" + slug(id) + ".pdf" }

func (b books) periodic(id string, r periodic.Signed) error {
	return b.line("reports", "so", r.Number, "ngay", timeOf(r.At), "trich_yeu", r.Title, "nguoi_ky", r.Signatory,
		"tep", periodicPath(id))
}

func (b books) mirror(ctx context.Context, m bridge.Mirror, by overview.Look) error {
	changed := map[digest.Digest]int64{digest.Of([]byte(mirrorBook + m.Code)): max(m.Changed, m.Handed.At)}
	if err := b.Office.Looks.RecordCopies(ctx, by, changed); err != nil {
		return err
	}

	return b.line("other-systems", "ma", m.Code, "he_thong", m.System, "ma_ho_so", m.Own, "ma_thu_tuc", m.Procedure,
		"ten_thu_tuc", m.Title, "nguoi_nop", m.Applicant, "so_dinh_danh", m.Identity, "dien_thoai", m.Phone,
		"trang_thai", m.StateWords(i18n.VI), "ngay_tiep_nhan", timeOf(m.Accepted), "ngay_hen_tra", timeOf(m.Due),
		"ngay_giai_quyet", timeOf(m.Settled), "ngay_tra", timeOf(m.Handed.At), "nguoi_tra", m.Handed.By,
		"nguoi_nhan", m.Handed.To, "ghi_chu", m.Note)
}

func (b books) outgoing(_ string, e numbering.Entry[outgoing.Document]) error {
	d := e.Of
	return b.line("outgoing", "so", d.Number, "ngay", timeOf(e.At), "trich_yeu", d.Title, "nguoi_ky", d.Signatory,
		"noi_nhan", d.Recipient, "ma_ho_so", d.Code, "ngay_gach_bo", timeOf(d.Struck.At), "ly_do", d.Struck.Reason)
}

func (b books) complaint(_ string, c complaint.Case) (err error) {
	for _, e := range c.Entries {
		err = errors.Join(err, b.line("complaints", "ma", c.Code, "loai", c.Kind, "nguoi_gui", c.Sender.Name,
			"dien_thoai", c.Sender.Phone, "email", c.Sender.Email, "dia_chi", c.Sender.Address, "ma_ho_so", c.Dossier,
			"ngay", timeOf(e.At), "thao_tac", e.Act, "can_bo", e.By, "noi_nhan", e.To, "ket_luan", e.Finding,
			"noi_dung", e.Text))
	}
	return err
}

// stopNotices writes those on land that the office answers for, with those of the offices that it took over.
func (b books) stopNotices() error {
	const table = "stop-notices"
	all, err := b.Office.Plots.AllStops()
	if err != nil {
		return b.noteMissing(b.path(table), err)
	}

	for _, s := range all {
		var plots []string
		for _, plot := range s.Plots {
			plots = append(plots, plot.String())
		}

		lifted := timeOf(max(0, s.Lifted.UnixMilli()))
		err := b.line(table, "so", s.Number, "ngay", s.Day, "co_quan_ban_hanh", s.Issuer, "den_ngay", s.Until,
			"thua_dat", strings.Join(plots, "; "), "ly_do", s.Reason, "co_quan_nhap", s.Office,
			"nguoi_nhap", s.Entered.Name, "ngay_nhap", timeOf(s.Entered.At),
			"ngay_giai_toa", lifted, "can_cu_giai_toa", s.Ground, "nguoi_giai_toa", s.Lifter.Name)
		if err != nil {
			return fmt.Errorf("%s: %w", table, err)
		}
	}
	return nil
}

func (b books) ecopy(ctx context.Context, c certification.ECopy) error {
	if c.Signed.Blob.IsZero() {
		return nil
	}

	path := b.path("electronic-copies/" + c.Ref.String() + ".pdf")
	r, err := b.Office.Mender.OpenWhole(ctx, c.Signed)
	if err != nil {
		return b.noteMissing(path, err)
	}
	defer r.Close()
	_, err = b.bag.write(io.Discard, path, c.Signed.Size, r)
	return err
}
