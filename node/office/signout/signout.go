// Package signout tells other offices that a citizen has signed out, so that they refuse the session's voucher.
package signout

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/base/sorting"
	"motcua/node/office"
	"motcua/node/store/env"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
)

const topic = "session/ended"

// Module ends the sessions of which other offices tell.
func Module(o *office.Office) module.Module {
	end := func(ctx context.Context, _ string, _ directory.AccountID) (bool, error) {
		v, err := vouched.Shown(ctx)
		if err != nil {
			return false, err
		}
		return true, account.NewSessions(&o.Accounts).End(ctx, session.OfVoucher(v))
	}
	return module.Module{Name: "signout", Questions: peer.Topics{topic: peer.Serving(end)}}
}

// Tell ends a voucher at the office of its sign-in, at the centre, and at the offices of the person's dossiers. A page
// waits only a moment for that. An office that is unreachable is not told later.
func Tell(ctx context.Context, o *office.Office, voucher string) {
	v, err := o.Env.Voucher(voucher)
	if err != nil {
		return
	}

	ctx = env.WithPatience(client.WithVoucher(ctx, voucher), env.PortalGlance)
	env.Glance(ctx, o.Reach, fmt.Sprintln(topic, v.Account, v.Nonce), func(ctx context.Context) (bool, error) {
		var calls sync.WaitGroup
		for _, to := range officesOf(ctx, o, v) {
			calls.Go(func() {
				if _, err := peer.Call[bool](ctx, &o.Asker, string(to), topic, v.Account); err != nil {
					o.Log.Debug("sign-out not passed on", "peer", to, "err", err)
				}
			})
		}
		calls.Wait()
		return true, nil
	})
}

func officesOf(ctx context.Context, o *office.Office, v directory.Voucher) []directory.OfficeCode {
	all := []directory.OfficeCode{v.Office, o.Portal.Copies.Centre()}
	err := o.Reach.Consult(ctx, func(ctx context.Context) error {
		tracks, err := o.Portal.Tracks.Mine(ctx, v.Account)
		for _, tr := range tracks {
			all = append(all, cmp.Or(tr.Root, tr.Holder))
		}
		return err
	})
	if err != nil {
		o.Log.Debug("sign-out not passed on to all offices", "err", err)
	}

	sorting.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(c directory.OfficeCode) bool { return c == "" || c == o.Code })
}
