package statement

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
)

var now = time.Date(2026, 11, 25, 16, 0, 0, 0, directory.Zone)

// said is a short form of what was read, or the key of the refusal.
func said(s Statement, err error) string {
	if n, ok := err.(*Note); ok {
		return strings.TrimPrefix(n.Key, "statement.")
	}
	if err != nil {
		return err.Error()
	}
	var out []string
	for _, l := range s.Lines {
		out = append(out, strings.TrimSpace(fmt.Sprint(l.At.Format("2/1 15:04 "), l.Amount, " ", l.Text, " ", l.Reference)))
	}
	for _, d := range s.Doubts {
		out = append(out, "?"+strings.TrimPrefix(d.Key, "statement."))
	}
	return strings.ReplaceAll(strings.Join(out, "; "), " 00:00", "")
}

// The samples are model-written, after the headings that public readers of these statements look for.
var shapes = []struct {
	name, file, account, want string
	totalled, balanced        bool
}{
	{"Vietcombank, simple", `SAO KÊ TÀI KHOẢN
Số tài khoản:;;0123456789
Loại tiền/ Currency:;;VND
Từ: 20/11/2026 Đến: 25/11/2026
Ngày giao dịch;Số tham chiếu;Số tiền ghi nợ;Số tiền ghi có;Mô tả
24/11/2026;5243 - 1;;8,000;HS1
24/11/2026;5243 - 2;1,100;;PHI SMS
25/11/2026;5243 - 3;;1,250,000.00;TONG CONG TY HS2
;Tổng số;1,100;1,258,000;
;;;Ngày 25 tháng 11 năm 2026`, "0123456789",
		"24/11 8000 HS1 5243 - 1; 25/11 1250000 TONG CONG TY HS2 5243 - 3", true, false},
	{"Vietcombank, two languages", `Số tài khoản/ Account number :,,0123456789
Số dư đầu kỳ/ Opening balance :,,,"100,000"
"STT
No.","Ngày1/ TNX Date/ Số CT/ Doc No",Số tiền ghi nợ/ Debit,Số tiền ghi có/ Credit,Số dư/ Balance,Nội dung chi tiết/ Transactions in detail
1,"24/11/2026
5243.1",,"8,000","108,000","MBVCB.1.HS
1"
2,"25/11/2026
5243.2",0,"2,000","110,000",HS2
Số dư cuối kỳ/ Closing balance :,,,"110,000"`, "0123456789",
		"24/11 8000 MBVCB.1.HS 1 5243.1; 25/11 2000 HS2 5243.2", false, true},
	{"VietinBank, newest first", `Số tài khoản / Account No: 0123 456 789
STT/No;Ngày hạch toán/Accounting date;Mô tả giao dịch/ Transaction description;Nợ/ Debit;Có / Credit;Số dư TK/ Account Balance;Số giao dịch/ Transaction number
1;25-11-2026 14:30:05;HS2;0;2.000;110.000;B2
2;;HS3;0;3.000,00;108.000;B3
3;24-11-2026 09:00:00;HS1;0;5.000;105.000;B1`, "0123456789",
		"25/11 14:30 2000 HS2 B2; 25/11 3000 HS3 B3; 24/11 09:00 5000 HS1 B1", false, true},
	{"a State form with two rows of headings", `KHO BẠC NHÀ NƯỚC
Tài khoản: 3714.0.1012345
Đơn vị tính: đồng
Ngày ghi sổ;Chứng từ;;Diễn giải;Tài khoản đối ứng;Số phát sinh;;Số dư;
;Số hiệu;Ngày;;;Nợ;Có;Nợ;Có
A;B;C;D;E;1;2;3;4
;;;Số dư đầu kỳ;;;;;100.000
24/11/2026;17;23/11/2026;Nộp phí;1191;;8.000;;108.000
;;;HS1;;;;;
25/11/2026;18;25/11/2026;Chuyển nộp ngân sách;7111;50.000;;;58.000
;;;Cộng phát sinh;;50.000;8.000;;
;;;Lũy kế từ đầu năm;;950.000;1.008.000;;
;Kế toán;;;;;Kế toán trưởng;;`, "371401012345", "23/11 8000 Nộp phí HS1 17", true, true},
	{"a direction", "Ngày,Giờ,Thay đổi,Số tiền (VND),Nội dung\n24/11/26,2:05 PM,+,8000,HS1\n24/11/26,,-,500,phi",
		"", "24/11 14:05 8000 HS1", false, false},
	{"signs", "Date\tDescription\tAmount\n2026-11-24T18:00:00Z\tHS1\t+8 000 ₫\n24-Nov-2026\tfee\t(500)",
		"", "25/11 01:00 8000 HS1", false, false},
	{"pages", "Ngày;Nội dung;No;Co\n24/11/2026;HS1;;8.000\nCộng trang;;;8.000\nTrang 1/2\nNgày;Nội dung;No;Co\n" +
		"25/11/2026;HS2;;9.000\nCộng trang;;;9.000", "", "24/11 8000 HS1; 25/11 9000 HS2", true, false},
	{"a web page called .xls", `<table><tr><td>No.<td>Ngày GD<td>Diễn giải<td>Phát sinh có
		<tr><td>1<td rowspan=2>24/11/2026<td>HS1<td>8.000<tr><td>2<td>HS2<td>9.000</table>`,
		"", "24/11 8000 HS1; 24/11 9000 HS2", false, false},
}

func TestTheShapesOfStatements(t *testing.T) {
	for _, c := range shapes {
		for _, file := range []string{c.file, "\ufeff" + strings.ReplaceAll(norm.NFD.String(c.file), "\n", "\r\n")} {
			s, err := Read([]byte(file), now, nil)
			if got := said(s, err); got != c.want || s.Account != c.account || s.Totalled != c.totalled ||
				s.Balanced != c.balanced {
				t.Errorf("%s: %s\n%+v, %v", c.name, got, s, err)
			}
		}
	}
}

func TestNothingIsMisreadInSilence(t *testing.T) {
	const head, row = "Ngày;Số tham chiếu;Ghi nợ;Ghi có;Số dư;Nội dung\n", "24/11/2026;1;;8.000;;HS1\n"
	const read = "24/11 8000 HS1 1; "
	for file, want := range map[string]string{
		"Họ tên;Số tiền\nA;8000":                                            "no_table",
		"Ngày;Nội dung;Ghi có;Credit\n":                                     "two_columns",
		head:                                                                "empty",
		head + "24/11/2026;1;;8,5;;HS1":                                     "bad_amount",
		head + "24/11/2026;1;;8.000,50;;HS1":                                "bad_amount",
		head + "24/11/2026;1;;#####;;HS1":                                   "bad_amount",
		head + "24/11/2026;1;;;;HS1":                                        "bad_amount",
		head + "24/11/2026;1;8.000;8.000;;HS1":                              "both",
		head + "11/24/2026;1;;8.000;;HS1":                                   "bad_date",
		head + row + ";;;9.000;;HS2":                                        "bad_date",
		head + row + "hôm qua;2;;9.000;;CONG TY A":                          "bad_date",
		head + "11/12/2026;1;;8.000;;HS1":                                   "future",
		head + "24/11/2026;1;;1.25E7;;HS1":                                  "24/11 12500000 HS1 1",
		head + "24/11/2026;1;;1.25E+07;;HS1":                                "bad_amount",
		"Ngày;Remarks;Có;Nội dung\n24/11/2026;đã xem;8000;a":                "24/11 8000 a",
		"Ngày;Remarks;Có\n24/11/2026;a;8000":                                "24/11 8000 a",
		"Ngày;Nội dung;Ghi có (USD)\n24/11/2026;a;8000":                     "currency",
		"Ngày;Nội dung;Ghi có (nghìn đồng)\n24/11/2026;a;8000":              "currency",
		"Ngày;Nội dung;Ghi có (1.000 đồng)\n24/11/2026;a;8000":              "currency",
		"Ngày;Nội dung;Có\n24/11/2026;a;8000\n;CONG TY B;8000":              "bad_date",
		head + row + ";;;;;TONG CONG TY A":                                  "24/11 8000 HS1 TONG CONG TY A 1",
		head + row + row:                                                    "repeated",
		head + row + "Tổng cộng;;;17.000":                                   "total",
		head + "24/11/2026;1;;8;000;;HS1":                                   "shifted",
		"Loại tiền: USD\n" + head + row:                                     "currency",
		"Đơn vị tính: 1.000 đồng\n" + head + row:                            "currency",
		"Số TK: 111111\n" + head + row + "Số TK: 222222":                    "two_accounts",
		"Ngày;Nội dung;Số tiền;Nợ/Có\n24/11/2026;a;8000;X":                  "bad_direction",
		"Ngày;Nội dung;Ghi có;Trạng thái\n24/11/2026;a;8000;Lỗi":            "status",
		head + "23/11/2026;1;5.000;;15.000;a\n24/11/2026;2;;2.000;13.000;b": "swapped",

		head + row + "24/11/2026;2;;-8.000;;huy":                             read + "?reversed",
		head + "24/11/2026;1;;8;;HS1":                                        "24/11 8 HS1 1; ?small",
		head + "11/05/2026;1;;8.000;;HS1":                                    "11/5 8000 HS1 1; ?day_month",
		"Từ 01/10/2026 đến 31/10/2026\n" + head + row:                        read + "?outside",
		"23/11/2026;0;;7.000;;HS0\n" + head + row:                            read + "?above",
		"Ngày;Nội dung;Số tiền\n24/11/2026;a;8000":                           "24/11 8000 a; ?unsigned",
		"Ngày;Nội dung;Có\n24/11/2026;a;8000\n24/11/2026;a;8000":             "24/11 8000 a; 24/11 8000 a; ?equal_rows",
		head + "24/11/2026;1;;8.000;8.000;HS1\n24/11/2026;2;;1.000;99.000;b": read + "24/11 1000 b 2; ?balance",
	} {
		if got := said(Read([]byte(file), now, nil)); got != want {
			t.Errorf("%s\n→ %s, want %s", file, got, want)
		}
	}
	var long strings.Builder
	for i := range MaxLines + 1 {
		fmt.Fprintf(&long, "24/11/2026;;;%d;;\n", 1000+i)
	}
	if got := said(Read([]byte(head+long.String()), now, nil)); got != "too_long" {
		t.Errorf("%.40s", got)
	}
}

func TestAWorkbook(t *testing.T) {
	file, err := spreadsheet.Table("Sao kê", []string{"Ngày giao dịch", "Ghi có", "Nội dung"}, []float64{20, 20, 20},
		[][]any{{46350.375, 1250000, "HS1"}, {46351, 8000, "HS2"}})
	if got := said(Read(file, now, nil)); err != nil || got != "24/11 09:00 1250000 HS1; 25/11 8000 HS2" {
		t.Errorf("%s, %v", got, err)
	}
	table := catalogue.Sheet{Name: "A", Rows: [][]string{{"Ngày", "Có", "Nội dung"}, {"46350", "8000", "HS1"}}}
	filtered, hidden, headless := table, table, catalogue.Sheet{Name: "B", Rows: table.Rows[1:]}
	filtered.Hidden.Rows, hidden.Hidden.Sheet = map[int]bool{1: true}, true
	for want, sheets := range map[string][]catalogue.Sheet{
		"hidden": {filtered}, "repeated": {table, table},
		"24/11 8000 HS1; ?hidden_sheet": {hidden, table}, "24/11 8000 HS1; ?other_sheet": {table, headless},
	} {
		if got := said(readBook(catalogue.Book{Sheets: sheets}, now, nil)); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, c := range shapes {
		f.Add([]byte(c.file))
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		s, _ := Read(file, now, nil)
		for _, l := range s.Lines {
			ahead := l.At.After(now.AddDate(0, 0, 4)) && s.Doubts == nil
			if l.Amount == 0 || ahead || l.At.Year() < 1980 || len(s.Headings) != 3 {
				t.Errorf("%+v", l)
			}
		}
	})
}
