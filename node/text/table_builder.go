package text

// builder has the words of the pages on which an editor builds a form.
var builder = map[string]phrase{
	"builder.title":         {"Soạn tờ khai", "Build the form"},
	"builder.outline":       {"Dàn ý", "Outline"},
	"builder.preview":       {"Người dân sẽ thấy", "What the citizen gets"},
	"builder.preview_other": {"Xem bằng tiếng Anh", "See it in Vietnamese"},
	"builder.preview_find":  {"Tìm mục này trong bản xem trước", "Find this part in the preview"},
	"builder.preview_do":    {"Xem trước, chưa lưu", "Preview without saving"},
	"builder.preview_unsaved": {
		"Bản xem trước có cả những thay đổi chưa lưu.",
		"The preview has your unsaved changes.",
	},
	"builder.about":  {"Tên, căn cứ và người ký", "Name, source and signers"},
	"builder.add":    {"Thêm câu hỏi, nhóm hoặc bảng", "Add a question, group or table"},
	"builder.add_in": {"Thêm vào đây", "Add here"},
	"builder.parts":  {"Các mục bên trong: %d", "Parts in it: %d"},
	"builder.blank":  {"In tờ khai trắng", "Print the blank form"},
	"builder.id":     {"Mã của mục này: %s", "The id of this part: %s"},
	"builder.up":     {"Lên", "Up"},
	"builder.down":   {"Xuống", "Down"},
	"builder.shared": {
		"Khối dùng chung. Sửa ở đây chỉ đổi chỗ này của tờ khai này.",
		"A shared block. A change here changes only this place of this form.",
	},
	"builder.take": {"Lấy tờ khai của thủ tục khác", "Take over the form of another procedure"},
	"builder.take_text": {
		"Tờ khai đã chọn thay cho toàn bộ tờ khai đang soạn, kể cả bản in. Thủ tục kia không đổi.",
		"The chosen form replaces this one whole, with its printed layout. The other procedure does not " +
			"change.",
	},
	"builder.unreadable": {
		"Phiên bản này không đọc được tờ khai. Hãy lấy tờ khai của thủ tục khác, hoặc nhập lại từ tệp.",
		"This version cannot read the form. Take over the form of another procedure, or bring it in from a " +
			"file again.",
	},
	"builder.gone": {
		"Mục này không còn trong tờ khai: đã bị xóa hoặc chuyển đi ở một trang khác. Chưa lưu gì.",
		"This part is not in the form: another page has removed or moved it. Nothing was saved.",
	},
	"builder.raced": {
		"Bản nháp vừa được lưu ở một trang khác. Nội dung bạn nhập vẫn còn đây: hãy lưu lại.",
		"Another page has just saved the draft. What you typed is still here: save it again.",
	},
	"builder.doubts":     {"Cần đối chiếu với công báo", "To compare with the gazette"},
	"builder.doubts_tab": {"Tờ khai cần đối chiếu", "Forms to compare"},
	"builder.doubts_text": {
		"Những chỗ này của các tờ khai đang áp dụng chưa được đối chiếu với văn bản gốc. Để xử lý: soạn bản " +
			"nháp, chọn Sửa thủ tục rồi Soạn tờ khai.",
		"These parts of the forms in force were not compared with their source. To settle one, begin a draft, " +
			"change the procedure, and build its form.",
	},
	"builder.doubts_in": {"Thủ tục: %s", "Procedures: %s"},
	"builder.newer": {
		"Người khác đã công bố phiên bản %d của thủ tục này sau khi bạn bắt đầu soạn. Hãy gộp để không làm " +
			"mất thay đổi của họ.",
		"Somebody has published version %d of this procedure since you began. Merge it, so that their changes " +
			"are not lost.",
	},
	"builder.merge": {"Gộp thay đổi của phiên bản đó", "Merge the changes of that version"},
	"builder.merge_clash": {
		"Không tự gộp được, vì hai bên sửa cùng một chỗ hoặc những chỗ phụ thuộc nhau. Bản nháp của bạn vẫn " +
			"nguyên. Mục “So với bản đang áp dụng” nêu từng khác biệt để bạn sửa.",
		"The two cannot be merged: both changed the same thing, or things that depend on each other. Your " +
			"draft is as it was. Its comparison with what is in force names each difference, for you to mend.",
	},
	"builder.required":      {"bắt buộc", "required"},
	"builder.only_when":     {"chỉ hỏi khi %s", "only when %s"},
	"builder.required_when": {"bắt buộc khi %s", "required when %s"},
	"builder.same_when":     {"lấy theo “%s” khi %s", "same as “%s” when %s"},
	"builder.same_box":      {"%s: giống “%s”", "%s: same as “%s”"},
	"builder.or":            {"hoặc", "or"},
	"builder.none":          {"Không", "None"},
	"builder.top":           {"Tờ khai (không thuộc nhóm nào)", "The form itself, in no group"},
	"builder.lines": {
		"Các lựa chọn, câu hỏi của nhóm hoặc cột của bảng",
		"Options, questions of the group, or columns of the table",
	},
	"builder.lines_hint": {
		"Mỗi dòng một mục; có thể ghi tiếng Anh sau dấu |. Câu hỏi và cột được tạo ở dạng một dòng chữ, rồi " +
			"đổi kiểu sau.",
		"One on each line, with its English after a | if you wish. Questions and columns begin as one line; " +
			"change their kind afterwards.",
	},
	"builder.if.is":           {"“%s” là %s", "“%s” is %s"},
	"builder.if.is_not":       {"“%s” không phải %s", "“%s” is not %s"},
	"builder.if.ticked":       {"đã đánh dấu “%s”", "“%s” is ticked"},
	"builder.if.ticked_not":   {"không đánh dấu “%s”", "“%s” is not ticked"},
	"builder.if.answered":     {"đã khai “%s”", "“%s” is filled in"},
	"builder.if.answered_not": {"không khai “%s”", "“%s” is empty"},
	"builder.box.true":        {"có", "yes"},
	"builder.box.none":        {"không", "no"},

	"builder.kind.none":          {"Chọn…", "Choose…"},
	"builder.kind.line":          {"Một dòng chữ", "One line"},
	"builder.kind.text":          {"Đoạn văn", "Longer text"},
	"builder.kind.number":        {"Số nguyên", "Whole number"},
	"builder.kind.decimal":       {"Số thập phân", "Number with decimals"},
	"builder.kind.amount":        {"Số tiền (đồng)", "Amount of đồng"},
	"builder.kind.year":          {"Năm", "Year"},
	"builder.kind.date":          {"Ngày", "Date"},
	"builder.kind.time":          {"Giờ trong ngày", "Time of day"},
	"builder.kind.tick":          {"Ô đánh dấu", "Tick box"},
	"builder.kind.choice":        {"Chọn một", "One of several"},
	"builder.kind.ticks":         {"Chọn nhiều", "Several ticks"},
	"builder.kind.provinces":     {"Danh mục chung: tỉnh, thành phố", "Shared list: provinces"},
	"builder.kind.communes":      {"Danh mục chung: xã, phường", "Shared list: communes"},
	"builder.kind.ethnic_groups": {"Danh mục chung: dân tộc", "Shared list: ethnic groups"},
	"builder.kind.countries":     {"Danh mục chung: quốc gia", "Shared list: countries"},
	"builder.kind.group":         {"Nhóm câu hỏi", "Group of questions"},
	"builder.kind.table":         {"Bảng nhiều dòng", "Table with rows"},
	"builder.kind.place":         {"Khối chung: địa chỉ", "Shared block: place"},
	"builder.kind.paper":         {"Khối chung: giấy tờ tùy thân", "Shared block: identity paper"},
	"builder.kind.person":        {"Khối chung: một người", "Shared block: person"},
	"builder.kind.requester":     {"Khối chung: người yêu cầu", "Shared block: requester"},
	"builder.kind.entry":         {"Khối chung: nơi và số đã đăng ký", "Shared block: register entry"},
	"builder.kind.payout":        {"Khối chung: cách nhận tiền", "Shared block: payout"},
	"builder.kind.identity":      {"Khối chung: số định danh cá nhân", "Shared block: personal number"},
	"builder.kind.phone":         {"Khối chung: điện thoại", "Shared block: telephone"},
	"builder.kind.email":         {"Khối chung: thư điện tử", "Shared block: e-mail"},
	"builder.kind.copies":        {"Số bản, để tính phí", "Copies, by which the fee is counted"},
	"builder.kind.pages":         {"Số trang mỗi bản, để tính phí", "Pages of a copy, by which the fee is counted"},
	"builder.about.none":         {"Theo nhóm chứa mục này, nếu có", "As its group says, if it has one"},
	"builder.about.filer":        {"Người nộp hồ sơ", "Who files"},
	"builder.about.subject":      {"Chủ hồ sơ", "Whom the dossier is about"},
	"builder.known.none":         {"Không điền sẵn", "Nothing"},
	"builder.known.name":         {"Họ tên", "Name"},
	"builder.known.born":         {"Ngày sinh", "Date of birth"},
	"builder.known.sex":          {"Giới tính", "Sex"},
	"builder.known.identity":     {"Số định danh cá nhân", "Personal number"},
	"builder.known.paper":        {"Giấy tờ tùy thân", "Identity paper"},
	"builder.known.address":      {"Địa chỉ", "Address"},
	"builder.known.phone":        {"Điện thoại", "Telephone"},
	"builder.known.email":        {"Thư điện tử", "E-mail"},

	"builder.topic.options": {"Các lựa chọn", "Options"},
	"builder.topic.when":    {"Khi nào hỏi", "When it is asked"},
	"builder.topic.same":    {"Giống một nhóm phía trên", "Same as an earlier group"},
	"builder.topic.bounds":  {"Giới hạn và cách ghi", "Bounds and wording"},
	"builder.topic.person":  {"Thông tin của ai", "Whose data it is"},
	"builder.topic.place":   {"Vị trí", "Place"},
	"builder.topic.unsure":  {"Chỗ chưa chắc", "What is not sure"},
	"builder.topic.print":   {"Bản in", "Printed layout"},
	"builder.topic.remove":  {"Xóa", "Remove"},
	"builder.topic.signers": {"Người ký", "Who signs"},
	"builder.f.name":        {"Tên tờ khai", "Name of the form"},
	"builder.f.name_en":     {"Tên tờ khai tiếng Anh", "Name of the form in English"},
	"builder.f.first_day":   {"Ngày mẫu có hiệu lực", "First day of the form"},
	"builder.h.first_day": {
		"Ghi ngày/tháng/năm, ví dụ 01/07/2025.",
		"Day/month/year, such as 01/07/2025.",
	},
	"builder.f.source": {"Văn bản ban hành mẫu", "Legal source"},
	"builder.h.source": {
		"Ghi số của mẫu và văn bản ban hành.",
		"The number of the form, and the rule that issues it.",
	},
	"builder.f.signer":      {"Ký với tư cách", "Signs as"},
	"builder.f.signer_en":   {"Tư cách tiếng Anh", "Signs as, in English"},
	"builder.f.signer_name": {"Họ tên lấy từ", "Name taken from"},
	"builder.note.signers": {
		"Không ghi ai thì người yêu cầu ký. Lấy họ tên từ cột của bảng thì mỗi dòng một người ký. Xóa tư cách " +
			"để bỏ người ký.",
		"With nobody here, the applicant signs. With a name from a table, one signs for each row. Empty the " +
			"first field to remove a signer.",
	},
	"builder.note.options": {
		"Xóa chữ tiếng Việt để bỏ một lựa chọn. Sửa chữ không làm đổi các điều kiện dùng lựa chọn đó.",
		"Empty the Vietnamese to remove an option. Other words for an option do not change the conditions " +
			"that name it.",
	},
	"builder.note.print": {
		"Tờ khai này có bản in riêng, với lời văn riêng. {mã} là chỗ in câu trả lời, [mã] là ô đánh dấu, dấu | chia " +
			"cột. Xóa hết chữ để bỏ dòng. Câu hỏi chưa có chỗ được in sau dòng cuối.",
		"This form has a printed layout with its own words. {id} is the place of an answer, [id] is a box, and | " +
			"divides columns. Empty a field to remove its line. A question without a place follows the last line.",
	},
	"builder.f.print":       {"Dòng trên bản in", "Line on the paper"},
	"builder.f.no_print":    {"Bỏ bản in riêng: in theo dàn ý", "Drop this layout, and print the outline"},
	"builder.f.question":    {"Câu hỏi", "Question"},
	"builder.f.question_en": {"Câu hỏi tiếng Anh", "Question in English"},
	"builder.f.answer":      {"Kiểu trả lời", "Kind of answer"},
	"builder.f.must":        {"Bắt buộc trả lời", "Must be answered"},
	"builder.f.hint":        {"Lời hướng dẫn", "Hint"},
	"builder.f.hint_en":     {"Lời hướng dẫn tiếng Anh", "Hint in English"},
	"builder.f.option":      {"Lựa chọn", "Option"},
	"builder.f.option_en":   {"Lựa chọn tiếng Anh", "Option in English"},
	"builder.f.option_at":   {"Vị trí", "Place"},
	"builder.f.options":     {"Thêm lựa chọn", "More options"},
	"builder.h.options": {
		"Cho kiểu Chọn một hoặc Chọn nhiều. Mỗi dòng một lựa chọn; có thể ghi tiếng Anh sau dấu |.",
		"For one of several, or several ticks. One on each line, with its English after a | if you wish.",
	},
	"builder.f.when": {"Chỉ hỏi khi", "Only when"},
	"builder.h.when": {
		"Chọn một câu trả lời của ô đánh dấu hoặc câu hỏi lựa chọn ở phía trên.",
		"Choose an answer to a box or choice further up.",
	},
	"builder.f.when_or": {"Hoặc khi", "Or when"},
	"builder.h.when_or": {
		"Thêm một lựa chọn khác của cùng câu hỏi đó.",
		"Adds another option of the same question.",
	},
	"builder.f.when_not": {
		"Ngược lại: chỉ hỏi khi không phải như vậy",
		"The other way round: only when that is not so",
	},
	"builder.f.required_when": {"Bắt buộc khi", "Required when"},
	"builder.f.only_when": {
		"Luôn hiện, nhưng chỉ được khai khi",
		"Always shown, but answered only when",
	},
	"builder.f.same_as":   {"Lấy câu trả lời của nhóm", "Takes the answers of"},
	"builder.f.same_when": {"Lấy theo khi", "Takes them when"},
	"builder.h.same_when": {
		"Để “Không” thì một ô đánh dấu “giống…” được thêm ngay trước nhóm này.",
		"With “None”, a box “same as…” is added just before this group.",
	},
	"builder.f.min_length": {"Số ký tự ít nhất", "Fewest characters"},
	"builder.f.max_length": {"Số ký tự nhiều nhất", "Most characters"},
	"builder.f.minimum":    {"Nhỏ nhất", "Least"},
	"builder.f.maximum":    {"Lớn nhất", "Most"},
	"builder.f.min_rows":   {"Số dòng ít nhất", "Fewest rows"},
	"builder.f.max_rows":   {"Số dòng nhiều nhất", "Most rows"},
	"builder.f.decimals":   {"Số chữ số sau dấu phẩy", "Decimals"},
	"builder.f.words": {
		"Ghi thêm bằng chữ (ngày hoặc số tiền)",
		"Also in words (a date or an amount)",
	},
	"builder.f.one":              {"Phải đánh dấu ở đúng một dòng", "Ticked in exactly one row"},
	"builder.f.not_before_today": {"Không trước hôm nay", "Not before today"},
	"builder.f.not_after_today":  {"Không sau hôm nay", "Not after today"},
	"builder.f.not_before":       {"Không trước ngày khai ở", "Not before the date of"},
	"builder.f.not_after":        {"Không sau ngày khai ở", "Not after the date of"},
	"builder.f.year_alone": {
		"Cho phép chỉ ghi năm, hoặc tháng và năm",
		"The year alone will do, or month and year",
	},
	"builder.f.sensitive": {
		"Nhạy cảm: không đưa vào dữ liệu thống kê, khảo sát",
		"Sensitive: kept out of databases for statistics and surveys",
	},
	"builder.f.about": {"Mục này khai về", "It is about"},
	"builder.f.known": {
		"Điền sẵn từ thẻ căn cước hoặc tài khoản",
		"Filled in from card or account",
	},
	"builder.h.known": {
		"Chỉ điền được khi đã biết mục này, hoặc nhóm chứa nó, khai về ai.",
		"Only where this part or its group says whom it is about.",
	},
	"builder.f.within": {"Nằm trong", "Stands in"},
	"builder.h.within": {
		"Mã của mục gồm cả mã nhóm: chuyển sang nhóm khác thì cột dữ liệu của mục đổi tên.",
		"Its id begins with that of its group: in another group, its column of data has another name.",
	},
	"builder.f.order": {"Thứ tự", "Place in the list"},
	"builder.h.order": {
		"Số thứ tự như trong dàn ý. Mục mới không ghi thì đứng cuối, trước lời cam đoan.",
		"As the outline numbers it. Without one, an added part comes last, before the declaration.",
	},
	"builder.f.section":    {"Tiêu đề phía trên", "Heading above it"},
	"builder.f.section_en": {"Tiêu đề tiếng Anh", "Heading in English"},
	"builder.f.unsure":     {"Ghi chú cần đối chiếu", "Note of doubt"},
	"builder.h.unsure": {
		"Ghi điều cần đối chiếu với công báo. Người dân không thấy ghi chú này.",
		"What should be compared with the gazette. Citizens do not see it.",
	},
	"builder.f.settled": {
		"Đã đối chiếu xong: bỏ ghi chú này",
		"Compared and settled: remove this note",
	},
	"builder.f.remove": {
		"Xóa mục này, cùng mọi mục bên trong",
		"Remove this part, with all that stands in it",
	},

	"builder.clash": {
		"“%s” vừa được sửa ở một trang khác thành: %s. Lưu lần nữa để dùng nội dung của bạn.",
		"Another page has just changed “%s” to: %s. Save again to keep yours.",
	},
	"builder.clash_gone": {
		"Một trang khác vừa bỏ ô mà bạn đã sửa thành “%s”. Xem lại rồi lưu lần nữa.",
		"Another page has just taken away the field in which you typed “%s”. Look again, then save.",
	},
	"builder.not_listed": {"Hãy chọn “%s” trong danh sách.", "Choose “%s” from its list."},
	"builder.damaged": {
		"“%s” có ký tự bị lỗi phông. Hãy gõ lại.",
		"“%s” has a damaged character. Type it again.",
	},
	"builder.too_long": {
		"“%s” quá dài. Hãy rút xuống khoảng 700 ký tự.",
		"“%s” is too long. Shorten it to about 700 characters.",
	},
	"builder.vietnamese": {
		"“%s” có tiếng Anh thì phải có tiếng Việt.",
		"“%s” has English, so it needs its Vietnamese.",
	},
	"builder.range": {
		"“%s” phải là số nguyên từ %s đến %s.",
		"“%s” must be a whole number from %s to %s.",
	},
	"builder.required_twice": {
		"Câu hỏi này có điều kiện ở phần “Khi nào hỏi”, nên không thể luôn bắt buộc. Hãy bỏ một trong hai.",
		"This question has a rule under “When it is asked”, so it cannot always be required. Remove one of " +
			"the two.",
	},
	"builder.no_choice": {
		"Kiểu trả lời này không có lựa chọn. Hãy xóa các dòng đã ghi, hoặc đổi kiểu.",
		"This kind of answer has no options. Empty the lines, or choose another kind.",
	},
	"builder.option_count": {
		"Hãy ghi từ 1 đến %d lựa chọn, mỗi dòng một lựa chọn.",
		"Give 1 to %d options, one on each line.",
	},
	"builder.option_twice": {"Lựa chọn “%s” có hai lần.", "The option “%s” stands twice."},
	"builder.no_questions": {
		"Hãy ghi ít nhất một câu hỏi của nhóm hoặc một cột của bảng, mỗi dòng một mục.",
		"Give at least one question of the group or column of the table, one on each line.",
	},
	"builder.or_other": {
		"“Hoặc khi” phải là lựa chọn khác của chính câu hỏi đã chọn ở “Chỉ hỏi khi”.",
		"“Or when” must be another option of the question that “Only when” names.",
	},
	"builder.out_of_reach": {
		"“%s” không thể phụ thuộc vào “%s”: hai mục không cùng một bảng, hoặc có mục trùng mã ở gần hơn. Hãy " +
			"bỏ điều kiện đó trước.",
		"“%s” cannot depend on “%s”: they are not in the same table, or a part with the same id stands " +
			"nearer. Remove that condition first.",
	},
	"builder.last_part": {
		"Đây là mục duy nhất của nhóm, bảng hoặc tờ khai. Hãy thêm mục khác trước, hoặc xóa cả nhóm, cả bảng.",
		"This is the only part of its group, table or form. Add another first, or remove the group or table.",
	},
	"builder.one_count": {
		"Tờ khai chỉ có một câu hỏi kiểu này, và câu hỏi đó không nằm trong nhóm hay bảng.",
		"A form has only one question of this kind, and that stands in no group or table.",
	},
	"builder.namesake": {
		"Ở đó đã có “%s” mang cùng mã. Hãy chọn chỗ khác.",
		"“%s” stands there under the same id. Choose another place.",
	},
	"builder.too_many": {
		"Tờ khai có tối đa %d mục trong một nhóm và %d mục tất cả. Hãy bỏ bớt.",
		"A form has at most %d parts in one group, and %d in all. Remove some.",
	},
	"builder.too_deep": {
		"Nhóm và bảng chỉ lồng nhau được %d tầng. Hãy đặt mục này ra ngoài hơn.",
		"Groups and tables stand at most %d deep. Put this part further out.",
	},
	"builder.too_large": {
		"Tờ khai sẽ vượt quá 64 KB. Hãy bớt câu hỏi hoặc rút ngắn lời hướng dẫn.",
		"The form would be over 64 KB. Remove questions, or shorten hints.",
	},
	"builder.table_in_table": {
		"Bảng “%s” không chứa được bảng khác. Hãy đặt bảng này ở ngoài.",
		"The table “%s” cannot hold another table. Put this one outside it.",
	},
	"builder.one_line": {
		"“%s” được in thành một dòng, nên chỉ chứa câu hỏi đơn. Hãy đặt mục này ở ngoài.",
		"“%s” is worded as one line, so it holds only single questions. Put this part outside it.",
	},
	"builder.one_outside": {
		"“%s” phải được đánh dấu ở đúng một dòng, nên phải ở trong bảng. Hãy bỏ yêu cầu đó trước.",
		"“%s” is ticked in exactly one row, so it must stand in a table. Remove that rule first.",
	},
	"builder.needed": {
		"“%s” còn cần đến “%s” (ở ô “%s”). Hãy sửa mục đó trước.",
		"“%s” still needs “%s” (in “%s”). Change that part first.",
	},
	"builder.needed_kind": {
		"“%s” cần “%s” giữ kiểu trả lời hiện nay (ở ô “%s”). Hãy sửa mục đó trước.",
		"“%s” needs “%s” to keep its kind (in “%s”). Change that part first.",
	},
	"builder.needed_above": {
		"“%s” phải đứng sau “%s”, vì phụ thuộc vào mục đó (ở ô “%s”).",
		"“%s” must stand after “%s”, because it depends on it (in “%s”).",
	},
	"builder.needed_common": {
		"“%s” lấy câu trả lời của “%s”, nên hai nhóm phải có câu hỏi chung.",
		"“%s” takes the answers of “%s”, so the two must have a question in common.",
	},
	"builder.needed_option": {
		"“%s” còn cần đến lựa chọn “%s” của “%s” (ở ô “%s”). Hãy sửa mục đó trước.",
		"“%s” still needs the option “%s” of “%s” (in “%s”). Change that part first.",
	},
	"builder.needed_signer": {
		"Họ tên của người ký “%s” lấy từ “%s”, nên mục đó phải còn và là một dòng chữ. Hãy sửa người ký " +
			"trước.",
		"The signer “%s” takes the name from “%s”, which must stay as one line. Change the signers first.",
	},
	"builder.needed_print": {
		"Bản in còn dùng mục này như cũ ở dòng “%s”. Hãy sửa dòng đó ở phần “Bản in” rồi lưu lại.",
		"The printed layout still uses this part as it was, in “%s”. Mend that line under “Printed layout”, and save.",
	},
	"builder.bad_print": {
		"Dòng “%s” của bản in có ngoặc chưa đóng, hoặc nêu một mục hay lựa chọn không có trong tờ khai.",
		"The line “%s” has a bracket that is not closed, or names a part or option that the form does not have.",
	},
	"builder.invalid": {
		"Thay đổi này không hợp với các điều kiện và nhóm “giống nhau” của tờ khai, nên chưa được lưu. Hãy bỏ " +
			"điều kiện của mục này rồi thử lại.",
		"This change does not fit the form’s conditions or its groups that are the same, and was not saved. " +
			"Remove the conditions of this part and try again.",
	},

	"builder.diff.added":       {"%s: thêm %s", "%s: adds %s"},
	"builder.diff.removed":     {"bỏ “%s”", "“%s” is removed"},
	"builder.diff.moved":       {"“%s” chuyển đến vị trí %d", "“%s” moves to place %d"},
	"builder.diff.set":         {"%s: thêm “%s”: %s", "%s: “%s” is set: %s"},
	"builder.diff.unset":       {"%s: bỏ “%s” (trước đây: %s)", "%s: “%s” is removed (it was: %s)"},
	"builder.diff.changed":     {"%s: %s: %s → %s", "%s: %s: %s → %s"},
	"builder.diff.other":       {"%s: %s được sắp xếp khác đi", "%s: %s is arranged otherwise"},
	"builder.key.description":  {"Mô tả", "Description"},
	"builder.key.examples":     {"Ví dụ", "Example"},
	"builder.key.pattern":      {"Dạng được chấp nhận", "Pattern"},
	"builder.key.error":        {"Lời báo lỗi", "Error message"},
	"builder.key.autocomplete": {"Gợi ý điền của trình duyệt", "What the browser fills in"},
	"builder.key.inputmode":    {"Bàn phím trên điện thoại", "Keyboard on a phone"},
	"builder.key.line":         {"Cách ghi thành một dòng", "Wording as one line"},
	"builder.key.plain":        {"Không có dấu chấm hàng nghìn", "No separators of thousands"},
	"builder.key.widget":       {"Cách hiển thị", "How it is shown"},
	"builder.key.print":        {"Bản in", "Printed layout"},
}
