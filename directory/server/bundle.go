package server

import (
	"context"
	"errors"
	"fmt"
	"io"

	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/state"
	"motcua/replication"
	"motcua/replication/bundle"
)

// bundleFor gathers what one offline office needs: the newest edition, the accounts of its staff, and the transfers
// and receipts that this server keeps for it.
func (s *Server) bundleFor(to []string) (c bundle.Contents, err error) {
	if len(to) != 1 {
		return c, errors.New("write bundle: a directory server writes for one office: name its code with --to")
	}
	office, err := s.roster.Resolve(replication.Name(to[0]))
	if err != nil || !office.Revoked.IsZero() {
		return c, fmt.Errorf("write bundle: no office %s with a trusted node; name it by its code", to[0])
	}

	c = bundle.Contents{
		From: replication.Name(s.Name()), Created: s.cfg.Now().In(directory.Zone),
		EditionNumber: s.store.complete().Number,
	}
	if c.Edition, err = s.shelf.Update(edition.Held{}); err != nil {
		return c, fmt.Errorf("write bundle: read the edition: %w", err)
	}

	err = s.store.look(func(r state.Reader) error {
		staff, err := staffOf(r, directory.OfficeCode(office.Name))
		if err != nil {
			return err
		}
		return c.SealRoster(s.member.identity.Sign, office, staff)
	})
	if err != nil {
		return c, fmt.Errorf("write bundle: add the staff of %s: %w", office.Name, err)
	}

	err = s.custody.relay.AddTo(&c, office.Name)
	return c, err
}

// takeBundle sends on the transfers and receipts of an offline office.
func (s *Server) takeBundle(ctx context.Context, r io.Reader) (bundle.Report, error) {
	return bundle.Read(ctx, r, s.custody.relay.Sink())
}
