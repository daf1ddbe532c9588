package services

import (
	"context"
	"time"

	"motcua/node/base/formtoken"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/replication/job"
)

// forgetEvery is long, because the search also passes the tokens that are never forgotten.
const forgetEvery = 30 * 24 * time.Hour

// formTokens declares the job that forgets the use of expired forms.
func formTokens(office *env.Env) module.Module {
	const name = "forms/sweep"
	sweep := func(ctx context.Context) error {
		if !office.Clock.MaySweep() {
			return nil
		}
		now := office.Now()
		return lifecycle.AtMostEvery(ctx, office.Store, name, forgetEvery, now, func() error {
			return office.Store.ForgetOnce(ctx, func(key string) bool { return formtoken.Forgettable(key, now) })
		})
	}

	return module.Module{Name: "forms", Jobs: func() []job.Job {
		return []job.Job{{Name: name, Do: sweep, Delay: time.Hour, Every: 24 * time.Hour}}
	}}
}
