package doctor

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory/health"
	"motcua/node/signing"
	"motcua/node/signing/signer"
)

// renewWithin is how long before its end a certificate is raised: a new one takes weeks.
const renewWithin = 60 * 24 * time.Hour

// Signing judges whether the office can sign, and check what others have signed.
func Signing(s signing.Status, now time.Time) (out []Finding) {
	switch {
	case !s.SetUp:
		out = append(out, Found("signing", health.Fine, Say("no signing program is set up (motcua node signing)",
			"chưa thiết lập chương trình ký số (motcua node signing)")))
	case s.Problem != "":
		out = append(out, Found("signing", health.Wrong,
			Say("the signing program does not answer: %s", "chương trình ký số không trả lời: %s", s.Problem),
			Say("see why: journalctl -u motcua-signer -n 50", "xem lý do: journalctl -u motcua-signer -n 50")))
	case !slices.ContainsFunc(s.Keys, func(k signing.KeyStatus) bool { return k.Holder == signer.Office }):
		out = append(out, Found("signing", health.Wrong,
			Say("the signing program has no key of the office", "chương trình ký số chưa có khóa của cơ quan"),
			Say(`add one with "holder": "office" to signer.json`, `thêm một khóa có "holder": "office" vào signer.json`)))
	}
	for _, k := range s.Keys {
		out = append(out, signingKey(k, now))
	}
	for _, p := range s.RootProblems {
		out = append(out, Found("signing", health.Doubt, verbatim(p),
			Say("replace or remove that file in the folder of roots", "thay hoặc xóa tệp đó trong thư mục chứng thư gốc")))
	}
	return out
}

func signingKey(k signing.KeyStatus, now time.Time) Finding {
	valid := Say("%s, valid until %s", "%s, có hạn đến %s", k.Name, day(k.Until))
	switch {
	case k.Problem != "":
		return Found("signing", health.Wrong, Say("%s cannot sign: %s", "%s không ký được: %s", k.Name, k.Problem),
			Say(`see manual/office/signing.md, "When nothing is signed"`, "xem manual/vi/ky-so.md"))
	case k.Until.Sub(now) < renewWithin:
		return Found("signing", health.Doubt, valid,
			Say("ask its issuer for a new certificate", "xin nơi cấp gia hạn chứng thư số"))
	case k.Missing.Name != "":
		return Found("signing", health.Doubt,
			Say("%s, lacks the certificate of its issuer %q", "%s, thiếu chứng thư của nơi cấp %q", valid, k.Missing.Name),
			Say("get it from %s, compare its fingerprint (manual/office/signing.md), "+
				"and put it into the folder of motcua node signing --roots",
				"lấy chứng thư từ %s, đối chiếu mã nhận dạng (manual/office/signing.md) "+
					"rồi đặt vào thư mục của motcua node signing --roots",
				cmp.Or(verbatim(k.Missing.Address), Say("that issuer", "nơi cấp đó"))))
	case !k.Trusted:
		return Found("signing", health.Doubt,
			Say("%s, leads to no trusted root", "%s, không dẫn tới chứng thư gốc tin cậy nào", valid),
			Say("put its issuers into the folder of motcua node signing --roots",
				"đặt chứng thư của các nơi cấp vào thư mục của motcua node signing --roots"))
	case k.SHA1:
		return Found("signing", health.Doubt,
			Say("%s, rests on SHA-1: no check calls its signatures valid",
				"%s, dùng SHA-1: chữ ký sẽ không được coi là hợp lệ khi kiểm tra", valid),
			Say("ask its issuer for one with SHA-256", "xin nơi cấp một chứng thư dùng SHA-256"))
	}
	return Found("signing", health.Fine, valid)
}
