package follow

import (
	"context"
	"fmt"
	"time"

	"motcua/replication/job"
)

// revivedJob shows a recovered directory the proof of the revocations that it has lost, until an edition has them.
func (f *Follower) revivedJob() job.Job {
	return job.Job{
		Name: "directory/revoked-keys", Do: f.showRevived, Every: time.Hour, Wake: f.cfg.Replica.Watch,
		Rest: editionRetry, Retry: job.Backoff{First: editionRetry, Max: time.Hour}, Jitter: 0.25,
		Patient: true, Quiet: true,
	}
}

func (f *Follower) showRevived(ctx context.Context) error {
	keys, proof, err := f.cfg.Replica.Revived()
	if err == nil && len(keys) > 0 {
		err = f.cfg.Client.ShowLostEdition(ctx, proof)
	}
	if err != nil {
		return fmt.Errorf("the directory trusts a revoked key of %s; have the province revoke it: %w", keys[0].Office, err)
	}
	return nil
}
