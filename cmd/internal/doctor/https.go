package doctor

import (
	"cmp"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/office/config"
	"motcua/node/server/https"
)

// HTTPS judges the certificate of a node's pages; nothing where the node does not serve HTTPS itself.
func HTTPS(s *https.Status, now time.Time) []Finding {
	if s == nil {
		return nil
	}
	from := map[string]directory.Text{
		https.FromFile: Say("a file", "một tệp"), https.FromACME: verbatim("ACME"),
		https.FromProvince: Say("the province's authority", "tổ chức chứng thực của tỉnh"),
	}
	words := Say("%s, from %s, until %s", "%s, lấy từ %s, có hạn đến %s", s.Host, from[s.Source], moment(s.Ends))
	remedy := Say("the province says once who certifies: motcua settings set --help",
		"tỉnh chọn nơi cấp chứng thư một lần: motcua settings set --help")
	if s.Source == https.FromFile {
		remedy = Say("put a renewed certificate into the file of --certificate",
			"đặt chứng thư đã gia hạn vào tệp của --certificate")
	}
	remedy = cmp.Or(verbatim(strings.Join(s.Problems, "; ")), remedy)
	switch {
	case s.Source == https.FromProxy:
		return []Finding{Found("https", health.Fine,
			Say("%s: the proxy has the certificate", "%s: chứng thư nằm ở máy chủ proxy", s.Host))}
	case s.Source == "":
		words = Say("%s has no certificate yet, and browsers warn", "%s chưa có chứng thư, trình duyệt sẽ cảnh báo", s.Host)
		return []Finding{Found("https", health.Wrong, words, remedy)}
	case !now.Before(s.Ends):
		return []Finding{Found("https", health.Wrong, Say("%s: it has ended", "%s: đã hết hạn", words), remedy)}
	case s.Late || len(s.Problems) > 0:
		return []Finding{Found("https", health.Doubt, words, remedy)}
	}
	return []Finding{Found("https", health.Fine, words)}
}

// Settings tells whose settings hold; nothing where the province has made none.
func Settings(s config.Status) []Finding {
	if len(s.Province) == 0 {
		return nil
	}
	words := Say("the province's: %s", "của tỉnh: %s", strings.Join(s.Province, ", "))
	if len(s.Own) > 0 {
		words = join(words, Say("the office's own: %s", "của riêng cơ quan: %s", strings.Join(s.Own, ", ")))
	}
	if s.Problem != "" {
		return []Finding{Found("settings", health.Doubt, words, Say("notices wait for a secret that has not come: %s",
			"thông báo đang chờ một mật khẩu chưa được gửi đến: %s", s.Problem))}
	}
	return []Finding{Found("settings", health.Fine, words)}
}
