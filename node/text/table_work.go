package text

// teamwork are the words of the desk's menu and lists, and of work that colleagues share.
var teamwork = map[string]phrase{
	"menu.title":  {"Chức năng khác", "More"},
	"menu.work":   {"Nghiệp vụ", "Daily work"},
	"menu.money":  {"Phí, lệ phí", "Money"},
	"menu.lead":   {"Điều hành, báo cáo", "Leading and reports"},
	"menu.office": {"Cơ quan, hệ thống", "Office and system"},
}
