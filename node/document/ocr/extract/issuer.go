package extract

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/directory/normalize"
)

// bodies are how the names of issuers begin.
const bodies = "Ủy ban nhân dân, Hội đồng nhân dân, UBND, HĐND, Ủy ban, Hội đồng, Chính phủ, Thủ tướng Chính phủ, " +
	"Quốc hội, Bộ, Sở, Phòng, Cục, Tổng cục, Chi cục, Ban, Văn phòng, Trung tâm, Chi nhánh, Công an, Thanh tra, " +
	"Tòa án nhân dân, Viện kiểm sát nhân dân, Bảo hiểm xã hội, Kho bạc Nhà nước, Ngân hàng, Bệnh viện, Trạm, " +
	"Trường, Công ty, Hội, Hiệp hội, Liên đoàn, Quỹ, Tỉnh ủy, Đảng ủy"

// places are the words before the name of a place.
const (
	places      = "tỉnh, thành phố, " + smallPlaces
	smallPlaces = "huyện, quận, thị xã, thị trấn, xã, phường, đặc khu"
)

// terms are the other frequent words in the names of issuers.
const terms = "và, Nội vụ, Tư pháp, Tài chính, Xây dựng, Y tế, Công an, Quốc phòng, Ngoại giao, Ngoại vụ, " +
	"Công Thương, Nông nghiệp, Môi trường, Tài nguyên, Giáo dục, Đào tạo, Khoa học, Công nghệ, Văn hóa, Thể thao, " +
	"Du lịch, Dân tộc, Tôn giáo, Kế hoạch, Đầu tư, Lao động, Thương binh, Xã hội, Giao thông vận tải, Thông tin, " +
	"Truyền thông, Phát triển nông thôn, Kinh tế, Hạ tầng, Đô thị, Chính phủ, Đăng ký đất đai, Đăng ký kinh doanh, " +
	"Phục vụ hành chính công, Quản lý, Việt Nam, Mặt trận Tổ quốc"

// provinces are those of today, and those that papers from before July 2025 name.
const provinces = "An Giang, Bà Rịa, Vũng Tàu, Bạc Liêu, Bắc Giang, Bắc Kạn, Bắc Ninh, Bến Tre, Bình Dương, " +
	"Bình Định, Bình Phước, Bình Thuận, Cà Mau, Cao Bằng, Cần Thơ, Đà Nẵng, Đắk Lắk, Đắk Nông, Điện Biên, Đồng Nai, " +
	"Đồng Tháp, Gia Lai, Hà Giang, Hà Nam, Hà Nội, Hà Tĩnh, Hải Dương, Hải Phòng, Hậu Giang, Hòa Bình, Hồ Chí Minh, " +
	"Huế, Hưng Yên, Khánh Hòa, Kiên Giang, Kon Tum, Lai Châu, Lạng Sơn, Lào Cai, Lâm Đồng, Long An, Nam Định, " +
	"Nghệ An, Ninh Bình, Ninh Thuận, Phú Thọ, Phú Yên, Quảng Bình, Quảng Nam, Quảng Ngãi, Quảng Ninh, Quảng Trị, " +
	"Sóc Trăng, Sơn La, Tây Ninh, Thái Bình, Thái Nguyên, Thanh Hóa, Thừa Thiên Huế, Tiền Giang, Trà Vinh, " +
	"Tuyên Quang, Vĩnh Long, Vĩnh Phúc, Yên Bái"

// letterhead reads the issuer from the capitals beside the motto. The body above it stands first, so the issuer begins
// at the last line that begins like the name of a body.
func (s sheet) letterhead() Fact {
	var words line
	isLabel := func(w Word) bool { return numberLabel().MatchString(w.Text) && !inCapitals(w.Text) }
	for i := max(s.head.motto-1, 0); i < min(s.head.motto+5, s.head.end); i++ {
		l := s.head.leftOf(s.lines[i]).where(func(w Word) bool { return isWritten(w) && inCapitals(w.Text) })
		if i == s.head.title || words != nil && slices.ContainsFunc(s.lines[i], isLabel) {
			break
		}
		if _, n := longestOf(bodies, l); n > 0 && len(l) > 1 {
			words = l
		} else if words != nil && len(l) > 1 {
			words = append(words, l...)
		}
	}
	return Fact{Field: Issuer, Value: s.spell(words), Box: words.box()}
}

// longestOf finds the longest entry of a list that the words begin with, and counts its words.
func longestOf(list string, l line) (entry string, words int) {
	for e := range strings.SplitSeq(list, ", ") {
		if n := strings.Count(e, " ") + 1; e != "" && n > words && n <= len(l) && l[:n].folded() == normalize.Fold(e) {
			entry, words = e, n
		}
	}
	return entry, words
}

// spell writes the name of a body in small letters. It returns "" if one of its words is in doubt.
func (s sheet) spell(l line) string {
	var out []string
	inPlace := false
	for len(l) > 0 {
		text, n := longestOf(spellingsAfter(out), l)
		if n > 0 {
			inPlace = slices.Contains(strings.Split(places, ", "), text)
		} else if text, n = s.spelledElsewhere(l); n == 0 {
			if l[0].Confidence < 85 {
				return ""
			}
			if text, n = strings.ToLower(l[0].Text), 1; inPlace || len(out) == 1 {
				text = capitalise(text)
			}
		}
		out, l = append(out, text), l[n:]
	}
	return strings.Join(out, " ")
}

// spellingsAfter lists the known words that may follow in the name of a body. The name of a commune or district has
// none: "Vĩnh Phương" does not end in "phường".
func spellingsAfter(before []string) string {
	n := len(before)
	isKind := func(i int) bool { return i >= 0 && slices.Contains(strings.Split(smallPlaces, ", "), before[i]) }
	switch {
	case n == 0:
		return bodies
	case isKind(n - 1), isKind(n-2) && !isDigits(before[n-1]) && !strings.Contains(before[n-1], " "):
		return ""
	case strings.HasSuffix(before[n-1], "nhân dân"), strings.HasSuffix(before[n-1], "ND"):
		return places + ", " + provinces
	}
	return terms + ", " + places + ", " + provinces
}

// spelledElsewhere finds the first two or three words in the small letters of the page, whose marks are read better.
func (s sheet) spelledElsewhere(l line) (text string, words int) {
	for n := min(len(l), 3); n > 1; n-- {
		sought := l[:n].folded()
		for _, other := range s.lines[:min(len(s.lines), 25)] {
			start, end := other.find(sought)
			if start >= 0 && !inCapitals(other[start:end].text()) && other[start:end].confidence() >= 85 {
				return strings.TrimFunc(other[start:end].text(), unicode.IsPunct), n
			}
		}
	}
	return "", 0
}

func capitalise(word string) string {
	first, size := utf8.DecodeRuneInString(word)
	return string(unicode.ToUpper(first)) + strings.ToLower(word[size:])
}

// issuerSpot finds the issuer behind its label, on a paper that has no letterhead.
func (s sheet) issuerSpot() []spot {
	if s.letterhead().Value != "" {
		return nil
	}
	for _, l := range s.lines {
		if l = trimSpecks(l); beginsAny(l.folded(), "noi dang ky", "co quan cap", "co quan dang ky") {
			return []spot{{Field: Issuer, Box: l.box(), words: l, parse: parseIssuer}}
		}
	}
	return nil
}

func parseIssuer(l line) []part {
	l = trimSpecks(afterColon(l))
	body, n := longestOf(bodies, l)
	if n == 0 || len(l) == n || len(l) > 20 {
		return nil
	}
	return []part{{text: body + " " + strings.TrimRight(l[n:].text(), ".,;"), confidence: l.confidence()}}
}

// afterColon are the words behind the first colon.
func afterColon(l line) line {
	at := slices.IndexFunc(l, func(w Word) bool { return strings.Contains(w.Text, ":") })
	if at < 0 {
		return nil
	}
	l = slices.Clone(l[at:])
	_, l[0].Text, _ = strings.Cut(l[0].Text, ":")
	return l
}
