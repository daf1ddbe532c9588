package wordimport

import (
	"slices"
	"strings"
	"unicode"
)

// phrases is a list of words and phrases. Case and punctuation do not count; accents do.
type phrases []string

func list(commaSeparated string) (out phrases) {
	for phrase := range strings.SplitSeq(commaSeparated, ",") {
		out = append(out, key(phrase))
	}
	return out
}

// key is the words of a text in lower case, with a space on each side of each.
func key(s string) string {
	apart := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return " " + strings.Join(strings.FieldsFunc(strings.ToLower(s), apart), " ") + " "
}

func (ps phrases) match(s string, fits func(text, phrase string) bool) bool {
	text := key(s)
	return slices.ContainsFunc(ps, func(phrase string) bool { return fits(text, phrase) })
}

func (ps phrases) begin(s string) bool { return ps.match(s, strings.HasPrefix) }
func (ps phrases) end(s string) bool   { return ps.match(s, strings.HasSuffix) }
func (ps phrases) in(s string) bool    { return ps.match(s, strings.Contains) }
func (ps phrases) are(s string) bool   { return slices.Contains(ps, key(s)) }

// The parts of a document.
var (
	nation     = list(`xã hội chủ nghĩa việt nam`)
	letterhead = list(`độc lập, socialist, independence, v/v, mẫu, ban hành kèm`)
	titles     = list(`đơn, tờ khai, giấy, bản, văn bản, đề nghị, phiếu, thông báo, quyết định, báo cáo, đăng ký, đề án,
		chứng chỉ, chứng nhận, tờ trình, xác nhận, danh sách, biên bản, sơ yếu`)
	notTitles = list(`đơn vị, thông tin, thủ trưởng, chủ tịch, giám đốc, bộ trưởng, cục trưởng, cơ quan, thẩm quyền,
		ủy ban, phần, người đứng đầu, trưởng ban`)
	letterTitles = list(`mẫu, v/v`)
	annexes      = list(`phụ lục, danh sách, danh mục, bản kê, bảng`)
	greetings    = list(`kính gửi, kinh gửi, kính trình, kính gởi`)
	recipients   = list(`nơi nhận`)
	noteHeads    = list(`ghi chú, chú thích, hướng dẫn, lưu ý, chú ý, cách ghi, chú giải`)
	officerHeads = list(`xác nhận của, phần xác nhận, phần ghi của, phần dành cho, dành cho cơ quan, dành cho cán bộ,
		ý kiến của cơ quan, ý kiến của ủy ban, ý kiến của ubnd, ý kiến xác nhận, ý kiến của thủ trưởng, phần do,
		kết quả xác minh, kết quả thẩm tra, cán bộ tiếp nhận, phê duyệt của, chứng nhận của, thẩm định của`)
	// A heading that begins with one of partHeads and has one of byOfficers is the officer's too.
	partHeads  = list(`phần, mục dành, ý kiến, kết quả, kiểm tra, xác định, xác minh, thẩm tra, nhận xét, kết luận`)
	byOfficers = list(`của cơ quan, do cơ quan, cho cơ quan, cán bộ, công chức, của ubnd, của ủy ban, của văn phòng,
		của hội đồng, người nhận hồ sơ, người tiếp nhận, bộ phận tiếp nhận`)
	ownParts       = list(`kê khai, tự khai, đề nghị, cơ quan tổ chức, thông tin`)
	applicantHeads = list(`phần kê khai, người khai, người kê khai, người đề nghị, người đăng ký, người nộp`)
	examinations   = list(`khám, kết luận, kết quả, ý kiến, nhận xét, xác nhận`)
	approvals      = list(`xác nhận, phê duyệt, ubnd, ủy ban, cán bộ, công chức, người tiếp nhận`)
	signatures     = list(`chữ ký, ký tên, ký nhận`)
	signerNames    = list(`họ và tên, họ tên, nguyễn văn a`)
	authorities    = list(`cơ quan cấp phép, cơ quan có thẩm quyền, tên cơ quan cấp phép, cơ quan cấp giấy phép`)
	someHeads      = list(`thủ trưởng cơ quan, quyền hạn chức vụ, thẩm quyền ban hành`)
	officeNames    = list(`tên, cơ quan, tổ chức`)
	offices        = list(`ủy ban, uỷ ban, ubnd, sở, bộ, cục, chi cục, phòng, ban, trung tâm, văn phòng, công an`)
	requests       = list(`đề nghị, kính trình, kính gửi, kính mong`)
	decisions      = list(`xem xét, thẩm định, cấp, hướng dẫn, chấp thuận, giải quyết, cho phép, phê duyệt`)
	laws           = list(`nghị định, thông tư, nghị quyết`)
)

// The wording of labels.
var (
	instructions = list(`ghi, viết, nêu, chỉ, nếu, đánh dấu, chọn, lựa chọn, kê khai, khai, ví dụ, vd, đối với, áp dụng,
		trường hợp, kèm theo, gửi kèm, chữ in, không, dành cho, liệt kê, trong trường hợp, tùy, là, theo, có`)
	descriptions = list(`tên, họ tên, họ và tên, cơ quan, đơn vị, địa chỉ, địa danh, chức danh, chức vụ, số, lý do,
		tổ chức, doanh nghiệp, thương nhân, chủ đầu tư, người, nơi, văn bản, thủ trưởng, loại, nội dung, tỉnh, chủ hàng`)
	placeholders = list(`tên, cơ quan, thương nhân`)
	// fields begin an item that asks, even without dots or a colon.
	fields  = list(`tên, họ tên, họ và tên, mã, số lượng, lý do, địa chỉ, địa điểm, mục đích, thời gian, xuất xứ`)
	leadIns = list(`sau, sau đây, dưới đây, cam kết, cam đoan, quyết định, trách nhiệm, cho phép, xác nhận,
		chứng nhận, thông báo, cụ thể, trong đó, đề nghị`)
	groupHeads  = list(`thông tin, đối với, trường hợp, người, tôi, chúng tôi, để, đề nghị, danh mục, danh sách`)
	connectives = list(`của, cho, và, với, do, tại, là, được, để, về, theo, đến, từ, thì, hoặc, đề nghị, trình, thuộc,
		giao, căn cứ, bởi, vi phạm`)
	compounds = list(`lý do, công trình, chương trình, quá trình, hành trình, tờ trình, giải trình, quy trình, lý trình,
		kèm theo, hiện tại, nơi đến, cảng đến, nội dung đề nghị, người đề nghị, chứng từ, phụ thuộc, được giao`)
	inWords      = list(`bằng chữ, ghi bằng chữ, viết bằng chữ`)
	shortOptions = list(`có, không, nam, nữ`)
	verdicts     = list(`có, không, đạt, không đạt`)
	// grades begin the heads of columns to tick, and quantities are in those of columns to write in.
	grades     = list(`có, không, chưa, đạt, tốt, khá, kém, yếu, rất, đồng ý, hài lòng, bình thường, đúng, sai`)
	quantities = list(`số, tên, ngày, tháng, năm, đơn vị, ghi chú, nội dung, giá, tiền, tổng, lượng, diện tích, mã,
		tỷ lệ, thông tin, địa chỉ, lý do, thời gian, bên, người, mô tả, kê khai, đồng việt nam`)
	unitHeads    = list(`đơn vị tính, đơn vị tiền, đvt`)
	registered   = list(`đã đăng ký, đã được đăng ký`)
	openOptions  = list(`có, khác`)
	referrers    = list(`tại, theo, thực hiện, thay thế, bãi bỏ, nhận được, đã nhận, căn cứ`)
	sentences    = list(`tôi, chúng tôi, đề nghị, kính, căn cứ, xét, sau khi, nay, theo đề nghị`)
	speakers     = list(`tôi, chúng tôi, kính`)
	selves       = list(`tôi là, tên tôi là, tôi tên là, tôi tên, tên tôi, tên em là`)
	ifAny        = list(`nếu có, không bắt buộc`)
	counted      = list(`người, bản, bộ, chiếc, con, xe, chuyến, tầng, phiếu, thành viên`)
	optional     = list(`nếu có, không bắt buộc, trường hợp, đối với`)
	capitals     = list(`in hoa`)
	ordinals     = list(`stt, tt, số tt, số thứ tự, thứ tự`)
	totals       = list(`tổng, cộng`)
	examples     = list(`vd, ví dụ, tháng năm`)
	tickOrders   = list(`đánh dấu, tích, dấu, vào ô`)
	ticked       = list(`đánh dấu`)
	oneOnly      = list(`chọn 1, chọn một, một trong, giới tính, loại giấy, hình thức, phương thức, tình trạng, mô hình`)
	opposites    = list(`không có, không thuộc, không phải, không đồng ý, chưa, trường hợp, cấp lại`)
	no           = list(`không`)
	shortAnswers = list(`số, mã, chức, thủ trưởng, hàm lượng, địa điểm, giấy khai sinh, nơi, cấp, loại,
		trình độ, lĩnh vực`)
	sexWord = list(`nam, nữ`)
	sexes   = list(`nam nữ, nữ nam`)
)

// Documents, and what is asked of them.
var (
	documents = list(`giấy, quyết định, công văn, văn bản, hợp đồng, nghị định, thông tư, nghị quyết, tờ trình, tờ khai,
		biên bản, chứng chỉ, đơn đề nghị, đơn đặt hàng, đăng ký kinh doanh, hóa đơn, báo cáo, thông báo, văn thư, thẻ,
		căn cước, cmnd, cccd, chứng minh, hộ chiếu, định danh, mã số`)
	numbers = list(`số`)
	days    = list(`ngày`)
	periods = list(`số ngày, một ngày, mỗi ngày, trong ngày, thời lượng, trung bình, hàng ngày`)
	details = []struct {
		words phrases
		label string
	}{
		{list(`cấp ngày, ngày cấp, ngày tháng năm cấp, cấp`), "Ngày cấp"},
		{list(`ngày, ký ngày, đề ngày`), "Ngày"},
		{list(`do, cơ quan cấp, do ca, do cơ quan, cấp bởi`), "Cơ quan cấp"},
		{list(`nơi cấp, tại, cấp tại`), "Nơi cấp"},
		{list(`của`), "Cơ quan, tổ chức ban hành"},
		{list(`của chính phủ, của chính phủ quy định về, về việc, về`), "Trích yếu"},
		{list(`ngày hết hạn`), "Ngày hết hạn"},
	}
	conjunctions = list(`và, hoặc`)
	issueDays    = list(`ngày cấp`)
	issuedBy     = list(`nơi cấp, cơ quan cấp`)
	issuedOn     = list(`cấp ngày`)
	// rewordings are labels for words that cannot stand alone.
	rewordings = map[string]string{
		" sinh ngày ": "Ngày sinh", " sinh năm ": "Năm sinh", " nam nữ ": "Giới tính", " tel ": "Điện thoại",
		" có địa chỉ tại ": "Địa chỉ", " tại địa chỉ ": "Địa chỉ", " có trụ sở tại ": "Địa chỉ trụ sở",
		" ông bà ": "Họ và tên ông (bà)", " tại ngân hàng ": "Ngân hàng", " căn cứ ": "Căn cứ",
		" theo đề nghị của ": "Theo đề nghị của", " đi ": "Nơi đến", " chúng tôi là ": "Tên tổ chức, cá nhân",
		" trụ sở tại ": "Địa chỉ trụ sở", " cấp ngày ": "Ngày cấp",
	}
	// dependents say too little without what stands before them.
	dependents = list(`số, ngày, từ ngày, đến ngày, từ, đến, tại, khác, lý do, hưởng từ tháng, năm, tháng, tên,
		bằng chữ, số lượng, thuộc, ghi rõ, ghi cụ thể, loại khác`)
)

// People and places.
var (
	personNames = list(`họ và tên, họ tên, họ chữ đệm, tên người, người đại diện, người liên hệ, người được ủy quyền`)
	parties     = list(`tên, họ, người, đại diện, tổ chức, cơ quan, đơn vị, chủ, từ công ty, cha, mẹ, vợ, chồng,
		nơi làm việc, nơi công tác, đại lý`)
	// sameParty marks a label that begins like a further party, and is none.
	sameParty  = list(`tên giao dịch, viết tắt, viết bằng, gọi khác, cơ quan cấp, đơn vị tính`)
	plainNames = list(`họ và tên, họ tên, họ chữ đệm tên, họ chữ đệm và tên, họ và tên khai sinh`)
	filers     = list(`người yêu cầu, người khai, người đề nghị, người làm đơn, người khiếu nại, người nộp hồ sơ`)
	wards      = list(`được giám hộ`)
	others     = list(`chết, từ trần, liệt sĩ, con, trẻ, cha, mẹ, vợ, chồng, chủ hộ, giám hộ, đại diện, ủy quyền, thay,
		thân nhân, bị, cơ quan, tổ chức, doanh nghiệp, đơn vị, công ty, trụ sở, cơ sở, thành viên, người được, cũ, bên,
		phụ huynh`)
	agents       = list(`người giám hộ, được ủy quyền, được uỷ quyền, người đại diện, khai thay, nộp thay`)
	identities   = list(`căn cước, cccd, cmnd, chứng minh nhân dân, chứng minh thư, định danh cá nhân, đdcn`)
	otherPapers  = list(`hộ chiếu, cmnd, chứng minh, mã số, giấy tờ`)
	superiors    = list(`cấp trên, chủ quản, liên quan, thẩm quyền`)
	homes        = list(`thường trú, cư trú`)
	plainAddress = list(`địa chỉ`)
	placeHeads   = list(`địa chỉ, địa điểm, nơi, quán, trú, trụ sở, chỗ ở`)
	streets      = list(`số nhà, thôn, đường phố, tổ dân phố`)
	communes     = list(`xã, phường`)
	districts    = list(`huyện, quận`)
	provinces    = list(`tỉnh, thành phố`)
	addressParts = list(`số nhà, xã, phường, quận, huyện, tỉnh, thôn, quốc gia, đường phố`)
)

// What tells whether two forms ask the same.
var (
	roles = []phrases{
		filers, wards, agents, list(`chết, từ trần, khai tử, liệt sĩ, được mai táng`), list(`mẹ`), list(`cha, bố`),
		list(`vợ, bên nữ`), list(`chồng, bên nam`), list(`con, trẻ, đăng ký khai sinh, được khai sinh`), list(`chủ hộ`),
	}
	dwellings  = list(`thường trú, cư trú, hộ khẩu, nơi ở, chỗ ở`)
	otherHomes = list(`mới, cũ, trước`)
	relations  = list(`quan hệ với`)
	copyCounts = list(`số bản, số lượng bản`)
	fillers    = list(`của, và, hoặc, với, về, là, các, đã, vào, lúc, mối`)
	synonyms   = strings.NewReplacer("uỷ", "ủy", "uỳ", "ùy", "hiện nay", "hiện tại", "nơi cấp", "cơ quan cấp",
		"ngày tháng năm", "ngày")
)

var properNames = strings.NewReplacer("việt nam", "Việt Nam", "campuchia", "Campuchia", "asean", "ASEAN")

// meanings give a label its kind and its shared block. The first that fits holds.
var meanings = []struct {
	begins, unless phrases
	kind           Kind
	block          string
}{
	{personNames, list(`địa chỉ, số, các, chức vụ, chức danh, năm sinh, nộp thuế`), Name, ""},
	{list(`ngày sinh, ngày tháng năm sinh`), list(`nơi`), Date, "born"},
	{list(`giới tính`), nil, Choice, "sex"},
	{list(`dân tộc`), list(`tôn giáo, quốc tịch`), Line, "ethnicity"},
	{list(`quốc tịch`), list(`tàu, khác`), Line, "nationality"},
	{list(`mã số thuế`), list(`hoặc, doanh nghiệp`), Line, "tax_code"},
	{list(`giấy tờ tùy thân, giấy tờ tuỳ thân`), nil, Identity, "paper"},
	{list(`điện thoại, số điện thoại, sđt, đt, tel, di động`), list(`fax, email, e-mail, địa chỉ`), Phone, ""},
	{
		list(`email, e-mail, thư điện tử, hộp thư điện tử, địa chỉ email, địa chỉ e-mail, địa chỉ thư điện tử`),
		list(`website, fax, điện thoại`), Email, "",
	},
	{
		list(`địa chỉ, nơi cư trú, nơi thường trú, nơi tạm trú, nơi ở, chỗ ở, hộ khẩu, trụ sở, nơi đặt trụ sở,
			đăng ký thường trú, nơi đăng ký thường trú, nơi đăng ký hộ khẩu, thường trú`),
		list(`web, website, điện thoại, điện tử, từng, các, số nhà, ip`), Address, "",
	},
	{list(`ngày, từ ngày, đến ngày`), list(`nơi, giờ, cơ quan, công`), Date, ""},
	{list(`lý do, nội dung, mô tả, thông tin, tóm tắt, quá trình, các, giải trình, tài liệu, hồ sơ`), nil, Lines, ""},
}

// The labels that a document does not give.
const (
	unnamed       = "Nội dung"
	unnamedTable  = "Danh sách"
	unnamedPlace  = "Địa điểm"
	unnamedChoice = "Chọn ô phù hợp"
	applicant     = "người khai"
	requester     = "Tổ chức, cá nhân đề nghị"
	locality      = "tên địa phương"
	registration  = "đăng ký"
	paperKind     = "Loại giấy tờ"
	fullName      = "Họ và tên"
	sexLabel      = "Giới tính"
	firstSection  = "Thông tin chung"
	laterSection  = "Nội dung khác"
	unsure        = "Hãy đối chiếu câu hỏi này với mẫu gốc"
)
