package oidc

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"motcua/node/base/probe"
)

// Probe opens the service's page, and offers it a code that is none. Nobody is signed in.
func (s Service) Probe(ctx context.Context, callback string) []probe.Finding {
	const check = "finding its endpoints"
	ctx = oidc.ClientContext(ctx, newClient(true))
	a := Attempt{Secret: rand.Text(), Callback: callback}
	_, c, err := s.connect(ctx, a)
	switch {
	case probe.IsSilence(err):
		return []probe.Finding{probe.Unreachable(check, err)}
	case err != nil:
		return []probe.Finding{{
			Check: check, Verdict: probe.Differs, Says: err.Error(),
			Remedy: "Check --issuer and --secret. A service without discovery needs --preset, or its endpoints.",
		}}
	}
	return []probe.Finding{probePage(ctx, s.signInPage(c, a, "vi"), callback), s.probeSecret(ctx, c, a)}
}

func probePage(ctx context.Context, address, callback string) probe.Finding {
	f := probe.Finding{Check: "its sign-in page", Verdict: probe.Differs}
	resp, err := get(ctx, address)
	if err != nil {
		return probe.Unreachable(f.Check, err)
	}
	next, err := resp.Location()
	if err != nil {
		next = new(url.URL)
	}
	switch {
	case resp.StatusCode >= http.StatusInternalServerError:
		f.Verdict, f.Says, f.Remedy = probe.Silent, fmt.Sprint("status ", resp.StatusCode), "Try again later."
		return f
	case resp.StatusCode >= http.StatusBadRequest:
		f.Says = fmt.Sprint("refused with status ", resp.StatusCode)
	case next.Query().Has("error"):
		f.Says = fmt.Sprintf("refused with %.40q", next.Query().Get("error"))
	case strings.Contains(strings.ToLower(next.Path), "error"):
		f.Says = "it leads to its page of errors"
	default:
		f.Verdict = probe.Agrees
		return f
	}
	f.Remedy = "Check --client, and that the service knows " + callback + ". Then try --no-profile and --no-pkce."
	return f
}

// probeSecret relies on the order of RFC 6749, section 4.1.3: a service checks the client before it checks the code.
func (s Service) probeSecret(ctx context.Context, c *oauth2.Config, a Attempt) probe.Finding {
	styles := []oauth2.AuthStyle{c.Endpoint.AuthStyle}
	if s.discovers() { // the library would try both, and report only the second answer
		styles = []oauth2.AuthStyle{oauth2.AuthStyleInHeader, oauth2.AuthStyleInParams}
	}
	f := probe.Finding{Check: "client id and secret", Verdict: probe.Differs}
	for _, c.Endpoint.AuthStyle = range styles {
		_, err := s.redeem(ctx, c, a, "no-such-code")
		refusal, ok := errors.AsType[*oauth2.RetrieveError](err)
		switch {
		case probe.IsSilence(err):
			return probe.Unreachable(f.Check, err)
		case ok && refusal.ErrorCode == "invalid_grant":
			return probe.Finding{Check: f.Check, Verdict: probe.Agrees}
		case ok && refusal.ErrorCode != "":
			f.Says, f.Remedy = fmt.Sprintf("refused with %.40q", refusal.ErrorCode), "Check --client and --secret."
		case ok && refusal.Response.StatusCode >= http.StatusInternalServerError:
			f.Verdict, f.Says = probe.Silent, fmt.Sprint("status ", refusal.Response.StatusCode)
			f.Remedy = "Try again later."
		default:
			f.Says, f.Remedy = "the token endpoint does not refuse a wrong code as OAuth 2.0 does", probe.SendReport
		}
	}
	return f
}
