package settingscmd

import (
	"cmp"
	"context"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/nodecmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/crypto/ca"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/provision"
	"motcua/directory/settings"
	"motcua/node/mail"
	"motcua/node/office/config"
	"motcua/node/office/console"
)

func Commands() []*cli.Command {
	return []*cli.Command{settingsShowCommand(), settingsSetCommand()}
}

func publishedSettings(ctx context.Context, reach provincecmd.Server) (*adminsocket.Client, settings.Settings, error) {
	tool, err := reach(ctx)
	if err != nil {
		return nil, settings.Settings{}, err
	}
	today := directory.DateOf(time.Now())
	t, _, err := console.RecentTables(ctx, tool, today)
	return tool, settings.In(directory.AnnexOn(t.Annexes, settings.Annex, today)), err
}

func settingsShowCommand() *cli.Command {
	c := cli.New("settings show", "", "show what the province has set for all offices",
		"motcua settings show --data /var/lib/motcua/directory")
	reach := provincecmd.DirectoryFlag(c)
	root := c.Flags.Bool("authority", false, "print the certificate of the province's authority, for PCs to trust")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		_, s, err := publishedSettings(ctx, reach)
		switch {
		case err != nil:
			return err
		case *root:
			fmt.Fprint(std.Out, s.Authority)
			_, err = ca.ParseRoot(s.Authority)
			return err
		case *asJSON:
			return cli.PrintJSON(std.Out, s)
		}
		return printSettings(std.Out, s)
	}
	return c
}

func printSettings(w io.Writer, s settings.Settings) error {
	t := cli.Columns(w)
	line := func(name string, words ...string) {
		fmt.Fprintf(t, "%s\t%s\n", name, cli.Dash(strings.Join(strings.Fields(strings.Join(words, " ")), " ")))
	}
	line("ACME", s.ACME.URL, s.ACME.Contact)
	if root, err := ca.ParseRoot(s.Authority); err == nil {
		fmt.Fprintf(t, "authority\tfor %s, until %s\n\tSHA-256 %x\n\tSHA-1 %x, as Windows shows it\n",
			root.Domain(), provincecmd.Day(directory.DateOf(root.NotAfter)), sha256.Sum256(root.Raw), sha1.Sum(root.Raw))
	} else {
		line("authority")
	}
	line("mail", s.Mail.Server, s.Mail.From, s.Mail.User, s.Mail.Secret)
	line("SMS", s.SMS.Server, strings.Join(s.SMS.News, ","), s.SMS.Secret)
	fmt.Fprintln(t, nodecmd.LimitWords(config.LimitsOf(s)))
	return t.Flush()
}

// settingsFlags are the province's settings as they are typed: "" leaves one as it was, "none" takes it away.
type settingsFlags struct {
	nodecmd.NoticeFlags
	acme, contact, acmeRoots, domain, hours string
	rate                                    int64
}

func addSettingsFlags(c *cli.Command) *settingsFlags {
	f, text := &settingsFlags{}, c.Flags.StringVar
	text(&f.acme, "acme", "", "`URL` of an ACME authority's directory, whose terms you accept; or none, as with all")
	text(&f.contact, "acme-contact", "", "e-mail `address` that the authority may write to")
	text(&f.acmeRoots, "acme-roots", "", "PEM `file` that vouches for a private ACME server")
	text(&f.domain, "authority", "", "make the province's own authority, for the names below this `domain`")
	text(&f.Mail, "mail", "", "mail server, smtps://`HOST:465` or smtp://HOST:587")
	text(&f.From, "from", "", "`address` that is written from; {office} stands for the office's code")
	text(&f.User, "user", "", "`name` to sign in with")
	text(&f.Secret, "secret", "", "`file` with the password; it is deposited with the directory, not published")
	text(&f.Roots, "roots", "", "PEM `file` with the authorities that vouch for mail server and SMS gateway")
	text(&f.Sms, "sms", "", "`URL` of the SMS gateway")
	f.Provider.Add(c)
	text(&f.SmsSecret, "sms-secret", "", "`file` with the gateway's token")
	text(&f.SmsNews, "sms-news", "", "`news` worth an SMS, separated by commas: "+strings.Join(mail.Words(), " "))
	text(&f.hours, "hours", "", "`HH:MM-HH:MM` at which large transfers go, or any")
	c.Flags.Int64Var(&f.rate, "rate", -1, "`kbit/s` that each office may send, 0 for no limit (default: as before)")
	return f
}

func settingsSetCommand() *cli.Command {
	c := cli.New("settings set", "",
		"set HTTPS, mail, SMS and limits once for all offices; an office's own settings override them",
		`motcua settings set --data /var/lib/motcua/directory --author NAME --decision "Kế hoạch 12/KH" `+
			"--authority motcua.example.vn")
	reach := provincecmd.DirectoryFlag(c)
	f := addSettingsFlags(c)
	identity := c.Flags.String("identity", "", "`file` from node identity --json: the directory believes that service")
	p := provincecmd.PublishingAtOnce(c)
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		terms, err := p.Terms(c)
		if err != nil {
			return err
		}
		tool, before, err := publishedSettings(ctx, reach)
		if err != nil {
			return err
		}
		s, err := f.apply(before)
		if err != nil {
			return cli.Usagef("settings set: %s", strings.TrimPrefix(err.Error(), "node "))
		}
		more, err := nodecmd.IdentityAnnexes(*identity)
		if err != nil {
			return err
		}
		if err := f.deposit(ctx, tool, &s); err != nil {
			return err
		}
		if err := printSettings(std.Out, s); err != nil || reflect.DeepEqual(s, before) && more == nil {
			fmt.Fprintln(std.Out, "Nothing has changed.")
			return err
		}
		body, err := json.Marshal(s)
		if err != nil {
			return err
		}
		annexes := append(more, directory.Annex{Name: settings.Annex, Body: body})
		return provincecmd.PublishAnnexes(ctx, std, tool, terms, annexes,
			"Published. Each office takes it with the next edition.")
	}
	return c
}

// apply changes settings as the flags say, and checks them. A secret that is given has an empty reference so far.
func (f settingsFlags) apply(s settings.Settings) (settings.Settings, error) {
	if err := f.Provider.Resolve(&f.Sms, s.SMS.Server); err != nil {
		return s, err
	}
	cli.Retype(&s.ACME.URL, f.acme)
	cli.Retype(&s.ACME.Contact, f.contact)
	cli.Retype(&s.Mail.From, f.From)
	cli.Retype(&s.Mail.User, f.User)
	news := strings.Join(s.SMS.News, ",")
	if cli.Retype(&news, f.SmsNews); f.SmsNews != "" {
		s.SMS.News = strings.FieldsFunc(news, func(r rune) bool { return r == ',' || r == ' ' })
	}
	l, err := nodecmd.NewLimits(config.LimitsOf(s), f.rate, "", f.hours)
	s.Limits = settings.Limits{Rate: l.Rate, From: l.From, Until: l.Until}
	err = cmp.Or(err, readRoots(&s.ACME.Roots, f.acmeRoots), changeService(&s.Mail.Service, f.Mail, f.Secret, f.Roots),
		changeService(&s.SMS.Service, f.Sms, f.SmsSecret, f.Roots))
	if f.acme == config.None {
		s.ACME = settings.ACME{}
	}
	if f.Mail == config.None {
		s.Mail = settings.Mail{}
	}
	if f.Sms == config.None {
		s.SMS = settings.SMS{}
	}
	return s, cmp.Or(err, config.Validate(s))
}

func readRoots(roots *string, file string) error {
	if cli.Retype(roots, file); file == "" || file == config.None {
		return nil
	}
	b, err := provincecmd.FileStart(file, directory.MaxAnnex)
	*roots = string(input.Decode(b))
	return err
}

func changeService(s *settings.Service, server, secret, roots string) error {
	before := s.Address()
	cli.Retype(&s.Server, server)
	switch {
	case secret == config.None:
		s.Secret = ""
	case secret != "":
		s.Secret = settings.ReferencePrefix
	case s.Secret != "" && s.Server != "" && s.Address() != before:
		return fmt.Errorf("the secret was deposited for %s; give it again for another server", before)
	}
	if s.Server == "" {
		return nil
	}
	return readRoots(&s.Roots, roots)
}

// deposit brings secrets to the directory, and has it make the authority. All that is idle until it is published.
func (f settingsFlags) deposit(ctx context.Context, tool *adminsocket.Client, s *settings.Settings) error {
	for service, file := range map[*settings.Service]string{&s.Mail.Service: f.Secret, &s.SMS.Service: f.SmsSecret} {
		if service.Secret != settings.ReferencePrefix {
			continue
		}
		value, err := mail.ReadSecret(file)
		if err = cmp.Or(err, mail.Gateway{URL: service.Server}.CheckSecret(value)); err != nil {
			return err
		}
		q := provision.Secret{Server: service.Server, Value: []byte(value)}
		if err := tool.Post(ctx, "/secret", q, &service.Secret); err != nil {
			return err
		}
	}
	domain := strings.Trim(strings.ToLower(f.domain), "*. ")
	switch root, missing := ca.ParseRoot(s.Authority); {
	case f.domain == "":
	case domain == config.None:
		s.Authority = ""
	case missing != nil:
		return tool.Post(ctx, "/authority", domain, &s.Authority)
	case root.Domain() != domain:
		return fmt.Errorf("settings set: the province has an authority for %s, and every PC would have to trust "+
			"another; if you mean that, give --authority none first", root.Domain())
	}
	return nil
}
