package server

import (
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/replica"
	"motcua/node/dossier/localterms"
	"motcua/node/store"
	"motcua/replication"
	"motcua/replication/bundle"
)

// maxRetiredInBundle bounds the retired versions that one bundle carries, in bytes. The next bundle asks for the rest.
const maxRetiredInBundle = 4 << 20

var errListsNotReady = errors.New("the lists of dossiers are being rebuilt")

// usedVersions returns the versions of the catalogue that this office's dossiers have, open or ended.
func (n *Server) usedVersions() (used []replica.Use, err error) {
	err = n.store.View(func(t *store.Tx) error {
		kinds, err := t.Rows().Procedures()
		if err != nil {
			return err
		}
		for _, row := range kinds {
			if !localterms.IsVersion(row.ProcVersion) {
				used = append(used, replica.Use{Code: row.Procedure, Version: row.ProcVersion})
			}
		}
		if len(kinds) > 0 {
			return nil
		}

		count, err := t.Rows().Count(store.List{Names: []string{store.ListOwn}})
		if err == nil && count > 0 {
			return errListsNotReady
		}
		return err
	})
	return used, err
}

// bundleRetired is what a bundle for some offices carries of retired versions, and asks for. It carries what they have
// asked for, and what the transfers in it are likely to need.
func (n *Server) bundleRetired(to []replication.Name) (out bundle.Retired, err error) {
	if !n.replica.HasRetired() {
		return out, nil
	}
	used, err := n.usedVersions()
	if err != nil && !errors.Is(err, errListsNotReady) {
		return out, fmt.Errorf("list the versions in use: %w", err)
	}
	out.Wanted = n.replica.Lacking(used)

	var ids []digest.Digest
	for _, office := range to {
		if wanted := n.replica.Wanted(directory.OfficeCode(office)); len(wanted) > 0 {
			ids = append(ids, wanted...)
			out.To = append(out.To, office)
		}
	}

	carried, room := map[digest.Digest]bool{}, maxRetiredInBundle
	for _, id := range append(ids, n.replica.LatelyRetired(used, n.cfg.Now())...) {
		row := n.replica.RetiredBytes(id)
		if row != nil && !carried[id] && len(row) <= room {
			out.Rows = append(out.Rows, row)
			carried[id] = true
			room -= len(row)
		}
	}
	return out, nil
}

// Retired takes only what the signed edition names.
func (s *fileSink) Retired(row []byte) error {
	added, err := s.n.replica.AddRetired(row)
	if errors.Is(err, replica.ErrNotNamed) || err == nil && !added {
		return bundle.ErrPassed
	}

	s.useless = nil
	return err
}

// Wanted notes what another office lacks, for the next bundle to it.
func (s *fileSink) Wanted(ids []digest.Digest) error {
	office := directory.OfficeCode(s.from)
	if s.from == s.n.self() || s.n.knows(office) != nil {
		return nil
	}

	s.n.replica.NoteWanted(office, ids)
	s.useless = nil
	return nil
}
