package tour

import (
	"context"
	"errors"
	"fmt"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/history"
	"motcua/directory"
	dirserver "motcua/directory/server"
	"motcua/node/server"
)

// makeHistory has the cast work from the founding until the present.
func (t *Tour) makeHistory(ctx context.Context) error {
	present := time.Now().Add(t.kept.Ahead).Round(0)
	tool, err := adminsocket.NewClient(t.Folder(t.Plan.Servers[0].Name))
	errs := []error{err}
	office := func(slug string) *history.Office {
		o, err := t.Staffed(ctx, slug)
		errs = append(errs, err)
		return o
	}
	steward, err := t.awaitAccount(ctx, Playing(Second))
	errs = append(errs, err)
	citizen := Playing(Citizen).account("") // the directory tells no office her name before she has signed in
	citizen.ID = t.kept.Accounts[citizen.Login]

	p := history.Province{
		Home: office(Home), Ward: office(Ward), Island: office(Island),
		Centre: office(Centre), Finance: office(Finance), Land: office(Land), Committee: office(Committee),
		Citizen: citizen, Steward: steward, SkipTo: t.Clock.skipTo, Progress: t.noteDay,
		Password: t.Password(),
		Register: func(ctx context.Context, a directory.Account) error {
			return tool.Post(ctx, "/account", dirserver.AccountRequest{Account: a, Verifier: t.verifier}, nil)
		},
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	fmt.Fprintln(t.options.Progress, "Working through three months …")
	if err := history.Make(ctx, p, t.kept.Seed, present); err != nil {
		return fmt.Errorf("make the tour's history from the seed %d: %w", t.kept.Seed, err)
	}
	return nil
}

// Staffed is an office with its part of the cast.
func (t *Tour) Staffed(ctx context.Context, slug string) (*history.Office, error) {
	n, err := t.Node(slug)
	if err != nil {
		return nil, err
	}
	o := &history.Office{Office: n.Office(), Session: func(a directory.Account) (string, error) { return signIn(n, a) }}
	for _, plan := range t.Plan.Offices {
		if plan.Slug == slug {
			o.Addr, o.Portal = plan.Addr, plan.Portal()
		}
	}
	staff := map[Part]*[]history.Officer{
		Clerk: &o.Clerks, Specialist: &o.Specialists, Signatory: &o.Signatories, Head: &o.Signatories,
		Chairman: &o.Signatories,
	}
	for _, p := range Cast() {
		if list := staff[p.Part]; list != nil && p.Office == slug {
			a, err := t.awaitAccount(ctx, p)
			if err != nil {
				return nil, err
			}
			*list = append(*list, history.Officer{Account: a, Title: p.Title})
		}
	}
	return o, nil
}

// awaitAccount is [Tour.Account] for an office that may have to ask a busy directory.
func (t *Tour) awaitAccount(ctx context.Context, p Person) (a directory.Account, err error) {
	err = demo.Retry(ctx, func() (err error) {
		a, err = t.Account(ctx, p)
		return err
	})
	return a, err
}

// signIn returns a session of somebody who has shown the password, and the second factor if there is one.
func signIn(n *server.Server, a directory.Account) (string, error) {
	token, err := n.Issue(a)
	if err != nil || !a.SecondFactor() {
		return token, err
	}
	s, err := n.Session(token)
	if err != nil {
		return "", err
	}
	return n.Prove(s)
}
