// Package client is the directory's client: a node asks the directory's servers through it.
//
// Any server can answer. The client first asks the leader, or the server that answered last. If that one is slow or
// silent, it asks the next as well. Concurrent calls share one stream, see package rpc.
//
// # What it promises
//
// When a change ([Client.Register], [Client.Report], [Client.Announce]) returns without an error, it is durable on a
// majority of servers. It takes effect once, however often it was sent. A client reads its own writes. For fresher or
// cheaper reads, see [Freshness] and [Client.With].
//
// # Without the directory
//
// A call fails with the code NoLeader, when its context ends or after about twelve seconds. An office can go on
// working without these calls.
package client

import (
	"context"
	"crypto/rand"
	"log/slog"
	"sync"
	"sync/atomic"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/replication/transport"
)

// Replica is what a client needs to know of a node's copy of the public tables.
type Replica interface {
	Members() []directory.Member
	// Epoch numbers the set of members.
	Epoch() uint64
}

// Client asks. It is safe for concurrent use.
type Client struct {
	*core
	fresh Freshness
}

// core is what clients of every freshness share.
type core struct {
	link *transport.Transport
	log  *slog.Logger

	mu   sync.Mutex
	seen uint64 // place in the log of our last change

	servers    *serverOrder
	sessions   *sessions
	reports    reports
	lastReport atomic.Int64 // how long it took, a time.Duration
	salt       [16]byte     // of the ids of reports
}

// New makes a client, whose calls go over the link to the members that the replica knows.
func New(l *transport.Transport, r Replica) *Client {
	c := &core{link: l, log: slog.New(slog.DiscardHandler), servers: &serverOrder{replica: r}}
	c.sessions = newSessions(l, c.servers)
	rand.Read(c.salt[:])
	return &Client{core: c}
}

// With returns the same client whose questions are answered as fresh as is said. What one of the two writes the other
// reads.
func (c *Client) With(f Freshness) *Client { return &Client{core: c.core, fresh: f} }

// LogTo has the client say which servers do not answer. Call it before the first question.
func (c *Client) LogTo(log *slog.Logger) *Client {
	c.log = log
	return c
}

func request(op Op, body any) (Request, error) {
	q := Request{Op: op}
	if body == nil {
		return q, nil
	}
	b, err := cbor.Marshal(body)
	q.Body = b
	return q, err
}

func (c *Client) ask(ctx context.Context, name string, op Op, body, out any) error {
	q, err := request(op, body)
	if err != nil {
		return err
	}
	q.addCredentials(ctx)
	return c.call(ctx, name, q, out)
}

// Register makes a citizen's or business's account and returns it as it now stands. A login that is taken is a
// Conflict, an identity number that has an account already is Known; the same account again is neither.
func (c *Client) Register(ctx context.Context, a directory.Account) (out directory.Account, err error) {
	err = c.ask(ctx, "register account", OpJoin, a, &out)
	return out, err
}

// SignIn returns the account of a login, with its verifier, to an office whose visitor knows the password; staff only
// to an office that they have a role in. Derive makes the verifier from the password and the parameters it is given
// (PHC form with an empty sum), which say nothing of whether the login exists. The error is Denied for a wrong login
// or password, Exhausted after too many of them; one of derive is returned as it is.
func (c *Client) SignIn(
	ctx context.Context, login string, derive func(ctx context.Context, params string) (verifier string, err error),
) (directory.Account, error) {
	return c.Enter(ctx, login, Device{}, derive)
}

// AccountByID returns an account without its verifier; NotFound if there is none, or if it is of staff with no role in
// the caller's office. One that has become part of another is disabled and names the other as Merged.
func (c *Client) AccountByID(ctx context.Context, id directory.AccountID) (out directory.Account, err error) {
	err = c.ask(ctx, "account", OpPerson, id, &out)
	return out, err
}

// Staff returns the accounts of the roster of the caller's office; any other office is Denied.
func (c *Client) Staff(ctx context.Context, office directory.OfficeCode) ([]directory.Account, error) {
	r, err := c.Roster(ctx, office)
	return r.Accounts, err
}

// ReportOpen tells how many dossiers are in progress here, by procedure and version, in place of what was told before.
func (c *Client) ReportOpen(ctx context.Context, counts []directory.OpenCount) error {
	return c.ask(ctx, "report open dossiers", OpReportOpen, counts, nil)
}

// ReportSought tells the words that were sought in vain at this office, in place of what was told before.
func (c *Client) ReportSought(ctx context.Context, all []directory.Sought) error {
	return c.ask(ctx, "report words sought", OpReportSought, all, nil)
}

// ReportFigures tells what this office has received and settled in the last months, in place of what was told before.
func (c *Client) ReportFigures(ctx context.Context, months []directory.MonthFigures) error {
	return c.ask(ctx, "report figures", OpReportFigures, months, nil)
}

// Figures returns what the offices beneath this one last told of some months, and what it told itself: see
// directory.Beneath. An office that has told nothing is missing.
func (c *Client) Figures(ctx context.Context, m Months) ([]directory.OfficeFigures, error) {
	var out []directory.OfficeFigures
	m.ByChannel = true
	err := c.ask(ctx, "figures", OpFigures, m, &out)
	return out, err
}

// Lookup returns the track of a dossier or submission code, without its checks and applicant; NotFound if there is
// none.
func (c *Client) Lookup(ctx context.Context, code string) (out directory.Track, err error) {
	err = c.ask(ctx, "lookup", OpLookup, code, &out)
	return out, err
}

// Prove tells whether the last four digits that a person who is not signed in has typed fit the code. Too many wrong
// answers for a code are Exhausted for an hour.
func (c *Client) Prove(ctx context.Context, code, lastFour string) (out bool, err error) {
	err = c.ask(ctx, "prove", OpProve, Proof{code, directory.TrackCheck(code, lastFour)}, &out)
	return out, err
}

// Mine returns the tracks of an applicant's dossiers at all offices, newest first, at most directory.MaxMine. An
// office may name anybody as applicant: what a track says is only certain once its root office has confirmed it.
func (c *Client) Mine(ctx context.Context, id directory.AccountID) (out []directory.Track, err error) {
	err = c.ask(ctx, "mine", OpMine, id, &out)
	return out, err
}

// SetContact tells the address and telephone number that this office's admin has entered.
func (c *Client) SetContact(ctx context.Context, contact directory.OfficeContact) error {
	return c.ask(ctx, "set contact", OpSetContact, contact, nil)
}

// Announce tells the directory where this node is: UDP host:port, and the base URL that people use.
func (c *Client) Announce(ctx context.Context, addr, portal string) error {
	return c.ask(ctx, "announce", OpAnnounce, Place{addr, portal}, nil)
}
