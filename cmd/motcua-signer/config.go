package main

import (
	"bytes"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/directory/datadir"
	"motcua/directory/input"
	"motcua/node/document/pades"
	"motcua/node/signing/signer"
	"motcua/node/signing/signer/pkcs11"
	"motcua/replication/storage/disk"
)

// config is the file that names the keys. Its paths are relative to its folder.
type config struct {
	TimeStamps string      `json:"time_stamps"`
	Keys       []keyConfig `json:"keys"`
}

type keyConfig struct {
	Holder      string `json:"holder"`
	Certificate string `json:"certificate"`
	Title       string `json:"title"`
	Picture     string `json:"picture"`
	PINFile     string `json:"pin_file"`

	Module string `json:"module"`
	Token  string `json:"token"`
	Label  string `json:"label"`

	Service    string `json:"service"`
	Credential string `json:"credential"`
	BearerFile string `json:"bearer_file"`
}

func load(path string) (*signer.Program, error) {
	var c config
	file := datadir.JSONFile{
		Path: path, Remedy: "correct the file, or name another with --config", Required: true, Strict: true,
	}
	if err := file.Load(&c); err != nil {
		return nil, err
	}
	if len(c.Keys) == 0 {
		return nil, fmt.Errorf(`%s: it names no "keys"`, path)
	}
	p := new(signer.Program)
	if c.TimeStamps != "" {
		if u, err := url.Parse(c.TimeStamps); err != nil || u.Scheme != "http" && u.Scheme != "https" {
			return nil, fmt.Errorf(`%s: "time_stamps" must begin with http:// or https://`, path)
		}
		p.Stamps = signer.StampsAt(c.TimeStamps)
	}
	for i, k := range c.Keys {
		s, err := k.slot(configDir(filepath.Dir(path)))
		if slices.ContainsFunc(c.Keys[:i], func(earlier keyConfig) bool { return earlier.Holder == k.Holder }) {
			err = errors.New("this holder has a key already")
		}
		same := func(earlier *signer.Slot) bool { return bytes.Equal(earlier.Certificates, s.Certificates) }
		if err == nil && slices.ContainsFunc(p.Slots, same) {
			err = errors.New("another holder has this certificate; give each holder's own")
		}
		if err != nil {
			return nil, fmt.Errorf("%s: key %d (%s): %w", path, i+1, k.Holder, err)
		}
		p.Slots = append(p.Slots, s)
	}
	return p, nil
}

func (k keyConfig) slot(dir configDir) (s *signer.Slot, err error) {
	s = new(signer.Slot)
	switch {
	case k.Holder == "" || k.Certificate == "":
		err = errors.New(`give "holder" ("office", or the id of an account) and "certificate"`)
	case k.Holder == signer.Office:
		s.PIN, err = dir.secret("pin_file", k.PINFile)
	case k.PINFile != "":
		err = errors.New(`remove "pin_file": an official types the PIN for each signature`)
	}
	if err != nil {
		return nil, err
	}
	if s.Key, err = k.public(dir); err != nil {
		return nil, err
	}
	s.Device, err = k.device(dir)
	return s, err
}

func (k keyConfig) public(dir configDir) (key signer.Key, err error) {
	b, err := os.ReadFile(dir.path(k.Certificate))
	if err != nil {
		return key, err
	}
	key = signer.Key{Holder: k.Holder, Title: k.Title, Certificates: slices.Concat(pades.Blocks(b)...)}
	if chain, err := key.Chain(); err != nil || len(chain) > 1 && chain[0].IsCA {
		return key, fmt.Errorf("%s must hold the key's certificate and then its issuers', in PEM or DER", k.Certificate)
	}
	if k.Picture == "" {
		return key, nil
	}
	if key.Picture, err = os.ReadFile(dir.path(k.Picture)); err == nil {
		_, err = signer.ReadPicture(key.Picture)
	}
	return key, err
}

func (k keyConfig) device(dir configDir) (signer.Device, error) {
	switch {
	case k.Module != "" && k.Token != "" && k.Service == "":
		return pkcs11.Key{Module: k.Module, Token: k.Token, Label: k.Label}, nil
	case k.Module != "" || k.Service == "" || k.Credential == "":
		return nil, errors.New(`give either "module" and "token", or "service" and "credential"`)
	case !confidential(k.Service):
		return nil, errors.New(`"service" must begin with https://, because PINs are sent to it`)
	}
	bearer, err := dir.secret("bearer_file", k.BearerFile)
	return signer.Service{URL: k.Service, Bearer: bearer, Credential: k.Credential}, err
}

func confidential(address string) bool {
	u, err := url.Parse(address)
	if err != nil {
		return false
	}
	ip, _ := netip.ParseAddr(u.Hostname())
	return u.Scheme == "https" || u.Scheme == "http" && ip.IsLoopback()
}

type configDir string

func (dir configDir) path(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(string(dir), name)
}

// secret reads a file that nobody but its owner can read.
func (dir configDir) secret(member, name string) (string, error) {
	if name == "" {
		return "", fmt.Errorf("give %q", member)
	}
	path := dir.path(name)
	if info, err := os.Stat(path); err == nil && disk.OpenToOthers(info.Mode()) {
		return "", fmt.Errorf("others can read a secret: chmod 600 %s", path)
	}
	b, err := os.ReadFile(path)
	secret := strings.Trim(string(input.Decode(b)), "\r\n")
	if err == nil && secret == "" {
		err = fmt.Errorf("%s is empty", path)
	}
	return secret, err
}
