package text

// halls is the waiting hall: numbers, and the counters that call them.
var halls = map[string]phrase{
	"hall.title":       {"Gọi số", "Call numbers"},
	"hall.board":       {"Mời đến quầy", "Please come to the counter"},
	"hall.none_called": {"Chưa gọi số nào.", "No number has been called yet."},
	"hall.waiting":     {"%s người đang chờ", "%s person waiting|%s people waiting"},
	"hall.take":        {"Chọn việc cần làm để lấy số", "Choose what you came for and take a number"},
	"hall.all":         {"Lấy số thứ tự", "Take a number"},
	"hall.priority":    {"Ưu tiên", "Priority"},
	"hall.priority_who": {"Dành cho người cao tuổi, người khuyết tật, phụ nữ mang thai, người có con nhỏ.",
		"For the elderly, people with disabilities, pregnant women and people with small children."},
	"hall.number": {"Số %s", "Number %s"},
	"hall.yours":  {"Số thứ tự của ông/bà", "Your number"},
	"hall.ahead": {
		"Còn %s người trước ông/bà trong hàng này.",
		"%s person is before you in this line.|%s people are before you in this line.",
	},
	"hall.you_next": {"Không còn ai trước ông/bà trong hàng này.", "Nobody is before you in this line."},
	"hall.wait":     {"Dự kiến chờ khoảng %s phút.", "That may take about %s minutes."},
	"hall.come":     {"Mời đến %s.", "Please come to %s."},
	"hall.over":     {"Số này đã được phục vụ.", "This number has been served."},
	"hall.was_missed": {
		"Số này đã được gọi nhưng không có người đến. Hãy báo với cán bộ tại quầy để được gọi lại.",
		"This number was called and nobody came. Tell an officer at a counter, who will call it again.",
	},
	"hall.follow": {
		"Quét mã để theo dõi lượt gọi trên điện thoại.", "Scan the code to follow your turn on a phone.",
	},
	"hall.counter":      {"Quầy %d", "Counter %d"},
	"hall.this_counter": {"Số quầy", "Number of the counter"},
	"hall.begin": {
		"Nhập số của quầy ông/bà đang ngồi, từ 1 đến %d, để bắt đầu gọi số. Máy này sẽ nhớ.",
		"Say at which counter you sit, from 1 to %d, to begin. This device remembers it.",
	},
	"hall.closed":       {"Hàng chờ đã đóng", "Closed line"},
	"hall.mine":         {"Quầy của tôi", "My counter"},
	"hall.serves":       {"Quầy phục vụ", "This counter serves"},
	"hall.set":          {"Áp dụng", "Apply"},
	"hall.now":          {"Đang phục vụ tại quầy %s", "Being served at counter %s"},
	"hall.next":         {"Gọi số tiếp theo", "Call the next"},
	"hall.again":        {"Gọi lại", "Call again"},
	"hall.missed":       {"Vắng mặt, gọi tiếp", "Nobody came, call the next"},
	"hall.end":          {"Xong, tạm nghỉ", "Done, pause"},
	"hall.call_one":     {"Gọi một số cụ thể", "Call a certain number"},
	"hall.did_not_come": {"Các số đã gọi nhưng vắng mặt:", "Called, and nobody came:"},
	"hall.which":        {"Số cần gọi", "Number"},
	"hall.which_hint":   {"Ví dụ: A012.", "Such as A012."},
	"hall.call":         {"Gọi số này", "Call it"},
	"hall.screens":      {"Màn hình và máy lấy số", "Screens and kiosks"},
	"hall.screens_text": {"Mở bảng gọi số trên ti vi ở phòng chờ; trang tự cập nhật. " +
		"Thiết bị dùng làm máy lấy số sẽ được đăng xuất khỏi tài khoản của ông/bà và chỉ còn cấp số.",
		"Open the board on a television in the hall; it renews itself. " +
			"A device that becomes a kiosk is signed out of your account, and gives numbers from then on."},
	"hall.open_board":   {"Mở bảng gọi số", "Open the board"},
	"hall.kiosk":        {"Dùng thiết bị này làm máy lấy số", "Make this device a kiosk"},
	"hall.close_kiosks": {"Thu hồi mọi máy lấy số", "Close all kiosks"},
	"hall.lines":        {"Đặt tên các hàng chờ", "Name the lines"},
	"hall.lines_text": {
		"Mỗi hàng chờ có dãy số riêng: hàng thứ nhất là A, hàng thứ hai là B. " +
			"Hàng để trống tên là hàng đóng, các hàng khác giữ nguyên chữ cái. " +
			"Để trống tất cả nếu chỉ có một hàng chờ chung.",
		"Each line has numbers of its own: A for the first, B for the second. " +
			"One without a name is closed, and the others keep their letters. Leave all empty for one line for everything.",
	},
	"hall.line": {"Hàng chờ %s", "Line %s"},
	"fault.ticket": {
		"Hôm nay không có số này. Kiểm tra lại, ví dụ A012.", "There is no such number today. Check it, such as A012.",
	},
	"fault.hall_line": {"Hàng chờ này vừa đóng. Mời chọn lại.", "This line has just been closed. Please choose again."},
	"fault.counter":   {"Nhập số quầy từ 1 đến %d.", "Enter the number of a counter from 1 to %d."},
	"fault.hall_full": {
		"Hôm nay đã hết số. Mời liên hệ cán bộ tại quầy.", "No numbers are left today. Please ask an officer at a counter.",
	},
}
