package https

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"strings"
	"sync"
	"time"

	"motcua/directory/provision"
	"motcua/directory/settings"
	"motcua/node/base/atom"
	"motcua/replication/job"
)

// Config is what a keeper works with. All fields but File, Account, Aliases and Proxied are required.
type Config struct {
	Dir  string // for keys and certificates
	Host string // of the portal: a name or an IP address
	File string // PEM with a key and its chain, which somebody else renews
	// Account is the file with the key of an ACME account that the offices of a host share. It is made if missing.
	Account string
	// Aliases are further URLs that lead to the portal, such as its former ones. Each gets a certificate if it can.
	Aliases []string
	// Proxied tells that a reverse proxy has the certificate of a name that the province's authority does not cover.
	Proxied bool
	// Settings returns those in force, and a channel that is closed when they may have changed.
	Settings  func() (settings.Settings, <-chan struct{})
	Province  func(context.Context, provision.Request) ([]byte, error)
	Addresses func() ([]net.Addr, error) // of this machine
	Now       func() time.Time
	Log       *slog.Logger
}

// The sources of certificates, as a Status names them.
const (
	FromFile     = "file"
	FromACME     = "acme"
	FromProvince = "province"
	FromProxy    = "proxy" // the proxy itself is shown the self-signed one
	fromSelf     = "self"
)

// Keeper keeps the certificates of one portal. It is safe for concurrent use.
type Keeper struct {
	cfg       Config
	challenge atom.Pointer[tls.Certificate] // while ACME checks the name
	aliases   map[string]*Keeper            // by name

	// These belong to the job.
	claimed time.Time
	setting string
	retries map[string]retry

	mu       sync.Mutex
	held     map[string]*certificate // by source
	problems []string
}

// Open reads the certificates that are kept. It asks nobody; a damaged one is replaced by the job.
func Open(cfg Config) (*Keeper, error) {
	k := &Keeper{cfg: cfg, held: map[string]*certificate{}, retries: map[string]retry{}}
	for _, source := range []string{FromACME, FromProvince, fromSelf} {
		k.held[source], _ = readCertificate(k.path(source))
	}
	k.readFile() // the job reports what is wrong with it
	k.openAliases()
	return k, k.signSelf()
}

// lookEvery is how often a certificate's age is looked at.
const lookEvery = 15 * time.Minute

// The waits after a failure. Let's Encrypt allows five failed proofs an hour, and pauses a name after 1,152 in a row.
var (
	ownRetry  = job.Backoff{First: 5 * time.Second, Max: time.Hour}
	acmeRetry = job.Backoff{First: 3 * time.Minute, Max: 24 * time.Hour}
)

type retry struct {
	at   time.Time
	wait time.Duration
	err  error
}

// Jobs get and renew the certificates. Run them once.
func (k *Keeper) Jobs() []job.Job {
	changed := func() <-chan struct{} { _, changed := k.cfg.Settings(); return changed }
	step := func(ctx context.Context) (time.Duration, error) {
		s, _ := k.cfg.Settings()
		next, err := k.tend(ctx, s)
		return min(next, k.tendAliases(ctx, s)), err
	}
	return []job.Job{{Name: "https/certificates", Step: step, Wake: changed, Quiet: true}} // tend logs each attempt
}

// tend does what is due, and returns when to look again.
func (k *Keeper) tend(ctx context.Context, s settings.Settings) (time.Duration, error) {
	if setting := s.Authority + s.ACME.URL + s.ACME.Contact + s.ACME.Roots; setting != k.setting {
		k.setting = setting
		clear(k.retries)
	}
	next, problems := lookEvery, []string(nil)
	try := func(what string, backoff job.Backoff, do func() error) {
		r := k.retries[what]
		if k.cfg.Now().Sub(r.at).Abs() >= r.wait {
			if r.err = do(); r.err == nil || ctx.Err() != nil {
				delete(k.retries, what)
				return
			}
			r.at, r.wait = k.cfg.Now(), backoff.Next(r.wait)
			k.retries[what] = r
			k.cfg.Log.Warn("HTTPS is not in order", "op", what, "err", r.err)
		}
		next, problems = min(next, r.wait), append(problems, what+": "+r.err.Error())
	}
	try("--certificate", ownRetry, k.readFile)
	try("claim the name", ownRetry, func() error { return k.claim(ctx) })
	try("the province's authority", ownRetry, func() error { return k.renewProvince(ctx, s.Authority) })
	try("ACME", acmeRetry, func() error { return k.renewACME(ctx, s.ACME) })
	k.mu.Lock()
	defer k.mu.Unlock()
	k.problems = problems
	if len(problems) > 0 {
		return next, errors.New(strings.Join(problems, "; "))
	}
	return next, nil
}

// Status is how HTTPS stands.
type Status struct {
	Host string `json:"host"`
	// Source and Ends are of the certificate that is shown for Host; zero while that is self-signed.
	Source string    `json:"source"`
	Ends   time.Time `json:"ends,omitzero"`
	// Late tells that a certificate should have been had or renewed by now.
	Late     bool     `json:"late"`
	Problems []string `json:"problems,omitempty"`
}

// Status tells how HTTPS stands.
func (k *Keeper) Status() Status {
	s := Status{Host: k.cfg.Host}
	if source, c := k.best(k.cfg.Host); source != fromSelf {
		settings, _ := k.cfg.Settings()
		s.Source, s.Ends = source, c.Leaf.NotAfter
		s.Late = c.spent(k.cfg.Now()) > lateAt || source == FromProvince && k.wantsACME(settings.ACME)
	} else if k.leftToProxy() {
		s.Source = FromProxy
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	s.Problems = append(s.Problems, k.problems...)
	return s
}
