package https

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"time"

	"golang.org/x/crypto/acme"

	"motcua/directory/settings"
	"motcua/node/base/atom"
	"motcua/node/base/httpclient"
	"motcua/node/base/probe"
)

const orderTime = 3 * time.Minute

func (k *Keeper) wantsACME(a settings.ACME) bool {
	return a.URL != "" && k.cfg.File == "" && net.ParseIP(k.cfg.Host) == nil
}

func (k *Keeper) renewACME(ctx context.Context, a settings.ACME) error {
	order := a.URL + " " + k.cfg.Host
	if !k.wantsACME(a) || k.fresh(FromACME, order, renewACMEAt) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, orderTime)
	defer cancel()
	c, err := k.register(ctx, a)
	if err != nil {
		return err
	}
	key, request, err := newRequest(k.cfg.Host)
	if err != nil {
		return err
	}
	chain, err := k.order(ctx, c, request)
	if err == nil {
		err = k.keep(FromACME, order, key, chain...)
	}
	if err == nil && !k.fresh(FromACME, order, renewACMEAt) {
		err = errors.New("the certificate is due as soon as it has come: check this machine's clock")
	}
	return err
}

// register opens the account, unless it is open. Whoever has named the authority has agreed to its terms.
func (k *Keeper) register(ctx context.Context, a settings.ACME) (*acme.Client, error) {
	key, err := k.accountKey(ctx, a)
	if err != nil {
		return nil, err
	}
	c := &acme.Client{Key: key, DirectoryURL: a.URL, HTTPClient: clientOf(a)}
	var account acme.Account
	if a.Contact != "" {
		account.Contact = []string{"mailto:" + a.Contact}
	}
	if _, err = c.Register(ctx, &account, acme.AcceptTOS); errors.Is(err, acme.ErrAccountAlreadyExists) {
		err = nil
	}
	return c, err
}

func clientOf(a settings.ACME) *http.Client {
	conns := httpclient.Connections{SingleUse: true}
	if a.Roots != "" {
		conns.TLS = &tls.Config{RootCAs: x509.NewCertPool()}
		conns.TLS.RootCAs.AppendCertsFromPEM([]byte(a.Roots))
	}
	return httpclient.Options{Redirects: true, MaxAnswer: 1 << 20, Connections: conns}.Client()
}

// ProbeACME reads the directory of an authority. It opens no account and orders nothing.
func ProbeACME(ctx context.Context, a settings.ACME) []probe.Finding {
	const check = "reading its directory"
	once := func(int, *http.Request, *http.Response) time.Duration { return 0 }
	dir, err := (&acme.Client{DirectoryURL: a.URL, HTTPClient: clientOf(a), RetryBackoff: once}).Discover(ctx)
	switch {
	case probe.IsSilence(err):
		return []probe.Finding{probe.Unreachable(check, err)}
	case err != nil || dir.OrderURL == "":
		return []probe.Finding{{
			Check: check, Verdict: probe.Differs, Says: "the answer is no directory of ACME (RFC 8555)",
			Remedy: "Give --acme the address of the authority's directory, which often ends in /directory.",
		}}
	}
	return []probe.Finding{{Check: check, Verdict: probe.Agrees}}
}

func (k *Keeper) order(ctx context.Context, c *acme.Client, request []byte) ([][]byte, error) {
	o, err := c.AuthorizeOrder(ctx, acme.DomainIDs(k.cfg.Host))
	if err != nil {
		return nil, err
	}
	for _, url := range o.AuthzURLs {
		if err := k.prove(ctx, c, url); err != nil {
			return nil, fmt.Errorf("%w; the name must lead to port 443 of this node or of the directory", err)
		}
	}
	if _, err := c.WaitOrder(ctx, o.URI); err != nil {
		return nil, err
	}
	chain, _, err := c.CreateOrderCert(ctx, o.FinalizeURL, request, true)
	if err != nil { // the library waits at the answer's Location, which RFC 8555 does not promise
		if done, again := c.WaitOrder(ctx, o.URI); again == nil && done.CertURL != "" {
			return c.FetchCert(ctx, done.CertURL, true)
		}
	}
	return chain, err
}

func (k *Keeper) prove(ctx context.Context, c *acme.Client, url string) error {
	z, err := c.GetAuthorization(ctx, url)
	if err != nil || z.Status == acme.StatusValid {
		return err
	}
	i := slices.IndexFunc(z.Challenges, func(c *acme.Challenge) bool { return c.Type == "tls-alpn-01" })
	if i < 0 {
		return errors.New("the authority does not offer the proof tls-alpn-01")
	}
	proof, err := c.TLSALPN01ChallengeCert(z.Challenges[i].Token, k.cfg.Host)
	if err != nil {
		return err
	}
	atom.Store(&k.challenge, &proof)
	defer atom.Store(&k.challenge, nil)
	if _, err = c.Accept(ctx, z.Challenges[i]); err == nil {
		_, err = c.WaitAuthorization(ctx, url)
	}
	return err
}
