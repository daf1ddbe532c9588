// Package contact brings the address and telephone number that an office's admin has entered to the directory. Until
// they are there, they hold on the office's own node. [Portal] is the web address that the office gives to people.
package contact

import (
	"context"
	"errors"
	"fmt"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/replication/job"
)

// The names of the settings that wait for the directory.
const (
	phoneSetting   = "press/phone"
	addressSetting = "press/address"
)

// Servers are the directory's.
type Servers interface {
	SetContact(context.Context, directory.OfficeContact) error
}

// Service is safe for concurrent use.
type Service struct {
	*env.Env
	Servers Servers // may be nil in a simulation

	entered job.Signal
}

// Module declares what waits for the directory, and the job that sends it.
func (s *Service) Module() module.Module {
	title := directory.Text{
		VI: "Thiết lập sảnh chờ, phiếu in, Cổng quốc gia",
		EN: "Settings of hall, sheets and National Portal",
	}
	jobs := func() []job.Job {
		return []job.Job{{Name: "directory/contact", Do: s.Tell, Every: env.RefreshEvery, Wake: s.entered.Sent, Quiet: true}}
	}
	return module.Module{Name: "contact", Jobs: jobs, Tables: []lifecycle.Table{
		lifecycle.Setting(title, store.SettingPlace(phoneSetting), store.SettingPlace(addressSetting)),
	}}
}

// Set stores both, and has the directory told.
func (s *Service) Set(ctx context.Context, c directory.OfficeContact) error {
	defer s.entered.Send()
	return s.Store.Update(ctx, func(t *store.Tx) error { return put(t, c) })
}

// Tell sends what was entered. It forgets that once an edition has it, so that the province's later changes count.
func (s *Service) Tell(ctx context.Context) error {
	waiting, err := lifecycle.View(s.Store, read)
	if err != nil || waiting == (directory.OfficeContact{}) || s.Servers == nil {
		return err
	}

	listed, _ := s.Directory.Office(s.Code)
	if wanted := listed.With(waiting); wanted.Phone != listed.Phone || wanted.Address != listed.Address {
		err := s.Reach.Insist(ctx, env.CallTime, func(ctx context.Context) error {
			return s.Servers.SetContact(ctx, waiting)
		})
		if err != nil {
			return fmt.Errorf("tell the office's address: %w", err)
		}
		return nil
	}

	return s.Store.Update(ctx, func(t *store.Tx) error {
		if now, err := read(t); err != nil || now != waiting {
			return err
		}
		return put(t, directory.OfficeContact{})
	})
}

func read(t *store.Tx) (directory.OfficeContact, error) {
	address, _, errAddress := t.Get(addressSetting)
	phone, _, errPhone := t.Get(phoneSetting)
	return directory.OfficeContact{Address: string(address), Phone: string(phone)}, errors.Join(errAddress, errPhone)
}

func put(t *store.Tx, c directory.OfficeContact) error {
	if err := t.Set(addressSetting, []byte(c.Address)); err != nil {
		return err
	}
	return t.Set(phoneSetting, []byte(c.Phone))
}

// Finder returns a function that finds offices in the directory, and the node's own with what waits for that.
func Finder(here *env.Env) func(directory.OfficeCode) (directory.Office, bool) {
	return func(code directory.OfficeCode) (directory.Office, bool) {
		o, ok := here.Directory.Office(code)
		if code == here.Code {
			o = Apply(here.Store, o)
		}
		return o, ok
	}
}

// Apply returns the store's own office with what waits for the directory.
func Apply(s *store.Store, own directory.Office) directory.Office {
	waiting, _ := lifecycle.View(s, read) // what cannot be read stays the directory's
	return own.With(waiting)
}
