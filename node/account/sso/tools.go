package sso

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"errors"
	"net"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/securitylog"
	"motcua/node/account/oidc"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/tombstone/revocation"
)

// The bounds of an office's tools, of the addresses of each, and of a name in characters.
const (
	MaxTools     = 50
	MaxAddresses = 5
	MaxName      = 80
)

const (
	tools = store.Book[Tool]("sso/tools")
	keys  = store.Book[[]byte]("sso/keys")
)

// Tool is a program of the office that people open with their account.
type Tool struct {
	ID        string        `cbor:"1,keyasint"`
	Name      string        `cbor:"2,keyasint"`
	Addresses []string      `cbor:"3,keyasint"` // to which people are sent back
	Secret    digest.Digest `cbor:"4,keyasint"`
	// Public is a tool for citizens and businesses, who are asked each time. Any other is for this office's staff.
	Public bool   `cbor:"5,keyasint,omitempty"`
	By     string `cbor:"6,keyasint"` // the admin's name
	At     int64  `cbor:"7,keyasint"` // Unix seconds
}

// ValidAddresses tells whether people may be sent back there. Plain HTTP does for a private IP address: a code is of
// no use without the tool's secret, and few offices have certificates for their own network.
func ValidAddresses(all []string) bool {
	return len(all) > 0 && len(all) <= MaxAddresses && !slices.ContainsFunc(all, func(s string) bool {
		u, err := url.Parse(s)
		if err != nil || len(s) > 300 || u.User != nil || strings.ContainsAny(s, "#*") {
			return true
		}
		return !oidc.Protected(u) && (u.Scheme != "http" || !net.ParseIP(u.Hostname()).IsPrivate())
	})
}

// Tools is the list of an office's tools, which its admin keeps.
type Tools struct {
	*env.Env
	Rights interface {
		RequireAdmin(string, directory.Account) error
	}
	Revocations *revocation.Register // may be nil

	mu sync.Mutex // while the key is made
}

// List returns the tools, the oldest first.
func (ts *Tools) List(admin directory.Account) (out []Tool, err error) {
	if err := ts.Rights.RequireAdmin("tools", admin); err != nil {
		return nil, err
	}
	out, err = lifecycle.List(ts.Store, tools, "", MaxTools)
	out = slices.DeleteFunc(out, func(t Tool) bool {
		_ = ts.check(t.ID) // one that is held back stays in the list
		_, kept := ts.stored(t.ID)
		return !kept
	})
	sorting.SortStableFunc(out, func(a, b Tool) int { return cmp.Compare(a.At, b.At) })
	return out, err
}

// Add registers a tool by its name, addresses and audience, with a signatory's approval. The secret is not kept.
func (ts *Tools) Add(ctx context.Context, admin directory.Account, tool Tool) (id, secret string, _ error) {
	if err := ts.Rights.RequireAdmin("add tool", admin); err != nil {
		return "", "", err
	}
	if tool.Name == "" || utf8.RuneCountInString(tool.Name) > MaxName || !ValidAddresses(tool.Addresses) {
		return "", "", directory.Errorf("add tool", directory.Invalid, "want a name, and addresses with HTTPS")
	}

	audience := "tools.staff"
	if tool.Public {
		audience = "tools.public"
	}
	step := countersign.Setting("setting.tool", tool.Name, i18n.VI.T(audience), strings.Join(tool.Addresses, ", "))
	approved, err := ts.SecondOfficer.Require(ctx, admin, step)
	if err != nil {
		return "", "", err
	}

	id, secret = strings.ToLower(rand.Text()), rand.Text()+rand.Text()
	tool.ID, tool.Secret, tool.By, tool.At = id, digest.Of([]byte(secret)), admin.Name, ts.Now().Unix()
	err = ts.Store.Update(ctx, func(t *store.Tx) error {
		all, err := tools.List(t, "", MaxTools)
		if len(all) == MaxTools {
			return directory.Errorf("add tool", directory.Invalid, "at most %d tools: remove one first", MaxTools)
		}
		return errors.Join(err, approved(t), tools.Put(t, id, tool), ts.Revocations.Give(t, toolName(id)))
	})
	if err == nil {
		securitylog.Write(ctx, ts.Log, "add_tool", securitylog.OK, admin.ID, "target", id)
	}
	return id, secret, err
}

// Remove ends a tool's secret, codes and access tokens.
func (ts *Tools) Remove(ctx context.Context, admin directory.Account, id string) error {
	if err := ts.Rights.RequireAdmin("remove tool", admin); err != nil {
		return err
	}
	defer ts.Revocations.Tell(ctx, toolName(id))
	err := ts.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		return errors.Join(tools.Delete(t, id), ts.Revocations.Revoke(t, toolName(id)))
	})
	if err == nil {
		securitylog.Write(ctx, ts.Log, "remove_tool", securitylog.OK, admin.ID, "target", id)
	}
	return err
}

func toolName(id string) string { return "tool/" + id }

// check removes a tool that a restore has brought back.
func (ts *Tools) check(id string) error {
	return ts.Revocations.Check(context.Background(), toolName(id), func(t *store.Tx, _ time.Time) error {
		return tools.Delete(t, id)
	})
}

// Get returns a tool, false if there is none. After a restore it is false until the directory has answered.
func (ts *Tools) Get(id string) (tool Tool, ok bool) {
	if _, ok := ts.stored(id); !ok {
		return tool, false
	}
	if err := ts.check(id); err != nil {
		ts.Log.Warn("tool held back", "err", err)
		return tool, false
	}
	return ts.stored(id)
}

func (ts *Tools) stored(id string) (tool Tool, ok bool) {
	if len(id) > 64 {
		return tool, false
	}
	err := ts.Store.View(func(t *store.Tx) (err error) { tool, ok, err = tools.Get(t, id); return err })
	if err != nil {
		ts.Log.Error("tool not read", "err", err)
	}
	return tool, ok
}

// Client is Get for the provider.
func (ts *Tools) Client(id string) (oidc.Client, bool) {
	t, ok := ts.Get(id)
	return oidc.Client{Secret: t.Secret, Returns: func(s string) bool { return slices.Contains(t.Addresses, s) }}, ok
}

// Key returns the key of ID tokens, which is made at its first use. It is RSA, which alone every client must read, and
// signs nothing else. A damaged one is replaced: clients fetch a key that they do not know.
func (ts *Tools) Key(ctx context.Context) (*rsa.PrivateKey, error) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	kept, err := lifecycle.Get(ts.Store, keys, "rs256")
	if ledger.UnlessDamaged(err) != nil {
		return nil, err
	}
	if kept != nil {
		return x509.ParsePKCS1PrivateKey(kept)
	}
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	kept = x509.MarshalPKCS1PrivateKey(key)
	return key, ts.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return keys.Put(t, "rs256", kept) })
}

// Scopes are those that a tool may ask for.
func Scopes() []string { return []string{"openid", "profile", "email", "phone", "identity"} }

// Claims is what a tool learns of an account, nil where the tool is gone or not for this account. It learns an
// identity number only if that is proved.
func (ts *Tools) Claims(q oidc.Request, a directory.Account) map[string]any {
	staff := a.Kind == directory.Staff
	if t, ok := ts.Get(q.Client); !ok || t.Public == staff || a.Disabled || staff && len(ts.Roles(a)) == 0 {
		return nil
	}
	out := map[string]any{"sub": a.ID}
	if staff {
		grants := ts.grants(a)
		out["office"], out["roles"], out["grants"] = ts.Code, roleNames(grants), grants
	}
	for _, scope := range q.Scopes {
		switch {
		case scope == "profile":
			out["name"], out["preferred_username"] = a.Name, a.Login
		case scope == "email" && a.Email != "":
			out["email"], out["email_verified"] = a.Email, a.Proofs.Email
		case scope == "phone" && a.Phone != "":
			out["phone_number"], out["phone_number_verified"] = international(a.Phone), a.Proofs.Phone
		case scope == "identity" && a.Proved():
			out[oidc.NumberClaim] = a.Identity
		}
	}
	return out
}

// international writes a telephone number as E.164 does.
func international(phone string) string {
	if rest, ok := strings.CutPrefix(phone, "0"); ok {
		return "+84" + rest
	}
	return phone
}
