package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/session"
	"motcua/node/store"
)

// archive is the made-up past of an office. Dossier 0 is the newest, and each is the same whenever it is asked for.
type archive struct {
	size, open int
	now        time.Time
	procedures []directory.Procedure
}

const (
	deskStaff   = 30
	dossiersDay = 300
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

func (a archive) row(l *ledger.Ledger, i int) store.Row {
	p, at := uneven(rand.New(rand.NewPCG(uint64(i), 2)), a.procedures), a.received(i)
	r := l.SubmissionRow(digest.Of(fmt.Append(nil, i)), dossier.Submission{
		Code: fmt.Sprintf("A000-%04d-%04d", i/10_000, i%10_000), Office: loneCode, Applicant: a.applicant(i),
		Procedure: p.Code, ProcVersion: p.Version, At: at.UnixMilli(),
	})
	r.Kind, r.Code, r.Accepted, r.Due = store.RowRoot, a.code(i), r.Updated, at.AddDate(0, 0, 15).Unix()
	r.Bucket, r.Status, r.Terms = "", string(dossier.StatusReturned), append(r.Terms, strings.ToLower(r.Code))
	if i < a.open {
		r.Bucket, r.Status, r.Step = string(ledger.BucketWork), string(dossier.StatusProcessing), p.Route[0].ID
		if i%2 == 0 {
			r.Handling.Officer = officerID(i / 2 % deskStaff)
		}
	}
	return r
}

func officerID(i int) directory.AccountID { return directory.AccountID(fmt.Sprint("officer-", i)) }

// chainWeight stands for the bytes that a dossier has in the tables beside its row: keys of events, log, feed, looks.
const chainWeight = 2000

// plant puts the archive and the staff into a closed store. All of the staff have one password.
func (a archive) plant(ctx context.Context, dir, password string, progress func(string)) error {
	l := &ledger.Ledger{Premises: &premises.Premises{Code: loneCode}}
	err := store.Plant(dir, func(yield func(store.Row) bool) {
		for i := 0; i < a.size && ctx.Err() == nil && yield(a.row(l, i)); i++ {
			if i%100_000 == 0 {
				progress(fmt.Sprintf("fill in dossiers: %d of %d", i, a.size))
			}
		}
	}, chainWeight)
	if err != nil {
		return err
	}
	verifier, err := session.NewPasswords(1).Hash(ctx, password)
	if err != nil {
		return err
	}
	s, err := store.Open(dir, store.Options{})
	if err != nil {
		return err
	}
	return errors.Join(s.Update(ctx, func(t *store.Tx) (err error) {
		for i := range deskStaff {
			err = errors.Join(err, t.Accounts().Put(directory.Account{
				ID: officerID(i), Login: string(officerID(i)), Kind: directory.Staff, Name: fmt.Sprint("Cán bộ ", i),
				Verifier: verifier, Version: 1,
				Grants: []directory.Grant{{Office: loneCode, Role: directory.Specialist}},
			}))
		}
		return err
	}), s.Close())
}
