package dossieraudit

import (
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store/consistency"
)

// kind is a difference without its records.
type kind struct {
	name, page   string
	what, remedy directory.Text
}

func (k kind) of(chain digest.Digest, records ...string) consistency.Difference {
	return consistency.Difference{
		Kind: k.name, Records: append([]string{}, records...), Chain: chain,
		What: k.what, Remedy: k.remedy, Page: k.page,
	}
}

// RebuildPage is where [Checks.Rebuild] is offered.
const RebuildPage = "/desk/audit#rebuild"

var rebuild = directory.Text{VI: "Bấm “Lập lại danh sách”.", EN: "Choose “Rebuild the lists”."}

var chainBroken = kind{
	name: "chain_broken",
	page: "/desk/data",
	what: directory.Text{
		VI: "Nhật ký hồ sơ bị hỏng, hoặc chữ ký trong đó không hợp lệ.",
		EN: "The dossier’s history is damaged, or a signature in it does not verify.",
	},
	remedy: directory.Text{
		VI: "Nhờ bộ phận kỹ thuật của tỉnh kiểm tra dữ liệu: máy sẽ lấy lại bản nguyên vẹn. " +
			"Nếu không còn bản nào, quản trị viên ghi cách xử lý ở trang Dữ liệu lưu trữ.",
		EN: "Have province IT check the stored data: the node then fetches an intact copy. " +
			"If there is none, the admin settles the damage under Stored data.",
	},
}

var chainForked = kind{
	name: "chain_forked",
	what: directory.Text{
		VI: "Cùng một bước của hồ sơ có hai nội dung khác nhau.",
		EN: "One step of the dossier is recorded in two different ways.",
	},
	remedy: directory.Text{
		VI: "Báo bộ phận kỹ thuật của tỉnh, thống nhất với cơ quan liên quan (nếu có) rồi kết thúc hồ sơ. " +
			"Cả hai nội dung được giữ làm bằng chứng.",
		EN: "Tell province IT, agree with any other office that took part, and finish the dossier. " +
			"Both versions stay as evidence.",
	},
}

var codeTwice = kind{
	name: "code_twice",
	page: "/desk/data",
	what: directory.Text{
		VI: "Một mã đã cấp cho hai hồ sơ.",
		EN: "One code was given to two dossiers.",
	},
	remedy: directory.Text{
		VI: "Báo cho cả hai người nộp. Quản trị viên ghi cách xử lý ở trang Dữ liệu lưu trữ.",
		EN: "Tell both applicants. The admin then settles it under Stored data.",
	},
}

var codeLost = kind{
	name: "code_lost",
	page: "/desk/data",
	what: directory.Text{
		VI: "Hồ sơ có mã này đã bị mất.",
		EN: "The dossier with this code was lost.",
	},
	remedy: directory.Text{
		VI: "Nhập lại theo bản giấy. Quản trị viên ghi cách xử lý ở trang Dữ liệu lưu trữ.",
		EN: "Enter it again from its documents. The admin then settles it under Stored data.",
	},
}

var actionsLost = kind{
	name: "actions_lost",
	page: "/desk/data",
	what: directory.Text{
		VI: "Hồ sơ vẫn còn, nhưng các thao tác cuối đã bị mất.",
		EN: "The dossier is here, but its last actions were lost.",
	},
	remedy: directory.Text{
		VI: "Làm lại các thao tác đó theo bản giấy. Quản trị viên ghi cách xử lý ở trang Dữ liệu lưu trữ.",
		EN: "Repeat them from its documents. The admin then settles it under Stored data.",
	},
}

var codeGap = kind{
	name: "code_gap",
	page: RebuildPage,
	what: directory.Text{
		VI: "Mã đã cấp nhưng không tìm thấy hồ sơ, cũng không có ghi nhận tiêu hủy hay mất dữ liệu.",
		EN: "The code was given, but finds no dossier. No destruction or loss is on record.",
	},
	remedy: rebuild,
}

var acceptedTwice = kind{
	name: "accepted_twice",
	what: directory.Text{
		VI: "Một lần nộp được tiếp nhận thành hai hồ sơ.",
		EN: "One submission was accepted as two dossiers.",
	},
	remedy: directory.Text{
		VI: "Dừng một hồ sơ với lý do tiếp nhận nhầm.",
		EN: "Stop one of them as accepted in error.",
	},
}

var rowDiffers = kind{
	name: "row_differs",
	page: RebuildPage,
	what: directory.Text{
		VI: "Danh sách thiếu hồ sơ này, hoặc ghi khác với nhật ký của hồ sơ.",
		EN: "The lists lack this dossier, or differ from its history.",
	},
	remedy: rebuild,
}

var countDiffers = kind{
	name: "count_differs",
	page: RebuildPage,
	what: directory.Text{
		VI: "Số đếm của một danh sách khác với số hồ sơ trong đó.",
		EN: "A list’s count is not the number of its dossiers.",
	},
	remedy: rebuild,
}

var nobodyMay = kind{
	name: "nobody_may",
	what: directory.Text{
		VI: "Không ai trong cơ quan có quyền làm bước tiếp theo.",
		EN: "Nobody in the office may do the next step.",
	},
	remedy: directory.Text{
		VI: "Nhờ quản trị viên hoặc bộ phận kỹ thuật của tỉnh cấp vai trò: ",
		EN: "Have the admin or province IT give somebody the role: ",
	},
}

var allAway = kind{
	name: "all_away",
	page: "/desk/team",
	what: directory.Text{
		VI: "Những người có quyền làm bước tiếp theo đều vắng, không về kịp.",
		EN: "All who may do the next step are away, and are not back in time.",
	},
	remedy: directory.Text{
		VI: "Ủy quyền vai trò cho người làm thay, hoặc kết thúc thời gian vắng.",
		EN: "Delegate the role to a deputy, or end an absence.",
	},
}

var notHandedOver = kind{
	name: "not_handed_over",
	page: "/desk/hand-over",
	what: directory.Text{
		VI: "Cơ quan đã ngừng hoạt động. Hồ sơ chưa bàn giao được và không còn ai xử lý.",
		EN: "The office has closed. The dossier is not being handed over, and nobody here can act.",
	},
	remedy: directory.Text{
		VI: "Quản trị viên ra lệnh bàn giao. " +
			"Nếu cơ quan tiếp quản chưa dùng phần mềm này, báo bộ phận kỹ thuật của tỉnh.",
		EN: "The admin orders the hand-over. If the successor has no node, tell province IT.",
	},
}

var questionStranded = kind{
	name: "question_stranded",
	what: directory.Text{
		VI: "Cơ quan được hỏi ý kiến đã từ chối gói chuyển, hoặc không còn hoạt động.",
		EN: "The consulted office has refused the transfer, or is gone.",
	},
	remedy: directory.Text{
		VI: "Chọn “Ngừng chờ trả lời”, rồi hỏi lại nếu cần.",
		EN: "Choose “Stop waiting for an answer”, and consult again if need be.",
	},
}

var requestStranded = kind{
	name: "request_stranded",
	page: "/desk/outbox",
	what: directory.Text{
		VI: "Hồ sơ đang chờ một cơ quan đã từ chối gói chuyển, hoặc không còn hoạt động.",
		EN: "The dossier waits for an office that has refused the transfer, or is gone.",
	},
	remedy: directory.Text{
		VI: "Trong một giờ, hồ sơ sẽ trở lại danh sách đang xử lý: hãy chuyển lại. " +
			"Nếu không, báo bộ phận kỹ thuật của tỉnh, kèm lý do ghi trong Hộp gửi.",
		EN: "Within an hour the dossier comes back to the work in progress: forward it again. " +
			"If it does not, tell province IT, with the reason that the outbox gives.",
	},
}
