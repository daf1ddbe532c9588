package doctor

import (
	"strings"

	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/base/i18n"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
)

// receipts judges electronic fee receipts. An office that takes fees without them is in doubt only: it may make its
// receipts with other software. A node of release 0.1 says nothing of them.
func receipts(s *payment.Standing) []Finding {
	if s == nil {
		return nil
	}
	if !s.SetUp && !s.TakesFees {
		return []Finding{Found("receipts", health.Fine,
			Say("no fee within a month; from 1 January 2027 receipts must be electronic (motcua node receipts)",
				"một tháng nay không thu phí; từ 01/01/2027 phải dùng biên lai điện tử (motcua node receipts)"))}
	}
	p := s.Provider
	grade, do := health.Fine, directory.Text{}
	words := Say("electronic; the next is %s", "điện tử; số tiếp theo là %s", s.Next)
	if p.Name.IsOnline() {
		name := directory.Text{EN: p.Name.Words(i18n.EN), VI: p.Name.Words(i18n.VI)}
		words = Say("electronic; %s gives the numbers", "điện tử; %s cấp số", name)
	} else if !s.NumbersItself() {
		words = Say("electronic; clerks type the provider's numbers", "điện tử; công chức nhập số của nhà cung cấp")
	}
	if warnings := s.Warnings(i18n.EN); len(warnings) > 0 {
		grade = health.Doubt
		words = directory.Text{EN: strings.Join(warnings, " "), VI: strings.Join(s.Warnings(i18n.VI), " ")}
		do = Say("motcua node receipts --help, or the page Fees and cash at the desk",
			"motcua node receipts --help, hoặc trang Thu phí và chốt quỹ")
	}
	stuck := p.Name.IsOnline() && !p.Connected || p.Trouble == receipt.BadAccount || p.Trouble == receipt.BadSeries
	unsigned := !s.Signer && s.Unsigned > 0 || s.WrongKey
	if unsigned || stuck || s.NumbersItself() && s.Left == 0 || s.Refused > 0 {
		grade = health.Wrong
	}
	return []Finding{Found("receipts", grade, words, do)}
}
