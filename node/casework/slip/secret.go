package slip

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// secrets are by root chain. One that a restore had lost, or a closed office had given, stands beside the later one.
// Those of a later slip begin with its [dossier.State.SlipFrom] and a colon.
const secrets store.Book[[]string] = "slip/secrets"

// Table declares the secrets.
func Table() lifecycle.Table {
	return lifecycle.Table{
		Place:   lifecycle.Book(secrets),
		Title:   directory.Text{VI: "Mã bí mật trên giấy hẹn", EN: "Secrets on slips"},
		Owner:   lifecycle.AnyDossier(lifecycle.ByName),
		Persons: lifecycle.OfDossier,
		Kept:    lifecycle.WithOwner,
		Merger:  lifecycle.Joined("slip-secrets", packSecrets, Add),
		Loss: lifecycle.Lost(directory.Text{
			VI: "In lại giấy hẹn cho người không mở được hồ sơ.",
			EN: "Print the slip again for whoever cannot open their dossier.",
		}),
	}
}

func packSecrets(t *store.Tx, row store.Row) ([]string, []dossier.Attachment, error) {
	all, _, err := secrets.Get(t, row.Chain.String())
	return all, nil, ledger.UnlessDamaged(err)
}

// Add stores a secret of a dossier's first slip, or one that packSecrets has read.
func Add(t *store.Tx, chain digest.Digest, secret string) error {
	all, _, err := secrets.Get(t, chain.String())
	if ledger.UnlessDamaged(err) != nil || slices.Contains(all, secret) {
		return err
	}
	return secrets.Put(t, chain.String(), append(all, secret))
}

// Secrets returns those that this office has given for the slip that holds from an event on. They are random, and
// are in no event or evidence.
func Secrets(here *env.Env, chain digest.Digest, from uint64) (found []string, err error) {
	return lifecycle.View(here.Store, func(t *store.Tx) ([]string, error) {
		return secretsIn(t, chain, from)
	})
}

func secretsIn(t *store.Tx, chain digest.Digest, from uint64) (found []string, _ error) {
	all, _, err := secrets.Get(t, chain.String())
	for _, stored := range all {
		if secret, ok := strings.CutPrefix(stored, tagOf(from)); ok && !strings.Contains(secret, ":") {
			found = append(found, secret)
		}
	}
	return found, ledger.UnlessDamaged(err)
}

func tagOf(from uint64) string {
	if from == 0 {
		return ""
	}
	return fmt.Sprintf("%d:", from)
}

// Carry gives the secrets of a dossier to the one that takes its place under the right procedure.
func Carry(t *store.Tx, wrong *dossier.State, right digest.Digest) error {
	all, err := secretsIn(t, wrong.Chain, wrong.SlipFrom)
	if err != nil || len(all) == 0 {
		return err
	}
	return secrets.Put(t, right.String(), all)
}

// Issue returns the secret that this office prints on that slip, and makes it if there is none.
func Issue(ctx context.Context, here *env.Env, chain digest.Digest, from uint64) (string, error) {
	found, err := Secrets(here, chain, from)
	if err == nil && len(found) == 0 {
		err = here.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) (err error) {
			found, err = secretsIn(t, chain, from) // the slip and the centre's copy may be made at once
			if err != nil || len(found) > 0 {
				return err
			}
			found = []string{NewSecret()}
			return Add(t, chain, tagOf(from)+found[0])
		})
	}
	if err != nil {
		return "", fmt.Errorf("issue the secret of %s: %w", chain.Short(), err)
	}
	return found[0], nil
}

// NewSecret returns 50 random bits in two groups. It leaves out I, L, O and U, as submission codes do.
func NewSecret() string {
	text := strings.NewReplacer("I", "0", "L", "1", "O", "8", "U", "9").Replace(rand.Text())
	return text[:5] + "-" + text[5:10]
}

// Fits tells whether somebody has typed one of some secrets. Case, spaces and hyphens do not count, nor O for 0, I or
// L for 1.
func Fits(secrets []string, typed string) bool {
	got := plain(typed)
	return len(got) > 0 && slices.ContainsFunc(secrets, func(secret string) bool {
		return subtle.ConstantTimeCompare(plain(secret), got) == 1
	})
}

// IsSecret tells whether what was typed has the length of a secret.
func IsSecret(typed string) bool { return len(plain(typed)) == len("AAAAAAAAAA") }

func plain(typed string) []byte {
	return []byte(strings.NewReplacer("O", "0", "I", "1", "L", "1", "-", "", ".", "").Replace(input.Code(typed)))
}

// IsPrinted tells whether the slip that an office prints bears the secret. The portal of the filing has only the
// first one.
func IsPrinted(office directory.OfficeCode, s *dossier.State) bool {
	hasSecret := s.Answers() == string(office) || s.Submission.Portal == string(office) && s.SlipFrom == 0
	return hasSecret && !s.Served && !s.IsInError()
}
