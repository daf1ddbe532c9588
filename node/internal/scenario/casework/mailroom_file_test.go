package casework_test

import (
	"testing"

	"motcua/directory/catalogue"
	"motcua/node/act"
	"motcua/node/internal/casework/mailroom"
)

func FuzzACarriersFile(f *testing.F) {
	const head = "BẢNG KÊ\nMã hồ sơ;Số hiệu bưu gửi;Trạng thái\n"
	f.Add([]byte(head + "H32.22651-270104-0001;EB123456789VN;Phát thành công\n;EB1VN;Chuyển hoàn\n;EB2VN;Lưu kho\n"))
	f.Add([]byte("<table><tr><th>Mã vận đơn<th>Tình trạng<tr><td>EB1VN<td>Đã hoàn</table>"))
	f.Fuzz(func(t *testing.T, file []byte) {
		lines, _, err := mailroom.ReadFile(file, &catalogue.Meanings{})
		if err != nil && lines != nil {
			t.Fatalf("a refused file has %d lines", len(lines))
		}

		for _, l := range lines {
			ended := l.Outcome == act.Delivered || l.Outcome == act.Undelivered
			if ended && l.Unknown != "" {
				t.Errorf("the unknown state %q ends the delivery of row %d", l.Unknown, l.Row)
			}
		}
	})
}
