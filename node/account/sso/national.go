package sso

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"motcua/node/account/oidc"
	"motcua/node/base/probe"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// Callback is the path at the portal to which the national identity sends everybody back.
const Callback = "/vi/sign-in/national/back"

const services = store.Book[oidc.Service]("sso/services")

// National keeps which service is the national identity.
type National struct{ *env.Env }

// Service returns it, false if none is set up.
func (n National) Service() (s oidc.Service, ok bool) {
	err := n.Store.View(func(t *store.Tx) (err error) { s, _, err = services.Get(t, "national"); return err })
	if err != nil {
		n.Log.Error("national identity not read: set it up anew with motcua node identity", "err", err)
	}
	return s, s.Issuer != ""
}

// Set puts a service in force. One without an issuer stands for none.
func (n National) Set(ctx context.Context, s oidc.Service) error {
	if err := s.Validate(); err != nil && s.Issuer != "" {
		return fmt.Errorf("national identity: %w", err)
	}
	return n.Store.Update(ctx, func(t *store.Tx) error {
		return errors.Join(services.Put(t, "national", s), outcomes.Delete(t, "national"))
	})
}

// outcomes have what the last sign-in has shown of the claims. No harmless call shows that.
const outcomes = store.Book[outcome]("sso/outcomes")

type outcome struct {
	Verdict probe.Verdict `cbor:"1,keyasint"`
	Says    string        `cbor:"2,keyasint"`
	Remedy  string        `cbor:"3,keyasint"`
}

func (n National) lastOutcome() (o outcome) {
	n.Store.View(func(t *store.Tx) (err error) { o, _, err = outcomes.Get(t, "national"); return err })
	return o // one that cannot be read is written anew
}

// Note keeps what the result of [oidc.Service.End] says of the settings, for the connectivity check.
func (n National) Note(ctx context.Context, result error) {
	now := outcome{Verdict: probe.Agrees, Says: "the last sign-in had all that is needed"}
	if format, ok := errors.AsType[*oidc.FormatError](result); ok {
		now = outcome{probe.Differs, "at the last sign-in " + format.Error(),
			"Name the right claims with --claim and --claims. If that is not the cause, send this report to the makers."}
	} else if errors.Is(result, oidc.ErrLevel) {
		now = outcome{probe.Untried, "at the last sign-in " + result.Error(),
			"If your connection's documents say that this level proves an identity, add it to --levels."}
	} else if result != nil {
		return
	}
	if now == n.lastOutcome() {
		return
	}
	if err := lifecycle.Put(ctx, n.Store, outcomes, "national", now); err != nil {
		n.Log.Debug("outcome of a sign-in not kept", "err", err)
	}
}

// Connection is the national identity for a connectivity check. Portal is the address that people type.
func (n National) Connection(portal string) probe.System {
	system := probe.System{Name: "national identity", Command: "motcua node identity"}
	s, ok := n.Service()
	if !ok {
		return system
	}
	system.Secrets = mail.SecretsIn(s.Secret)
	system.Try = func(ctx context.Context) []probe.Finding {
		last := cmp.Or(n.lastOutcome(), outcome{probe.Untried, "nobody has signed in with these settings",
			"Sign in once at the portal, and run this command again."})
		claims := probe.Finding{Check: "the claims", Verdict: last.Verdict, Says: last.Says, Remedy: last.Remedy}
		if portal == "" {
			return []probe.Finding{{
				Check: "the way back", Verdict: probe.Differs, Says: "the node has no address",
				Remedy: "Give it one with motcua node serve --portal.",
			}}
		}
		return append(s.Probe(ctx, strings.TrimSuffix(portal, "/")+Callback), claims)
	}
	return system
}
