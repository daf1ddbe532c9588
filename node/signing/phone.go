package signing

import (
	"context"
	"crypto"
	"crypto/rsa"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/signing/remotesign"
	"motcua/node/signing/signer"
)

// Why a phone has signed nothing.
const (
	ErrNoService     signer.Refusal = "no_service" // the office has not set it up
	ErrServiceSilent signer.Refusal = "service_silent"
	ErrServiceFailed signer.Refusal = "service_failed" // it refuses, or answers in another format
	ErrDeclined      signer.Refusal = "declined"
	ErrExpired       signer.Refusal = "expired"
)

// confirmTime is how long the node waits for a confirmation. A service may give up earlier.
const confirmTime = 5 * time.Minute

// Service is the office's account at a remote signing service. It is zero for none.
type Service struct {
	URL     string `json:"url"`
	Client  string `json:"client"`
	Secret  string `json:"secret_file"`       // the name of its file
	Profile string `json:"profile,omitempty"` // of MySign
}

// Validate checks an account at the service of a place.
func (s Service) Validate(p Place) error {
	u, err := url.Parse(s.URL)
	switch {
	case s == Service{}:
		return nil
	case err != nil || u.Host == "" || u.User != nil || u.RawQuery != "":
		return errors.New("the address must have a host, and no password or query")
	case u.Scheme != "https" && (u.Scheme != "http" || !net.ParseIP(u.Hostname()).IsLoopback()):
		return errors.New("the address must begin with https://")
	case s.Client == "" || s.Secret == "":
		return errors.New("the service needs a client and a secret")
	case (p == MySign) != (s.Profile != ""):
		return errors.New("a profile is needed for MySign, and for no other service")
	}
	return nil
}

// Outside names the systems beyond the node that signing uses. The zero value has no phone service, and asks
// authorities about revocations.
type Outside struct {
	Services   map[Place]Service
	ReadSecret func(name string) (string, error)
	NoOCSP     bool
	// Transport takes the place of the network, and Socket that of [VGCASocket].
	Transport http.RoundTripper
	Socket    string
}

// Reach puts the outside systems in force.
func (ks *Keys) Reach(o Outside) {
	ks.mu.Lock()
	defer ks.mu.Unlock()
	ks.outside = o
}

func (ks *Keys) reached() Outside {
	ks.mu.Lock()
	defer ks.mu.Unlock()
	return ks.outside
}

// Places are those away from the node where an official's key can be.
func (ks *Keys) Places() []Place {
	out := []Place{OnPC}
	for _, p := range []Place{SmartCA, MySign} {
		if ks.reached().Services[p].URL != "" {
			out = append(out, p)
		}
	}
	return out
}

func (ks *Keys) service(p Place) (remotesign.Service, error) {
	o := ks.reached()
	s := o.Services[p]
	if s.URL == "" {
		return nil, ErrNoService
	}
	secret, err := o.ReadSecret(s.Secret)
	if err != nil {
		return nil, errors.Join(ErrNoService, err)
	}
	account := remotesign.Account{
		URL: s.URL, Client: s.Client, Secret: secret, Profile: s.Profile, Transport: o.Transport,
	}
	if p == MySign {
		return remotesign.MySign{Account: account}, nil
	}
	return remotesign.SmartCA{Account: account}, nil
}

// phoneRefusal gives the error of a service its refusal.
func phoneRefusal(err error) error {
	why := ErrServiceFailed
	switch {
	case err == nil, errors.Is(err, ErrNoService):
		return err
	case errors.Is(err, remotesign.ErrUnreachable):
		why = ErrServiceSilent
	case errors.Is(err, remotesign.ErrDeclined):
		why = ErrDeclined
	case errors.Is(err, remotesign.ErrExpired):
		why = ErrExpired
	}
	return fmt.Errorf("%w: %w", why, err)
}

// ring sends all digests of a round to the official's phone, as one request.
func (ks *Keys) ring(ctx context.Context, r *round) error {
	service, err := ks.service(r.holder.Place)
	if err != nil {
		return err
	}
	request := remotesign.Request{
		Subscriber: r.holder.Subscriber, Credential: r.holder.Credential,
		Description: i18n.VI.T("round.on_phone", len(r.papers), r.code),
	}
	for _, p := range r.papers {
		request.Documents = append(request.Documents, remotesign.Document{Name: p.use.Subject, Digest: p.use.Digest})
	}
	r.transaction, err = service.Ask(ctx, request)
	return phoneRefusal(err)
}

// poll asks the service once whether the official has confirmed. A line that is cut ends no round before its time.
func (ks *Keys) poll(ctx context.Context, r *round) error {
	if r.transaction == nil {
		return nil
	}
	signatures, err := r.transaction(ctx)
	if r.silent = errors.Is(err, remotesign.ErrUnreachable); r.silent || err == nil && signatures == nil {
		if ks.Now().Before(r.begun.Add(confirmTime)) {
			return nil
		}
		if !r.silent {
			err = remotesign.ErrExpired
		}
	}
	r.transaction = nil
	if err != nil {
		return ks.fail(ctx, r, phoneRefusal(err))
	}
	key, _ := r.own.PublicKey.(*rsa.PublicKey)
	for i, p := range r.papers {
		if key == nil || rsa.VerifyPKCS1v15(key, crypto.SHA256, p.use.Digest, signatures[i]) != nil {
			return ks.fail(ctx, r, ErrOtherSigner)
		}
	}
	for i, p := range r.papers {
		p.signature = signatures[i]
	}
	return nil
}
