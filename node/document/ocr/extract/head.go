package extract

import (
	"slices"
	"strings"

	"motcua/directory/normalize"
)

// head is the top of a paper's first page. Its numbers are places among the lines.
type head struct {
	begins bool
	motto  int // -1 for none
	column int // the left edge of the motto, if there is room for a column beside it; else 0
	title  int // -1 for none
	end    int // the first line of the body
	kind   Fact
}

// headLines bounds the lines between the motto and the body.
const headLines = 12

func headOf(s sheet, height int) head {
	h := head{motto: -1, title: -1}
	written := 0
	for i := 0; i < len(s.lines) && written < 8 && h.motto < 0; i++ {
		if left, ok := mottoIn(s.lines[i]); ok {
			if h.motto = i; left-s.text.Left > s.text.Width()/5 && s.text.Right-left < 3*s.text.Width()/4 {
				h.column = left
			}
		} else if Legible(s.lines[i]) > 1 {
			written++
		}
	}
	for h.end = h.motto + 1; h.end < min(len(s.lines), h.motto+1+headLines); h.end++ {
		l := s.lines[h.end].where(isWritten)
		if beginsAny(l.folded(), "kinh gui", "can cu") {
			break
		}
		if h.title < 0 {
			if h.kind = s.kindAt(h.end, h.column); h.kind.Value != "" {
				h.title = h.end
			}
		}
	}
	if h.motto < 0 && h.title >= 0 && (h.kind.Box.Top > s.text.Top+height/8 || !standsAlone(h.kind.Value)) {
		h.title, h.kind = -1, Fact{} // a heading inside a paper
	}
	if subject := s.subjectLine(h); subject != nil {
		h.title, h.kind = -1, Fact{Field: Kind, Value: "Công văn", Box: subject.box()}
	}
	h.begins = (h.motto >= 0 || h.title >= 0) && !s.isAnnex(h)
	return h
}

// mottoIn finds the name of the State, or of the Party, and returns its left edge.
func mottoIn(l line) (left int, ok bool) {
	l = l.where(isWritten)
	for _, m := range []struct {
		phrase string
		before int // words
	}{{"cong hoa xa", 0}, {"xa hoi chu", 2}, {"chu nghia viet", 4}, {"nghia viet nam", 5}, {"dang cong san", 0}} {
		if start, end := l.find(m.phrase); start >= 0 && inCapitals(l[start:end].text()) {
			return l[max(start-m.before, 0)].Box.Left, true
		}
	}
	if start, _ := l.find("doc lap tu do"); start >= 0 && len(l)-start <= 7 {
		return l[start].Box.Left - 2*l.size(), true
	}
	return 0, false
}

// leftOf is the part of a line that is in the left column.
func (h head) leftOf(l line) line {
	return l.where(func(w Word) bool { x, _ := w.Box.centre(); return x < h.column })
}

// subjectLine is the "V/v …" below the number, which only an official letter has there.
func (s sheet) subjectLine(h head) line {
	for i := h.motto + 1; i < h.end && (h.title < 0 || i < h.title); i++ {
		l := h.leftOf(s.lines[i]).where(isWritten)
		if beginsAny(l.folded(), "v v", "vv", "viv", "vlv", "vy", "ve viec") {
			return l
		}
	}
	return nil
}

// isAnnex tells whether the head says that the page goes with the paper before it.
func (s sheet) isAnnex(h head) bool {
	return slices.ContainsFunc(s.lines[h.motto+1:h.end], func(l line) bool {
		return strings.HasPrefix(l.text(), "(") && beginsAny(l.folded(), "kem theo", "ban hanh kem theo")
	})
}

// kindAt reads a title in capitals, which may go on in the next line. It returns the longest kind that the title
// begins with, in the spelling of the list: the marks of capitals are often read wrongly.
func (s sheet) kindAt(i, column int) (f Fact) {
	for _, l := range s.lines[i].phrases(3) {
		// A stamp of arrival often stands beside the title.
		l = l.where(isWritten).where(func(w Word) bool {
			return w.Confidence >= 85 || w.Confidence >= 20 && w.Box.Right > s.text.Left+s.text.Width()/8
		})
		if len(l) == 0 || !inCapitals(l.text()) || l.box().Right < column {
			continue
		}
		next := s.lines[min(i+1, len(s.lines)-1)].where(isWritten)
		title := l.folded() + " " + next.folded()
		for kind := range strings.SplitSeq(kinds, ", ") {
			if folded := normalize.Fold(kind); len(kind) > len(f.Value) && beginsAny(title, folded) {
				if f = (Fact{Field: Kind, Value: kind, Box: l.box()}); !beginsAny(l.folded(), folded) {
					f.Box = f.Box.join(next.box())
				}
			}
		}
	}
	return f
}

// standsAlone tells whether a title begins a paper even without the motto. "QUYẾT ĐỊNH:" also stands inside one.
func standsAlone(kind string) bool {
	return beginsAny(normalize.Fold(kind), "giay", "phieu", "trich luc", "don", "to khai", "hoa don", "bien lai",
		"can cuoc")
}

// kinds are those of Decree 30/2020/NĐ-CP, article 7, and the papers that people hand in most.
const kinds = "Nghị quyết, Nghị định, Thông tư, Quyết định, Chỉ thị, Quy chế, Quy định, Thông cáo, Thông báo, " +
	"Hướng dẫn, Chương trình, Kế hoạch, Phương án, Đề án, Báo cáo, Biên bản, Tờ trình, Hợp đồng, Công điện, " +
	"Bản ghi nhớ, Bản thỏa thuận, Kết luận, Điều lệ, Bản án, Di chúc, Hóa đơn, Biên lai, Sơ yếu lý lịch, " +
	"Giấy ủy quyền, Giấy mời, Giấy giới thiệu, Giấy nghỉ phép, Phiếu gửi, Phiếu chuyển, Phiếu báo, " +
	"Căn cước, Căn cước công dân, Giấy chứng minh nhân dân, Hộ chiếu, Giấy phép lái xe, " +
	"Giấy khai sinh, Giấy chứng sinh, Giấy báo tử, Giấy chứng tử, Giấy chứng nhận kết hôn, Trích lục, " +
	"Trích lục khai sinh, Trích lục khai tử, Trích lục kết hôn, Trích lục đăng ký giám hộ, " +
	"Giấy xác nhận, Giấy xác nhận tình trạng hôn nhân, Giấy xác nhận khuyết tật, Xác nhận thông tin về cư trú, " +
	"Phiếu lý lịch tư pháp, Giấy khám sức khỏe, Giấy ra viện, Giấy phép, Giấy phép xây dựng, Chứng chỉ, " +
	"Bằng tốt nghiệp, Giấy chứng nhận, Giấy chứng nhận quyền sử dụng đất, Giấy chứng nhận hộ nghèo, " +
	"Giấy chứng nhận đăng ký doanh nghiệp, Giấy chứng nhận đăng ký hộ kinh doanh, Giấy chứng nhận đăng ký tàu cá, " +
	"Giấy chứng nhận cơ sở đủ điều kiện an toàn thực phẩm, Chứng nhận đăng ký xe, Hợp đồng ủy quyền, " +
	"Hợp đồng chuyển nhượng quyền sử dụng đất, Hợp đồng tặng cho quyền sử dụng đất, Giấy cam đoan, Giấy đề nghị, " +
	"Đơn đề nghị, Đơn đăng ký, Đơn xin, Tờ khai, Tờ khai đăng ký khai sinh, Tờ khai đăng ký khai tử, " +
	"Tờ khai đăng ký kết hôn"
