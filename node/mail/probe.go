package mail

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/textproto"
	"strings"

	"motcua/node/base/probe"
	"motcua/node/mail/sms"
)

// SecretsIn reads files of secrets as [ReadSecret] does, so that a report can strike them out. It skips those that
// cannot be read.
func SecretsIn(files ...string) (secrets []string) {
	for _, name := range files {
		if secret, _ := ReadSecret(name); secret != "" {
			secrets = append(secrets, secret)
		}
	}
	return secrets
}

// Systems lists the mail server and the gateway for a connectivity check.
func (p *Post) Systems() []probe.System {
	s := p.Settings()
	mail := probe.System{Name: "e-mail", Command: "motcua node notices --mail"}
	if s.Mail != nil {
		mail.Try, mail.Secrets = p.unlessCut(s.Mail.Probe), SecretsIn(s.Mail.Secret)
	}
	gateway := probe.System{Name: "SMS", Command: "motcua node notices --sms"}
	if g := s.SMS; g != nil {
		if name := sms.Parse(g.URL).Name(); name != "" {
			gateway.Name = "messages (" + name + ")"
		}
		gateway.Try = p.unlessCut(func(ctx context.Context) []probe.Finding { return p.probeGateway(ctx, *g) })
		gateway.Secrets = append(SecretsIn(g.Secret), p.zaloTokens().Secrets()...)
	}
	return []probe.System{mail, gateway}
}

func (p *Post) probeGateway(ctx context.Context, g Gateway) []probe.Finding {
	if strings.HasPrefix(g.URL, InFolder) {
		return inFolder()
	}
	c, err := p.clientOf(g)
	defer c.HTTP.CloseIdleConnections()
	switch {
	case err != nil:
		return []probe.Finding{{
			Check: "reading the settings", Verdict: probe.Differs, Says: err.Error(),
			Remedy: "Correct it with motcua node notices.",
		}}
	case c.Provider != "":
		return c.Probe(ctx, g.needed())
	}
	return []probe.Finding{reachGateway(ctx, c), {
		Check: "the token, and delivering", Verdict: probe.Untried,
		Remedy: "Send one with motcua node notices try TELEPHONE.",
	}}
}

// reachGateway asks with OPTIONS, which carries no message. A gateway need not know that method.
func reachGateway(ctx context.Context, c sms.Client) probe.Finding {
	const check = "reaching the gateway"
	req, err := http.NewRequestWithContext(ctx, http.MethodOptions, c.URL, nil)
	if err != nil {
		return probe.Unreachable(check, err)
	}
	resp, err := c.HTTP.Do(req)
	if err != nil {
		return probe.Unreachable(check, err)
	}
	resp.Body.Close()
	f := probe.Finding{Check: check, Verdict: probe.Agrees, Says: fmt.Sprintf("OPTIONS got status %d", resp.StatusCode)}
	if resp.StatusCode >= http.StatusBadGateway {
		f.Verdict, f.Remedy = probe.Silent, "Try again later."
	}
	return f
}

func (p *Post) unlessCut(try func(context.Context) []probe.Finding) func(context.Context) []probe.Finding {
	return func(ctx context.Context) []probe.Finding {
		if p.Up != nil && !p.Up() {
			return []probe.Finding{probe.Unreachable("connecting", errDown)}
		}
		return try(ctx)
	}
}

func inFolder() []probe.Finding {
	return []probe.Finding{{
		Check: "sending", Verdict: probe.Untried, Says: "notices are written to a folder, and nobody is sent anything",
	}}
}

// Probe connects, signs in and names the sender. It names no addressee, so nothing is sent.
func (m MailServer) Probe(ctx context.Context) []probe.Finding {
	if strings.HasPrefix(m.Server, InFolder) {
		return inFolder()
	}
	check := "connecting and signing in"
	if m.User == "" {
		check = "connecting"
	}
	line, err := m.open(ctx)
	if err != nil {
		return []probe.Finding{mailFault(check, err, "Check --user and the file of --secret.")}
	}
	defer line.Close()
	const naming = "naming the sender"
	sender := probe.Finding{Check: naming, Verdict: probe.Agrees}
	if err := line.(*mailLine).client.Mail("<" + m.From + ">"); err != nil {
		sender = mailFault(naming, err, "Give --from an address that this user may write from, and check --user.")
	}
	return []probe.Finding{{Check: check, Verdict: probe.Agrees}, sender, {
		Check: "delivering", Verdict: probe.Untried, Remedy: "Send one with motcua node notices try ADDRESS.",
	}}
}

// mailFault quotes the codes of an answer, but not its words, which may name a mailbox.
func mailFault(check string, err error, remedy string) probe.Finding {
	f := probe.Finding{Check: check, Verdict: probe.Differs}
	refusal, refused := errors.AsType[*textproto.Error](err)
	_, foreign := errors.AsType[textproto.ProtocolError](err)
	switch {
	case refused:
		f.Says = strings.TrimSpace(fmt.Sprint("refused with ", refusal.Code, " ", enhanced.FindString(refusal.Msg)))
		if f.Remedy = remedy; refusal.Code < 500 {
			f.Verdict, f.Remedy = probe.Silent, "The server calls this a temporary error. Try again later."
		}
	case foreign:
		f.Says, f.Remedy = "its answer is none of SMTP", "Check the port: 587 for smtp://, 465 for smtps://."
	case probe.IsSilence(err), errors.Is(err, io.EOF):
		return probe.Unreachable(check, err)
	default:
		f.Says, f.Remedy = err.Error(), "Correct it with motcua node notices."
	}
	return f
}
