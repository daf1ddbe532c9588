package web

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
)

// The flags of an authenticator's answer: the user is present and verified, and what it says of backups.
const (
	onOneDevice = 0x05
	syncable    = 0x0d
	synced      = 0x1d
)

// signsIn has a key answer the sign-in page, and tells whether its owner is let in.
func signsIn(t *testing.T, site *node, key ed25519.PrivateKey, id string, flags byte, count uint32) bool {
	b, text := site.browser(t).get("/en/sign-in"), base64.RawURLEncoding.EncodeToString
	var options struct{ Challenge string }
	must(t, json.Unmarshal([]byte(html.UnescapeString(b.first(`data-key="([^"]+)`))), &options))
	client := fmt.Appendf(nil, `{"type":"webauthn.get","challenge":%q,"origin":%q}`, options.Challenge, site.url)
	host, asked := sha256.Sum256([]byte("localhost")), sha256.Sum256(client)
	data := binary.BigEndian.AppendUint32(append(host[:], flags), count)
	answer := fmt.Sprintf(`{"id":%q,"rawId":%[1]q,"type":"public-key","response":`+
		`{"clientDataJSON":%q,"authenticatorData":%q,"signature":%q,"userHandle":%q}}`, text([]byte(id)), text(client),
		text(data), text(ed25519.Sign(key, slices.Concat(data, asked[:]))), text([]byte("id-hai")))
	return b.fill("/sign-in/key", "answer", answer).path == "/en/dossiers"
}

func TestAPasskeyWorksAfterItIsSynced(t *testing.T) {
	t.Parallel()
	type use struct {
		flags byte
		count uint32
		want  bool
	}
	stories := map[string][]use{ // the first is how the key was made
		"synced later":            {{onOneDevice, 0, true}, {syncable, 0, true}, {synced, 0, true}, {onOneDevice, 0, true}},
		"count ends with a sync":  {{onOneDevice, 7, true}, {onOneDevice, 8, true}, {synced, 0, true}, {synced, 0, true}},
		"each device counts":      {{synced, 7, true}, {synced, 9, true}, {synced, 2, true}, {synced, 2, true}},
		"moved to a plain app":    {{synced, 7, true}, {onOneDevice, 0, true}},
		"synced, and moved again": {{onOneDevice, 7, true}, {synced, 9, true}, {onOneDevice, 0, true}},
		"never synced, so copied": {{onOneDevice, 7, true}, {onOneDevice, 7, false}, {onOneDevice, 8, true}},
	}
	p, key := family(t), ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	a := p.Accounts["hai"]
	for id, uses := range stories {
		a.Passkeys = append(a.Passkeys, directory.Factor{
			ID: id, Kind: directory.WebAuthn, Credential: []byte(id), RP: "localhost", Flags: uses[0].flags,
			SignCount: uses[0].count,
			// COSE: an octet key pair for EdDSA on Ed25519
			PublicKey: append([]byte{0xa4, 1, 1, 3, 0x27, 0x20, 6, 0x21, 0x58, 32}, key.Public().(ed25519.PublicKey)...),
		})
	}
	p.putAccount(a)
	site := &node{url: strings.Replace(p.nodes[commune].url, "127.0.0.1", "localhost", 1)}
	for id, uses := range stories {
		for _, u := range uses[1:] {
			if got := signsIn(t, site, key, id, u.flags, u.count); got != u.want {
				t.Errorf("%s: flags %#x and count %d: let in %t", id, u.flags, u.count, got)
			}
		}
	}
	other := ed25519.NewKeyFromSeed(slices.Repeat([]byte{1}, ed25519.SeedSize))
	const id = "never synced, so copied"
	if signsIn(t, site, other, id, synced, 9) || signsIn(t, site, key, id, onOneDevice, 8) {
		t.Error("a wrong signature is let in, or has marked the key as synced")
	}
}
