package bench

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
)

// archive is the made-up past of an office. Dossier 0 is the newest, and each is the same whenever it is asked for.
type archive struct {
	size, open int
	now        time.Time
	procedures []directory.Procedure
}

const (
	deskStaff   = 30
	dossiersDay = 135 // 500,000 in ten years
)

// Names are as uneven as real ones: a third are Nguyễn, and half have Thị or Văn.
var (
	familyNames = strings.Fields("Nguyễn Nguyễn Trần Lê Phạm Huỳnh Võ Phan Trương Bùi Đặng Đỗ Ngô Hồ Dương Đinh Cao")
	middleNames = strings.Fields("Thị Văn Văn Ngọc Minh Thanh Hữu Đức Kim Xuân Quốc Hoàng")
	givenNames  = strings.Fields(`Anh Hùng Dũng Hương Lan Hoa Hải Hà Linh Tuấn Trang Thảo Nam Sơn Phương Hạnh Hiền Mai
		Long Bình Cường Dung Giang Hằng Hiếu Hòa Huy Khánh Khoa Lâm Liên Loan Lộc Nga Ngân Nhung Oanh Phong Phúc Quân
		Quang Quyên Tâm Thắng Thành Thủy Tiến Toàn Trung Tú Tùng Uyên Vân Việt Vinh Vy Yến An Châu Đạt`)
)

// uneven picks the first values more often than the last.
func uneven[T any](r *rand.Rand, of []T) T {
	x := r.Float64()
	return of[int(x*x*float64(len(of)))]
}

// applicant is who handed in a dossier. Each has three.
func (a archive) applicant(i int) dossier.Applicant {
	i %= max(1, a.size/3)
	r := rand.New(rand.NewPCG(uint64(i), 1))
	return dossier.Applicant{
		Name:     uneven(r, familyNames) + " " + uneven(r, middleNames) + " " + uneven(r, givenNames),
		Identity: fmt.Sprintf("05608%07d", i), Phone: fmt.Sprintf("090%07d", i), Address: "Thôn 1, xã thử",
	}
}

func (a archive) received(i int) time.Time {
	return a.now.AddDate(0, 0, -1).Add(-time.Duration(i) * (24 * time.Hour / dossiersDay))
}

func (a archive) code(i int) string {
	return dossier.NewCode(loneCode, directory.DateOf(a.received(i)), uint32(i%dossiersDay+1))
}

func officerID(i int) directory.AccountID { return directory.AccountID(fmt.Sprint("officer-", i)) }
