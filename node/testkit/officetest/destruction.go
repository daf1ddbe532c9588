package officetest

import (
	"context"
	"maps"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/state"
)

// Destructions is the directory's list of certificates, as one office reaches it.
type Destructions struct {
	Persons
	Province *Province
}

// File implements erasure.Servers.
func (d Destructions) File(_ context.Context, certificate signed.Record) error {
	return d.with(func(s state.Store, _ int64) error {
		d.Province.mu.Lock()
		defer d.Province.mu.Unlock()

		body, err := directory.ReadDestruction(certificate)
		for _, item := range body.Items {
			maps.DeleteFunc(d.Province.Tracks, func(code string, _ directory.Track) bool {
				return code == item.Code || code == item.Alias
			})
		}
		if err != nil {
			return err
		}
		return state.FileDestruction(s, certificate)
	})
}

// After implements erasure.Servers.
func (d Destructions) After(_ context.Context, skip uint64) (p directory.DestructionPage, err error) {
	err = d.with(func(s state.Store, _ int64) (err error) { p, err = state.Destructions(s, skip); return err })
	return p, err
}

// Unpoint removes pointers of the office.
func (d Destructions) Unpoint(_ context.Context, tags []directory.Tag) error {
	return d.with(func(s state.Store, _ int64) error { return state.Unpoint(s, d.From, tags) })
}
