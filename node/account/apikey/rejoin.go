package apikey

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// rejoin is the [lifecycle.Rejoin] of the keys. Those of both sides are listed, and a revocation on either holds.
func rejoin(t *store.Tx, v store.Versions) (bool, error) {
	return lifecycle.Combine(v, func(ours, theirs []byte) error {
		if v.Place == store.SettingPlace(indexName) {
			ids := strings.Fields(string(theirs))
			added := slices.DeleteFunc(strings.Fields(string(ours)), func(id string) bool { return slices.Contains(ids, id) })
			return t.Set(indexName, []byte(strings.Join(append(ids, added...), " ")))
		}

		var k, other Key
		if err := errors.Join(cbor.Unmarshal(ours, &k), cbor.Unmarshal(theirs, &other)); err != nil {
			return err
		}
		k.Revoked = cmp.Or(other.Revoked, k.Revoked)
		k.Used = max(k.Used, other.Used)
		if other.Mandate == nil { // it may have been withdrawn
			k.Mandate = nil
		}
		return write(t, k)
	})
}
