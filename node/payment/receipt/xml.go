package receipt

import (
	"time"
	"unicode/utf8"

	"motcua/crypto/xades"
	"motcua/directory"
	"motcua/node/base/i18n"
)

// formatVersion is that of decision 1233/QĐ-CT.
const formatVersion = "2.1.1"

// Lengths in characters, as the format has them for invoices. Names and addresses have [MaxText].
const (
	MaxItem    = 500 // the name of a fee
	maxRemark  = 255
	maxOthers  = 500 // all of TTKhac
	maxCashier = 100
)

// Clip shortens a text to n characters, and shows that it did.
func Clip(s string, n int) string {
	if utf8.RuneCountInString(s) <= n {
		return s
	}
	return string([]rune(s)[:n-1]) + "…"
}

// SignXML returns the Signature element for the data of a document: see [xades.Signer.Sign].
type SignXML = func(data xades.Element) (xades.Element, error)

// XML is the receipt itself, in law. Its PDF only shows it.
func (r Receipt) XML(sign SignXML) ([]byte, error) {
	tag, field := xades.Tag, xades.Text
	var items []xades.Element
	for i, it := range r.Items {
		items = append(items,
			tag("KThu", field("STT", i+1), field("TLPhi", Clip(it.Name, MaxItem)), field("STien", it.Amount)))
	}
	return signed("BLai", "TCThu", sign, tag("DLBLai "+xades.DataID,
		tag("TTChung", field("PBan", formatVersion), field("TBLai", i18n.VI.T("bl.name")), r.Ref.xml(),
			field("NLap", r.Day()), field("DVTTe", "VND"), field("HTTToan", r.meansWords()),
			r.Replaces.relatedXML()),
		tag("NDBLai", tag("TCThu", r.Issuer.xml("MST")), tag("NNop", r.Payer.payerXML()), tag("DSKThu", items...),
			tag("TToan", field("TgTTTBSo", r.Amount), field("TgTTTBChu", InWords(r.Amount)))),
		tag("TTKhac", r.othersXML())))
}

// othersXML has the fields that the form lacks. The cashier is left out where there is no room.
func (r Receipt) othersXML() xades.Element {
	needed := other("bl.dossier", r.Code) + other("bl.lookup_code", r.Lookup)
	all := needed + other("takings.by", Clip(r.Cashier, maxCashier))
	if utf8.RuneCountInString(string(all)) > maxOthers {
		return needed
	}
	return all
}

// XML is the summary as the tax office gets it.
func (s Summary) XML(sign SignXML) ([]byte, error) {
	tag, field := xades.Tag, xades.Text
	var lines []xades.Element
	for i, l := range s.Lines {
		lines = append(lines, tag("DLieu", field("STT", i+1), l.Ref.xml(), field("NLap", l.Day),
			field("TLPhi", Clip(l.Fees, MaxItem)), field("STien", l.Amount), field("TThai", l.Status),
			field("KDLDChinh", period(l.Period)), l.Related.relatedXML(), field("GTrinh", Clip(l.Reason, maxRemark)),
			field("GChu", Clip(l.Note, maxRemark))))
	}
	return signed("BTHDLieu", "NNT", sign, tag("DLBTHop "+xades.DataID,
		tag("TTChung", field("PBan", formatVersion), field("MSo", "01/TH-BLĐT"),
			field("Ten", i18n.VI.T("bl.summary_name")), field("SBTHDLieu", s.Number), field("LKDLieu", "N"),
			field("KDLieu", period(s.Day)), s.roundXML(), field("NLap", directory.DateOf(time.UnixMilli(s.At))),
			field("TNNT", s.Issuer.Name), field("MST", s.Issuer.TaxCode), field("DVTTe", "VND")),
		tag("NDBTHDLieu", tag("DSDLieu", lines...))))
}

// roundXML says whether a summary is the first of its day, or which supplement it is.
func (s Summary) roundXML() xades.Element {
	if s.Number <= 1 {
		return xades.Text("LDau", 1)
	}
	return xades.Text("LDau", 0) + xades.Text("BSLThu", s.Number-1)
}

// period writes a day as a period of data, "" for none. Other dates are written year first.
func period(day directory.Date) string {
	if day == "" {
		return ""
	}
	return day.Time().Format("02/01/2006")
}

func signed(root, signer string, sign SignXML, data xades.Element) ([]byte, error) {
	signature, err := sign(data)
	if err != nil {
		return nil, err
	}
	return xades.Document(xades.Tag(root, data, xades.Tag("DSCKS", xades.Tag(signer, signature)))), nil
}

func (r Ref) xml() xades.Element {
	return xades.Text("KHMSBLai", Form) + xades.Text("KHBLai", r.Series) + xades.Text("SBLai", r.Number)
}

func (r Ref) relatedXML() xades.Element {
	if r.Number == 0 {
		return ""
	}
	return xades.Tag("TTBLLQuan", r.xml())
}

// payerXML gives a personal number an element of its own.
func (p Party) payerXML() xades.Element {
	if p.IsPerson() {
		return p.xml("CCCDan")
	}
	return p.xml("MST")
}

func (p Party) xml(codeName string) xades.Element {
	return xades.Text("Ten", Clip(p.Name, MaxText)) + xades.Text(codeName, p.TaxCode) +
		xades.Text("DChi", Clip(p.Address, MaxText)) + xades.Text("SDThoai", p.Phone) + xades.Text("STKNHang", p.Account)
}

// other is a field that the form does not have.
func other(key, value string) xades.Element {
	return xades.Tag("TTin",
		xades.Text("TTruong", i18n.VI.T(key)), xades.Text("KDLieu", "String"), xades.Text("DLieu", value))
}
