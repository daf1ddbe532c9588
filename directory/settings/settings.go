package settings

import (
	"encoding/json"
	"net/url"
	"strings"

	"motcua/directory"
)

// Annex is the name of the annex.
const Annex = "settings"

// Builtin is the annex of a province that has set nothing.
func Builtin() []byte { return []byte(`{}`) }

// Settings hold for every office that has none of its own. A zero part is not set up.
type Settings struct {
	ACME      ACME   `json:"acme,omitzero"`
	Authority string `json:"authority,omitempty"` // the certificate of the province's own, PEM
	Mail      Mail   `json:"mail,omitzero"`
	SMS       SMS    `json:"sms,omitzero"`
	Limits    Limits `json:"limits,omitzero"`
}

// ACME is a certificate authority that speaks RFC 8555.
type ACME struct {
	URL     string `json:"url"`
	Contact string `json:"contact,omitempty"` // an e-mail address
	Roots   string `json:"roots,omitempty"`   // PEM that vouches for the URL; empty: the machine's
}

// Service is a server outside at which nodes sign in.
type Service struct {
	Server string `json:"server"`
	Secret string `json:"secret,omitempty"` // the reference, which begins with ReferencePrefix
	Roots  string `json:"roots,omitempty"`  // PEM
}

// ReferencePrefix tells a reference from a password that somebody has typed in its place.
const ReferencePrefix = "deposit:"

// Deposit names the secret in the directory. The server is part of the name, so that a changed annex cannot send the
// secret to another server.
func (s Service) Deposit() string { return "secret/" + s.Secret + " " + s.Address() }

// Address is Server without the settings that a provider of SMS has after "#".
func (s Service) Address() string {
	address, _, _ := strings.Cut(s.Server, "#")
	return address
}

// Mail is the mail server. In From, {office} stands for the code of the office.
type Mail struct {
	Service
	From string `json:"from"`
	User string `json:"user,omitempty"`
}

// SMS is the gateway, and the news that are worth a message.
type SMS struct {
	Service
	News []string `json:"news,omitempty"`
}

// Limits are those of transfer.Limits that fit any office.
type Limits struct {
	Rate  int64 `json:"bytes_per_second,omitempty"`
	From  int   `json:"from_minute,omitempty"`
	Until int   `json:"until_minute,omitempty"`
}

// In reads the settings in an annex; none where there is no annex, or this version cannot read it.
func In(a directory.Annex, found bool) (s Settings) {
	if !found || json.Unmarshal(a.Body, &s) != nil {
		return Settings{}
	}
	return s
}

// Host is the name or IP address in an https address; "" for any other.
func Host(portal string) string {
	u, err := url.Parse(strings.ToLower(strings.TrimSpace(portal)))
	if err != nil || u.Scheme != "https" {
		return ""
	}
	return strings.TrimSuffix(u.Hostname(), ".")
}
