package replica

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/edition"
	"motcua/replication/storage/disk"
)

// A recovered directory may trust a key that it had revoked. The replica then keeps its last edition from before that
// recovery as the proof, and treats the key as revoked, until an edition says so again.

const lostSuffix = ".lost"

// lostEdition is such a proof. Its file holds the whole edition, with the successions since the genesis.
type lostEdition struct {
	path  string
	nodes []directory.Node
}

// readLost verifies the proofs in a folder.
func readLost(dir string, g directory.Genesis) (all []lostEdition, err error) {
	files, err := os.ReadDir(dir)
	for _, f := range files {
		if !strings.HasSuffix(f.Name(), lostSuffix) {
			continue
		}
		path := filepath.Join(dir, f.Name())
		e, err := verifyFile(path, g)
		if err != nil {
			return nil, fmt.Errorf("%s: %w; remove the file, and have the province check its revoked keys", path, err)
		}
		all = append(all, lostEdition{path, e.Nodes})
	}
	return all, err
}

func verifyFile(path string, g directory.Genesis) (*edition.Edition, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	s, err := edition.Read(b)
	if err != nil {
		return nil, err
	}
	return s.Verify(edition.TrustOf(g))
}

// keepIfLost keeps the edition in use if the next one lacks a revocation of it.
func (r *Replica) keepIfLost(v *view, next *edition.Edition) error {
	if v.e.Epoch == next.Epoch || len(edition.Revived(v.signedNodes, next.Nodes)) == 0 {
		return nil
	}
	path := filepath.Join(r.dir, fmt.Sprintf("%020d%s", v.e.Number, lostSuffix))
	if slices.ContainsFunc(r.lost, func(l lostEdition) bool { return l.path == path }) {
		return nil
	}
	b := r.Bytes()
	if b == nil { // the file is damaged, and proves nothing
		return nil
	}
	if err := disk.WriteFile(path, b); err != nil {
		return err
	}
	// A crash here leaves a copy of the edition in use, which revokes nothing more.
	r.lost = append(r.lost, lostEdition{path, v.signedNodes})
	return nil
}

// withLostRevocations returns the nodes of an edition, with the revived keys revoked.
func (r *Replica) withLostRevocations(nodes []directory.Node) []directory.Node {
	nodes = slices.Clone(nodes)
	for _, l := range r.lost {
		for _, revoked := range edition.Revived(l.nodes, nodes) {
			same := func(n directory.Node) bool { return bytes.Equal(n.Identity.Sign, revoked.Identity.Sign) }
			nodes[slices.IndexFunc(nodes, same)] = revoked
		}
	}
	return nodes
}

// dropLost removes the proofs that an edition has made needless.
func (r *Replica) dropLost(v *view) {
	r.lost = slices.DeleteFunc(r.lost, func(l lostEdition) bool {
		if len(edition.Revived(l.nodes, v.signedNodes)) > 0 {
			return false
		}
		os.Remove(l.path) // a file that stays is dropped after the next start
		return true
	})
}

// Revived returns keys that the directory trusts again since a recovery, and the edition that proves their revocation.
// After several recoveries it tells of the latest that has such keys.
func (r *Replica) Revived() (keys []directory.Node, proof []byte, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, l := range slices.Backward(r.lost) {
		if keys = edition.Revived(l.nodes, r.now.Load().signedNodes); len(keys) > 0 {
			proof, err = os.ReadFile(l.path)
			return keys, proof, err
		}
	}
	return nil, nil, nil
}
