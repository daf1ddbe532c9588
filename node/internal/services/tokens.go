package services

import (
	"context"
	"time"

	"motcua/crypto/job"
	"motcua/node/internal/base/formtoken"
	"motcua/node/internal/module"
	"motcua/node/premises"
)

// formTokens declares the job that forgets the use of expired forms.
func formTokens(office *premises.Premises) module.Module {
	sweep := func(ctx context.Context) error {
		if !office.Clock.MaySweep() {
			return nil
		}
		now := office.Now()
		return office.Store.ForgetOnce(ctx, func(key string) bool { return formtoken.Forgettable(key, now) })
	}

	return module.Module{Name: "forms", Jobs: func() []job.Job {
		return []job.Job{{Name: "forms/sweep", Do: sweep, Delay: time.Hour, Every: 24 * time.Hour}}
	}}
}
