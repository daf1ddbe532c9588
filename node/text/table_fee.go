package text

// fees is what a dossier costs, and its payment.
var fees = map[string]phrase{
	"act.charged":  {"Xác định phí, lệ phí phải nộp", "Fee set"},
	"act.paid":     {"Thu phí, lệ phí", "Payment received"},
	"act.refunded": {"Hủy hoặc hoàn trả khoản đã thu", "Payment taken back"},
	"act.charge":   {"Xác định số tiền phải nộp", "Set the fee"},
	"act.charge_text": {
		"Nhập tổng số tiền phải nộp của từng khoản cho hồ sơ này; để trống khoản không áp dụng.",
		"Enter what is to be paid of each fee for this dossier in all, and leave out what does not apply.",
	},
	"act.charge_do": {"Lưu", "Save"},
	"act.pay":       {"Thu phí, lệ phí", "Take the payment"},
	"act.pay_text": {
		"Còn phải nộp: %s. Lập biên lai trước, rồi ghi lại tại đây.",
		"Still to be paid: %s. Write the official receipt first, then record it here.",
	},
	"act.pay_do": {"Ghi nhận đã thu", "Record the payment"},
	"act.refund": {"Hủy hoặc hoàn trả khoản đã thu", "Take a payment back"},
	"act.refund_text": {
		"Dùng khi đã trả lại tiền, hoặc khi ghi nhầm. Khoản thu vẫn còn trong lịch sử hồ sơ cùng lý do; " +
			"nếu ghi nhầm, sau đó ghi lại khoản đúng.",
		"For money that was returned, or a payment that was recorded wrongly. " +
			"It stays in the history with the reason; if it was a mistake, record the right payment afterwards.",
	},
	"act.refund_do":   {"Hủy khoản thu", "Take it back"},
	"notice.charge":   {"Đã lưu số tiền phải nộp.", "The fee is saved."},
	"notice.pay":      {"Đã ghi nhận khoản thu.", "The payment is recorded."},
	"notice.refund":   {"Đã hủy khoản thu.", "The payment is taken back."},
	"notice.account":  {"Đã lưu tài khoản thu phí.", "The account is saved."},
	"method.cash":     {"tiền mặt", "cash"},
	"method.transfer": {"chuyển khoản", "transfer"},
	"confirm.next_fee": {
		"Thủ tục này có thu phí, lệ phí. Sau khi tiếp nhận, cơ quan ghi số tiền phải nộp vào hồ sơ; " +
			"ông/bà nộp tại Bộ phận Một cửa hoặc chuyển khoản nếu cơ quan có tài khoản.",
		"There is a fee. Once the dossier is accepted the office writes down what is to be paid: " +
			"at the desk, or by transfer where the office has an account.",
	},
	"fee.taken": {
		"Đã thu %s phí, lệ phí. Nếu phải hoàn trả, hoàn trả cho người nộp và ghi nhận tại mục Phí, lệ phí.",
		"A fee of %s was taken. If it has to be returned, return it and record that under the fee.",
	},
	"fee.title":     {"Phí, lệ phí", "Fee"},
	"fee.copies":    {"%s bản", "%s copy|%s copies"},
	"fee.pages":     {"%s trang", "%s page|%s pages"},
	"fee.quote":     {"Theo tờ khai, %s: %s.", "By the form, %s: %s."},
	"fee.recount":   {"Kiểm tra lại số tiền phải nộp.", "Check the amount to pay."},
	"fee.each_copy": {"mỗi bản", "a copy"},
	"fee.each_page": {"mỗi trang", "a page"},
	"fee.item_hint": {"Mức trong danh mục: %s.", "In the catalogue: %s."},
	"fee.relief":    {"Lý do miễn, giảm hoặc điều chỉnh mức thu", "Why it differs from the catalogue"},
	"fee.relief_hint": {
		"Để trống nếu thu đúng mức. Người nộp đọc nguyên văn nội dung này.",
		"Leave it empty where it does not. The applicant reads these words as they are.",
	},
	"fee.amount": {"Số tiền đã thu (đồng)", "Amount received (đồng)"},
	"fee.means":  {"Hình thức", "How it was paid"},
	"fee.transferred": {
		"Chuyển khoản, đã thấy tiền trong tài khoản của cơ quan", "By transfer, seen on the office’s account",
	},
	"fee.in_cash": {"Tiền mặt", "In cash"},
	"fee.series":  {"Ký hiệu biên lai", "Series of the receipt"},
	"fee.number":  {"Số biên lai", "Number of the receipt"},
	"fee.payment": {"Khoản đã thu", "Payment"},
	"fee.due":     {"Tổng phải nộp", "To be paid in all"},
	"fee.unsaid":  {"Chưa xác định số tiền", "Not set yet"},
	"fee.unsaid_text": {
		"Cơ quan sẽ xác định số tiền phải nộp khi xem hồ sơ.", "The office sets the fee when it looks at the dossier.",
	},
	"fee.settled":  {"Đã nộp đủ", "Paid"},
	"fee.exempt":   {"Không phải nộp", "Nothing to pay"},
	"fee.owing":    {"Còn phải nộp %s", "%s to be paid"},
	"fee.over_now": {"Không thu thêm", "Nothing more is taken"},
	"fee.closed": {
		"Còn thiếu %s, nhưng cơ quan thu phí đã ngừng hoạt động. Không chuyển khoản vào tài khoản cũ; " +
			"nếu cần, hỏi %s.", "%s was not paid, but the office that took the fee has closed. " +
			"Transfer nothing to its old account; if in doubt, ask %s.",
	},
	"fee.received": {"đã thu %s (%s)", "%s received (%s)"},
	"fee.do": {
		"Nộp phí, lệ phí còn thiếu tại Bộ phận Một cửa: %s.", "Pay the rest of the fee at the desk: %s.",
	},
	"fee.do_transfer": {
		"Nộp phí, lệ phí còn thiếu tại Bộ phận Một cửa, hoặc chuyển khoản theo mã dưới đây: %s.",
		"Pay the rest of the fee at the desk, or by transfer with the code below: %s.",
	},
	"fee.over":    {"Đã thu thừa %s", "%s too much was paid"},
	"fee.receipt": {"biên lai %s", "receipt %s"},
	"fee.back":    {"đã hủy hoặc hoàn trả lúc %s: %s", "taken back %s: %s"},
	"fee.unpaid": {
		"Hồ sơ chưa thu đủ phí, lệ phí: %s. Nên thu trước khi trả kết quả.",
		"The fee is not settled: %s. Take the payment before the result is handed over.",
	},
	"fee.why_unpaid": {"Lý do trả kết quả khi chưa thu đủ phí, lệ phí", "Why the result is handed over before that"},
	"giro.title":     {"Nộp bằng chuyển khoản", "Pay by transfer"},
	"giro.scan": {
		"Quét mã bằng ứng dụng ngân hàng, hoặc nhập đúng các thông tin dưới đây. " +
			"Nếu đang xem trên điện thoại, chụp màn hình rồi chọn ảnh trong ứng dụng ngân hàng.",
		"Scan the code with the app of your bank, or type what is below. " +
			"On the phone itself, take a screenshot and open it in that app.",
	},
	"giro.bank":    {"Ngân hàng", "Bank"},
	"giro.number":  {"Số tài khoản", "Account number"},
	"giro.holder":  {"Chủ tài khoản", "Holder of the account"},
	"giro.amount":  {"Số tiền", "Amount"},
	"giro.purpose": {"Nội dung chuyển khoản", "Purpose of the transfer"},
	"giro.slip":    {"Quét để nộp phí", "Scan to pay"},
	"giro.line":    {"chuyển khoản %s %s, nội dung %s", "by transfer to %s %s, purpose %s"},
	"giro.after": {
		"Khoản nộp được ghi nhận sau khi cơ quan nhận được báo có của ngân hàng; biên lai được lập sau đó.",
		"The payment counts once the office has the bank’s notice of it. The official receipt is written then.",
	},
	"giro.account": {"Tài khoản thu phí, lệ phí", "Account for fees"},
	"giro.lead": {
		"Người nộp thấy tài khoản này cùng mã VietQR khi còn khoản phải nộp. " +
			"Để trống cả ba mục nếu cơ quan không thu bằng chuyển khoản.",
		"Applicants see this account with a VietQR code as long as something is to be paid. " +
			"Leave all three empty if the office takes no transfers.",
	},
	"giro.set_by":     {"%s đặt lúc %s.", "Set by %s, %s."},
	"giro.no_account": {"Không thu bằng chuyển khoản", "No transfers taken"},
	"giro.changes":    {"Tài khoản nhận chuyển khoản: các lần thay đổi", "Account for transfers: all changes"},
	"giro.doubtful": {
		"Máy chủ đã được khôi phục từ bản sao lưu, nên tài khoản dưới đây có thể là tài khoản cũ và đang tạm ngừng " +
			"hiển thị. Kiểm tra rồi lưu lại để người nộp tiếp tục chuyển khoản được.",
		"The server was restored from a backup, so the account below may be a former one, " +
			"and applicants do not see it. Check it and save it, so that they can go on paying by transfer.",
	},
	"giro.doubtful_desk": {"Máy chủ đã được khôi phục từ bản sao lưu. Người nộp chưa thấy tài khoản chuyển khoản " +
		"cho đến khi quản trị viên của cơ quan xác nhận lại.",
		"The server was restored from a backup. Applicants see no account for transfers until an admin of the " +
			"office has confirmed it."},
	"giro.holder_as": {"Chủ tài khoản, đúng như ngân hàng ghi", "Holder, as the bank has it"},
	"giro.save":      {"Lưu tài khoản", "Save the account"},
	"fault.money":    {"Nhập số tiền bằng chữ số, ví dụ 50.000.", "Enter an amount in digits, as in 50,000."},
	"fault.means":    {"Chọn hình thức nộp tiền.", "Choose how it was paid."},
	"fault.payment":  {"Chọn khoản đã thu.", "Choose the payment."},
	"fault.bank":     {"Chọn ngân hàng.", "Choose the bank."},
	"fault.number": {
		"Số tài khoản có từ 4 đến 19 chữ số hoặc chữ cái không dấu.",
		"An account number has 4 to 19 digits or plain letters.",
	},
	"fault.holder":      {"Nhập tên chủ tài khoản.", "Enter the holder of the account."},
	"fault.period":      {"Chọn khoảng thời gian từ 1 đến %d ngày.", "Choose a period of 1 to %d days."},
	"takings.title":     {"Sổ thu phí, lệ phí", "Fees taken"},
	"takings.period":    {"từ ngày %s đến ngày %s", "%s to %s"},
	"takings.cashier":   {"Người thu tiền", "Cashier"},
	"takings.treasurer": {"Thủ quỹ", "Treasurer"},
	"takings.from":      {"Từ ngày", "From"},
	"takings.to":        {"Đến ngày", "To"},
	"takings.show":      {"Xem", "Show"},
	"takings.none":      {"Không có khoản thu nào trong thời gian này.", "Nothing was taken in this period."},
	"takings.sums":      {"Tổng cộng", "Sums"},
	"takings.all":       {"Tất cả", "In all"},
	"takings.table":     {"Tải bảng tính (XLSX)", "Download the table (XLSX)"},
	"takings.sheet":     {"Sổ thu phí, lệ phí", "Fees taken"},
	"takings.transfers": {"Chuyển khoản", "By transfer"},
	"takings.part":      {"Chỉ gồm hồ sơ thuộc lĩnh vực ông/bà phụ trách.", "Only dossiers in your fields of work."},
	"takings.at":        {"Thời gian", "Time"},
	"takings.receipt":   {"Biên lai", "Receipt"},
	"takings.sum":       {"Số tiền (đồng)", "Amount (đồng)"},
	"takings.cash_of":   {"Tiền mặt, %s", "Cash, %s"},
	"takings.by":        {"Người thu", "Taken by"},
	"takings.note":      {"Ghi chú", "Note"},
	"takings.refunded":  {"Hủy, hoàn trả: %s", "Taken back: %s"},
}
