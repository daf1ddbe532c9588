package catalogue

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/normalize"
)

// LintTariffs checks the body of the annex [tariff.Annex] against the procedures.
func LintTariffs(body []byte, t Tables) (found []Finding) {
	var b tariff.Book
	if err := DecodeStrictly(body, &b); err != nil {
		return []Finding{{Code: BadAnnex, Args: []string{err.Error()}}}
	}
	add := func(at string, s tariff.Scope, why directory.Text) {
		if why = cmp.Or(scopeFault(s, t), why); why.VI != "" {
			found = append(found, Finding{
				Code: BadTariff, Path: at, Procedure: excerpt(strings.Join(s.Procedures, " ")),
				Args: []string{why.VI, why.EN},
			})
		}
	}
	for i, r := range b.Rates {
		add(path("rates", i), r.Scope, cmp.Or(rateFault(r, t), clash(r, b.Rates[:i])))
	}
	for i, r := range b.Reliefs {
		add(path("reliefs", i), r.Scope, reliefFault(r, b.Reliefs[:i]))
	}
	return found
}

func because(vi, en string, args ...any) directory.Text {
	return directory.Text{VI: fmt.Sprintf(vi, args...), EN: fmt.Sprintf(en, args...)}
}

// feesOf are the fees of all versions of a procedure.
func (t Tables) feesOf(code string) (out []directory.Fee) {
	for _, p := range t.Procedures {
		if p.Code == code {
			out = append(out, p.Fees...)
		}
	}
	return out
}

func scopeFault(s tariff.Scope, t Tables) directory.Text {
	for _, code := range s.Procedures {
		if !slices.ContainsFunc(t.feesOf(code), s.Covers) {
			return because("danh mục không có thủ tục %s với khoản thu %q; hãy sửa hoặc bỏ",
				"the catalogue has no procedure %s with the fee %q; correct or remove it", code, s.Fee)
		}
	}
	for _, c := range s.Channels {
		if tariffChannels[c] == "" {
			return because("cách nộp %q: cần direct, online hoặc postal",
				"channel %q: want direct, online or postal", c)
		}
	}
	switch err := s.Valid.Validate(); {
	case err != nil:
		return because("thời gian áp dụng không hợp lệ (%v)", "%v", err)
	case len(s.Procedures) == 0:
		return because("hãy ghi mã thủ tục",
			"name the procedures")
	case s.Basis == "" || len(s.Basis) > maxTariffText:
		return because("hãy ghi căn cứ pháp lý, tối đa 500 byte",
			"name the legal basis, in at most 500 bytes")
	}
	return directory.Text{}
}

// maxTariffText bounds what goes into the reason of a bill, in bytes.
const maxTariffText = 500

func rateFault(r tariff.Rate, t Tables) directory.Text {
	for _, p := range t.Procedures {
		other := func(f directory.Fee) bool { return f.Name.VI != p.Fees[0].Name.VI }
		if r.Fee == "" && slices.Contains(r.Procedures, p.Code) && slices.ContainsFunc(tariff.OwnFees(p.Fees), other) {
			return because("thủ tục %s có nhiều khoản thu; hãy ghi tên khoản thu của mức này",
				"procedure %s has several fees; name the one that the rate is for", p.Code)
		}
	}
	for _, n := range []uint64{r.Amount, r.Later, r.Most} {
		if n > tariff.MaxAmount || n > 0 && n < 500 { // with English settings, 15.000 becomes 15
			return because("%d đồng là số tiền bất thường; hãy ghi bằng đồng, không có dấu chấm",
				"%d đồng is no likely amount; write it in đồng, without dots", n)
		}
	}
	switch {
	case tariffUnits[r.Per] == "":
		return because("đơn vị %q: cần copy, page, case hoặc để trống",
			"unit %q: want copy, page or case, or none", r.Per)
	case r.Per != tariff.PerPage && max(r.FromPage, r.Later, r.Most) > 0:
		return because("mức thu từ trang sau và mức tối đa chỉ dùng khi tính theo trang",
			"a later rate and a ceiling are for prices by the page")
	case (r.FromPage > 0) != (r.Later > 0):
		return because("hãy ghi cả trang bắt đầu và mức thu từ trang đó",
			"give the later rate together with its first page")
	}
	return directory.Text{}
}

// clash finds an earlier rate that neither goes before r nor after it.
func clash(r tariff.Rate, earlier []tariff.Rate) directory.Text {
	for _, e := range earlier {
		if e.Valid.From == r.Valid.From && meet(e.Procedures, r.Procedures) &&
			(e.Fee == "" || r.Fee == "" || normalize.Key(e.Fee) == normalize.Key(r.Fee)) &&
			(len(e.Channels)+len(r.Channels) == 0 || meet(e.Channels, r.Channels)) {
			return because("hai mức của cùng khoản thu và cách nộp bắt đầu cùng ngày; hãy giữ một",
				"two rates for this fee and channel begin on the same day; keep one")
		}
	}
	return directory.Text{}
}

func meet[T comparable](a, b []T) bool {
	return slices.ContainsFunc(a, func(v T) bool { return slices.Contains(b, v) })
}

func reliefFault(r tariff.Relief, earlier []tariff.Relief) directory.Text {
	switch {
	case !idForm().MatchString(r.ID) || slices.ContainsFunc(earlier, func(e tariff.Relief) bool { return e.ID == r.ID }):
		return because("mã diện %q: không được trùng, chỉ gồm chữ a đến z, chữ số và _",
			"id %q: want one of its own, of letters a to z, digits and _", r.ID)
	case r.Name.VI == "" || len(r.Name.VI) > maxTariffText:
		return because("hãy ghi đối tượng miễn, giảm, tối đa 500 byte",
			"say who has the relief, in at most 500 bytes")
	case r.Percent == 0 || r.Percent > 100:
		return because("tỷ lệ giảm phải từ 1 đến 100",
			"want a percentage from 1 to 100")
	}
	return directory.Text{}
}
