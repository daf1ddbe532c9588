package dossier

import (
	"cmp"

	"motcua/directory"
)

// RuleCode names the rule that forbids an act. Append only.
type RuleCode string

// The rules.
const (
	RuleEnded      RuleCode = "ended"       // nothing follows the end of a chain
	RuleBegun      RuleCode = "begun"       // the submission was accepted or refused already
	RuleNotBegun   RuleCode = "not_begun"   // there is no dossier yet
	RuleOffice     RuleCode = "office"      // only the office that writes the chain may
	RuleRole       RuleCode = "role"        // the actor has not the role
	RuleWaiting    RuleCode = "waiting"     // another office must answer first
	RuleElsewhere  RuleCode = "elsewhere"   // the step belongs to another office: forward it
	RuleHere       RuleCode = "here"        // the step belongs to this office: do it here
	RuleKind       RuleCode = "kind"        // the step at hand asks for something else
	RuleStepsLeft  RuleCode = "steps_left"  // steps must be done before
	RuleNoStep     RuleCode = "no_step"     // no step is left on this chain
	RuleReason     RuleCode = "reason"      // a reason must be given
	RuleResult     RuleCode = "result"      // an approval must carry its result
	RuleText       RuleCode = "text"        // a text or list is too long or malformed
	RuleProcedure  RuleCode = "procedure"   // not the procedure and version of the dossier
	RuleCodeForm   RuleCode = "code"        // not a code of this office
	RuleAddressee  RuleCode = "addressee"   // submission or request is for another office
	RuleRootOnly   RuleCode = "root_only"   // only the root office may
	RuleChildOnly  RuleCode = "child_only"  // only an asked office may
	RuleUnanswered RuleCode = "unanswered"  // the child has not reported
	RuleNoRequest  RuleCode = "no_request"  // no such request is open
	RuleHandedOver RuleCode = "handed_over" // the office has handed the chain over
	// only an office that has closed hands over, to the one that takes its work over
	RuleOpen      RuleCode = "open"
	RuleAsked     RuleCode = "asked"      // the applicant must reply first
	RuleNotAsked  RuleCode = "not_asked"  // the applicant was not asked for it
	RuleUnasked   RuleCode = "unasked"    // the reply changes an answer that was not asked for
	RuleAgain     RuleCode = "again"      // only a signatory asks an applicant again
	RuleNothing   RuleCode = "nothing"    // what is missing must be named
	RuleDate      RuleCode = "date"       // a date must be later
	RuleInTime    RuleCode = "in_time"    // the applicant still has time to reply
	RuleExtended  RuleCode = "extended"   // a due date is put off once
	RuleConcluded RuleCode = "concluded"  // there is a decision already
	RuleFree      RuleCode = "free"       // the catalogue has no such fee
	RuleRelief    RuleCode = "relief"     // less than the catalogue has is charged for a reason
	RuleUncharged RuleCode = "uncharged"  // what is owed must be said first
	RuleSettled   RuleCode = "settled"    // nothing is owed
	RuleAmount    RuleCode = "amount"     // more than is owed, or nothing
	RuleReceipt   RuleCode = "receipt"    // money is received against an official receipt
	RuleNoPayment RuleCode = "no_payment" // no such payment stands
	RuleOwed      RuleCode = "owed"       // a result is handed over before the fee is settled for a reason
	RuleExcess    RuleCode = "excess"     // more than a fixed fee is charged for a reason
	RuleOften     RuleCode = "often"      // there are too many payments
	RuleSent      RuleCode = "sent"       // a form has had its effect, with other content
	RulePosted    RuleCode = "posted"     // a public posting lasts its whole time
)

// Rule is the answer that forbids an act: which rule, and its words for the person.
type Rule struct {
	Code    RuleCode
	Message directory.Text
}

func (r *Rule) Error() string { return "forbidden by rule " + string(r.Code) + ": " + r.Message.EN }

// Sent is the answer to a form that was sent before with other content.
func Sent() *Rule { return rule(RuleSent) }

// rule returns the Rule of a code.
func rule(c RuleCode) *Rule { return &Rule{c, cmp.Or(ruleTexts[c], byNodeAlone)} }

// said returns a Rule with words of its own, where those of its code would not tell what to do.
func said(c RuleCode, vi, en string) *Rule { return &Rule{c, directory.Text{VI: vi, EN: en}} }

// byNodeAlone words a code that has no text.
var byNodeAlone = directory.Text{VI: "Việc này do hệ thống tự thực hiện.", EN: "The system does this by itself."}

// ruleTexts is the wording of the rules: what forbids an action, and what to do.
var ruleTexts = map[RuleCode]directory.Text{
	RuleEnded: {
		VI: "Hồ sơ đã kết thúc tại cơ quan này, không thể thao tác thêm.",
		EN: "The dossier has ended at this office; nothing more can be done.",
	},
	RuleBegun: {
		VI: "Hồ sơ này đã được tiếp nhận hoặc bị từ chối tiếp nhận. Tải lại trang để xem.",
		EN: "This submission was already accepted or refused. Reload the page to see it.",
	},
	RuleNotBegun: {VI: "Hồ sơ chưa được tiếp nhận.", EN: "The dossier has not been accepted yet."},
	RuleOffice: {
		VI: "Chỉ cơ quan đang giữ phần hồ sơ này mới được thực hiện.",
		EN: "Only the office that holds this part of the dossier may do this.",
	},
	RuleRole: {
		VI: "Vai trò của tài khoản này không cho phép. Hãy chuyển cho người có thẩm quyền.",
		EN: "Your role does not allow this. Hand it to somebody whose role does.",
	},
	RuleWaiting: {
		VI: "Đang chờ cơ quan phối hợp báo kết quả.", EN: "Waiting for the answer of the other office.",
	},
	RuleElsewhere: {
		VI: "Bước này do cơ quan khác thực hiện. Hãy chuyển hồ sơ.",
		EN: "This step belongs to another office. Forward the dossier.",
	},
	RuleHere: {
		VI: "Bước này thực hiện tại cơ quan mình, không chuyển đi.", EN: "This step is done here; it is not forwarded.",
	},
	RuleKind:      {VI: "Bước đang thực hiện là việc khác.", EN: "The step at hand asks for something else."},
	RuleStepsLeft: {VI: "Phải hoàn thành các bước trước đã.", EN: "The steps before this must be finished first."},
	RuleNoStep: {
		VI: "Các bước tại cơ quan này đã xong. Hãy báo kết quả về cơ quan tiếp nhận.",
		EN: "The steps of this office are done. Report back.",
	},
	RuleReason: {VI: "Nhập lý do.", EN: "Enter the reason."},
	RuleResult: {VI: "Đính kèm kết quả giải quyết.", EN: "Attach the result."},
	RuleText:   {VI: "Nội dung quá dài hoặc không hợp lệ.", EN: "The text is too long or malformed."},

	// Between the office and the applicant.
	RuleAsked: {
		VI: "Đang chờ người nộp bổ sung hồ sơ.", EN: "Waiting for the applicant to complete the dossier.",
	},
	RuleNotAsked: {
		VI: "Hồ sơ không có yêu cầu bổ sung nào đang chờ.",
		EN: "The applicant has not been asked for anything that is still open.",
	},
	RuleUnasked: {
		VI: "Chỉ được sửa những nội dung mà cơ quan đã yêu cầu.", EN: "Only what the office asked for can be changed.",
	},
	RuleAgain: {
		VI: "Đã yêu cầu bổ sung một lần. Chỉ người ký duyệt được yêu cầu thêm lần nữa.",
		EN: "The applicant was asked once. Only a signatory may ask again.",
	},
	RuleNothing: {
		VI: "Chọn ít nhất một nội dung cần bổ sung, hoàn thiện.",
		EN: "Choose at least one thing that is missing or wrong.",
	},
	RuleDate: {VI: "Chọn ngày muộn hơn.", EN: "Choose a later date."},
	RuleInTime: {
		VI: "Người nộp vẫn còn thời hạn bổ sung.", EN: "The applicant still has time to complete the dossier.",
	},
	RuleExtended: {
		VI: "Đã hẹn lại ngày trả kết quả một lần, không được hẹn lại nữa.",
		EN: "The due date was put off once; it cannot be put off again.",
	},
	RuleConcluded: {VI: "Hồ sơ đã có quyết định giải quyết.", EN: "The dossier has been decided already."},

	// The fee.
	RuleFree: {
		VI: "Danh mục thủ tục không quy định khoản thu này.", EN: "The catalogue has no such fee for this procedure.",
	},
	RuleRelief: {
		VI: "Nhập số tiền phải nộp, hoặc ghi lý do miễn, giảm.",
		EN: "Enter what is to be paid, or the reason why it is less or nothing.",
	},
	RuleExcess: {
		VI: "Số tiền cao hơn mức trong danh mục. Kiểm tra lại, hoặc ghi lý do.",
		EN: "This is more than the catalogue has. Check the amount, or say why.",
	},
	RuleUncharged: {VI: "Chưa xác định số tiền phải nộp.", EN: "What is to be paid has not been entered yet."},
	RuleSettled:   {VI: "Hồ sơ không còn khoản nào phải nộp.", EN: "Nothing is left to be paid."},
	RuleAmount: {
		VI: "Nhập số tiền lớn hơn 0 và không quá số còn phải nộp.",
		EN: "Enter an amount above 0 and not above what is still owed.",
	},
	RuleReceipt: {
		VI: "Nhập ký hiệu và số biên lai như in trên biên lai; số biên lai chỉ gồm chữ số.",
		EN: "Enter series and number as printed on the receipt; the number has digits only.",
	},
	RuleNoPayment: {VI: "Không có khoản đã thu nào để hủy hoặc hoàn trả.", EN: "There is no payment to take back."},
	RuleOften: {
		VI: "Hồ sơ đã có quá nhiều lần thu, không ghi thêm được. Ghi khoản này vào sổ thu bằng giấy.",
		EN: "There are too many payments for this dossier to record another. Keep this one in the paper book.",
	},
	RuleSent: {
		VI: "Biểu mẫu này đã được gửi trước đó với nội dung khác; " +
			"nội dung trước vẫn được giữ. Muốn sửa, mở lại hồ sơ và làm mới từ đó.",
		EN: "This form was sent before with other content, which stands. " +
			"To correct it, open the dossier again and begin there.",
	},
	RuleOwed: {
		VI: "Chưa thu đủ phí, lệ phí. Thu phí trước, hoặc ghi lý do trả kết quả khi chưa thu đủ.",
		EN: "The fee is not settled. Take the payment first, or say why the result is handed over without it.",
	},

	// Consultations, letters, financial duties, partial results and postings.
	RuleWhom:     {VI: "Nêu ít nhất một cơ quan khác để hỏi.", EN: "Name at least one other office or body to ask."},
	RuleQuestion: {VI: "Nhập nội dung.", EN: "Enter what it is about."},
	RuleTwice: {
		VI: "Có cơ quan được chọn hai lần, hoặc đang được lấy ý kiến. Bỏ cơ quan đó ra.",
		EN: "An office is chosen twice, or is being consulted already. Leave it out.",
	},
	RuleMany: {
		VI: "Hồ sơ đã có quá nhiều lần ghi loại này. Làm bằng văn bản giấy và số hóa vào hồ sơ.",
		EN: "This dossier has too many such records. Do it on paper, and scan that into the dossier.",
	},
	RuleOpinion: {
		VI: "Yêu cầu lấy ý kiến được trả lời bằng ý kiến; các bước xử lý được trả lời bằng báo kết quả.",
		EN: "A consultation is answered with an opinion, and a request for steps with a report.",
	},
	RuleOutside: {
		VI: "Bước này do cơ quan ngoài hệ thống thực hiện. Gửi văn bản, rồi ghi nhận trả lời.",
		EN: "A body outside the system does this step. Send the letter, then record its answer.",
	},
	RuleSource: {
		VI: "Nhập số hoặc nội dung văn bản, hoặc đính kèm bản quét.",
		EN: "Enter the number or the words of the document, or attach a scan of it.",
	},
	RuleDuty: {
		VI: "Đang chờ cơ quan thuế và người nộp thực hiện nghĩa vụ tài chính.",
		EN: "Waiting for the tax office and the applicant to settle the financial duty.",
	},
	RuleNoDuty: {VI: "Hồ sơ không có nghĩa vụ tài chính ở bước này.", EN: "There is no financial duty at this step."},
	RuleNoPart: {VI: "Không có kết quả thành phần đó đang chờ trả.", EN: "No such partial result waits to go out."},

	RuleNoPosting: {VI: "Hồ sơ không ở bước niêm yết.", EN: "The dossier is not being posted."},
	RuleRemarks: {
		VI: "Có ý kiến phản ánh trong thời gian niêm yết. Ghi rõ đã giải quyết thế nào.",
		EN: "Remarks came during the posting. Say how they were settled.",
	},

	// Scans.
	RuleManyScans: {
		VI: "Hồ sơ đã có số bản số hóa tối đa, không thêm được nữa.",
		EN: "The dossier has as many scans as it can hold; no more can be added.",
	},
	RuleSameScan: {
		VI: "Hồ sơ đã có đúng tệp này, không cần thêm lần nữa.",
		EN: "The dossier has this very file already; it need not be added again.",
	},
	RuleNoScan: {
		VI: "Hồ sơ không có bản số hóa này, hoặc bản này đã bị loại. Tải lại trang để xem.",
		EN: "The dossier has no such scan, or it was struck out already. Reload the page to see it.",
	},
	RuleScanUsed: {
		VI: "Bản số hóa có trước quyết định nên phải giữ lại. Hãy thêm bản đúng bên cạnh.",
		EN: "The scan was there when the dossier was decided, so it stays. Add the right one beside it.",
	},

	// A person meets these only through a stale page or an error.
	RuleProcedure: {
		VI: "Không đúng thủ tục hoặc phiên bản thủ tục của hồ sơ.",
		EN: "Not the procedure, or not the version, of this dossier.",
	},
	RuleCodeForm:  {VI: "Mã hồ sơ không phải của cơ quan này.", EN: "The code is not one of this office."},
	RuleAddressee: {VI: "Hồ sơ này gửi cho cơ quan khác.", EN: "It is addressed to another office."},
	RuleRootOnly: {
		VI: "Chỉ cơ quan tiếp nhận hồ sơ mới được thực hiện.",
		EN: "Only the office that accepted the dossier may do this.",
	},
	RuleChildOnly: {
		VI: "Chỉ cơ quan được yêu cầu phối hợp mới được thực hiện.", EN: "Only an office that was asked may do this.",
	},
	RuleUnanswered: {VI: "Cơ quan phối hợp chưa báo kết quả.", EN: "The other office has not reported yet."},
	RuleHandedOver: {
		VI: "Hồ sơ đã bàn giao cho cơ quan tiếp quản. Mọi việc tiếp theo thực hiện tại cơ quan đó.",
		EN: "The dossier has been handed over; the office that takes it over goes on with it.",
	},
	RuleOpen: {
		VI: "Chỉ bàn giao hồ sơ sau ngày cơ quan ngừng hoạt động, cho cơ quan tiếp nhận ghi trong quyết định.",
		EN: "Dossiers are handed over only after the office has closed, to the office that the decision names.",
	},
	RuleNoRequest: {VI: "Không có yêu cầu phối hợp nào đang mở.", EN: "No such request is open."},
}
