package config

import (
	"cmp"
	"slices"

	"motcua/node/mail"
)

// Own is what an office has said itself about notices. A channel of its own, or its refusal of one, wins.
type Own struct {
	mail.Settings
	NoMail bool `json:"no_mail,omitempty"`
	NoSMS  bool `json:"no_sms,omitempty"`
	// From and News change only that of the province's channels.
	From string   `json:"from,omitempty"`
	News []string `json:"news,omitempty"`
}

// over returns the settings in force.
func (o Own) over(province mail.Settings) mail.Settings {
	s := o.Settings
	if s.Mail == nil && !o.NoMail && province.Mail != nil {
		s.Mail = new(*province.Mail)
		s.Mail.From = cmp.Or(o.From, s.Mail.From)
	}
	if s.SMS == nil && !o.NoSMS && province.SMS != nil {
		if s.SMS = new(*province.SMS); len(o.News) > 0 {
			s.SMS.News = o.News
		}
	}
	return s
}

// checkSecret tells whether a provider of the office's own has a secret of its form.
func (o Own) checkSecret() error {
	if o.SMS == nil {
		return nil
	}
	secret, err := mail.ReadSecret(o.SMS.Secret)
	return cmp.Or(err, o.SMS.CheckSecret(secret))
}

// Change is the settings in force as an admin has changed them.
type Change struct {
	mail.Settings
	// MailFlag and SMSFlag are what was typed for the server: its address, "none", "province" or nothing.
	MailFlag string `json:"mail_flag,omitempty"`
	SMSFlag  string `json:"sms_flag,omitempty"`
}

// The words that stand for a server.
const (
	None     = "none"
	Province = "province"
)

// takeMail notes what a change says of mail. A server of the office's own inherits no secret of the province.
func (o *Own) takeMail(c Change, province mail.Settings) {
	m, p := c.Mail, province.Mail
	switch {
	case c.MailFlag == Province, m == nil:
		o.Mail, o.From, o.NoMail = nil, "", c.MailFlag == None || c.MailFlag == "" && o.NoMail
	case p != nil && o.Mail == nil && m.Server == p.Server && m.User == p.User && m.Secret == p.Secret:
		if o.From, o.NoMail = m.From, false; m.From == p.From {
			o.From = ""
		}
	default:
		o.Mail, o.From, o.NoMail = new(*m), "", false
		if p != nil && m.Secret == p.Secret {
			o.Mail.User, o.Mail.Secret = unless(m.User, p.User), ""
		}
		if p != nil {
			o.Mail.Roots = unless(m.Roots, p.Roots)
		}
	}
}

// takeSMS does the same for the gateway.
func (o *Own) takeSMS(c Change, province mail.Settings) {
	g, p := c.SMS, province.SMS
	switch {
	case c.SMSFlag == Province, g == nil:
		o.SMS, o.News, o.NoSMS = nil, nil, c.SMSFlag == None || c.SMSFlag == "" && o.NoSMS
	case p != nil && o.SMS == nil && g.URL == p.URL && g.Secret == p.Secret:
		if o.News, o.NoSMS = g.News, false; slices.Equal(g.News, p.News) {
			o.News = nil
		}
	default:
		o.SMS, o.News, o.NoSMS = new(*g), nil, false
		if p != nil {
			o.SMS.Secret, o.SMS.Roots = unless(g.Secret, p.Secret), unless(g.Roots, p.Roots)
		}
	}
}

func unless(value, inherited string) string {
	if value == inherited {
		return ""
	}
	return value
}

func rootsOf(s mail.Settings) [2]string {
	return [2]string{cmp.Or(s.Mail, &mail.MailServer{}).Roots, cmp.Or(s.SMS, &mail.Gateway{}).Roots}
}
