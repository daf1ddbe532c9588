package catalogue_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// One invented procedure in the Portal's three shapes.
const (
	apiRecord = `{"code": "1.000001", "name": "Công bố mở bến", "state": "UPDATED", "isWard": true,
"categoriesDetails": [{"name": "Thủy sản"}], "unitGroupsExecuting": [{"name": "Chủ tịch UBND cấp xã"}],
"executionMethods": [{"submissionMethod": "DIRECT", "processingTime": 5, "processingTimeUnit": "WORKING_DAY",
  "fees": [{"type": "FEE", "value": 50000, "currencyId": "", "description": "mỗi (một) lần"}]}],
"executionCases": [{"name": "", "profileComponents": [
  {"name": "a) Đơn đề nghị (01 bản chính);", "originalQty": 1, "copyQty": 0, "required": false},
  {"name": "Sơ đồ bến", "originalQty": 0, "copyQty": 2, "required": false}]}],
"legalBasisesDetails": [{"name": "Luật", "code": "Luật 18/2017/QH14"}, {"name": "Thông tư", "code": "02/2026/TT-BXD"}],
"resultsDetails": [{"name": "Quyết định"}], "subjectTypesDetails": [{"name": "Tổ chức (không gồm doanh nghiệp, HTX)"}],
"cases": [{"processingDay": {"qty": 5, "type": "OTHER"}}]}`

	serviceRecord = `{"MATTHC": "1.000001", "TENTTHC": "Công bố mở bến", "CAPTHUCHIEN": [{"CAPTHUCHIEN": 3}],
"LINHVUCTHUCHIEN": [{"TENLINHVUC": "Thủy sản"}], "COQUANTHUCHIEN": [{"TENDONVI": "UBND cấp xã"}],
"CACHTHUCTHUCHIEN": [{"KENH": 1, "THOIGIAN": [{"THOIGIANGIAIQUYET": 5, "DONVITINH": "Ngày làm việc",
  "PHILEPHI": [{"SOTIEN": "50.000", "DONVI": "Đồng", "MOTA": "mỗi (một) lần"}]}]}],
"THANHPHANHOSO": [{"GIAYTO": [{"TENGIAYTO": "Đơn đề nghị (01 bản chính)", "SOBANCHINH": "1"},
  {"TENGIAYTO": "Sơ đồ bến", "SOBANSAO": "2"}]}],
"CANCUPHAPLY": [{"SOVANBAN": "18/2017/QH14", "TENVANBAN": "Luật 18/2017/QH14"}, {"SOVANBAN": "02/2026/TT-BXD"}],
"KETQUATHUCHIEN": [{"TENKETQUA": "Quyết định"}], "DOITUONGTHUCHIEN": [{"TENDOITUONG": "Tổ chức"}]}`

	pageRecord = `{"ma_thu_tuc": "1.000001", "ten_thu_tuc": "Công bố mở bến", "cap_thuc_hien": "Cấp xã",
"linh_vuc": "Thủy sản", "co_quan_thuc_hien": "Không có thông tin", "yeu_cau_dieu_kien": "Không có thông tin",
"cach_thuc_thuc_hien": "Hình thức nộpThời gianPhí, lệ phíMô tảTrực tiếp5 Ngày làm việc50,000 VNĐ(mỗi (một) lần)",
"thanh_phan_ho_so":
  "--Tên giấy tờMẫu đơn, tờ khaiSố lượngĐơn đề nghị (01 bản chính)Mẫu 1.docx1 bản chínhSơ đồ bến0 bản chính,2 bản sao",
"can_cu_phap_ly":
  "Tên văn bản pháp lýMã văn bảnLuật 18/2017/QH1418/2017/QH14Sửa Thông tư 9/2020/TT-BXD ngày 1/2/202002/2026/TT-BXD",
"ket_qua_xu_ly": "Quyết địnhMã: KQ.G10.000001Từ khóaKhông có thông tin",
"doi_tuong_thuc_hien": "Tổ chức (không bao gồm doanh nghiệp, HTX)"}`
)

// termsOf is a draft's place, limit, fees and documents, and the marks of those and of its texts.
func termsOf(e catalogue.Entry) string {
	s := fmt.Sprintf("%s:%s %d %s", e.Level, e.Office, e.Limit.Amount, e.Limit.Unit)
	for _, f := range e.Fees {
		s += " [" + catalogue.FeeWords(f, "en") + "]"
	}
	for _, q := range e.Requirements {
		s += fmt.Sprintf(" %d+%d", q.Originals, q.Copies)
		if q.Optional {
			s += "?"
		}
	}
	return fmt.Sprint(s, " ", e.Check)
}

func TestEveryShapeOfThePortalGivesTheSameDraft(t *testing.T) {
	first, _ := read(t, []byte(apiRecord))
	want := first.Entries[0]
	if got := termsOf(want); got != "commune: 5 working_day [Fee: 50.000 đồng] 1+0 0+2 []" {
		t.Errorf("terms = %s", got)
	}
	if !slices.Equal(want.LegalBasis, []string{"Luật 18/2017/QH14", "Thông tư 02/2026/TT-BXD"}) {
		t.Errorf("legal basis = %q", want.LegalBasis)
	}

	for _, record := range []string{apiRecord, serviceRecord, pageRecord} {
		for _, file := range []string{
			"@", "@\n@", "@\r@", "[@, @]", `{"code": "OK", "data": @}`, `{"data": {"items": [@, @]}}`,
			`{"error_code": 0, "result": [@]}`, `[{"data": @}]`, "{\"data\": @}\r\n{\"data\": @}",
		} {
			for _, text := range []string{record, strings.ReplaceAll(record, "\n", "")} {
				c, j := read(t, []byte(strings.ReplaceAll(file, "@", text)))
				if len(c.Entries) != strings.Count(file, "@") || len(j.Drafts.Entries) != 1 {
					t.Fatalf("%.12s in %q: %d entries, faults %v", record, file, len(c.Entries), j.Findings)
				}
				if got := j.Drafts.Entries[0].Procedure; !reflect.DeepEqual(got, want.Procedure) {
					t.Fatalf("%.12s in %q:\n%+v\nwant %+v", record, file, got, want.Procedure)
				}
			}
		}
	}
}

// changedRecord is apiRecord with some members replaced.
func changedRecord(t *testing.T, members string) []byte {
	t.Helper()
	var record map[string]json.RawMessage
	for _, text := range []string{apiRecord, "{" + members + "}"} {
		if err := json.Unmarshal([]byte(text), &record); err != nil {
			t.Fatal(err)
		}
	}
	b, _ := json.Marshal(record)
	return b
}

func channel(amount int, unit, description, fees string) string {
	return fmt.Sprintf(`"executionMethods": [{"submissionMethod": "DIRECT", "processingTime": %d,
		"processingTimeUnit": %q, "description": %q, "fees": [%s]}]`, amount, unit, description, fees)
}

func TestWhatARecordLeavesOpenIsMarked(t *testing.T) {
	const free = `{"value": 0}`
	const province = `"isWard": false, "isProvince": true, "departmentPromulgateName": "Bộ Xây dựng", `
	fees := func(s string) string { return channel(5, "DAY", "", s) }
	steps := func(s string) string { return `, "executionSteps": [{"description": "` + s + `"}]` }
	second := func(group, name string) string {
		between := ", "
		if group != "" {
			between = `]}, {"name": "` + group + `", "profileComponents": [`
		}
		return `"executionCases": [{"profileComponents": [{"name": "Đơn", "originalQty": 1}` + between +
			`{"name": "` + name + `", "copyQty": 1}]}]`
	}

	for _, c := range []struct{ members, want, mark string }{
		{channel(0, "OTHER", "", free) + `, "cases": [{"processingDay": {"qty": 8, "type": "DAY"}}]`, "8 day", "limit"},
		{channel(0, "DAY", "Cấp mới 10 ngày; cấp lại 3 ngày", free) +
			`, "cases": [{"processingDay": {"qty": 30, "type": "DAY"}}]`, "10 day", "limit"},
		{channel(1, "OTHER", "Ngay trong ngày tiếp nhận", free), " 0 working_day", ""},
		{channel(1, "OTHER", "", free) + steps("Báo trong 01 ngày. Cấp trong 9 ngày kể từ ngày nhận đủ hồ sơ"),
			"9 day", "limit"},
		{channel(20, "OTHER", "", free) + steps("17 ngày làm việc, rồi 03 ngày làm việc"), "20 working_day", "limit"},
		{channel(1, "YEAR", "", free), "365 day", "limit"},
		{channel(5, "DAY", "05 ngày làm việc", free), "5 working_day", ""},
		{channel(5, "WORKING_DAY", "Không quá 05 ngày", free), "5 day", "limit"},
		{`"cases": [{"processingDay": {"qty": 30, "type": "DAY"}}]`, "5 working_day", "limit"},

		{fees(free), "day 1+0", ""},
		{fees(`{"value": 0, "description": "Không có"}`), "day 1+0", ""},
		{fees(`{"value": 0, "description": "(Miễn lệ phí. Phí cấp bản sao theo Thông tư 281)"}`) + steps("Nộp lệ phí"),
			"day 1+0", ""},
		{fees(`{"value": 0, "description": "Miễn lệ phí cho hộ nghèo"}`), "by rule", ""},
		{fees(`{"type": "SERVICE_FEE", "value": 50000}`), "[Administrative fee: 50.000", ""},
		{fees(`{"type": "PRICE_LEVEL", "description": "Theo hợp đồng"}`), "[Service charge: set by rule", ""},
		{fees(`{"value": null}`), "by rule", ""},
		{fees(""), "by rule", ""},
		{fees(free) + steps("Người yêu cầu nộp lệ phí"), "by rule", "fee"},
		{fees(`{"value": 0, "description": "Do HĐND tỉnh quy định"}`), "by rule", ""},
		{fees(`{"value": 20}`), "by rule", "fee"},
		{fees(`{"value": 2000, "currencyName": "USD"}`), "by rule", "fee"},
		{fees(`{"value": 7000}, {"value": 5000}`), "5.000", "fee"},
		{fees(`{"value": 8000, "description": "Cấp lại 4.000 đồng"}`), "8.000", "fee"},

		{`"isProvince": true`, "commune:", "office"},
		{`"departmentPromulgateCode": "H26"`, "commune:", ""},
		{`"departmentPromulgateCode": "H32"`, "commune:", ""},
		{`"isWard": false, "isProvince": true, "unitGroupsExecuting": [], "decisionNo": "9/QĐ-BXD"`, "H32.06", "office"},
		{province + `"unitGroupsExecuting": ["Sở Xây dựng"]`, "department:H32.06", ""},
		{province + `"unitGroupsExecuting": ["Sở Xây dựng - tỉnh Quảng Ninh"]`, "department:H32.06", "office"},
		{province + `"unitGroupsExecuting": ["Sở Xây dựng", "Ủy ban nhân dân cấp tỉnh"]`, "department:H32.06", ""},
		{province + `"unitGroupsExecuting": ["Sở Xây dựng", "Sở Tư pháp"]`, "department:", "office"},
		{province + `"unitGroupsExecuting": ["Cơ quan được UBND cấp tỉnh giao"]`, "department:H32.06", "office"},

		{second("b) Hồ sơ cấp lại:", "Giấy cũ"), "1+0 0+1? ", ""},
		{second("* Giấy tờ phải xuất trình:", "Căn cước"), "1+0 0+1 ", ""},
		{second("* Lưu ý:", "Bản chụp phải rõ nét"), "1+0 [", ""},
		{second("", "Giấy ủy quyền (nếu có);"), "1+0 0+1? ", ""},
		{second("", "Ví dụ: sổ đỏ"), "1+0 [", ""},
		{second("", "Người yêu cầu nộp các giấy tờ sau:"), "1+0 [", ""},
		{second("", "Trường hợp đã có dữ liệu thì không phải tải lên"), "1+0 [", ""},
		{second("", "Bản vẽ; hợp đồng đối với trường hợp thuê"), "1+0 0+1? ", "requirements"},
		{second("b) Hồ sơ cấp lại:", "Bản vẽ; hợp đồng đối với trường hợp thuê"), "1+0 0+1? ", ""},
		{second("", "Giấy chứng nhận quyền sở hữu nhà được cấp theo luật qua các thời kỳ"), "1+0 0+1? ", ""},
		{`"note": "Chỉ áp dụng đến hết năm"`, "commune:", "text"},
	} {
		_, j := read(t, changedRecord(t, c.members))
		if len(j.Drafts.Entries) != 1 {
			t.Errorf("%s is held back: %v", c.members, j.Findings)
			continue
		}
		got := termsOf(j.Drafts.Entries[0])
		if !strings.Contains(got, c.want) || !strings.HasSuffix(got, "["+c.mark+"]") {
			t.Errorf("%s\ngives %s, want %q with mark %q", c.members, got, c.want, c.mark)
		}
	}
}

func TestARecordThatCannotBeTrustedIsHeldBack(t *testing.T) {
	for _, c := range []struct {
		file []byte
		want string
	}{
		{changedRecord(t, `"state": "Bị bãi bỏ"`), "not-in-force"},
		{changedRecord(t, `"state": "DRAFT"`), "unknown-state"},
		{changedRecord(t, channel(7, "OTHER", "", "")), "limit-no-unit"},
		{changedRecord(t, channel(0, "WORKING_DAY", "", "")), "no-limit"},
		{changedRecord(t, channel(5, "DAY", "", `{"value": -5000}`)), "fee-unreadable"},
		{changedRecord(t, channel(5, "DAY", "", strings.Repeat("1,", 2000)+"1")), "unreadable"},
		{changedRecord(t, `"unitGroupsExecuting": ["Chi cục Hải quan khu vực"]`), "unknown-agency"},
		{changedRecord(t, `"unitGroupsExecuting": [], "isVertical": true`), "unknown-agency"},
		{[]byte(strings.Replace(pageRecord, " Ngày làm việc", "", 1)), "time-fee-glued"},
		{[]byte(`{"code": "NOT_FOUND", "data": null}`), "unreadable"},
	} {
		all, j := read(t, c.file)
		if got := codes(j.Findings, all.Entries[0].Code); len(j.Drafts.Entries) > 0 || !slices.Contains(got, c.want) {
			t.Errorf("%d drafts with faults %v, want none for %s", len(j.Drafts.Entries), got, c.want)
		}
	}
}

func TestThePublishedVersionAnswersWhatARecordLeavesOpen(t *testing.T) {
	known := tables()
	known.Procedures = []directory.Procedure{{
		Code: "1.000001", Version: 1, Valid: directory.Period{From: "2026-01-01"},
		Level: "department", Office: "H32.06", Limit: directory.Limit{Amount: 12, Unit: directory.Day},
	}}

	for _, agencies := range []string{``, `"UBND cấp tỉnh"`, `"Sở Tư pháp", "Sở Xây dựng"`} {
		record := changedRecord(t, channel(1, "OTHER", "", `{"value": 0}`)+
			`, "isWard": false, "isProvince": true, "unitGroupsExecuting": [`+agencies+`]`)
		c, err := catalogue.Read("x", record, catalogue.NewMap(known), nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := termsOf(c.Entries[0]); got != "department:H32.06 12 day 1+0 0+2 [office limit]" {
			t.Errorf("agencies %s: %s", agencies, got)
		}
	}
}

func TestABrokenRecordAfterOthersIsToldWithItsLine(t *testing.T) {
	b := []byte(apiRecord + "\n{\n\"code\" 1}")
	_, err := catalogue.Read("x", b, catalogue.NewMap(tables()), nil)
	if want := fmt.Sprint("line ", 1+bytes.Count(b, []byte("\n"))); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("error = %v, want %s", err, want)
	}
}

func TestActsThatRunTogetherOnAPageAreParted(t *testing.T) {
	const acts = "Hòa giải01/2014/NQLT-CP-UBTƯMTTQVNMột cửa118/2025/NĐ- CPPhân định151/2025/NĐ-CLuật 18/2017/QH14"
	page := strings.Replace(pageRecord, "Luật 18/2017/QH14", acts, 1)
	read, err := catalogue.Read("page.json", []byte(page), catalogue.NewMap(tables()), nil)
	if err != nil {
		t.Fatal(err)
	}

	got := read.Entries[0].LegalBasis
	for i, want := range []string{"01/2014/NQLT-CP-UBTƯMTTQVN", "118/2025/NĐ-CP", "151/2025/NĐ-CP", "18/2017/QH14"} {
		if i >= len(got) || !strings.Contains(got[i], want) || strings.Count(got[i], "/20") != 1 {
			t.Fatalf("acts = %q, want %s alone in place %d", got, want, i)
		}
	}
}
