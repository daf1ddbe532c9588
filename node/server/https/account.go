package https

import (
	"context"
	"crypto/ecdsa"
	"crypto/x509"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/crypto/acme"

	"motcua/crypto/ca"
	"motcua/directory/settings"
	"motcua/replication/storage/disk"
)

// accountKey returns the key of the ACME account. The offices of a host share one, because Let's Encrypt opens only
// ten accounts for an IP address in three hours. An office that has an account of its own keeps it.
func (k *Keeper) accountKey(ctx context.Context, a settings.ACME) (*ecdsa.PrivateKey, error) {
	own := filepath.Join(k.cfg.Dir, "account.key")
	if k.cfg.Account == "" {
		return k.keyAt(own)
	}
	if key, err := readAccountKey(own); err == nil {
		c := &acme.Client{Key: key, DirectoryURL: a.URL, HTTPClient: clientOf(a)}
		if _, err := c.GetReg(ctx, ""); !errors.Is(err, acme.ErrNoAccount) {
			return key, err
		}
	}
	if _, err := os.Stat(k.cfg.Account); errors.Is(err, fs.ErrNotExist) {
		if _, err := k.keyAt(own + ".offered"); err != nil {
			return nil, err
		}
		// Of offices that begin together, one link succeeds. Where none can be made, keyAt writes the file.
		os.Link(own+".offered", k.cfg.Account)
		if err := errors.Join(os.Remove(own+".offered"), disk.SyncDir(filepath.Dir(k.cfg.Account))); err != nil {
			return nil, err
		}
	}
	return k.keyAt(k.cfg.Account)
}

func readAccountKey(file string) (*ecdsa.PrivateKey, error) {
	der, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	return x509.ParseECPrivateKey(der)
}

// keyAt reads a key. In place of a missing or damaged one it makes another.
func (k *Keeper) keyAt(file string) (*ecdsa.PrivateKey, error) {
	if key, err := readAccountKey(file); err == nil {
		return key, nil
	}
	key, err := ca.NewKey()
	if err != nil {
		return nil, err
	}
	der, err := x509.MarshalECPrivateKey(key)
	if err != nil {
		return nil, err
	}
	return key, k.write(file, der)
}
