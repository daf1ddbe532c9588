package mail

import (
	"cmp"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/mail/sms"
)

// wordings are the templates of messages about no dossier, by the keys of their words.
func wordings() map[string]sms.Template {
	code, mandate := []string{"otp", "ending"}, []string{"giver", "agent"}
	return map[string]sms.Template{
		"behalf.told":        {Kind: "on_behalf", Params: []string{"action", "officer"}},
		"code.to_allow":      {Kind: "code_allow", Params: []string{"otp", "action"}},
		"code.to_confirm":    {Kind: "code_confirm", Params: code},
		"code.to_open":       {Kind: "code_open", Params: code},
		"code.to_phone":      {Kind: "code_phone", Params: code},
		"code.to_recover":    {Kind: "code_recover", Params: code},
		"mandate.told_ended": {Kind: "mandate_ended", Params: mandate},
		"undo.told":          {Kind: "undo", Params: []string{"office", "code"}},
		"offers.told":        {Kind: "offer", Params: []string{"office", "code"}},
		"mandate.told_given": {Kind: "mandate_given", Params: mandate},
	}
}

// Worded is the wording of a key of package i18n, which has two places for values.
func Worded(l i18n.Lang, subject, key, first, second string) Wording {
	return Wording{Subject: l.T(subject), Text: l.T(key, first, second), key: key, values: [2]string{first, second}}
}

func wordingTemplate(key string) sms.Template {
	t, known := wordings()[key]
	if known {
		t.Text = i18n.VI.T(key, "{"+t.Params[0]+"}", "{"+t.Params[1]+"}")
	}
	return t
}

// newsTemplate says what [Notice.Short] says, without the address and the telephone: a provider wants these fixed.
func newsTemplate(n News) sms.Template {
	l, key := i18n.VI, "told."+n.String()
	t := sms.Template{Kind: n.String(), Params: []string{"office", "code"}}
	if n == FeeDue {
		t.Text = "{office}: " + l.T("told.about", "{code}", l.T("told.fee.amount", "{amount}")) + ". {how}"
		t.Params = append(t.Params, "amount", "how")
		return t
	}

	t.Text = "{office}: " + l.T("told.about", "{code}", n.In(l))
	if by, err := l.Message(key+".by", "{date}"); err == nil {
		t.Text, t.Params = t.Text+", "+by, append(t.Params, "date")
	}
	t.Text += "."
	if advice, err := l.Message(key + ".sms"); n == Ready {
		t.Text, t.Params = t.Text+" {pickup}", append(t.Params, "pickup")
	} else if err == nil {
		t.Text += " " + advice
	}
	return t
}

// templates lists those of some news, and of all messages about no dossier.
func templates(takes func(News) bool) (all []sms.Template) {
	for _, n := range sorting.Keys(names) {
		if n == trial || takes(n) {
			all = append(all, newsTemplate(n))
		}
	}
	for _, key := range sorting.Keys(wordings()) {
		all = append(all, wordingTemplate(key))
	}
	return all
}

func allKinds() (kinds []string) {
	for _, t := range templates(func(News) bool { return true }) {
		kinds = append(kinds, t.Kind)
	}
	return kinds
}

// needed are the templates of all that the gateway may be given.
func (g Gateway) needed() []sms.Template { return templates(g.needs) }

func (g Gateway) needs(n News) bool {
	s := Settings{SMS: &g}
	return s.TakesAll() || s.Takes(SMS, n)
}

// Registration is a template as an office registers it.
type Registration struct {
	sms.Template
	ID      string `json:"id,omitempty"`    // under which the provider has it
	Title   string `json:"title,omitempty"` // for Zalo, which wants 9 to 65 characters
	Lengths []int  `json:"lengths"`         // the characters to allow for each parameter
}

// Registrations lists what must be registered for a gateway, in its provider's notation.
func (g Gateway) Registrations() (all []Registration) {
	provider := sms.Parse(g.URL)
	for _, t := range g.needed() {
		t = forProvider(t, provider)
		t.Text = provider.Notation(t)
		r := Registration{Template: t, ID: provider.Templates[t.Kind]}
		for _, name := range t.Params {
			r.Lengths = append(r.Lengths, sms.Length(name))
		}
		if provider.Provider == sms.Zalo {
			r.Title = i18n.VI.T("told.zalo_title")
			r.Text = strings.ReplaceAll(r.Text, "ông/bà", "quý khách") // Zalo wants a neutral form of address
		}
		all = append(all, r)
	}
	return all
}

func forProvider(t sms.Template, s sms.Settings) sms.Template {
	if !s.TakesAccents() {
		t.Text = normalize.Plain(t.Text)
	}
	return t
}

// message takes a notice apart. No value is empty, for providers refuse that.
func (n Notice) message(to string, s sms.Settings) sms.Message {
	m := sms.Message{ID: n.ID(), To: to, Template: wordingTemplate(n.Words.key), Values: n.Words.values[:]}
	if n.Words.Text == "" {
		m.Template, m.Values = newsTemplate(n.News), nil
		for _, name := range m.Params {
			m.Values = append(m.Values, n.value(name))
		}
	}
	m.Template = forProvider(m.Template, s)
	for i, v := range m.Values {
		if !s.TakesAccents() {
			v = gsm(v)
		}
		letters := []rune(cmp.Or(strings.TrimSpace(v), "-"))
		m.Values[i] = string(letters[:min(len(letters), sms.MaxValue)])
	}
	return m
}

func (n Notice) value(name string) string {
	switch {
	case name == "office":
		return abbreviated(n.Office)
	case name == "code":
		return n.Code
	case name == "pickup": // it carries the outcome too, so that registered templates stay as they are
		return strings.TrimPrefix(n.outcome()+". "+cmp.Or(n.shortPickup(), i18n.VI.T("told.ready.sms")), ". ")
	case name == "amount":
		return i18n.VI.Number(int64(n.Owed))
	case name == "how":
		return n.shortPayment()
	case n.Until.IsZero():
		return i18n.VI.T("told.no_date")
	}
	return i18n.VI.Date(n.Until)
}

func abbreviated(s string) string { return strings.Replace(s, "Ủy ban nhân dân", "UBND", 1) }
