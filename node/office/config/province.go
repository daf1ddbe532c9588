package config

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/provision"
	"motcua/directory/settings"
	"motcua/node/mail"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
	"motcua/replication/transfer"
)

// The waits for a secret that has not come.
const (
	firstRetry = 5 * time.Second
	lastRetry  = 10 * time.Minute
)

// Jobs follow the province's settings.
func (s *Service) Jobs() []job.Job {
	changed := func() <-chan struct{} { _, changed := s.Common(); return changed }
	retry := job.Backoff{First: firstRetry, Max: lastRetry}
	return []job.Job{{Name: "directory/settings", Do: s.follow, Wake: changed, Retry: retry}}
}

// follow puts the province's settings in force, even if a file that they refer to is missing.
func (s *Service) follow(ctx context.Context) error {
	province, _ := s.Common()
	problem := ""
	err := s.fetch(ctx, province)
	if err != nil {
		problem = err.Error()
	}
	return errors.Join(err, s.adopt(province, problem))
}

// fetch makes the files that settings refer to, and removes those of earlier settings.
func (s *Service) fetch(ctx context.Context, province settings.Settings) (err error) {
	wanted := map[string]bool{}
	for _, v := range []settings.Service{province.Mail.Service, province.SMS.Service} {
		roots, secret := s.file(v.Roots), s.file(deposit(v))
		wanted[roots], wanted[secret] = true, true
		err = cmp.Or(err, ensure(roots, func() ([]byte, error) { return []byte(v.Roots), nil }),
			ensure(secret, func() ([]byte, error) { return s.Ask(ctx, provision.Request{Secret: v.Deposit()}) }))
	}
	kept, errList := os.ReadDir(filepath.Join(s.Dir, commonFolder))
	if !errors.Is(errList, fs.ErrNotExist) {
		err = cmp.Or(err, errList) // a secret that is withdrawn would stay on the disk
	}
	for _, e := range kept {
		if path := filepath.Join(s.Dir, commonFolder, e.Name()); !wanted[path] {
			err = cmp.Or(err, os.Remove(path))
		}
	}
	return err
}

func ensure(path string, content func() ([]byte, error)) error {
	if info, err := os.Stat(path); path == "" || err == nil && info.Size() > 0 {
		return nil
	}
	b, err := content()
	if err != nil {
		return err
	}
	return cmp.Or(os.MkdirAll(filepath.Dir(path), 0o700), disk.WriteFile(path, b))
}

// file is where roots or a deposit are kept; "" for none.
func (s *Service) file(of string) string {
	if of == "" {
		return ""
	}
	return filepath.Join(s.Dir, commonFolder, digest.Of([]byte(of)).String()[:32])
}

func deposit(v settings.Service) string {
	if v.Secret == "" {
		return ""
	}
	return v.Deposit()
}

func (s *Service) provinceNotices() mail.Settings { return noticesOf(s.province, s.Office, s.file) }

func noticesOf(s settings.Settings, office directory.OfficeCode, file func(of string) string) (out mail.Settings) {
	if m := s.Mail; m.Server != "" {
		out.Mail = &mail.MailServer{
			Server: m.Server, From: strings.ReplaceAll(m.From, "{office}", strings.ToLower(string(office))),
			User: m.User, Secret: file(deposit(m.Service)), Roots: file(m.Roots),
		}
	}
	if g := s.SMS; g.Server != "" {
		out.SMS = &mail.Gateway{URL: g.Server, Secret: file(deposit(g.Service)), Roots: file(g.Roots), News: g.News}
	}
	return out
}

// LimitsOf returns the limits among settings.
func LimitsOf(s settings.Settings) transfer.Limits {
	return transfer.Limits{Rate: s.Limits.Rate, From: s.Limits.From, Until: s.Limits.Until}
}
