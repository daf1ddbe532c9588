package doctor

import (
	"os"
	"strconv"
	"strings"

	"motcua/directory/health"
)

// wantedBuffer is the room in bytes that QUIC asks for its socket, in each direction.
const wantedBuffer = 7 << 20

// socketBuffer is the most that Linux grants a socket of an ordinary user: twice its setting (socket(7)). It is 0
// where the system does not tell.
func socketBuffer() int {
	setting := func(name string) int {
		b, _ := os.ReadFile("/proc/sys/net/core/" + name)
		n, _ := strconv.Atoi(strings.TrimSpace(string(b)))
		return n
	}
	return 2 * min(setting("rmem_max"), setting("wmem_max"))
}

func (m Machine) buffers() Finding {
	switch {
	case m.Buffer == 0:
		return Found("UDP buffers", health.Fine, Say("no limit is known", "không thấy giới hạn nào"))
	case m.Buffer < wantedBuffer:
		return Found("UDP buffers", health.Doubt,
			Say("%d KiB: bursts of packets are lost and sent again",
				"%d KiB: khi dữ liệu đến dồn dập, gói tin bị mất và phải gửi lại", m.Buffer>>10),
			Say("set net.core.rmem_max and net.core.wmem_max to %d in /etc/sysctl.d, "+
				"run sysctl --system, and restart the service",
				"đặt net.core.rmem_max và net.core.wmem_max bằng %d trong /etc/sysctl.d, "+
					"chạy sysctl --system rồi khởi động lại dịch vụ", wantedBuffer))
	}
	return Found("UDP buffers", health.Fine, Say("large enough for bursts", "đủ chỗ khi dữ liệu đến dồn dập"))
}
