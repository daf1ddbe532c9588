package history

import (
	"motcua/node/base/i18n"
	"motcua/node/casework/slip"
	"motcua/node/oversight/complaint"
	"motcua/node/store/env"
	"motcua/node/store/peer"
)

// voice is what an applicant writes to the office.
type voice uint8

const (
	_ voice = iota
	praises
	suggests  // and has no answer yet
	grumbles  // about a delay that is over
	complains // about one that lasts
	proposes  // and is answered
)

// speak lets some applicants rate a dossier that has ended, or write about it.
func (s *story) speak() error {
	if !s.late && !s.citizen && s.voice == 0 && !s.percent(40) {
		return nil
	}
	if err := s.pause(afterthought, 2*hour); err != nil {
		return err
	}
	if err := s.rate(); err != nil || s.voice == 0 {
		return err
	}
	return s.write()
}

func (s *story) rate() error {
	opinion := peer.Opinion{Grade: peer.VerySatisfied}
	switch {
	case s.late:
		opinion = peer.Opinion{Grade: peer.Dissatisfied, Complaints: peer.TooLate, Words: pick(s.dice,
			"Đến ngày hẹn vẫn chưa có kết quả.", "Tôi phải đi lại hai lần mới nhận được kết quả.", "")}
	case s.percent(35):
		opinion.Grade, opinion.Words = peer.Satisfied, pick(s.dice, "", "", "", "Buổi sáng hơi đông, phải chờ khá lâu.",
			"Nên có thêm ghế ngồi chờ.", "Tờ khai hơi dài nhưng được hướng dẫn kỹ.")
	case s.percent(35):
		opinion.Words = pick(s.dice, "Cán bộ hướng dẫn tận tình.", "Nhanh gọn, đúng hẹn.", "Xin cảm ơn các anh chị.",
			"Được giải quyết sớm hơn tôi nghĩ.", "Thủ tục đơn giản, dễ hiểu.", "Cán bộ vui vẻ, lịch sự.")
	}

	row, err := s.at.Ledger.RowByCode("rate", s.code, s.at.Ledger.AnswersFor)
	if err != nil {
		return err
	}
	holder := env.Citizen{ID: slip.HolderOf(&s.at.Ledger, row)}
	return s.at.Ratings.Rate(s.ctx, holder, s.code, opinion)
}

// letters are what applicants write, and what the head does about it.
var letters = map[voice]struct {
	kind   complaint.Kind
	text   string
	answer complaint.Entry
}{
	praises: {complaint.Feedback, "Tôi tuổi cao, mắt kém, được cán bộ một cửa điền giúp tờ khai. Gia đình xin cảm ơn.",
		complaint.Entry{Act: complaint.Answer, Finding: complaint.Noted,
			Text: "Ủy ban nhân dân cảm ơn ông/bà, và đã chuyển lời khen đến Bộ phận Một cửa."}},
	suggests: {complaint.Feedback, "Đề nghị bố trí chỗ ngồi riêng cho người bế trẻ nhỏ ở Bộ phận Một cửa.",
		complaint.Entry{}},
	proposes: {complaint.Feedback, "Đề nghị ghi rõ trên cổng là cần chụp cả hai mặt của thẻ căn cước.",
		complaint.Entry{Act: complaint.Answer, Finding: complaint.Noted,
			Text: "Cảm ơn ông/bà. Chúng tôi đã chuyển đề nghị này đến bộ phận quản lý danh mục thủ tục."}},
	grumbles: {complaint.Feedback, "Hồ sơ của tôi bị trả trễ so với giấy hẹn mà không ai báo trước.",
		complaint.Entry{Act: complaint.Answer, Finding: complaint.Right,
			Text: "Phản ánh của ông/bà là đúng. Chúng tôi xin lỗi, và đã nhắc nhở người giải quyết hồ sơ."}},
	complains: {complaint.Complaint, "Hồ sơ cấp đổi giấy chứng nhận của tôi đã quá hạn mà chưa có kết quả. " +
		"Tôi đang cần giấy để vay vốn, đề nghị giải quyết và cho biết lý do.",
		complaint.Entry{Act: complaint.TakeUp, Text: "Khiếu nại được thụ lý để xác minh."}},
}

// write sends the scene's letter, and has the head act on it.
func (s *story) write() error {
	l, sender := letters[s.voice], s.who.applicant()
	sender.Account = s.account.ID
	code, err := s.at.Complaints.File(s.ctx, complaint.Filing{
		Kind: l.kind, Sender: sender, Dossier: s.code, Lang: i18n.VI,
		To: string(s.at.Code), Text: l.text,
	}, s.token())
	if err != nil || l.answer.Act == "" {
		return err
	}
	if err := s.skip(s.slots(workday, workday+4*hour)); err != nil {
		return err
	}
	return s.at.Complaints.Do(s.ctx, s.at.head().Account, code, l.answer, s.token())
}

// complain has the applicant of a dossier that rests write two working days before the present.
func (s *story) complain() error {
	if err := s.skip(max(1, s.hours.Last-2*workday-s.now)); err != nil {
		return err
	}
	return s.write()
}
