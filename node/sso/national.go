package sso

import (
	"context"
	"fmt"

	"motcua/node/openid"
	"motcua/node/premises"
	"motcua/node/store"
)

// Callback is the path at the portal to which the national identity sends everybody back.
const Callback = "/vi/sign-in/national/back"

const services = store.Book[openid.Service]("sso/services")

// National keeps which service is the national identity.
type National struct{ *premises.Premises }

// Service returns it, false if none is set up.
func (n National) Service() (s openid.Service, ok bool) {
	err := n.Store.View(func(t *store.Tx) (err error) { s, _, err = services.Get(t, "national"); return err })
	if err != nil {
		n.Log.Error("national identity not read: set it up anew with motcua node identity", "err", err)
	}
	return s, s.Issuer != ""
}

// Set puts a service in force. One without an issuer stands for none.
func (n National) Set(ctx context.Context, s openid.Service) error {
	if err := s.Validate(); err != nil && s.Issuer != "" {
		return fmt.Errorf("national identity: %w", err)
	}
	return n.Store.Update(ctx, func(t *store.Tx) error { return services.Put(t, "national", s) })
}
