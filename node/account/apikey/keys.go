package apikey

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/securitylog"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/tombstone/revocation"
)

// Keys are the keys of one office.
type Keys struct {
	*env.Env
	Rights interface {
		Barred(directory.Account) bool
		IsAdmin(directory.Account) bool
		Leads(directory.Account) bool
		RequireAdmin(op string, a directory.Account) error
	}
	Revocations *revocation.Register // may be nil
}

// Why a key opens nothing.
var (
	ErrUnknown = errors.New("this office has no such key")
	ErrRevoked = errors.New("the key was revoked")
	ErrExpired = errors.New("the key's last day is over")
)

const (
	secretPrefix = "motcua_"      // lets scanners find a secret that has leaked
	indexName    = "program-keys" // the setting with all ids, the oldest first
	idLength     = 16
	usedEvery    = 10 * time.Minute
)

// Make makes a key and returns its secret, which nobody can read again. Only an admin may, with the
// approval of a signatory who may do as much.
func (ks *Keys) Make(ctx context.Context, admin directory.Account, t Terms) (k Key, secret string, err error) {
	if err := ks.Rights.RequireAdmin("make key", admin); err != nil {
		return k, "", err
	}
	return ks.issue(ctx, admin, t)
}

// MakeHere is Make for whoever runs commands on the node's machine.
func (ks *Keys) MakeHere(ctx context.Context, t Terms) (k Key, secret string, err error) {
	return ks.issue(ctx, directory.Account{}, t)
}

func (ks *Keys) issue(ctx context.Context, admin directory.Account, t Terms) (k Key, secret string, err error) {
	const op = "make key"
	t.Name, t.Purpose = input.Line(t.Name), input.Line(t.Purpose)
	t.Fields = slices.Compact(sorting.Sorted(t.Fields))
	t.Roles = slices.Compact(sorting.Sorted(t.Roles))
	known := ks.Catalogue.Fields(ks.Today())
	if faults := t.Faults(ks.Today(), known); len(faults) > 0 {
		return k, "", directory.Errorf(op, directory.Invalid, "missing or wrong: %s", explain(faults, known))
	}

	approved := countersign.Unrecorded
	if admin.ID != "" {
		if approved, err = ks.SecondOfficer.Require(ctx, admin, t.Step("setting.key", known)); err != nil {
			return k, "", err
		}
	}

	k = Key{Terms: t, ID: randomHex(idLength), Office: ks.Code, Made: ks.stamp(admin)}
	secret = k.Prefix() + "_" + randomHex(48)
	k.Hash = digest.Of([]byte(secret))
	err = ks.Store.Update(ctx, func(t *store.Tx) error {
		if err := approved(t); err != nil {
			return err
		}
		return ks.add(t, k)
	})
	if err != nil {
		return Key{}, "", err
	}
	securitylog.Write(ctx, ks.Log, "make_api_key", securitylog.OK, admin.ID, "target", k.ID)
	return k, secret, nil
}

func (ks *Keys) add(t *store.Tx, k Key) error {
	all, err := readAll(t)
	if err != nil {
		return err
	}
	var ids []string
	inForce := 0
	for _, old := range all {
		ids = append(ids, old.ID)
		if old.InForce(ks.Today()) {
			inForce++
		}
	}
	if inForce >= MaxInForce {
		return directory.Errorf("make key", directory.Exhausted, "%d keys are in force; revoke one first", inForce)
	}
	return errors.Join(write(t, k), ks.Revocations.Give(t, settingName(k.ID)),
		t.Set(indexName, []byte(strings.Join(append(ids, k.ID), " "))))
}

// List returns all keys that the office ever made, the newest first, to its admins and signatories.
func (ks *Keys) List(actor directory.Account) (all []Key, err error) {
	if !ks.Rights.Leads(actor) {
		return nil, directory.Errorf("keys", directory.Denied, "only an admin or a signatory of %s may", ks.Code)
	}
	all, err = lifecycle.View(ks.Store, readAll)
	for i, k := range all {
		if now, err := ks.compared(context.Background(), k); err == nil {
			all[i] = now
		}
	}
	slices.Reverse(all)
	return all, err
}

// Revoke ends a key at once and for good, even on a full disk. Only an admin may.
func (ks *Keys) Revoke(ctx context.Context, admin directory.Account, id string) error {
	if err := ks.Rights.RequireAdmin("revoke key", admin); err != nil {
		return err
	}
	defer ks.Revocations.Tell(ctx, settingName(id))
	err := ks.change(ctx, id, func(t *store.Tx, k *Key) error {
		if k.Revoked == nil {
			k.Revoked = new(ks.stamp(admin))
		}
		return ks.Revocations.Revoke(t, settingName(id))
	})
	if err == nil {
		securitylog.Write(ctx, ks.Log, "revoke_api_key", securitylog.OK, admin.ID, "target", id)
	}
	return err
}

// GiveMandate lets a program record decisions on behalf of the signatory who asks for it.
func (ks *Keys) GiveMandate(ctx context.Context, signatory directory.Account, id, decision string) error {
	const op = "give mandate"
	decision = input.Line(decision)
	if _, err := ks.byID(id); err == nil {
		_ = ks.checkMandate(ctx, id) // else a forgotten end of an earlier mandate ends this one
	}
	return ks.change(ctx, id, func(t *store.Tx, k *Key) error {
		switch {
		case !ks.MayMandate(signatory, *k):
			return directory.Errorf(op, directory.Denied, "only a signatory in a field of the key may")
		case !k.InForce(ks.Today()), k.Mandate != nil && k.Mandate.By.Account != signatory.ID:
			return directory.Errorf(op, directory.Conflict, "the key has ended, or has somebody else's mandate")
		case !fits(decision, MaxDecision):
			return directory.Errorf(op, directory.Invalid, "name the decision in 1 to %d characters", MaxDecision)
		}
		k.Mandate = &Mandate{By: ks.stamp(signatory), Decision: decision}
		return ks.Revocations.Give(t, mandateName(id))
	})
}

// EndMandate takes a mandate back. Who gave it may, and an admin.
func (ks *Keys) EndMandate(ctx context.Context, actor directory.Account, id string) error {
	defer ks.Revocations.Tell(ctx, mandateName(id))
	return ks.change(ctx, id, func(t *store.Tx, k *Key) error {
		if k.Mandate == nil {
			return nil
		}
		if k.Mandate.By.Account != actor.ID && !ks.Rights.IsAdmin(actor) {
			return directory.Errorf("end mandate", directory.Denied, "only who gave it, or an admin, may")
		}
		k.Mandate = nil
		return ks.Revocations.Revoke(t, mandateName(id))
	})
}

// Check returns the key of a secret, or ErrUnknown, ErrRevoked, ErrExpired or ErrUnsure. It notes the use.
func (ks *Keys) Check(ctx context.Context, secret string) (Key, error) {
	id, _, _ := strings.Cut(strings.TrimPrefix(secret, secretPrefix), "_")
	k, err := ks.byID(id)
	if err != nil {
		return Key{}, err
	}
	if hash := digest.Of([]byte(secret)); subtle.ConstantTimeCompare(hash[:], k.Hash[:]) != 1 {
		return Key{}, ErrUnknown
	}
	if k, err = ks.inForce(ctx, k); err != nil {
		return Key{}, err
	}
	if now := ks.Now().UnixMilli(); now-k.Used >= usedEvery.Milliseconds() {
		if err := ks.change(ctx, id, func(_ *store.Tx, k *Key) error { k.Used = now; return nil }); err != nil {
			ks.Log.Warn("use of a key not noted", "key", id, "err", err)
		}
	}
	return k, nil
}

// Current is Check by id. What outlasts a request, like a stream or a webhook, asks it before each delivery.
func (ks *Keys) Current(id string) (Key, error) {
	k, err := ks.byID(id)
	if err != nil {
		return k, err
	}
	return ks.inForce(context.Background(), k)
}

// inForce returns a key as it stands, and why it opens nothing.
func (ks *Keys) inForce(ctx context.Context, k Key) (Key, error) {
	switch k, err := ks.compared(ctx, k); {
	case err != nil:
		return k, err
	case k.Revoked != nil:
		return k, ErrRevoked
	case !k.InForce(ks.Today()):
		return k, ErrExpired
	default:
		return k, nil
	}
}

// Find returns a key by its id or its [Key.Prefix], in force or not. It is for whoever keeps the machine.
func (ks *Keys) Find(name string) (Key, error) {
	return ks.byID(strings.TrimPrefix(name, secretPrefix))
}

func (ks *Keys) byID(id string) (k Key, err error) {
	return lifecycle.View(ks.Store, func(t *store.Tx) (Key, error) { return read(t, id) })
}

func (ks *Keys) change(ctx context.Context, id string, f func(*store.Tx, *Key) error) error {
	return ks.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return changeIn(t, id, f) })
}

func changeIn(t *store.Tx, id string, f func(*store.Tx, *Key) error) error {
	k, err := read(t, id)
	if errors.Is(err, ErrUnknown) {
		return directory.Errorf("change key", directory.NotFound, "%v", err)
	}
	if err != nil {
		return err
	}
	if err := f(t, &k); err != nil {
		return err
	}
	return write(t, k)
}

func (ks *Keys) stamp(a directory.Account) Stamp {
	return Stamp{Account: a.ID, Name: a.Name, At: ks.Now().UnixMilli()}
}

func settingName(id string) string { return keyPrefix + id }

func read(t *store.Tx, id string) (k Key, err error) {
	if len(id) != idLength {
		return k, ErrUnknown
	}
	b, ok, err := t.Get(settingName(id))
	switch {
	case err != nil:
		return k, err
	case !ok:
		return k, ErrUnknown
	}
	err = cbor.Unmarshal(b, &k)
	return k, err
}

// readAll leaves out a key that the disk has lost: it opens nothing.
func readAll(t *store.Tx) (all []Key, err error) {
	ids, _, err := t.Get(indexName)
	for id := range strings.FieldsSeq(string(ids)) {
		switch k, err := read(t, id); {
		case err == nil:
			all = append(all, k)
		case !errors.Is(err, ErrUnknown):
			return nil, err
		}
	}
	return all, err
}

func write(t *store.Tx, k Key) error {
	b, err := cbor.Marshal(k)
	if err != nil {
		return err
	}
	return t.Set(settingName(k.ID), b)
}

func randomHex(digits int) string {
	b := make([]byte, digits/2)
	rand.Read(b)
	return hex.EncodeToString(b)
}

// AnyInForce tells whether a program has a key today.
func (ks *Keys) AnyInForce() (bool, error) {
	all, err := lifecycle.View(ks.Store, readAll)
	return slices.ContainsFunc(all, func(k Key) bool { return k.InForce(ks.Today()) }), err
}
