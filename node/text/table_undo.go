package text

// undoing has the words for taking back what was finished in error.
var undoing = map[string]phrase{
	"undo.step":       {"Bước đã làm nhầm", "The step finished in error"},
	"act.step_undone": {"Hủy bước hoàn thành nhầm", "Step taken back"},
	"act.undo_step":   {"Hủy bước hoàn thành nhầm", "Take back a step finished in error"},
	"act.undo_step_text": {
		"Hồ sơ quay lại bước này. Lịch sử vẫn ghi cả hai việc; hạn trả không đổi.",
		"The dossier goes back to this step. The history keeps both acts, and the due date stays.",
	},
	"act.undo_step_do":    {"Hủy bước này", "Take the step back"},
	"notice.undo_step":    {"Hồ sơ đã quay lại bước trước.", "The dossier is back at that step."},
	"act.decision_undone": {"Hủy quyết định ký nhầm", "Decision taken back"},
	"act.undo_decision":   {"Hủy quyết định ký nhầm", "Take back a decision made in error"},
	"act.undo_decision_text": {
		"Kết quả của quyết định này bị thu hồi và hồ sơ chờ quyết định lại; hạn trả không đổi. Nếu chỉ sai " +
			"chữ, hãy đính chính kết quả.",
		"The result of this decision is recalled, and the dossier waits to be decided again. The due date " +
			"stays. If only the wording is wrong, correct the result instead.",
	},
	"act.undo_decision_do": {"Hủy quyết định", "Take the decision back"},
	"notice.undo_decision": {
		"Đã hủy quyết định. Hồ sơ chờ quyết định lại.",
		"The decision is taken back. The dossier waits to be decided again.",
	},
}
