package text

// outages are the words about systems that were down.
var outages = map[string]phrase{
	"act.interrupted": {"Hẹn lại hạn trả do hệ thống gián đoạn", "Due date moved by an outage"},
	"due.interrupted": {
		"Ngày %s, hạn trả được lùi từ %s sang %s vì hệ thống gián đoạn: %s",
		"On %s the due date was moved from %s to %s, because a system was down: %s",
	},
	"outage.title": {"Gián đoạn hệ thống", "Outages"},
	"outage.lead": {
		"Khi một hệ thống gián đoạn, thời hạn vẫn được tính, trừ khi thủ trưởng quyết định khác và kèm thông " +
			"báo sự cố.",
		"Time counts while a system is down, unless the head orders otherwise and attaches the announcement.",
	},
	"outage.none":       {"Chưa ghi nhận lần gián đoạn nào.", "No outage is on record."},
	"outage.system":     {"Hệ thống", "System"},
	"outage.national":   {"Cổng Dịch vụ công quốc gia", "National Public Service Portal"},
	"outage.population": {"Cơ sở dữ liệu quốc gia về dân cư", "National population database"},
	"outage.another":    {"Hệ thống khác", "Another system"},
	"outage.other":      {"Tên hệ thống khác", "Name of the other system"},
	"outage.when":       {"Thời gian", "When"},
	"outage.lasts":      {"Từ %s, chưa khôi phục", "Down since %s"},
	"outage.clocks":     {"Thời hạn hồ sơ", "Due dates"},
	"outage.counts":     {"Thời gian này vẫn tính vào thời hạn.", "This time counts."},
	"outage.ordered": {
		"Hạn trả sẽ được lùi sau khi hệ thống hoạt động trở lại.",
		"Due dates will be moved once the system works again.",
	},
	"outage.moved": {
		"Đã lùi hạn trả của %s hồ sơ.",
		"The due date of %s dossier was moved.|The due dates of %s dossiers were moved.",
	},
	"outage.declare": {"Ghi nhận gián đoạn", "Declare an outage"},
	"outage.from":    {"Bắt đầu lúc", "Began at"},
	"outage.to":      {"Hoạt động trở lại lúc", "Worked again at"},
	"outage.to_hint": {"Để trống nếu chưa khôi phục.", "Leave it empty while the outage lasts."},
	"outage.moment":  {"Ví dụ: 25/11/2026 08:30", "For example 25/11/2026 08:30"},
	"outage.file":    {"Thông báo sự cố", "Announcement"},
	"outage.file_hint": {
		"Của đơn vị quản lý hệ thống. PDF hoặc ảnh, tối đa %s.",
		"By the system’s owner. A PDF or a picture, at most %s.",
	},
	"outage.by":      {"Người ghi nhận", "Declared by"},
	"outage.noticed": {"Ghi nhận tự động", "Recorded automatically"},
	"outage.end":     {"Hệ thống đã hoạt động trở lại", "The system works again"},
	"outage.end_do":  {"Ghi nhận khôi phục", "Record the end"},
	"outage.order":   {"Không tính thời gian gián đoạn", "Take this time out"},
	"outage.order_text": {
		"Hồ sơ đang giải quyết được lùi hạn đúng bằng thời gian đã mất, và người nộp được báo. Cả hạn cũ và " +
			"hạn mới đều được lưu. Hồ sơ quá hạn từ trước không được lùi. Không thể hủy quyết định này.",
		"Each dossier in progress gets back the time that it lost, and its applicant is told. Both dates are " +
			"kept. What was overdue before stays so. The order cannot be taken back.",
	},
	"outage.order_do": {"Quyết định lùi hạn", "Give the order"},
	"outage.number":   {"Số văn bản", "Number of the order"},
	"outage.all":      {"Tất cả lĩnh vực", "All fields of work"},
	"outage.fault.system": {
		"Chọn hệ thống, hoặc ghi ngắn gọn tên hệ thống",
		"Choose a system, or give its name in a few words",
	},
	"outage.fault.from": {
		"Thời điểm bắt đầu phải có ngày và giờ, trong vòng 60 ngày qua",
		"The beginning must be a date and time within the last 60 days",
	},
	"outage.fault.to": {
		"Nhập ngày và giờ sau lúc bắt đầu, không muộn hơn hiện tại",
		"Enter a date and time after the beginning, and not in the future",
	},
	"outage.fault.number": {"Nhập số văn bản, ví dụ 12/TB-UBND", "Enter the number, such as 12/TB-UBND"},
	"outage.fault.field":  {"Chọn lĩnh vực mà ông/bà phụ trách", "Choose a field of work that you lead"},
	"outage.fault.file":   {"Đính kèm thông báo sự cố", "Attach the announcement"},
}
