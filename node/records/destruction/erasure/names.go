package erasure

import (
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/mention"
)

// names are the codes and hexadecimal ids that stand for the dossiers of a batch.
type names struct {
	held    map[string]bool // of those that are buried here
	foreign map[string]bool // of those that have no row here
	// mentioned finds the buried ones in transfers, messages and events of the feed, which are copies of their content.
	mentioned mention.Set
}

func newNames() names { return names{held: map[string]bool{}, foreign: map[string]bool{}} }

func (n *names) addID(id digest.Digest) {
	n.held[id.String()] = true
	n.mentioned.AddID(id)
}

func (n *names) addCode(code string) {
	n.held[code] = true
	n.mentioned.AddCode(code)
}

// owned says which rows go with the dossiers: those whose table declares one of them as the owner.
func (n *names) owned(tables []lifecycle.Table) (all []store.Owned) {
	for _, table := range tables {
		owner := table.Owner
		if owner.Kind != lifecycle.OwnerDossier {
			continue
		}
		destroyed := func(name string) bool { return n.held[name] || owner.Foreign && n.foreign[name] }
		goes := func(row store.Stored) bool { return slices.ContainsFunc(owner.Of(row), destroyed) }
		for _, place := range slices.DeleteFunc(table.Places(), store.Place.IsCore) {
			all = append(all, store.Owned{Place: place, Goes: goes})
		}
	}
	return all
}

// freeCodes returns those codes that no dossier here bears any more. Two may share one.
func freeCodes(t *store.Tx, codes ...string) []string {
	return slices.DeleteFunc(codes, func(code string) bool {
		_, err := t.Rows().ByCode(code)
		return code == "" || !errors.Is(err, store.ErrNotFound)
	})
}
