package config

import (
	"bytes"
	"cmp"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net/mail"
	"net/url"
	"strings"

	"motcua/crypto/ca"
	"motcua/directory/catalogue"
	"motcua/directory/settings"
	nodemail "motcua/node/mail"
)

// Lint checks the annex before it is published.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	var s settings.Settings
	err := catalogue.DecodeStrictly(body, &s)
	if err == nil {
		err = Validate(s)
	}
	if err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}

// Validate checks the province's settings by the rules for an office's own, and that they show no secret.
func Validate(s settings.Settings) error {
	if s.Authority != "" {
		if _, err := ca.ParseRoot(s.Authority); err != nil {
			return err
		}
	}
	switch {
	case s.Mail.Server == "" && s.Mail != settings.Mail{}:
		return errors.New("name the mail server with --mail")
	case s.SMS.Server == "" && (s.SMS.Service != settings.Service{} || len(s.SMS.News) > 0):
		return errors.New("name the SMS gateway with --sms")
	case (s.Mail.User == "") != (s.Mail.Secret == ""):
		return errors.New("mail server: give --user and --secret together")
	}
	switch g := (nodemail.Gateway{URL: s.SMS.Server}); {
	case !g.Shareable():
		return errors.New("a token of Zalo serves one node alone: set it at each office with motcua node notices")
	case s.SMS.Secret == "" && g.CheckSecret("") != nil:
		return g.CheckSecret("")
	}
	s.Mail.User = ""
	return cmp.Or(validACME(s.ACME), validService(s.Mail.Service), validService(s.SMS.Service),
		noticesOf(s, "H1", func(string) string { return "" }).Validate(), LimitsOf(s).Validate())
}

func validACME(a settings.ACME) error {
	if a == (settings.ACME{}) {
		return nil
	}
	if u, err := url.Parse(a.URL); err != nil || settings.Host(a.URL) == "" || u.User != nil {
		return errors.New("--acme: want the https address of the authority's directory")
	}
	if at, err := mail.ParseAddress(a.Contact); a.Contact != "" && (err != nil || at.Address != a.Contact) {
		return fmt.Errorf("contact %q: want an e-mail address alone", a.Contact)
	}
	return validRoots(a.Roots)
}

func validService(s settings.Service) error {
	if s.Secret != "" && !strings.HasPrefix(s.Secret, settings.ReferencePrefix) {
		return errors.New(
			"anybody can read a configuration table: give a password with motcua settings set, never in the file")
	}
	if strings.HasPrefix(strings.ToLower(s.Server), "file:") {
		return errors.New("a folder cannot be set for all offices: name a server")
	}
	if !strings.HasPrefix(s.Server, "http") && strings.Contains(s.Address(), "+http") {
		s.Server = s.Address() // a provider's settings are checked by their names, and none of them is a secret
	}
	if strings.ContainsAny(s.Server, "@?#") {
		return errors.New("anybody can read the address of a server: leave out user, password and query")
	}
	return validRoots(s.Roots)
}

func validRoots(text string) error {
	for rest := []byte(text); len(bytes.TrimSpace(rest)) > 0; {
		var block *pem.Block
		if block, rest = pem.Decode(rest); block == nil || block.Type != "CERTIFICATE" {
			return errors.New("roots: want certificates as PEM, and no key among them")
		}
		if _, err := x509.ParseCertificate(block.Bytes); err != nil {
			return fmt.Errorf("roots: %w", err)
		}
	}
	return nil
}
