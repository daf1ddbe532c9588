package statement

import (
	"strings"
	"testing"

	"motcua/directory/catalogue"
)

func TestFeesCountInTheBalance(t *testing.T) {
	const (
		head  = "Ngày giao dịch;Diễn giải;Nợ/Debit;Có/Credit;Phí/Lãi Fee/Interest;Thuế/Transaction VAT;Số dư\n"
		first = "24/11/2026;a;;8000;;;1008000\n"
		fee   = "24/11/2026;phi;0;;-100000;-10000;898000\n"
		last  = "24/11/2026;b;;15000;;;913000\n"
	)
	for rows, balanced := range map[string]bool{
		last + fee + first: true,
		fee + last + first: true,
		first + "24/11/2026;phi;;;100000;10000;898000\n" + last:       true,
		first + "24/11/2026;phi;110000;;100000;10000;898000\n" + last: true,
		first + "24/11/2026;phi;;;-100000;;898000\n" + last:           false,
		first + last: false,
	} {
		s, err := Read([]byte(head+rows), now, nil)
		if s.Sum() != 23000 {
			t.Errorf("%ssum = %d, want 23000 (%v)", rows, s.Sum(), err)
		}
		if s.Balanced != balanced || (s.Doubts == nil) != balanced {
			t.Errorf("%sbalanced = %v with doubts %v, want %v", rows, s.Balanced, s.Doubts, balanced)
		}
	}
}

func TestWhatStandsAboveTheTable(t *testing.T) {
	const (
		table = "\nNgày hiệu lực;Ngày giao dịch;Nội dung;Số tiền rút ra;Số tiền gửi vào\n25/11/2026;24/11/2026;a;;8000"
		sums  = ";Số dư đầu;(-) Tổng tiền rút ra;(+) Tổng tiền gửi vào;Số dư cuối\n;0.00;0.00;"
	)
	for title, want := range map[string]string{
		"BẢNG SAO KÊ - Số tài khoản (VND): 11112222": "24/11 8000 a 11112222",
		"BẢNG SAO KÊ - Số tài khoản (USD): 11112222": "currency",
		"Số tài khoản (USD);;11112222":               "currency",
		"Số tài khoản: 11112222 - EUR":               "currency",
		"SAO KÊ, loại tiền: USD":                     "currency",
		"SAO KÊ TÀI KHOẢN 24-11-2026":                "24/11 8000 a",
		sums + "8,000.00;8,000.00":                   "24/11 8000 a totalled",
		sums + "24,000.00;24,000.00":                 "total",
		"Tổng ghi có/Total credit;;8,000":            "24/11 8000 a totalled",
		"Tổng ghi có: 24,000":                        "total",
		"Doanh số có;50000":                          "total",
		"SAO KÊ TÀI KHOẢN USD SỐ 11112222":           "currency",
		"TK: 11112222 - USD":                         "currency",
		"Tài khoản (DDA): 11112222":                  "24/11 8000 a 11112222",
		"Tổng ghi nợ: 24,000":                        "24/11 8000 a",
	} {
		s, err := Read([]byte(title+table), now, nil)
		got := strings.TrimSpace(said(s, err) + " " + s.Account)
		if s.Totalled {
			got += " totalled"
		}
		if got != want {
			t.Errorf("%s: %s, want %s", title, got, want)
		}
	}
}

func TestValueDates(t *testing.T) {
	const head = "Từ 24/11/2026 đến 31/12/2026\nNgày giao dịch;Ngày giá trị;Nội dung;Có\n"
	for dates, want := range map[string]string{
		"16/11/2026;24/11/2026": "16/11 8000 a",
		"16/11/2026;16/11/2026": "16/11 8000 a; ?outside",
		";27/11/2026":           "27/11 8000 a",
		";30/11/2026":           "30/11 8000 a; ?future",
		";30/12/2026":           "future",
		"27/11/2026;27/11/2026": "future",
	} {
		if got := said(Read([]byte(head+dates+";a;8000"), now, nil)); got != want {
			t.Errorf("%s: %s, want %s", dates, got, want)
		}
	}
}

func TestLayoutsOfBanksAndAnswers(t *testing.T) {
	m := &catalogue.Meanings{Answers: map[string]string{
		catalogue.Question{Text: "Thu"}.Key():                    "credit",
		catalogue.Question{Column: "status", Text: "Xong"}.Key(): succeeded,
		catalogue.Question{Column: "status", Text: "Lỗi"}.Key():  failed,
	}}
	for _, file := range []string{
		"Ngày KH thực hiện;Ngày giao dịch;Nội dung;Có\n24/11/2026;27/11/2026;a;8000",
		"Ngày thực hiện;Nội dung;Có\n24/11/2026;a;8000",
		"Loại tiền;(Currency): VND\nNgày;Nội dung;Có\n24/11/2026;a;8000",
		"Ngày;Nội dung;Thu;Trạng thái\n24/11/2026;a;8000;Xong\n24/11/2026;b;9000;Lỗi",
	} {
		if got := said(Read([]byte(file), now, m)); got != "24/11 8000 a" {
			t.Errorf("%s: %s", file, got)
		}
	}
}

func TestAListOfRowsIsCutBetweenTwo(t *testing.T) {
	if got := shortened("1, " + strings.Repeat("349, ", 40)); !strings.HasSuffix(got, " 349, …") {
		t.Error(got)
	}
}

func TestTheRowsReachTheClosingBalance(t *testing.T) {
	const table = "\nNgày;Nội dung;Có;Số dư\n24/11/2026;a;8000;108000\n24/11/2026;b;15000;123000\n"
	for closing, want := range map[string]bool{"Số dư cuối kỳ;;;123000": true, "Số dư cuối kỳ;;;150000": false} {
		for _, file := range []string{closing + table, table + closing} {
			s, err := Read([]byte(file), now, nil)
			if got := said(s, err); s.Balanced != want || strings.HasSuffix(got, "?closing") == want {
				t.Errorf("%s: %s, balanced = %v", file, got, s.Balanced)
			}
		}
	}
}
