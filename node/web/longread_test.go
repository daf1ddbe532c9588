package web

import (
	"fmt"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/longread"
	"motcua/replication/job"
)

func (n *node) job(name string) job.Job {
	jobs := slices.Concat(n.Jobs(), n.FeatureJobs())
	return jobs[slices.IndexFunc(jobs, func(j job.Job) bool { return j.Name == name })]
}

// growLarge adds the rows of more dossiers than a request may read.
func (n *node) growLarge(t *testing.T) {
	for part := range 10 {
		must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error {
			for i := range longread.MaxRows/10 + 1 {
				row := store.Row{Chain: digest.Of(fmt.Append(nil, part, i)), Kind: store.RowSubmission, Copy: true}
				if err := tx.Rows().Put(row); err != nil {
					return err
				}
			}
			return nil
		}))
	}
}

func TestALargeOfficeLeavesAWholeAuditToAJob(t *testing.T) {
	t.Parallel()
	const incomplete, underWay = "Có thể còn khoản tiền chưa xử lý", "Hãy mở lại trang này sau"
	pages := []string{"/vi/desk/money", "/vi/desk/credits", "/vi/desk/audit"}
	p, head := certifying(t)
	n := p.nodes[commune]
	head.get(pages[0]).omits(incomplete)

	n.growLarge(t)
	for _, page := range pages {
		head.get(page).sees(incomplete)
	}

	head.fill("/desk/audit").sees(underWay).omits("Đối chiếu ngay")
	if last, err := n.SelfAudit().Summary(); err != nil || last.At != 0 {
		t.Fatalf("the request has audited: %+v, %v", last, err)
	}

	must(t, n.job("records/audit-now").Do(t.Context()))
	for _, page := range pages {
		head.get(page).omits(incomplete).omits(underWay)
	}
}

func TestALargeOfficeCountsItsYearsInAJob(t *testing.T) {
	t.Parallel()
	const page, counting, noneWaits = "/vi/desk/archive", "đang đếm hồ sơ", "Không còn hồ sơ nào"
	p, head := certifying(t)
	n := p.nodes[commune]
	n.growLarge(t)

	head.get(page).sees(counting).omits(noneWaits).omits("Chưa có hồ sơ đã kết thúc")
	must(t, n.job("archive/count").Do(t.Context()))
	head.get(page).sees(noneWaits, "Số liệu đếm lúc").omits(counting)
}
