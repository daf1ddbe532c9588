package config

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"reflect"
	"sync"

	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/directory/provision"
	"motcua/directory/settings"
	"motcua/node/mail"
	"motcua/replication/transfer"
)

// commonFolder is the name of the folder for the province's secrets.
const commonFolder = "common"

func noticeFile(dir string) datadir.JSONFile {
	return datadir.JSONFile{Path: filepath.Join(dir, "notices.json"), Remedy: "set it up anew with motcua node notices"}
}

func limitsFile(dir string) datadir.JSONFile {
	return datadir.JSONFile{
		Path: filepath.Join(dir, "limits.json"), Remedy: "set them anew with motcua node limits, or remove the file",
	}
}

// Service holds the settings of a node. All fields are required; call Load first. It is safe for concurrent use.
type Service struct {
	Dir    string // the data folder
	Office directory.OfficeCode
	// Common returns the province's settings, and a channel that is closed when they may have changed.
	Common     func() (settings.Settings, <-chan struct{})
	Ask        func(context.Context, provision.Request) ([]byte, error)
	UseNotices func(mail.Settings)
	UseLimits  func(transfer.Limits) error
	Log        *slog.Logger

	mu       sync.Mutex
	province settings.Settings
	own      Own
	limits   *transfer.Limits // nil: the province's
	problem  string
}

// Load puts in force what is kept. It asks nobody.
func (s *Service) Load() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.province, _ = s.Common()
	if err := noticeFile(s.Dir).Load(&s.own); err != nil { // no reason to close the counter
		s.own = Own{NoMail: true, NoSMS: true}
		s.Log.Error("applicants are told nothing", "err", err)
	}
	limits := limitsFile(s.Dir)
	if err := limits.Load(&s.limits); err != nil {
		return fmt.Errorf("bandwidth limits: %w", err)
	}
	if err := s.apply(); err != nil {
		return fmt.Errorf("bandwidth limits in %s: %w; %s", limits.Path, err, limits.Remedy)
	}
	return nil
}

func (s *Service) apply() error {
	s.UseNotices(s.own.over(s.provinceNotices()))
	l := LimitsOf(s.province)
	if s.limits != nil {
		l = *s.limits
	} else if l.Validate() != nil { // of a later version: no edition may stop a node
		l = transfer.Limits{}
	}
	l.Zone = directory.Zone
	return s.UseLimits(l)
}

// adopt puts the province's settings in force if they have changed, or a secret has come that was missing.
func (s *Service) adopt(province settings.Settings, problem string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if reflect.DeepEqual(province, s.province) && problem == s.problem {
		return nil
	}
	s.province, s.problem = province, problem
	return s.apply()
}

// ChangeNotices keeps what an admin has said, and puts it in force.
func (s *Service) ChangeNotices(c Change) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	own := s.own
	own.takeMail(c, s.provinceNotices())
	own.takeSMS(c, s.provinceNotices())
	if now := own.over(s.provinceNotices()); own.Settings == (mail.Settings{}) && c.MailFlag+c.SMSFlag == "" &&
		rootsOf(c.Settings) != rootsOf(now) {
		return errors.New("--roots is for servers of the office's own; the province sets those of its servers")
	}
	bare := s.province // its secrets may not have come yet
	bare.Mail.User = ""
	if err := own.over(noticesOf(bare, s.Office, func(string) string { return "" })).Validate(); err != nil {
		return err
	}
	if err := own.checkSecret(); err != nil {
		return err
	}
	if err := KeepNotices(s.Dir, own); err != nil {
		return err
	}
	s.own = own
	return s.apply()
}

// KeepNotices writes an office's own settings into a data folder. A node reads them at its start.
func KeepNotices(dir string, own Own) error { return noticeFile(dir).Save(own) }

// ChangeLimits keeps the office's own limits and puts them in force; nil returns to those of the province.
func (s *Service) ChangeLimits(l *transfer.Limits) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := limitsFile(s.Dir).Save(l); err != nil {
		return err
	}
	s.limits = l
	return s.apply()
}

// Status tells whose settings hold.
type Status struct {
	Province []string `json:"province,omitempty"` // of "mail", "sms" and "limits"
	Own      []string `json:"own,omitempty"`
	Problem  string   `json:"problem,omitempty"` // why a secret of the province has not come
}

// Status tells whose settings hold.
func (s *Service) Status() (out Status) {
	s.mu.Lock()
	defer s.mu.Unlock()
	note := func(name string, own, province bool) {
		if own {
			out.Own = append(out.Own, name)
		} else if province {
			out.Province = append(out.Province, name)
		}
	}
	note("mail", s.own.Mail != nil || s.own.NoMail, s.province.Mail.Server != "")
	note("sms", s.own.SMS != nil || s.own.NoSMS, s.province.SMS.Server != "")
	note("limits", s.limits != nil, s.province.Limits != settings.Limits{})
	out.Problem = s.problem
	return out
}
