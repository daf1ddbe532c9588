package sms

import (
	"context"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"motcua/node/base/probe"
	"motcua/node/base/sorting"
)

// provider is what differs from one provider to the next.
type provider struct {
	name     string
	url      string   // its documented address, "" where that comes with the contract
	account  []string // the settings that it needs
	optional []string
	secret   string // how its secret is written; with a colon it has two parts
	needsIDs bool   // a message names its template, and is not a text
	accents  bool
	send     func(Client, context.Context, Message) error
	probe    func(Client, context.Context, []Template) []probe.Finding
}

// The optional settings of an account.
const (
	plainHTTP = "plain_http" // "yes" lets the password and all messages travel in clear
	renewURL  = "renew_url"
)

// Zalo is the provider whose account one node alone can use: each renewal of its token ends the one before.
const Zalo = "zalo"

func providers() map[string]provider {
	return map[string]provider{
		"vnpt": {
			name: "VNPT", account: []string{"agent", "contract", "label", "api_user", "user"},
			optional: []string{plainHTTP}, secret: "APIPASS", needsIDs: true,
			send: Client.sendVNPT, probe: Client.probeVNPT,
		},
		"viettel": {
			name: "Viettel", account: []string{"user", "cp_code", "brandname"}, optional: []string{plainHTTP},
			secret: "PASSWORD", send: Client.sendViettel, probe: Client.probeViettel,
		},
		"esms": {
			name: "eSMS", url: "https://rest.esms.vn/MainService.svc/json", account: []string{"brandname"},
			secret: "APIKEY:SECRETKEY", send: Client.sendESMS, probe: Client.probeESMS,
		},
		Zalo: {
			name: "Zalo", url: "https://business.openapi.zalo.me", account: []string{"app_id"},
			optional: []string{renewURL}, secret: "SECRETKEY:REFRESHTOKEN", needsIDs: true, accents: true,
			send: Client.sendZalo, probe: Client.probeZalo,
		},
	}
}

// Providers lists the names of the providers in settings.
func Providers() []string { return sorting.Keys(providers()) }

// Settings name a provider and an office's account there. They hold no secret.
//
// They are stored as one address: "esms+https://HOST/PATH#brandname=NAME&template.asked=ID". A version without this
// package cannot open such an address. So it cannot post its own format to a provider and count that as sent.
type Settings struct {
	Provider, URL string
	Account       map[string]string
	Templates     map[string]string // their ids, by kind
}

const templatePrefix = "template."

var addressForm = regexp.MustCompile(`^([a-z]+)\+(https?://[^#]*)(?:#(.*))?$`)

// Parse reads an address. One that names no provider is all URL.
func Parse(address string) Settings {
	s := Settings{URL: address, Account: map[string]string{}, Templates: map[string]string{}}
	parts := addressForm.FindStringSubmatch(address)
	if parts == nil {
		return s
	}
	s.Provider, s.URL = parts[1], parts[2]
	values, _ := url.ParseQuery(parts[3]) // Validate names what is then missing
	for name := range values {
		if kind, ok := strings.CutPrefix(name, templatePrefix); ok {
			s.Templates[kind] = values.Get(name)
		} else {
			s.Account[name] = values.Get(name)
		}
	}
	return s
}

// String is the address.
func (s Settings) String() string {
	if s.Provider == "" {
		return s.URL
	}
	values := url.Values{}
	for name, v := range s.Account {
		values.Set(name, v)
	}
	for kind, id := range s.Templates {
		values.Set(templatePrefix+kind, id)
	}
	return s.Provider + "+" + s.URL + "#" + values.Encode()
}

// Name is how people call the provider.
func (s Settings) Name() string { return providers()[s.Provider].name }

// DocumentedURL is the address that the provider publishes, "" if it comes with the contract.
func (s Settings) DocumentedURL() string { return providers()[s.Provider].url }

// NeedsIDs tells whether the settings must name the id of each template.
func (s Settings) NeedsIDs() bool { return providers()[s.Provider].needsIDs }

// TakesAccents tells whether a message with Vietnamese letters costs no more than one without.
func (s Settings) TakesAccents() bool { return providers()[s.Provider].accents }

// Notation writes a template as the provider wants it registered.
func (s Settings) Notation(t Template) string {
	marks := make([]string, len(t.Params))
	for i, name := range t.Params {
		switch marks[i] = "{" + name + "}"; s.Provider {
		case "vnpt":
			marks[i] = fmt.Sprintf("{P%d}", i+1)
		case "esms": // its samples have P2 for any text, wherever it stands
			marks[i] = fmt.Sprintf("{P2,%d}", Length(name))
		case Zalo:
			marks[i] = "<" + name + ">"
		}
	}
	return t.Fill(marks)
}

// Validate checks all that can be checked without a connection. Kinds are those of all templates.
func (s Settings) Validate(kinds []string) error {
	p, known := providers()[s.Provider]
	if !known {
		return fmt.Errorf("SMS provider %q: want one of %s", s.Provider, strings.Join(Providers(), ", "))
	}
	for name := range s.Account {
		if all := slices.Concat(p.account, p.optional); !slices.Contains(all, name) {
			return fmt.Errorf("--sms-account: %s has no %.40q; it has %s", p.name, name, strings.Join(all, ", "))
		}
	}
	missing := slices.DeleteFunc(slices.Clone(p.account), func(name string) bool { return s.Account[name] != "" })
	if len(missing) > 0 {
		return fmt.Errorf("--sms-account: %s needs %s=…", p.name, strings.Join(missing, "=…,"))
	}
	for kind := range s.Templates {
		if !p.needsIDs {
			return fmt.Errorf("--sms-templates: %s takes no ids; it finds a template by the text", p.name)
		}
		if !slices.Contains(kinds, kind) {
			return fmt.Errorf("--sms-templates: %.40q is none of %s", kind, strings.Join(kinds, ", "))
		}
	}
	if renew := s.Account[renewURL]; renew != "" && !s.protects(renew) {
		return fmt.Errorf("--sms-account: want %s=https://HOST/PATH", renewURL)
	}
	switch {
	case s.protects(s.URL):
		return nil
	case strings.HasPrefix(s.URL, "http://") && slices.Contains(p.optional, plainHTTP):
		return fmt.Errorf("--sms: the password would travel in clear; ask %s for an address with https, "+
			"or on a private network add --sms-account %s=yes", p.name, plainHTTP)
	}
	return fmt.Errorf("--sms: want the address of %s as https://HOST/PATH", p.name)
}

func (s Settings) protects(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" || u.User != nil {
		return false
	}
	local := u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()
	return u.Scheme == "https" || u.Scheme == "http" && (local || s.Account[plainHTTP] == "yes")
}

// CheckSecret tells whether a secret has the provider's form.
func (s Settings) CheckSecret(secret string) error {
	p := providers()[s.Provider]
	first, second := twoParts(secret)
	if secret == "" || strings.Contains(p.secret, ":") && (first == "" || second == "") {
		return &Fault{Code: "no secret for " + p.name, Cause: BadAccount,
			Meaning: "give --sms-secret a file with the one line " + p.secret}
	}
	return nil
}

func twoParts(secret string) (first, second string) {
	first, second, _ = strings.Cut(secret, ":")
	return strings.TrimSpace(first), strings.TrimSpace(second)
}
