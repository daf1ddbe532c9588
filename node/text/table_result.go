package text

// results is what is said of signing, correcting and recalling a result.
var results = map[string]phrase{
	"act.corrected":  {"Đính chính kết quả", "Result corrected"},
	"act.correct":    {"Đính chính kết quả", "Correct the result"},
	"act.correct_do": {"Cấp bản thay thế", "Give the replacement"},
	"act.correct_text": {
		"Bản mới thay cho bản đã cấp. Ai kiểm tra bản cũ sẽ thấy bản đó không còn giá trị.",
		"A new result takes the place of the one that was given. Whoever checks the old one sees that it is void.",
	},
	"notice.correct": {"Đã cấp bản thay thế.", "The replacement is given."},
	"act.recalled":   {"Thu hồi kết quả", "Result recalled"},
	"act.recall":     {"Thu hồi kết quả", "Recall the result"},
	"act.recall_do":  {"Thu hồi", "Recall it"},
	"act.recall_text": {
		"Ai kiểm tra kết quả này sẽ thấy kết quả đã bị thu hồi. Không hoàn tác được; chỉ có thể cấp bản thay thế.",
		"Whoever checks this result sees that it is recalled. This cannot be undone; a replacement can be given.",
	},
	"notice.recall":       {"Đã thu hồi kết quả.", "The result is recalled."},
	"act.amendment_noted": {"Nhận tin đính chính, thu hồi kết quả", "Correction or recall received"},

	"told.amended": {"có kết quả bị sửa hoặc thu hồi", "has a changed result"},
	"told.amended.means": {
		"Cơ quan đã đính chính hoặc thu hồi kết quả của hồ sơ. Bản cũ không còn giá trị.",
		"The office has corrected or recalled a result of your dossier. The old one is void.",
	},
	"told.amended.do": {
		"Xem lý do và bản thay thế (nếu có) trong “Hồ sơ của tôi”, hoặc hỏi Bộ phận Một cửa.",
		"See the reason and any replacement under “My dossiers”, or ask at the desk.",
	},

	"result.which":     {"Kết quả đã cấp", "Result that was given"},
	"result.choose":    {"Chọn kết quả đã cấp.", "Choose the result."},
	"result.section":   {"Ký số kết quả", "Sign the result"},
	"result.title":     {"Tên loại văn bản", "Kind of document"},
	"result.title_how": {"Ví dụ: Quyết định, Giấy xác nhận.", "In Vietnamese, such as Quyết định."},
	"result.number":    {"Số, ký hiệu", "Number"},
	"result.number_how": {
		"Để trống để sổ văn bản đi cấp số. Nếu tệp đã in sẵn số thì nhập, ví dụ 125/QĐ-UBND.",
		"Leave it empty, and the register gives it. If the file bears one, type that, such as 125/QĐ-UBND.",
	},
	"result.role":     {"Quyền hạn, chức vụ của người ký", "Title above the signature"},
	"result.role_how": {"Dấu chấm phẩy để xuống dòng.", "A semicolon begins another line."},
	"result.content":  {"Nội dung", "Text"},
	"result.content_how": {
		"Hệ thống tự thêm quốc hiệu, tên cơ quan, ngày và tên chủ hồ sơ. Để trống nếu chọn tệp PDF ở dưới.",
		"Letterhead, date and the applicant's name are added. Leave it empty if you choose a PDF below.",
	},
	"result.pin": {"Mã PIN ký số", "Signing PIN"},
	"result.pin_how": {
		"Của thiết bị ký số, không phải mật khẩu. Chữ ký số của cơ quan được đặt ngay sau chữ ký của ông/bà.",
		"Of your token, not your password. The office's signature follows yours at once.",
	},
	"result.file_how": {
		"Tệp PDF được ký ngay trên họ tên của ông/bà. Nếu không nhập tên loại, số và mã PIN, tệp được giữ nguyên, " +
			"không ký số.",
		"A PDF is signed just above your name. Without kind, number and PIN, the file is attached unsigned, as it is.",
	},
	"result.preview": {"Xem trước (mở thẻ mới)", "Preview (opens a tab)"},
	"result.needed":  {"Để ký số, cần nhập: %s.", "To sign, enter: %s."},
	"result.either":  {"Nhập nội dung hoặc chọn tệp PDF, chỉ một trong hai.", "Type the text or choose a PDF, not both."},
	"result.bad_draft": {
		"Không ký được tệp này. Hãy lưu lại thành PDF không có mật khẩu, không hạn chế chỉnh sửa, rồi chọn lại.",
		"This file cannot be signed. Save it anew as a PDF without a password or protection, and choose it again.",
	},
	"result.signed_draft": {
		"Tệp này là một kết quả đã cấp, hoặc có chữ ký số không hợp lệ. Hãy chọn bản chưa ký.",
		"This file is a result already, or has a signature that is not valid. Choose the unsigned draft.",
	},
	"result.certified": {
		"Người ký trước đã khóa tệp, không cho ký thêm. Hãy chọn bản chưa ký.",
		"An earlier signer has locked the file against further signatures. Choose the unsigned draft.",
	},

	"signer.not_set_up": {"Cơ quan chưa cài đặt ký số.", "This office has not set up signing."},
	"signer.unavailable": {
		"Chưa ký số được: thiết bị hoặc dịch vụ ký số không trả lời. Cắm lại thiết bị, hoặc báo quản trị viên.",
		"Nothing can be signed: the token or service does not answer. Plug the token in, or tell your admin.",
	},
	"signer.no_key": {
		"Chưa khai báo khóa ký số của ông/bà hoặc của cơ quan. Hãy báo quản trị viên.",
		"Your signing key or the office's is not set up. Tell your admin.",
	},
	"signer.not_holder": {"Khóa ký số này là của người khác.", "This signing key is somebody else's."},
	"signer.wrong_pin": {
		"Mã PIN không đúng. Nhập sai nhiều lần, thiết bị sẽ bị khóa.",
		"The PIN is wrong. Several wrong PINs lock the token.",
	},
	"signer.wrong_office_pin": {
		"Mã PIN đã cài cho khóa của cơ quan không đúng. Hãy báo quản trị viên.",
		"The PIN that is set up for the office's key is wrong. Tell your admin.",
	},
	"signer.locked": {
		"Thiết bị ký số đã bị khóa. Hãy đề nghị nơi cấp mở khóa.", "The token is locked. Ask its issuer to unlock it.",
	},
	"signer.bad_certificate": {
		"Chứng thư số của ông/bà hoặc của cơ quan hết hạn, bị thu hồi hoặc không khớp khóa. Hãy báo quản trị viên.",
		"Your certificate or the office's has run out, is revoked or does not fit its key. Tell your admin.",
	},

	"result.sheet_draft":  {"DỰ THẢO, CHƯA KÝ", "DRAFT, NOT SIGNED"},
	"result.sheet_number": {"Số: %s", "No. %s"},
	"result.sheet_for":    {"Chủ hồ sơ", "For"},
	"result.sheet_code":   {"Mã hồ sơ", "Dossier"},
	"result.sheet_reason": {"Kết quả giải quyết hồ sơ %s", "Result of dossier %s"},
	"result.sheet_note":   {"Văn bản điện tử do %s và %s ký số, %s.", "Signed digitally by %s and %s, %s."},
	"result.sheet_page":   {"TRANG XÁC THỰC", "PAGE OF PROOF"},
	"result.sheet_belongs": {
		"Trang này là một phần của %s số %s. Chữ ký số bảo đảm toàn bộ tệp; mã QR chỉ xác thực thông tin trên trang này.",
		"This page is part of %s no. %s. The signatures cover the whole file; the QR code proves this page alone.",
	},
	"result.sheet_recipients": {"Nơi nhận: %s; lưu: VT.", "To: %s; the registry."},
	"result.sheet_digest":     {"SHA-256 của bản trình ký: %s", "SHA-256 of the draft: %s"},

	"result.standing": {"Hiệu lực", "Standing"},
	"result.void":     {"Không còn giá trị", "Void"},
	"result.was_corrected": {
		"Kết quả đã được thay bằng bản đính chính, không còn giá trị từ %s.",
		"The result was replaced by a corrected one. It is void since %s.",
	},
	"result.was_recalled": {
		"Kết quả đã bị thu hồi, không còn giá trị từ %s.", "The result was recalled. It is void since %s.",
	},
	"result.stands": {"Chưa bị đính chính hay thu hồi, tính đến %s.", "Neither corrected nor recalled, as of %s."},
	"result.unheard": {
		"Chưa hỏi được cơ quan cấp, nên chưa biết kết quả có bị đính chính hay thu hồi không.",
		"The office that gave it could not be asked whether it has corrected or recalled the result.",
	},
	"result.unsealed": {
		"Kết quả này thiếu chữ ký số hợp lệ của cơ quan.", "This result lacks a valid signature of its office.",
	},
	"result.proof": {"Tải kèm bằng chứng gọn", "Download with a slim proof"},
	"result.proof_how": {
		"để nộp cho ngân hàng, trường học; không có tờ khai và giấy tờ",
		"for a bank or a school; it has no form and no papers",
	},
	"result.only_slim": {
		"Tệp ZIP này không phải bằng chứng gọn của một kết quả. Hãy giải nén rồi chọn tệp .motcua.",
		"This ZIP file is not the slim proof of one result. Unpack it and choose the .motcua file.",
	},
	"result.also_signed": {
		"Cũng có thể chọn tệp PDF đã ký số, hoặc bằng chứng gọn (ZIP) của một kết quả.",
		"A signed PDF, or the slim proof (ZIP) of a result, can be chosen too.",
	},
}

// signatures is what is said of the signatures in a PDF.
var signatures = map[string]phrase{
	"signature.title": {"Chữ ký số", "Signatures"},
	"signature.valid": {"Chữ ký số hợp lệ", "Valid signature"},
	"signature.valid_means": {
		"Tệp đúng như khi được ký. Hãy xem người ký dưới đây có đúng là người có thẩm quyền không.",
		"The file is as it was signed. See below whether the signers are those whom you expect.",
	},
	"signature.doubtful": {"Chữ ký số cần xác minh thêm", "Signature not confirmed"},
	"signature.doubtful_means": {
		"Chữ ký khớp với tệp, nhưng chưa đủ căn cứ để tin. Hãy hỏi lại nơi cấp văn bản.",
		"The signatures fit the file, but that is not enough to rely on. Ask whoever issued the document.",
	},
	"signature.sha1": {"Chữ ký số khớp, dùng thuật toán cũ SHA-1", "Signature fits, with the older SHA-1"},
	"signature.sha1_means": {
		"Chữ ký khớp với tệp, chứng thư số do tổ chức tin cậy cấp. SHA-1 bảo vệ kém hơn các thuật toán hiện hành, " +
			"nhưng nhiều văn bản của cơ quan nhà nước vẫn dùng; đây không phải dấu hiệu giả mạo. " +
			"Hãy xem người ký có đúng thẩm quyền không; việc quan trọng thì đối chiếu thêm với nơi cấp văn bản.",
		"The signatures fit the file, and trusted authorities gave the certificates. SHA-1 protects less than " +
			"present methods, but many papers of the State use it: it is no sign of forgery. " +
			"See whether the signers are those whom you expect. If much depends on it, also ask who issued the document.",
	},
	"signature.invalid": {"Chữ ký số không hợp lệ", "Signature not valid"},
	"signature.invalid_means": {
		"Không dùng tệp này làm căn cứ. Hãy yêu cầu tệp gốc.", "Do not rely on this file. Ask for the original.",
	},
	"signature.none": {"Không có chữ ký số", "Not signed"},
	"signature.none_means": {
		"Hình chữ ký hay con dấu không phải là chữ ký số. Bản quét và bản in ra PDF không giữ chữ ký số.",
		"A picture of a signature or seal is no digital signature. Scanning or printing to PDF removes one.",
	},
	"signature.nobody":     {"không rõ người ký", "signer unknown"},
	"signature.only_stamp": {"dấu thời gian của %s", "time stamp of %s"},

	"signature.intact": {"Nội dung không bị sửa sau khi ký.", "The content has not changed since it was signed."},
	"signature.beside_text": {
		"Nội dung đã ký không bị sửa. Người ký sau có đặt thêm hình chữ ký; hình đó không thuộc nội dung này.",
		"The signed content has not changed. A later signer has added a picture, which is no part of it.",
	},
	"signature.by_colleague": {
		"Người ký sau, cùng tổ chức, đã đặt hình đè lên nội dung (thường là số, ngày, con dấu). " +
			"Chữ ký này không xác nhận những gì có trong hình đó.",
		"A later signer of the same organisation has put a picture over the content, as for a number, date or seal. " +
			"This signature does not vouch for what it shows.",
	},
	"signature.not_of_office": {
		"Tệp tự nhận là kết quả của cơ quan có mã %s, nhưng chưa xác nhận được người ký thuộc cơ quan đó. " +
			"Hãy hỏi lại nơi cấp.",
		"The file claims to be a result of office %s, but these signers are not confirmed as that office's. Ask it.",
	},
	"signature.of_office": {"%s xác nhận hai chữ ký cấp kết quả này.", "%s confirms both signers of this result."},
	"signature.office_unchecked": {
		"Chưa đối chiếu người ký với cơ quan cấp vì không có khóa của cơ quan đó.",
		"The signers were not compared with the issuing office: its keys are not at hand.",
	},
	"signature.over_content": {
		"Người ký sau đã đặt hình lên trang, có thể che hoặc thêm nội dung. Hãy đối chiếu với tệp gốc.",
		"A later signer has put a picture on the page that may hide or add content. Compare it with the original.",
	},
	"signature.amended": {
		"Tệp bị thêm hoặc sửa sau khi ký: nội dung đang thấy có thể khác nội dung đã ký.",
		"Something was added after it was signed: what you see may not be what was signed.",
	},
	"signature.altered": {
		"Tệp đã bị sửa: chữ ký không khớp với nội dung.", "The file was changed: the signature does not fit it.",
	},
	"signature.unreadable": {
		"Chữ ký bị hỏng, hoặc thuộc loại hệ thống không đọc được.",
		"The signature is damaged, or of a kind that cannot be read here.",
	},
	"signature.stamped": {"Thời điểm ký: %s, có dấu thời gian.", "Signed %s, as a time stamp proves."},
	"signature.stamped_sha1": {
		"Thời điểm ký: %s, theo dấu thời gian dùng thuật toán cũ SHA-1.",
		"Signed %s, by a time stamp that rests on the older SHA-1.",
	},
	"signature.stamp_missing": {
		"Có dấu thời gian nhưng chưa kiểm tra được, vì ở đây còn thiếu chứng thư số của “%s”.",
		"It has a time stamp, which is not confirmed: the certificate of “%s” is missing here.",
	},
	"signature.claimed": {
		"Thời điểm ký: %s, theo đồng hồ của người ký.", "Signed %s, by the signer's own clock.",
	},
	"signature.trusted": {
		"Chứng thư số do %s cấp, có hiệu lực từ %s đến %s.", "The certificate is from %s, valid from %s to %s.",
	},
	"signature.not_valid_then": {
		"Chứng thư số không có hiệu lực lúc ký: %s cấp cho thời gian từ %s đến %s.",
		"The certificate was not valid then: %s gave it for %s to %s.",
	},
	"signature.expired_since": {
		"Chứng thư số (%s, từ %s đến %s) nay đã hết hạn; không có dấu thời gian chứng minh đã ký trước đó.",
		"The certificate (%s, %s to %s) has run out, and no time stamp proves that it signed before.",
	},
	"signature.no_roots": {
		"Chưa cài chứng thư gốc nên chưa xác nhận được người ký. Nơi cấp ghi trong chứng thư: %s.",
		"No trusted roots are set up, so the signer is not confirmed. The certificate claims to be from %s.",
	},
	"signature.unknown_issuer": {
		"Chứng thư số ghi nơi cấp là %s nhưng không dẫn về chứng thư gốc tin cậy: ai cũng có thể tự tạo tên này.",
		"The certificate claims to be from %s but leads to no trusted root: anybody could have taken this name.",
	},
	"signature.missing": {
		"Ở đây còn thiếu chứng thư số của tổ chức chứng thực “%s”, nên chữ ký không dẫn về chứng thư gốc tin cậy. " +
			"Khi chưa có chứng thư đó, tên người ký chỉ là tự khai.",
		"The certificate of the issuer “%s” is missing here, so the signature leads to no trusted root. " +
			"Without that certificate, the signer's name is only a claim.",
	},
	"signature.missing_at": {
		"Địa chỉ tải chứng thư đó, theo tệp tự ghi: %s – quản trị viên chỉ thêm vào danh sách tin cậy sau khi đối chiếu " +
			"mã vân tay với nguồn chính thức.",
		"The file gives this address for that certificate: %s – an admin adds it to the trusted ones only after " +
			"comparing its fingerprint with an official source.",
	},
	"signature.missing_ask": {
		"Quản trị viên có thể lấy chứng thư đó từ chính tổ chức này, và chỉ thêm vào danh sách tin cậy sau khi đối chiếu " +
			"mã vân tay với nguồn chính thức.",
		"An admin can get that certificate from the authority itself, and adds it to the trusted ones only after " +
			"comparing its fingerprint with an official source.",
	},
	"signature.disowned": {
		"Ở đây có tổ chức chứng thực tin cậy cùng tên, nhưng chữ ký trên chứng thư không khớp với khóa của tổ chức đó: " +
			"chứng thư là giả, hoặc được cấp bằng một khóa khác.",
		"An authority of the name that it gives is trusted here, but its key has not signed it: " +
			"the certificate is forged, or comes from another key.",
	},
	"signature.not_for_signing": {
		"Chứng thư số do %s cấp không được dùng để ký.", "The certificate from %s was not issued for signing.",
	},
	"signature.revoked": {
		"Chứng thư số đã bị thu hồi từ %s, trước khi ký.", "The certificate was revoked on %s, before it signed.",
	},
	"signature.revoked_since": {
		"Chứng thư số đã bị thu hồi từ %s; không có dấu thời gian chứng minh đã ký trước đó.",
		"The certificate was revoked on %s, and no time stamp proves that it signed before.",
	},
	"signature.revoked_after": {
		"Chứng thư số bị thu hồi từ %s, sau khi ký.", "The certificate was revoked on %s, after it had signed.",
	},
	"signature.listed": {"Chứng thư số chưa bị thu hồi, tính đến %s.", "It was not revoked, as of %s."},
	"signature.listed_sha1": {
		"Chứng thư số chưa bị thu hồi, tính đến %s, theo danh sách ký bằng SHA-1.",
		"It was not revoked, as of %s, by a list that is signed with SHA-1.",
	},
	"signature.no_list": {
		"Chưa có danh sách thu hồi của nơi cấp, nên chưa biết chứng thư số có bị thu hồi không.",
		"There is no revocation list of its issuer here, so a revocation would not be known.",
	},
	"signature.weak": {
		"Chữ ký dùng thuật toán cũ SHA-1. Chưa có cách nào được biết để sửa tệp đã ký mà chữ ký vẫn khớp; " +
			"rủi ro là người soạn tệp chuẩn bị sẵn hai bản từ trước khi ký.",
		"It uses the older SHA-1. No way is known to change a signed file so that it still fits; " +
			"the risk is an author who prepared two versions before it was signed.",
	},
	"signature.weak_stamped": {
		"Chữ ký dùng thuật toán cũ SHA-1; dấu thời gian được ký an toàn và chứng minh chữ ký đã có từ lúc đó. " +
			"Rủi ro còn lại là người soạn tệp chuẩn bị sẵn hai bản từ trước khi ký.",
		"It uses the older SHA-1; its time stamp is safely signed, and proves that the signature existed then. " +
			"The risk that remains is an author who prepared two versions before it was signed.",
	},
	"signature.weak_certificate": {
		"Chứng thư số của người ký, hoặc của tổ chức đã cấp nó, được ký bằng thuật toán cũ SHA-1, " +
			"nên tên người ký được bảo đảm ở mức thấp hơn.",
		"The signer's certificate, or that of its issuer, is signed with the older SHA-1, so the name is less sure.",
	},

	"signature.encrypted": {
		"Tệp PDF được mã hóa nên không kiểm tra được chữ ký số.",
		"The PDF is encrypted, so its signatures cannot be checked.",
	},
	"signature.too_large": {
		"Tệp PDF quá lớn hoặc quá phức tạp, không kiểm tra được chữ ký số.",
		"The PDF is too large or too complex for its signatures to be checked.",
	},
	"signature.damaged": {
		"Tệp PDF bị hỏng, không kiểm tra được chữ ký số. Hãy yêu cầu tệp gốc.",
		"The PDF is damaged, so its signatures cannot be checked. Ask for the original.",
	},
	"signature.later": {
		"Chưa kịp kiểm tra chữ ký số. Hãy tải lại trang.", "Its signatures are not checked yet. Reload the page.",
	},
}
