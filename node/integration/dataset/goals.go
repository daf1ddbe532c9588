package dataset

import (
	"fmt"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/indicator"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// goals is what the desk's overview counts of a dossier. Only the office that has received it knows that.
type goals struct {
	counted    bool
	item       indicator.Item
	allowed    time.Duration // 0 unless it is decided
	rating     store.Rating
	cameToDesk bool
}

func (s *subject) readGoals(t *store.Tx, id digest.Digest, days *deadline.Calendar) error {
	row, err := t.Rows().Get(id)
	if ledger.UnlessNotFound(err) != nil {
		return err
	}
	if s.goals.rating, _, err = t.RatingOf(id); err != nil {
		return err
	}

	item, err := indicator.Unpack(row.Figure)
	if err != nil { // statistics leave it out
		return nil
	}
	s.goals.counted, s.goals.item = true, item
	s.goals.cameToDesk = s.CameToDesk()
	if item.Settled != indicator.Never && item.Marks&indicator.Stopped == 0 {
		s.goals.allowed, _ = item.Allowed(s.Plan.Procedure.Limit, days) // 0 where the limit is unknown
	}
	return nil
}

func (g goals) put(e *entry) {
	is := func(m indicator.Mark) bool { return g.item.Marks&m != 0 }
	decided, rated := g.allowed > 0, g.rating.Grade != 0

	e.put("so_phut_duoc_phep", number(int64(g.allowed/time.Minute)).when(decided),
		"Số phút làm việc theo quy định; trống khi chưa có kết quả", "Working minutes allowed; null until it has a result")
	e.put("so_phut_tiet_kiem", number(int64((g.allowed-g.item.Worked)/time.Minute)).when(decided),
		"Số phút làm việc rút ngắn; âm khi chậm hơn", "Working minutes saved; negative if it took longer")
	e.put("lien_thong", yesNo(is(indicator.Interlinked)).when(g.counted),
		"Có cơ quan khác tham gia", "Another office or body worked on it")
	e.put("chuyen_ban_giay", yesNo(is(indicator.ByLetter)).when(g.counted),
		"Có bản giấy chuyển giữa các cơ quan", "Paper went between offices")
	e.put("truc_tuyen_toan_trinh", yesNo(is(indicator.NoVisit)).when(g.counted),
		"Không phải đến cơ quan, và thủ tục là toàn trình", "It needs no visit, and its procedure is wholly online")
	e.put("da_den_quay", yesNo(g.cameToDesk).when(g.counted),
		"Đã đến quầy để nộp, bổ sung, trả tiền mặt hoặc nhận", "Somebody came to file, supplement, pay cash or collect")

	grade := ""
	if rated {
		grade = i18n.VI.T(fmt.Sprint("rate.grade_", g.rating.Grade))
	}
	e.put("danh_gia", words(grade), "Mức đánh giá thấp nhất của người nộp", "The applicant's lowest rating")
	e.put("ngay_danh_gia", moment(g.rating.At), "Thời điểm đánh giá đó", "When it was given")
}
