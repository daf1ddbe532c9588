package server

import (
	"bytes"
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/protocol/webauthncose"
	"golang.org/x/crypto/argon2"
	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/state"
)

// The bounds of hashing. Offices write verifiers, so none may cost much more than the usual 19 MiB and 2 passes.
const (
	hashesAtOnce  = 2
	maxHashKiB    = 64 << 10
	maxHashPasses = 3
	minHashBytes  = 16
)

// passwordChecker hashes passwords. An office has one slot at a time, so that it cannot keep the others waiting.
type passwordChecker struct {
	slots   chan struct{}
	offices sync.Map // of office codes to channels with room for one
}

func (p *passwordChecker) check(ctx context.Context, office directory.OfficeCode, verifier, password string) error {
	own, _ := p.offices.LoadOrStore(office, make(chan struct{}, 1))
	for _, slots := range []chan struct{}{own.(chan struct{}), p.slots} {
		select {
		case slots <- struct{}{}:
			defer func() { <-slots }()
		case <-ctx.Done():
			return directory.Errorf("vouch", directory.Exhausted, "too many people are signing in: try again")
		}
	}

	if !isPasswordOf(verifier, password) {
		return errUnproven
	}
	return nil
}

// isPasswordOf hashes a password as a verifier in PHC form says, and compares the sums.
func isPasswordOf(verifier, password string) bool {
	var memory, passes uint32
	var rest string
	_, err := fmt.Sscanf(verifier, "$argon2id$v=19$m=%d,t=%d,p=1$%s", &memory, &passes, &rest)
	affordable := memory <= maxHashKiB && passes >= 1 && passes <= maxHashPasses
	if err != nil || !affordable {
		return false
	}

	saltText, sumText, _ := strings.Cut(rest, "$")
	salt, errSalt := base64.RawStdEncoding.DecodeString(saltText)
	sum, errSum := base64.RawStdEncoding.DecodeString(sumText)
	if errSalt != nil || errSum != nil || len(sum) < minHashBytes {
		return false
	}

	derived := argon2.IDKey([]byte(norm.NFC.String(password)), salt, passes, memory, 1, uint32(len(sum)))
	return subtle.ConstantTimeCompare(derived, sum) == 1
}

// challengeLife is the five minutes of a ceremony, and five by which the clocks may differ.
const challengeLife = 10 * time.Minute

// checkPasskey verifies an assertion (WebAuthn level 3, section 7.2). Origin and counter are the office's to check:
// the challenge names the office.
func checkPasskey(office directory.OfficeCode, a directory.Account, p client.Passkey, now time.Time) error {
	parsed, err := protocol.ParseCredentialRequestResponseBytes([]byte(p.Answer))
	fresh := now.Sub(time.Unix(p.Asked, 0)).Abs() < challengeLife && p.Asked >= a.Since
	if err != nil || !fresh {
		return errUnproven
	}

	asked, device := parsed.Response.CollectedClientData, parsed.Response.AuthenticatorData
	challenge := base64.RawURLEncoding.EncodeToString(p.Challenge(office))
	answers := asked.Type == protocol.AssertCeremony && asked.Challenge == challenge
	if !answers || !device.Flags.HasUserVerified() {
		return errUnproven
	}

	i := slices.IndexFunc(a.Passkeys, func(k directory.Factor) bool {
		party := sha256.Sum256([]byte(k.RP))
		return bytes.Equal(k.Credential, parsed.RawID) && bytes.Equal(party[:], device.RPIDHash)
	})
	if i < 0 {
		return errUnproven
	}
	key, err := webauthncose.ParsePublicKey(a.Passkeys[i].PublicKey)
	if err != nil {
		return errUnproven
	}

	raw := parsed.Raw.AssertionResponse
	sum := sha256.Sum256(raw.ClientDataJSON)
	signed := slices.Concat([]byte(raw.AuthenticatorData), sum[:])
	if valid, err := webauthncose.VerifySignature(key, signed, raw.Signature); err != nil || !valid {
		return errUnproven
	}
	return nil
}

// TokenChecker returns whom a token of the national identity names. Services is the body of directory.IdentityAnnex.
type TokenChecker func(
	ctx context.Context, services []byte, token client.Token, now func() time.Time,
) (identity, name string, err error)

// checkToken checks that the province's national identity has signed in the bearer of a number at an office, and
// returns that person's name.
func (s *nodeService) checkToken(
	ctx context.Context, office directory.OfficeCode, token *client.Token, identity string,
) (string, error) {
	if token == nil || !strings.HasPrefix(token.Secret, string(office)+"/") {
		return "", errUnproven
	}

	annexes, err := readLocal(s.store, state.Annexes)
	if err != nil {
		return "", err
	}
	services, named := directory.AnnexOn(annexes, directory.IdentityAnnex, directory.DateOf(s.now()))
	if !named || s.tokens == nil {
		s.log.Warn("the province has named no national identity: see motcua settings set --identity", "office", office)
		return "", errUnproven
	}

	shown, name, err := s.tokens(ctx, services.Body, *token, s.now)
	if err != nil || shown != identity {
		s.log.Warn("token of the national identity refused", "office", office, "err", err)
		return "", errUnproven
	}
	return name, nil
}
