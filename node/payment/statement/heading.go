package statement

import (
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// role is what a heading or a label stands for.
type role uint8

const (
	unknown role = iota
	// Dates, the best first.
	transferDate
	requestDate // the payer's; beside it, a transferDate is the day of posting
	postingDate
	valueDate
	clock
	credit
	debit
	amount // signed, or with a direction beside it
	charge // the bank's fee, its tax, or interest
	direction
	balance
	narrative
	remark // the text, where no other column has it
	reference
	currency
	status
	account
	// Headings above two others.
	movement
	voucher
	// The label of a row.
	carried // an opening or closing balance
)

// phrases are folded, and separated by commas.
var phrases = map[role]string{
	transferDate: `ngay, ngay thang, ngay giao dich, ngay gd, ngay phat sinh, ngay gio, ngay gio giao dich, thoi gian,
		thoi gian giao dich, thoi gian gd, ngay chung tu, ngay ct, date, transaction date, trans date, txn date,
		tnx date, date time, transaction time, transaction date time`,
	requestDate: `ngay kh thuc hien, ngay thuc hien, thoi gian thuc hien, requesting date`,
	postingDate: `ngay hach toan, ngay ht, ngay ghi so, ngay thang ghi so, ngay ket so, accounting date, posting date,
		booking date`,
	valueDate: `ngay hieu luc, ngay gia tri, effective date, value date`,
	clock:     `gio, gio giao dich, gio gd, time`,
	credit: `co, ghi co, so tien ghi co, so tien co, phat sinh co, so phat sinh co, ps co, tien vao, so tien vao,
		so tien gui vao, tien gui vao, gui vao, so tien gui, credit, credit amount, money in, deposit`,
	debit: `no, ghi no, so tien ghi no, so tien no, phat sinh no, so phat sinh no, ps no, tien ra, so tien ra,
		so tien rut ra, tien rut ra, rut ra, so tien rut, debit, debit amount, money out, withdrawal`,
	amount:    `so tien, so tien giao dich, so tien gd, amount, transaction amount`,
	direction: `no co, co no, ghi no ghi co, ghi no co, thay doi, debit credit, credit debit, dr cr, cr dr, d c, c d`,
	balance: `so du, so du tk, so du tai khoan, so du cuoi, so du sau giao dich, balance, account balance,
		running balance`,
	narrative: `noi dung, noi dung giao dich, noi dung gd, noi dung chi tiet, noi dung chuyen khoan, noi dung thanh toan,
		dien giai, mo ta, mo ta giao dich, chi tiet giao dich, description, transaction description, details,
		transaction details, transactions in detail, narrative, content`,
	remark: `remark, remarks`,
	reference: `so tham chieu, ma tham chieu, so giao dich, so gd, ma giao dich, ma gd, so but toan, but toan,
		so chung tu, so ct, so hieu chung tu, reference, reference no, reference number, ref no, transaction number,
		transaction no, transaction id, doc no`,
	currency: `loai tien, loai tien te, tien te, don vi tinh, dvt, don vi tien te, currency`,
	status:   `trang thai, trang thai giao dich, status`,
	account:  `so tai khoan, tai khoan, tai khoan so, so tk, stk, account, account no, account number`,
	movement: `so phat sinh, phat sinh, so tien phat sinh`,
	voucher:  `chung tu`,
	charge: `phi, phi lai, phi giao dich, phi gd, phi dich vu, so tien phi, thue, thue gtgt, vat, fee, fees, fee interest,
		transaction fee, charges, tax, transaction vat`,
	carried: `so du, du dau, du cuoi, opening balance, closing balance, beginning balance, ending balance`,
}

// headingRoles has the role of each phrase that may head a column.
var headingRoles = func() map[string]role {
	out := map[string]role{}
	for r := transferDate; r < carried; r++ {
		for phrase := range strings.SplitSeq(phrases[r], ",") {
			out[strings.TrimSpace(phrase)] = r
		}
	}
	return out
}()

const maxHeading = 200 // bytes

// words folds a heading, and drops units and the marks of footnotes.
func words(heading string) []string {
	if len(heading) > maxHeading {
		return nil
	}
	all := normalize.Words(heading)
	for i, w := range all {
		all[i] = strings.TrimRight(w, "0123456789")
	}
	return slices.DeleteFunc(all, func(w string) bool { return w == "" || w == "vnd" || w == "dong" })
}

// wholeRole is that of the first phrase, if the heading consists of phrases alone: "Ghi có / Credit".
func wholeRole(heading string) (first role) {
	for rest := words(heading); len(rest) > 0; {
		n := len(rest)
		for n > 0 && headingRoles[strings.Join(rest[:n], " ")] == unknown {
			n--
		}
		if n == 0 {
			return unknown
		}
		r := headingRoles[strings.Join(rest[:n], " ")]
		if first == unknown {
			first = r
		} else if first == amount && (r == credit || r == debit || r == charge) {
			first = r
		} else if first == balance && r == debit {
			return unknown // an overdraft's column
		}
		rest = rest[n:]
	}
	return first
}

var partMarks = lazy.Regexp(`[/\n(]`)

// roleOf also takes a heading of which only the first language is known.
func roleOf(heading string) role {
	if r := wholeRole(heading); r != unknown || len(heading) > maxHeading {
		return r
	}
	if r := wholeRole(partMarks().Split(heading, 2)[0]); r != balance && r != account {
		return r
	}
	return unknown
}

// roleBelow is the role of a column whose heading has two rows.
func roleBelow(upper, lower string) role {
	above, below := roleOf(upper), roleOf(lower)
	switch word := normalize.Fold(lower); {
	case above == balance && below == debit:
		return unknown
	case above == voucher && (word == "so" || word == "so hieu"):
		return reference
	case above == movement, above == voucher, above == amount && (below == credit || below == debit):
		return below
	case above != unknown:
		return above
	case upper != "" && (below == credit || below == debit):
		return unknown // such as the accounts that were debited and credited
	}
	return below
}

// labelled tells whether a text begins with a phrase of a role.
func labelled(s string, r role) bool {
	if len(s) > maxHeading {
		return false
	}
	s = normalize.Fold(s) + " "
	for phrase := range strings.SplitSeq(phrases[r], ",") {
		if strings.HasPrefix(s, strings.TrimSpace(phrase)+" ") {
			return true
		}
	}
	return false
}
