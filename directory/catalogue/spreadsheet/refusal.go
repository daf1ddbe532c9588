package spreadsheet

import (
	"errors"
	"fmt"

	"motcua/directory"
)

// Refusal says why a file is not read, and what to do.
type Refusal struct{ Why directory.Text }

func (r *Refusal) Error() string { return r.Why.EN }

// reason is a refusal in both languages, with a verb for each argument.
type reason struct{ vi, en string }

func (r reason) with(args ...any) *Refusal {
	return &Refusal{directory.Text{VI: fmt.Sprintf(r.vi, args...), EN: fmt.Sprintf(r.en, args...)}}
}

// asRefusal takes any other error for damage: that of an archive or a parser.
func asRefusal(err error) *Refusal {
	if r, ok := errors.AsType[*Refusal](err); ok {
		return r
	}
	return damaged.with(err)
}

const (
	saveVI = "hãy mở bằng chương trình bảng tính rồi lưu thành .xlsx"
	saveEN = "open it in a spreadsheet, and save it as .xlsx"
	copyVI = "hãy chép riêng bảng cần nhập sang tệp mới, hoặc chia thành nhiều tệp"
	copyEN = "copy the table alone into a new file, or divide the workbook"
)

var (
	tooLarge     = reason{"tệp lớn hơn %d MB; " + copyVI, "the file is over %d MB; " + copyEN}
	tooUnpacked  = reason{"tệp giải nén ra hơn %d MB; " + copyVI, "it unpacks to more than %d MB; " + copyEN}
	tooManyRows  = reason{"tệp có hơn %d dòng; " + copyVI, "more than %d rows; " + copyEN}
	tooMuchText  = reason{"các ô chứa hơn %d MB chữ; " + copyVI, "its cells hold more than %d MB of text; " + copyEN}
	tooManyCells = reason{
		"tệp có hơn %d ô, kể cả ô gộp; " + copyVI, "more than %d cells, with the merged ones; " + copyEN,
	}
	tooManySheets = reason{"tệp có hơn %d trang tính; " + copyVI, "more than %d sheets; " + copyEN}
	tooIntricate  = reason{
		"tệp có quá nhiều thành phần, định dạng hoặc lớp lồng nhau; " + copyVI,
		"it has too many parts, styles or nested elements; " + copyEN,
	}
	farColumn = reason{
		"ô %s có nội dung nhưng nằm ngoài %d cột đầu; hãy xóa các cột bên phải bảng",
		"cell %s has text, but lies beyond the first %d columns; delete the columns to the right of the table",
	}
	longPiece = reason{
		"có một ô hoặc một dòng dài hơn 1 MB; hãy rút ngắn, hoặc tìm dấu ngoặc kép chưa đóng",
		"a cell or a line is longer than 1 MB; shorten it, or look for a quotation mark that is not closed",
	}
	damaged = reason{
		"tệp bị hỏng hoặc chưa tải hết (%.200v); hãy xuất lại, hoặc mở bằng chương trình bảng tính rồi lưu thành .xlsx",
		"the file is damaged or cut off (%.200v); export it again, or " + saveEN,
	}
	oldFormat = reason{
		"tệp ở định dạng Excel cũ (.xls) hoặc có mật khẩu; " + saveVI + " không có mật khẩu",
		"it is a workbook in the old format (.xls), or has a password: " + saveEN + " without one",
	}
	otherArchive = reason{
		"tệp không phải .xlsx mà là tệp nén loại khác, như .ods, .xlsb hay .docx; " + saveVI,
		"it is no .xlsx but another archive, such as .ods, .xlsb or .docx; " + saveEN,
	}
	webArchive = reason{"tệp là trang web đóng gói (MHTML); " + saveVI, "it is a web archive (MHTML); " + saveEN}
	frameset   = reason{
		"tệp là trang web dạng khung (frameset), các bảng nằm trong thư mục đi kèm; " + saveVI,
		"it is a web page of frames (a frameset), whose tables are in a folder beside it; " + saveEN,
	}
	noTable = reason{
		"tệp không chứa bảng dữ liệu nào đọc được; hãy xuất lại danh sách thành .xlsx hoặc CSV UTF-8",
		"the file holds no table that can be read; export the list again, as .xlsx or CSV UTF-8",
	}
	notUTF8 = reason{
		"dòng %d không phải chữ UTF-8; hãy lưu tệp theo kiểu CSV UTF-8, hoặc dùng tệp .xlsx",
		"line %d is not in UTF-8; save the file as CSV UTF-8, or give the workbook (.xlsx)",
	}
)
