package nodecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/node/mail"
	"motcua/node/office/config"
	"motcua/node/server"
)

// NoticeFlags are the settings as they are typed: "" leaves one as it was, "none" takes it away.
type NoticeFlags struct {
	Mail, From, User, Secret, Roots, Sms, SmsSecret, SmsNews string
	Provider                                                 ProviderFlags
}

func nodeNoticesCommand() *cli.Command {
	c := cli.New("node notices", "",
		"set or show the mail server and SMS gateway that notify applicants",
		"motcua node notices --data /var/lib/motcua/node --mail smtp://mail.example.vn:587 --from dien-khanh@example.vn "+
			"--user dien-khanh --secret smtp\n"+
			"motcua node notices --data /var/lib/motcua/node --sms https://lgsp.example.vn/sms --sms-secret sms "+
			"--sms-news asked,ready\n"+
			"motcua node notices --data /var/lib/motcua/node --sms-provider esms --sms-account brandname=NAME "+
			"--sms-secret sms\n"+
			"motcua node notices --data /var/lib/motcua/node --sms none")
	node := NodeServer(c)
	var in NoticeFlags
	c.Flags.StringVar(&in.Mail, "mail", "",
		"mail server, smtps://`HOST:465` or smtp://HOST:587, province or none (default: as before, as with all these)")
	c.Flags.StringVar(&in.From, "from", "", "`address` that is written from; what cannot be delivered comes back to it")
	c.Flags.StringVar(&in.User, "user", "", "`name` to sign in with, or none")
	c.Flags.StringVar(&in.Secret, "secret", "",
		"`file` with the password; a name without a folder is a credential of systemd")
	c.Flags.StringVar(&in.Roots, "roots", "",
		"PEM `file` with the authorities that vouch for both servers, or none for those of this machine")
	c.Flags.StringVar(&in.Sms, "sms", "", "`URL` of the SMS gateway, province or none")
	in.Provider.Add(c)
	c.Flags.StringVar(&in.SmsSecret, "sms-secret", "", "`file` with the gateway's token, or none")
	c.Flags.StringVar(&in.SmsNews, "sms-news", "",
		"`news` worth an SMS, separated by commas: "+strings.Join(mail.Words(), " "))
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		tool, err := node(ctx)
		if err != nil {
			return err
		}
		var s mail.Settings
		if err := tool.Get(ctx, "/notices", &s); err != nil {
			return err
		}
		if in != (NoticeFlags{}) {
			if err := in.Provider.Resolve(&in.Sms, cmp.Or(s.SMS, new(mail.Gateway)).URL); err != nil {
				return cli.Usagef("node notices: %v", err)
			}
			if s, err = in.change(s); err != nil {
				return err
			}
			change := config.Change{Settings: s, MailFlag: in.Mail, SMSFlag: in.Sms}
			s = mail.Settings{}
			if err := tool.Post(ctx, "/notices", change, &s); err != nil {
				return err
			}
		}
		return cli.Show(std, *asJSON, s, printNotices)
	}
	return c
}

// change changes settings as the flags say.
func (f NoticeFlags) change(s mail.Settings) (mail.Settings, error) {
	if f.Mail == config.Province && f.From+f.User+f.Secret != "" ||
		f.Sms == config.Province && f.SmsSecret+f.SmsNews != "" {
		return s, cli.Usagef("node notices: return to the province's server first, and change the rest after that")
	}
	m := *cmp.Or(s.Mail, new(mail.MailServer))
	g := *cmp.Or(s.SMS, new(mail.Gateway))
	for at, typed := range map[*string]string{
		&m.Server: f.Mail, &m.From: f.From, &m.User: f.User, &m.Secret: f.Secret, &m.Roots: f.Roots, &g.URL: f.Sms,
		&g.Secret: f.SmsSecret, &g.Roots: f.Roots,
	} {
		cli.Retype(at, typed)
	}
	if f.SmsNews != "" {
		g.News = strings.FieldsFunc(f.SmsNews, func(r rune) bool { return r == ',' || r == ' ' })
	}
	s = mail.Settings{}
	if m.Server != "" {
		s.Mail = &m
	} else if f.From+f.User+f.Secret != "" {
		return s, cli.Usagef("node notices: name the mail server with --mail")
	}
	if g.URL != "" {
		s.SMS = &g
	} else if f.SmsSecret+f.SmsNews != "" {
		return s, cli.Usagef("node notices: name the SMS gateway with --sms")
	}
	return s, nil
}

func printNotices(w io.Writer, s mail.Settings) {
	if s.Mail == nil && s.SMS == nil {
		fmt.Fprintln(w,
			"Applicants are told nothing: no mail server and no SMS gateway is set up. See motcua node notices --help")
		return
	}
	if m := s.Mail; m != nil {
		fmt.Fprintf(w, "By e-mail: all news, through %s, from %s.\n", m.Server, m.From)
	}
	if g := s.SMS; g != nil {
		news := g.News
		for _, n := range mail.DefaultSMS() {
			if len(g.News) == 0 {
				news = append(news, n.String())
			}
		}
		fmt.Fprintf(w, "By SMS: %s, through %s.\n", strings.Join(news, ", "), g)
		if kinds := g.Unregistered(); len(kinds) > 0 {
			fmt.Fprintf(w, "WARNING: these have no template, and are not sent: %s. See motcua node notices templates\n",
				strings.Join(kinds, ", "))
		}
	}
	fmt.Fprintln(w, "Try it with: motcua node notices try ADDRESS")
}

func nodeNoticesTryCommand() *cli.Command {
	c := cli.New("node notices try", "ADDRESS|TELEPHONE",
		"send a test by e-mail or SMS, and say what the server answers",
		"motcua node notices try --data /var/lib/motcua/node an@example.vn")
	node := NodeServer(c)
	c.NeedArg("name one e-mail address or mobile telephone")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if err := node.Post(ctx, "/notices/try", map[string]string{"To": args[0]}, nil); err != nil {
			return err
		}
		fmt.Fprintln(std.Out, "The server has taken it. See whether it arrives.")
		return nil
	}
	return c
}

// noticeWords say how a channel to applicants is doing.
func noticeWords(s server.NoticeStatus) string {
	words := []string{"on"}
	if !s.On {
		words[0] = "off"
	}
	if s.Waiting > 0 {
		words = append(words, fmt.Sprintf("%d waiting since %s", s.Waiting, clock(s.Since)))
	}
	if s.Failed > 0 {
		words = append(words, fmt.Sprintf("%d did not arrive in the last 30 days: the page Outbox says whom to call",
			s.Failed))
	}
	if s.Problem != "" {
		words = append(words, "not going: "+s.Problem)
	}
	return strings.Join(words, ", ")
}
