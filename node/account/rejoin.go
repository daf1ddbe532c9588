package account

import (
	"errors"
	"slices"

	"motcua/crypto/cbor"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// rejoinAccount has the closed accounts read again: one that a later backup brings may be among them.
func rejoinAccount(t *store.Tx, _ store.Versions) (bool, error) {
	return false, erasedUpTo.Delete(t, "")
}

// rejoinStanding keeps ended what a later backup has ended, and used what it has used.
func rejoinStanding(t *store.Tx, v store.Versions) (bool, error) {
	if v.Place != store.SettingPlace(standingPrefix) {
		return false, nil
	}

	return lifecycle.Combine(v, func(ours, theirs []byte) error {
		var st, other standing
		if err := errors.Join(cbor.Unmarshal(ours, &st), cbor.Unmarshal(theirs, &other)); err != nil {
			return err
		}

		st.Since = max(st.Since, other.Since)
		st.Used = append(st.Used, other.Used...)
		for _, x := range other.SignIns {
			i := slices.IndexFunc(st.SignIns, func(y signIn) bool { return y.Nonce == x.Nonce })
			if i < 0 {
				st.SignIns = slices.Insert(st.SignIns, 0, x)
			} else if x.Ended {
				st.SignIns[i].Ended = true
			}
		}

		joined, err := cbor.Marshal(st)
		return errors.Join(err, t.Set(standingPrefix+v.Row.Name, joined))
	})
}
