package bridge

import (
	"context"
	"errors"
	"time"

	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/base/loosejson"
	"motcua/node/base/probe"
	"motcua/node/integration/national"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/replication"
	"motcua/replication/job"
)

// Nation is what the bridge needs of the nation. [national.Client] is all of it.
type Nation struct {
	Dossiers interface {
		Find(ctx context.Context, code string) (national.Held, bool, error)
		Put(ctx context.Context, d national.Dossier, exists bool) error
		AddSteps(context.Context, []national.Step) error
	}
	Mail interface {
		Letters(ctx context.Context, after int64, n int) ([]national.Letter, error)
		File(ctx context.Context, id string) ([]byte, error)
	}
	Catalogue interface {
		Procedures(context.Context) ([]national.Procedure, error)
		Procedure(ctx context.Context, code string) (national.Procedure, error)
	}
	Platform interface {
		Checkout(context.Context, national.Order) (address string, err error)
	}
	// Patience is how long the nation may be silent before that is an outage.
	Patience time.Duration

	client *national.Client
}

func (n *Nation) byFront() bool { return n.client.Settings().ByFront() }

func (n *Nation) hasMailbox() bool { return n.client.Settings().HasMailbox() }

// Bridge speaks with the nation for all offices. It rests unless it is connected and the annex names its office.
type Bridge struct {
	*Line
	Outages Outages
	// Portal is the address under which the nation reaches this node.
	Portal string
	// Offices are those with a node, and Procedures those in force on a day.
	Offices    func() []replication.Name
	Procedures func(directory.Date) []directory.Procedure
	InCharge   func(directory.Procedure, directory.OfficeCode) bool
	Leads      func(directory.Account) bool

	nation atom.Pointer[Nation]
	health healthState
	visits visitsState
	queue  queueState
	mail   mailState
	shelf  shelfState
}

const renamed store.Book[loosejson.Names] = "bridge/names"

// Connect has the bridge use a client from now on, none for nil.
func (b *Bridge) Connect(c *national.Client, patience time.Duration) {
	if c == nil {
		atom.Store(&b.nation, nil)
		return
	}
	c.Names = func() loosejson.Names {
		names, _ := lifecycle.Get(b.Store, renamed, "") // without them the nation refuses, and that is shown
		return names
	}
	atom.Store(&b.nation, &Nation{c, c, c, c, patience, c})
	visitsOf(b).ringAll()
	mailOf(b).hurry()
	queueOf(b).wake.Send()
}

// connected returns the nation, or why this node does not speak with it.
func (b *Bridge) connected() (*Nation, error) {
	if n := atom.Load(&b.nation); n != nil && b.IsBridge() {
		return n, nil
	}
	return nil, directory.Errorf("bridge", directory.NotFound,
		"office %s is not connected to the nation; see motcua node bridge --help", b.Code)
}

// Systems lists the national portal for motcua node connections.
func (b *Bridge) Systems() []probe.System {
	system := probe.System{Name: "the National Portal", Command: "motcua node bridge"}
	if n, err := b.connected(); err == nil {
		system.Try = n.client.Probe
		system.Secrets = mail.SecretsIn(n.client.Settings().Secret, n.client.Settings().PushSecret)
	}
	return []probe.System{system}
}

// Jobs visit the offices, send what they have to the nation, and fetch what the nation has.
func (b *Bridge) Jobs() []job.Job {
	visitors := newCrew(national.AtOnce)
	visit := func(ctx context.Context, _ *Nation) error { return visitsOf(b).start(ctx, visitors) }
	visits := b.whileConnected("national/visits", &visitsOf(b).wake, 5*time.Second, visit)
	visits.Stop = visitors.jobs.Wait // a visit keeps its own error
	return []job.Job{
		visits,
		b.whileConnected("national/send", &queueOf(b).wake, 2*time.Second, queueOf(b).work),
		b.whileConnected("national/fetch", &mailOf(b).wake, 3*time.Second, b.listen),
		b.whileConnected("national/records", &shelfOf(b).wake, 10*time.Second, shelfOf(b).fetchRecords),
	}
}

// whileConnected returns a job that does nothing unless this node speaks with the nation. Its errors are the store's.
func (b *Bridge) whileConnected(
	name string, wake *job.Signal, every time.Duration, do func(context.Context, *Nation) error,
) job.Job {
	step := func(ctx context.Context) (time.Duration, error) {
		if n, err := b.connected(); err == nil {
			return every, do(ctx, n)
		}
		return time.Minute, nil
	}
	return job.Job{Name: name, Step: step, Wake: wake.Sent, Retry: job.Backoff{First: env.Silence}, Patient: true}
}

// listen takes in what the nation has. While the nation is down, this is the one call that goes on.
func (b *Bridge) listen(ctx context.Context, n *Nation) error {
	defer shelfOf(b).refresh(ctx, n)
	return errors.Join(mailOf(b).fetch(ctx, n), healthOf(b).judge(ctx, n))
}

// Turn does once what the jobs do again and again.
func (b *Bridge) Turn(ctx context.Context) error {
	n, err := b.connected()
	if err != nil {
		return err
	}
	visitors := newCrew(1)
	visitsOf(b).ringAll()
	return errors.Join(b.listen(ctx, n), visitsOf(b).start(ctx, visitors), visitors.wait(), queueOf(b).work(ctx, n))
}

func (b *Bridge) serveCheckout(ctx context.Context, _ string, o national.Order) (string, error) {
	n, err := b.connected()
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, env.CallTime)
	defer cancel()
	address, err := n.Platform.Checkout(ctx, o)
	if err != nil {
		return "", directory.Errorf("pay", directory.NoLeader, "the payment platform gives no page: %v", err)
	}
	return address, nil
}
