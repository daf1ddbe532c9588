package mail

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"motcua/directory/input"
	"motcua/node/mail/sms"
)

// providerLine sends by VNPT, Viettel, eSMS or Zalo.
type providerLine struct {
	sms.Client
	gateway Gateway
}

// Send implements Line.
func (l providerLine) Send(ctx context.Context, to string, n Notice) error {
	lacks := func(news News) bool { return l.Settings.NeedsIDs() && l.Settings.Templates[news.String()] == "" }
	addedLater := n.News == Reminded || n.News == Unanswered || n.News == FeeDue || n.News == lost
	if addedLater && lacks(n.News) {
		return &Refusal{Code: "no template " + n.News.String()} // other notices do not wait for it
	}
	if read := n.asRead(); l.gateway.needs(read.News) && !lacks(read.News) {
		n.News = read.News
	}

	err := l.Client.Send(ctx, n.message(to, l.Settings))
	if f, ok := errors.AsType[*sms.Fault](err); ok && (f.Cause == sms.BadMessage || f.Cause == sms.BadNumber) {
		words := strings.Trim(f.Meaning+": "+f.Words, ": ")
		return &Refusal{Code: f.Code, Final: f.Cause == sms.BadNumber, words: words}
	}
	if err != nil {
		return fmt.Errorf("SMS gateway: %w", err)
	}
	return nil
}

// Close implements Line.
func (l providerLine) Close() error {
	l.HTTP.CloseIdleConnections()
	return nil
}

// Providers lists the names of the providers that a gateway can be.
func Providers() []string { return sms.Providers() }

// String names the gateway for people: its provider, if it has one, and its address.
func (g Gateway) String() string {
	if s := sms.Parse(g.URL); s.Provider != "" {
		return s.Name() + " at " + s.URL
	}
	return g.URL
}

// Unregistered lists the kinds of message that cannot be sent, because the settings lack their templates' ids.
func (g Gateway) Unregistered() (kinds []string) {
	s := sms.Parse(g.URL)
	for _, t := range g.needed() {
		if s.NeedsIDs() && s.Templates[t.Kind] == "" {
			kinds = append(kinds, t.Kind)
		}
	}
	return kinds
}

// CheckSecret tells whether a secret has the form that the gateway's provider needs.
func (g Gateway) CheckSecret(secret string) error {
	if s := sms.Parse(g.URL); s.Provider != "" {
		return s.CheckSecret(secret)
	}
	return nil
}

// Shareable tells whether several offices can use the gateway's account.
func (g Gateway) Shareable() bool { return sms.Parse(g.URL).Provider != sms.Zalo }

// GatewayChange is what an admin has typed about a gateway. What is empty stays as it was.
type GatewayChange struct {
	URL      string
	Provider string // "none" is a gateway that takes [Text]
	// Account and Templates are lists of NAME=VALUE, separated by commas. An empty value takes a name away.
	Account, Templates string
}

// Apply returns the [Gateway.URL] that results from the one before. Another provider starts with empty settings.
func (c GatewayChange) Apply(before string) (string, error) {
	c.URL, c.Provider = strings.TrimSpace(c.URL), strings.ToLower(strings.TrimSpace(c.Provider))
	s := sms.Parse(before)
	if c.Provider+c.Account+c.Templates == "" && (s.Provider == "" || !strings.HasPrefix(c.URL, "http")) {
		return cmp.Or(c.URL, before), nil
	}
	if c.Provider == "none" {
		s = sms.Parse("")
	} else if c.Provider != "" && c.Provider != s.Provider {
		s = sms.Parse("")
		s.Provider = c.Provider
	}
	s.URL = cmp.Or(c.URL, s.URL, s.DocumentedURL())
	switch {
	case s.Provider == "" && c.Account+c.Templates != "":
		return "", errors.New("name the provider with --sms-provider")
	case s.Provider != "" && s.Name() == "":
		return "", s.Validate(nil)
	case !strings.HasPrefix(s.URL, "https://") && !strings.HasPrefix(s.URL, "http://") || strings.Contains(s.URL, "#"):
		return "", errors.New("give --sms the address from your contract, as https://HOST/PATH")
	}
	err := cmp.Or(setPairs(s.Account, "--sms-account", c.Account), setPairs(s.Templates, "--sms-templates", c.Templates))
	return s.String(), err
}

func setPairs(into map[string]string, flag, list string) error {
	for pair := range strings.SplitSeq(list, ",") {
		name, value, ok := strings.Cut(pair, "=")
		name, value = strings.ToLower(input.Line(name)), input.Line(value)
		switch {
		case !ok && name != "":
			return fmt.Errorf("%s: want NAME=VALUE, separated by commas", flag)
		case value == "":
			delete(into, name)
		default:
			into[name] = value
		}
	}
	return nil
}
