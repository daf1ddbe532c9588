package doctor

import (
	"time"

	"motcua/directory/health"
	"motcua/node/records/selfaudit"
)

// selfAudit judges the last audit of the office's records; nothing before the first.
func selfAudit(s selfaudit.Summary) []Finding {
	if s.At == 0 {
		return nil
	}
	at := moment(time.Unix(s.At, 0))
	if s.Agrees() && s.Open > 0 { // they are for the office's head, not for whoever runs the machine
		return []Finding{Found("audit", health.Fine,
			Say("no difference; open matters of money: %d (%s)", "không có sai lệch; khoản tiền cần kiểm tra: %d (%s)",
				s.Open, at))}
	}
	if s.Agrees() {
		return []Finding{Found("audit", health.Fine, Say("the records agreed %s", "sổ sách khớp nhau %s", at))}
	}
	return []Finding{Found("audit", health.Doubt,
		Say("differences: %d, failed checks: %d (%s)", "sai lệch: %d, nội dung không đối chiếu được: %d (%s)",
			s.Differences, s.Failed, at),
		Say("list them with: motcua node audit", "xem chi tiết bằng lệnh: motcua node audit"))}
}
