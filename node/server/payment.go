package server

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	"motcua/node/base/probe"
	"motcua/node/base/sorting"
	"motcua/node/integration/national/checkout"
	"motcua/node/integration/national/paygate"
	"motcua/node/mail"
	"motcua/node/payment/bankfeed"
	"motcua/node/payment/reconcile"
)

func (o outside) paymentRoutes(mux *http.ServeMux) {
	mux.HandleFunc("POST /bank", withRequest(16<<10, o.setBank))
	mux.HandleFunc("POST /payment", withRequest(64<<10, o.setPayment))
	mux.HandleFunc("GET /payment/receipt", func(w http.ResponseWriter, r *http.Request) {
		pdf, err := o.office.Checkout.Receipt(r.Context(), r.FormValue("code"))
		answer(w, pdf, err)
	})
}

func (o outside) connectPlatform() {
	c := &paygate.Client{Up: o.link.Line}
	if o.read(paymentFile, &c.Settings); c.InitURL == "" {
		c = nil
	}
	o.office.Checkout.Connect(c)
}

// setPayment sets the platform, unless the request is null.
func (o outside) setPayment(_ context.Context, s *paygate.Settings) (checkout.Status, error) {
	status, err := o.office.Checkout.Status()
	if err != nil || s == nil {
		return status, err
	}
	if err := o.changePlatform(*s, status.Bridge); err != nil {
		return status, err
	}
	return o.office.Checkout.Status()
}

func (o outside) changePlatform(s paygate.Settings, bridge string) error {
	if s.InitURL != "" {
		if err := s.Validate(); err != nil {
			return fmt.Errorf("payment: %w", err)
		}
		if bridge != string(o.office.Code) {
			return fmt.Errorf("payment: the province's connection belongs on the node of the bridge, %s", bridge)
		}
	}
	defer o.connectPlatform()
	return paymentFile.in(o.cfg.Dir).Save(s)
}

// bank returns the office's feed or gateway, or neither.
func (o outside) bank() (bankfeed.Settings, *bankfeed.Feed, reconcile.Bank) {
	var s bankfeed.Settings
	switch o.read(bankFile, &s); {
	case s.Provider != "":
		feed, err := bankfeed.New(bankfeed.Config{Settings: s, Now: o.office.Now, Place: o.place, Up: o.link.Line})
		if err != nil {
			o.log.Error("the bank is not connected; set it up anew with motcua node bank", "err", err)
		}
		return s, feed, nil
	case s.URL != "":
		return s, nil, reconcile.Gateway{URL: s.URL, Secret: s.Secret, Up: o.link.Line}
	}
	return s, nil, nil
}

// place is this office's among all that have a node. Nodes with the same edition agree on it.
func (o outside) place() (place, of int) {
	all := append(o.office.Checkout.Offices(), o.office.Code)
	sorting.Sort(all)
	all = slices.Compact(all)
	return slices.Index(all, o.office.Code), len(all)
}

func (o outside) connectBank() {
	if _, feed, gateway := o.bank(); feed != nil {
		o.office.Credits.Follow(feed)
	} else {
		o.office.Credits.Connect(gateway)
	}
}

// setBank sets the bank, unless the request is null.
func (o outside) setBank(_ context.Context, s *bankfeed.Settings) (_ reconcile.Contact, err error) {
	switch {
	case s == nil:
	case s.Provider != "":
		err = s.Validate()
	case s.URL != "":
		err = reconcile.Gateway{URL: s.URL, Secret: s.Secret}.Validate()
	}
	if err == nil && s != nil {
		err = bankFile.in(o.cfg.Dir).Save(s)
		o.connectBank()
	}
	return o.office.Credits.Contact(), err
}

func (o outside) paymentSystems() []probe.System {
	platform := probe.System{Name: "payment platform", Command: "motcua node payment"}
	if c := o.office.Checkout.Client(); c != nil {
		platform.Try, platform.Secrets = c.Probe, mail.SecretsIn(c.Secret, c.Token, c.LookupSecret)
	}
	s, feed, gateway := o.bank()
	bank := probe.System{Name: "bank", Command: "motcua node bank", Secrets: mail.SecretsIn(s.Secret)}
	accounts, _ := o.office.Credits.Accounts() // without them the probe says that there is none
	switch {
	case feed != nil:
		bank.Name = "bank (" + feed.Name() + ")"
		bank.Try = func(ctx context.Context) []probe.Finding { return feed.Probe(ctx, accounts) }
	case gateway != nil:
		bank.Try = func(ctx context.Context) []probe.Finding { return bankfeed.ProbeGateway(ctx, gateway, accounts) }
	}
	return []probe.System{platform, bank}
}
