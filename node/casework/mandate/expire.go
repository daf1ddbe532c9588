package mandate

import (
	"context"
	"time"

	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

func (r *Register) expireJob() job.Job {
	return job.Job{Name: "mandates/expire", Do: r.expire, Delay: time.Hour, Every: time.Hour, Quiet: true}
}

// expire deletes the copies that are older than [TrustFor].
func (r *Register) expire(ctx context.Context) error {
	if !r.Clock.MaySweep() {
		return nil
	}
	oldest := r.Now().Add(-TrustFor).UnixMilli()
	isDue := func(_ *store.Tx, row store.Stored) (bool, error) {
		l, err := store.Decode[List](row)
		return l.AsOf < oldest, ledger.UnlessDamaged(err)
	}
	return lifecycle.DeleteWhere(ctx, r.Store, lifecycle.Book(copies), isDue, lifecycle.NoteExpiry)
}
