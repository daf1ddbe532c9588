package form

import (
	"fmt"
	"strconv"
	"unicode"
	"unicode/utf8"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"

	"motcua/directory"
)

var (
	tooLarge = directory.Text{
		VI: "Nội dung tờ khai quá dài. Hãy rút gọn, phần còn lại gửi kèm dưới dạng tệp.",
		EN: "The form is too long. Shorten it, and attach the rest as a file.",
	}
	wholeHint   = directory.Text{VI: "Số nguyên", EN: "A whole number"}
	timeHint    = directory.Text{VI: "Giờ và phút, ví dụ 14:05", EN: "Hour and minute, for example 14:05"}
	decimalHint = directory.Text{
		VI: "Có thể có phần thập phân, ví dụ 250,5", EN: "Decimals are allowed, for example 250.5",
	}
	unknownAnswer = directory.Text{
		VI: "Tờ khai có mục không thuộc thủ tục này. Tải lại trang và điền lại.",
		EN: "The form holds an answer that this procedure does not ask for. Reload the page and fill it in again.",
	}
)

func missingAnswer(f Field) directory.Text {
	switch f.Label = f.FullLabel(); f.Kind {
	case Boolean:
		return phrase("Đánh dấu vào ô “%s”", "Tick the box “%s”", f.Label)
	case Choice:
		return about(f.Label, "Chọn %s", "Select %s")
	case Ticks:
		return phrase("Đánh dấu ít nhất một ô ở mục “%s”", "Tick at least one box of “%s”", f.Label)
	case Rows:
		return counted(f.Label, max(f.MinRows, 1), "Mục “%s” cần ít nhất %d dòng", "“%s” needs at least %d row(s)")
	}
	return about(f.Label, "Nhập %s", "Enter %s")
}

// malformed words a fault by the rule that was broken; the form's own x-error comes first.
func malformed(f Field, fault jsonschema.ErrorKind) directory.Text {
	if f.Error.VI != "" {
		return f.Error
	}
	f.Label = f.FullLabel()
	switch k := fault.(type) {
	case *kind.MaxLength:
		return counted(f.Label, k.Want, "%s không được quá %d ký tự", "%s must be %d characters or fewer")
	case *kind.MinLength:
		return counted(f.Label, k.Want, "%s phải có ít nhất %d ký tự", "%s must be %d characters or more")
	}
	switch f.Kind {
	case Date:
		return about(f.Label, "Nhập %s theo dạng ngày/tháng/năm, ví dụ 24/11/2026",
			"Enter %s as day/month/year, for example 24/11/2026")
	case Integer:
		return f.ranged("%s phải là số nguyên từ %s đến %s", "%s must be a whole number from %s to %s")
	case Number:
		vi := fmt.Sprintf("%%s phải là số từ %%s đến %%s, tối đa %d chữ số thập phân", f.Decimals)
		en := "%s must be a number from %s to %s, with at most two decimals"
		if f.Decimals == 1 {
			en = "%s must be a number from %s to %s, with at most one decimal"
		}
		return f.ranged(vi, en)
	case Choice, Ticks, Listed:
		return about(f.Label, "Chọn %s trong danh sách", "Select %s from the list")
	case Time:
		return about(f.Label, "Nhập %s theo dạng giờ:phút, ví dụ 14:05", "Enter %s as hour:minute, for example 14:05")
	case Rows:
		return counted(f.Label, f.MaxRows, "Mục “%s” có tối đa %d dòng. Phần còn lại hãy gửi kèm dưới dạng tệp",
			"“%s” takes at most %d rows. Attach the rest as a file")
	}
	return about(f.Label, "Nhập %s đúng dạng", "Enter %s in the right form")
}

// ranged puts label and bounds into a sentence, the bounds in the digits of its language.
func (f Field) ranged(vi, en string) directory.Text {
	low, high := f.digits(strconv.FormatInt(f.Minimum, 10)), f.digits(strconv.FormatInt(f.Maximum, 10))
	return phrase(vi, en, f.Label, low, high)
}

func about(label directory.Text, vi, en string) directory.Text {
	return directory.Text{VI: fmt.Sprintf(vi, lower(label.VI)), EN: fmt.Sprintf(en, lower(label.In("en")))}
}

func counted(label directory.Text, n int, vi, en string) directory.Text {
	return directory.Text{VI: fmt.Sprintf(vi, label.VI, n), EN: fmt.Sprintf(en, label.In("en"), n)}
}

// lower puts a label inside a sentence: its first letter small, unless the second is a capital too ("CCCD").
func lower(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	second, _ := utf8.DecodeRuneInString(s[n:])
	if unicode.IsUpper(second) {
		return s
	}
	return string(unicode.ToLower(r)) + s[n:]
}
