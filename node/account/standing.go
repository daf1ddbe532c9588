package account

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/tombstone/revocation"
)

// SignIns keeps what this node knows of sessions and of the second factors that were shown.
type SignIns struct {
	*env.Env
	Revocations *revocation.Register // may be nil

	spend  atomic.Bool // a recovery code was used and the directory may not know
	drifts drifts
}

// standing is what this node alone knows of an account: who is signed in here, and how far its second factors were
// used. The directory does not hear of every sign-in, so a code is good once at each node, and staff show codes at
// their own office.
type standing struct {
	Version uint8 `cbor:"1,keyasint"` // 1
	// Since: sessions issued before are over at this node unless they are listed, Unix seconds.
	Since   int64             `cbor:"2,keyasint,omitempty"`
	SignIns []signIn          `cbor:"3,keyasint,omitempty"`
	Steps   map[string]int64  `cbor:"4,keyasint,omitempty"` // last step used of each authenticator, by factor
	Counts  map[string]uint32 `cbor:"5,keyasint,omitempty"` // signatures counted of each key, by factor
	Used    []digest.Digest   `cbor:"6,keyasint,omitempty"` // recovery codes used here
	Last    map[string]int64  `cbor:"7,keyasint,omitempty"` // when each factor was last used, Unix seconds

	// These are of staff, and kept only while a rule of the security policy needs them.
	Active   int64       `cbor:"480,keyasint,omitempty"` // from when unused days are counted, Unix seconds
	Password passwordUse `cbor:"481,keyasint,omitzero"`
	Former   []string    `cbor:"482,keyasint,omitempty"` // an admin's last verifiers, the present one last
}

// signIn is one sign-in here. Agent and Place are what the browser and the connection said.
type signIn struct {
	Nonce [8]byte `cbor:"1,keyasint"`
	At    int64   `cbor:"2,keyasint"` // Unix seconds
	Until int64   `cbor:"3,keyasint"`
	Agent string  `cbor:"4,keyasint,omitempty"`
	Place string  `cbor:"5,keyasint,omitempty"`
	Ended bool    `cbor:"6,keyasint,omitempty"`
	// Since is the account's Since when its password was checked here, nil where that is not known. The sign-in is over
	// once the account's has grown, whatever the clocks say, and even if this node had not heard of it at the time.
	Since *int64 `cbor:"7,keyasint,omitempty"`
}

// holds tells whether a sign-in still opens an account.
func (x signIn) holds(a directory.Account, now time.Time) bool {
	since := x.At
	if x.Since != nil {
		since = *x.Since
	}
	return !x.Ended && since >= a.Since && now.Unix() < x.Until
}

// of returns the sign-in of a session: the one that is listed, else what the session says.
func (st *standing) of(s session.Session) signIn {
	if i := slices.IndexFunc(st.SignIns, func(x signIn) bool { return x.Nonce == s.Nonce }); i >= 0 {
		return st.SignIns[i]
	}
	return signIn{Nonce: s.Nonce, At: s.Issued, Until: s.Expires, Ended: s.Issued < st.Since}
}

// put lists a sign-in as the last used. One that has to make room is over: its owner could neither see nor end it.
func (st *standing) put(x signIn, now time.Time) {
	st.SignIns = slices.DeleteFunc(st.SignIns, func(y signIn) bool {
		outlived := y.Ended && now.Sub(time.Unix(y.At, 0)) < directory.VoucherLife // by its voucher
		return y.Until <= now.Unix() && !outlived || y.Nonce == x.Nonce
	})
	if len(st.SignIns) >= maxSignIns {
		i := max(0, slices.IndexFunc(st.SignIns, func(y signIn) bool { return y.Ended }))
		st.Since = max(st.Since, st.SignIns[i].At+1)
		st.SignIns = slices.Delete(st.SignIns, i, i+1)
	}
	st.SignIns = append(st.SignIns, x)
}

// maxSignIns bounds the sign-ins that are listed. maxAgent bounds what a browser says of itself, in bytes.
const (
	maxSignIns = 20
	maxAgent   = 40
)

func standingName(id directory.AccountID) string { return standingPrefix + string(id) }

func readStanding(t *store.Tx, id directory.AccountID) (s standing, err error) {
	b, ok, err := t.Get(standingName(id))
	if err != nil || !ok {
		return standing{Version: 1}, err
	}
	if err := cbor.UnmarshalVersioned(b, &s, 1); err != nil {
		return s, fmt.Errorf("standing of account %s: %w", id, err)
	}
	return s, nil
}

func (si *SignIns) standing(id directory.AccountID) (s standing, err error) {
	return lifecycle.View(si.Store, func(t *store.Tx) (standing, error) { return readStanding(t, id) })
}

// changeStanding changes the standing of an account, durably. A change that says no leaves it as it was.
func (si *SignIns) changeStanding(
	ctx context.Context, id directory.AccountID, change func(*standing) bool,
) (done bool, err error) {
	err = si.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		s, err := readStanding(t, id)
		if err != nil {
			return err
		}
		if done = change(&s); !done {
			return nil
		}
		b, err := cbor.Marshal(s)
		if err != nil {
			return err
		}
		return t.Set(standingName(id), b)
	})
	return done && err == nil, err
}

// Origin is where somebody signs in: the browser in a word or two, and the address.
type Origin struct{ Agent, Place string }

func (f Origin) agent() string { return f.Agent[:min(len(f.Agent), maxAgent)] }

// SignedIn notes a sign-in here, so that its owner sees it and can end it. The account is as it was when its password
// was checked.
func (si *SignIns) SignedIn(ctx context.Context, a directory.Account, s session.Session, from Origin) error {
	x := signIn{Nonce: s.Nonce, At: s.Issued, Until: s.Expires, Agent: from.agent(), Place: from.Place, Since: &a.Since}
	_, err := si.changeStanding(ctx, s.Account, func(st *standing) bool { st.put(x, si.Now()); return true })
	return err
}

// Over tells whether a session is over: because it was not used for too long, because the password was changed or
// access taken, or because its owner ended it. After a restore it is enough that the owner may have.
func (si *SignIns) Over(a directory.Account, s session.Session) bool {
	st, err := si.standing(s.Account)
	if err != nil {
		si.Log.Error("standing not read", "account", s.Account, "err", err)
		return true
	}
	closed := a.Disabled || isBarred(si.Store, a)
	return closed || !st.of(s).holds(a, si.Now()) || si.Revocations.MayHaveEnded(revocation.Sessions, s.Issued)
}

// Ended tells whether a session was ended here by its owner. One that is merely too old here may hold elsewhere.
func (si *SignIns) Ended(s session.Session) bool {
	st, err := si.standing(s.Account)
	return err == nil && st.of(s).Ended
}

// SignInView is one sign-in at this node that has not ended.
type SignInView struct {
	ID           string // of the session
	At           time.Time
	Agent, Place string
}

// List returns the sign-ins of an account at this node that hold, the last used first.
func (si *SignIns) List(a directory.Account) (out []SignInView, err error) {
	st, err := si.standing(a.ID)
	for _, x := range slices.Backward(st.SignIns) {
		if x.holds(a, si.Now()) && !si.Revocations.MayHaveEnded(revocation.Sessions, x.At) {
			out = append(out, SignInView{signInID(x.Nonce), time.Unix(x.At, 0), x.Agent, x.Place})
		}
	}
	return out, err
}

func signInID(nonce [8]byte) string { return fmt.Sprintf("%x", nonce[:]) }

// SignInID names a session as SignIns.List does.
func SignInID(s session.Session) string { return signInID(s.Nonce) }

// End ends one of an account's sessions at this node.
func (si *SignIns) End(ctx context.Context, id directory.AccountID, which string) error {
	return si.end(ctx, id, func(st *standing) (found bool) {
		for i, x := range st.SignIns {
			if signInID(x.Nonce) == which {
				st.SignIns[i].Ended, found = true, true
			}
		}
		return found
	})
}

// end is changeStanding for a change that ends sessions.
func (si *SignIns) end(ctx context.Context, id directory.AccountID, change func(*standing) bool) error {
	if done, err := si.changeStanding(ctx, id, change); !done {
		return err
	}
	// A crash here leaves them ended, unless the data are put back too.
	return si.Revocations.SignOut(ctx, revocation.Sessions)
}

// EndAll ends all of an account's sessions at this node, also those that another node signed.
// Later sessions are valid. [Sessions.EndAll] ends them at other offices too.
func (si *SignIns) EndAll(ctx context.Context, id directory.AccountID) error {
	return si.end(ctx, id, func(st *standing) bool {
		// One that was issued in this very second is listed and ended by itself.
		for i := range st.SignIns {
			st.SignIns[i].Ended = true
		}
		st.Since = max(st.Since, si.Now().Unix())
		return true
	})
}
