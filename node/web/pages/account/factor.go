package account

import (
	"cmp"
	"errors"
	"net"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/account/signinlog"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// factorPages let staff show, add and remove second factors.
type factorPages struct {
	log        signinlog.Log
	accounts   *account.Accounts
	auth       *site.Auth
	ceremonies *session.Ceremonies
	limiter    *session.Limiter
	offices    site.OfficeTables
	repeats    *site.Repeats
	secrets    *site.Repeats
	signIns    *account.SignIns
	signer     site.Signer
}

// keySite is where security keys are made and used: the portal of this office, under the name that the directory has
// for it, or this very machine. The address that a request claims is never enough: it could be a false site's.
func (fp *factorPages) keySite(c *site.Request) session.Site {
	s := session.Site{Name: c.Lookup.ThisOffice(c).Name}
	own, ok := fp.offices.Node(c.Here)
	u, err := url.Parse(own.Portal)
	if ok && err == nil && u.Host != "" && strings.EqualFold(u.Host, c.R.Host) {
		s.Host, s.Origin = strings.ToLower(u.Hostname()), strings.ToLower(u.Scheme+"://"+u.Host)
		return s
	}
	host := c.R.Host
	if h, _, err := net.SplitHostPort(host); err == nil {
		host = h
	}
	if host == "localhost" && isLoopback(c.R.RemoteAddr) {
		s.Host, s.Origin = host, "http://"+c.R.Host
	}
	return s
}

func isLoopback(address string) bool {
	host, _, err := net.SplitHostPort(address)
	return err == nil && net.ParseIP(host).IsLoopback()
}

// keyForm is what a page needs to ask a key.
func keyForm(c *site.Request, in *session.Ceremonies, k *session.Ceremony, action, next, button string) *ui.KeyAsk {
	return &ui.KeyAsk{
		Options: k.Options, Ceremony: in.Keep(k), Src: Script().Path, Once: site.NewOnce(),
		Action: c.Base() + action, Next: next, Button: c.Lang.T(button),
	}
}

func (fp *factorPages) confirm(c *site.Request, a directory.Account) error {
	next := c.Next(c.Param("next"))
	if hasCode(a) && c.Clock.Ready() != nil { // a code cannot be checked without the time
		return c.Redirect(site.ClockPath + "?next=" + url.QueryEscape(next))
	}
	return fp.showConfirm(c, a, next, nil)
}

func (fp *factorPages) showConfirm(c *site.Request, a directory.Account, next string, faults []ui.Problem) error {
	if !a.SecondFactor() {
		return c.Redirect("/desk")
	}
	out := Factor{
		Form: site.NewForm(faults...), Again: c.Session.Factor != 0, Next: next,
		Action: c.Base() + "/desk/confirm",
	}
	code := ui.CodeField(c.Lang, "factor.code", "factor.code_hint")
	if !hasCode(a) {
		code = ui.CodeField(c.Lang, "factor.code", "factor.code_only")
	}
	out.Fields = ui.Beside([]ui.Field{code}, faults)
	site := fp.keySite(c)
	if site.Usable() && len(session.KeysAt(a, site)) > 0 {
		k, err := session.BeginProof(site, a)
		if err != nil {
			return err
		}
		out.Key = keyForm(c, fp.ceremonies, k, "/desk/confirm", next, "factor.key_do")
	} else {
		out.KeysFor = keysElsewhere(a)
	}
	c.OwnPath = "/desk/confirm?next=" + url.QueryEscape(next)
	return c.Show(out)
}

func hasCode(a directory.Account) bool {
	for _, f := range a.Factors {
		if f.Kind == directory.TOTP {
			return true
		}
	}
	return false
}

// keysElsewhere is the name of the portal that an account's first key was made for, "" for none.
func keysElsewhere(a directory.Account) string {
	for _, f := range a.Factors {
		if f.Kind == directory.WebAuthn {
			return f.RP
		}
	}
	return ""
}

func (fp *factorPages) confirmDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	next := c.Next(v.Get("next"))
	done, fault, err := fp.showFactor(c, a, v, time.Time{})
	if err != nil {
		return err
	}
	if fault != "" {
		return fp.showConfirm(c, a, next, faultAt(c, "code", fault))
	}
	first := c.Session.Factor == 0
	token, err := fp.signer.Prove(c.Session)
	if err != nil {
		return err
	}
	c.SetSession(token, c.Session)
	next = cmp.Or(next, c.Base()+"/desk")
	if first && done == "" {
		done = signInNotice(c, fp.limiter, a)
	}
	if done != "" {
		c.SetNotice(next, done)
	}
	return goTo(c, next)
}

// showFactor checks a second factor within the bounds of guessing. The fault is the words for a no, done a notice for
// a yes. Told is the time by the person's own word, zero where the office knows it.
func (fp *factorPages) showFactor(
	c *site.Request, a directory.Account, v url.Values, told time.Time,
) (done, fault string, err error) {
	if fp.limiter.TryCode(string(a.ID), c.Address()) > 0 {
		fp.log.Throttled(c.R.Context(), signinlog.SecondFactor, a.ID)
		return "", "fault.too_many", nil
	}
	ok := false
	fault = "fault.code_wrong"
	switch code := directory.NormalCode(v.Get("code")); {
	case v.Get("answer") != "":
		ok, fault, err = fp.answered(c, a, v)
	case len(code) > 8:
		done = "recovery"
		ok, err = fp.signIns.ShowRecovery(c.R.Context(), a, code)
	case !told.IsZero():
		ok, err = fp.signIns.ShowCodeAt(c.R.Context(), a, code, told)
	default:
		ok, err = fp.signIns.ShowCode(c.R.Context(), a, code)
	}
	if err != nil {
		fp.limiter.VoidCode(string(a.ID), c.Address())
		return "", "", err
	}
	if !ok {
		fp.log.Failed(c.R.Context(), signinlog.SecondFactor, c.Origin(), a.ID)
		return "", fault, nil
	}
	if c.Session.Factor == 0 {
		fp.log.Succeeded(c.R.Context(), signinlog.SecondFactor, c.Origin(), a.ID)
	}
	fp.limiter.RightCode(string(a.ID), c.Address())
	return done, "", nil
}

// answered checks the answer of a security key.
func (fp *factorPages) answered(
	c *site.Request, a directory.Account, v url.Values,
) (ok bool, fault string, err error) {
	k := fp.ceremonies.Take(v.Get("ceremony"), a.ID)
	if k == nil {
		return false, "fault.key_stale", nil
	}
	factor, count, err := k.EndProof(v.Get("answer"))
	if errors.Is(err, session.ErrKey) {
		return false, "fault.key", nil
	}
	if err != nil {
		return false, "", err
	}
	ok, err = fp.takeKey(c, a, k, factor, count)
	return ok, "fault.key", err
}

// takeKey takes the key that has signed in a ceremony, unless its count shows a copy.
func (fp *factorPages) takeKey(
	c *site.Request, a directory.Account, k *session.Ceremony, factor string, count uint32,
) (bool, error) {
	if k.Synced() {
		if err := fp.signIns.NoteSynced(c.R.Context(), a.ID, factor); err != nil {
			return false, err
		}
	}
	return fp.signIns.ShowKey(c.R.Context(), a, factor, count)
}

// addFactor offers the ways.
func (fp *factorPages) addFactor(c *site.Request, a directory.Account) error {
	out := AddFactor{
		TOTP: c.Base() + "/desk/account/factors/totp", Key: c.Base() + "/desk/account/factors/key",
		Back: c.Base() + "/desk/account",
	}
	if from := fp.accounts.NeedsFactor(a); from != "" {
		out.Why = c.Lang.T("add_factor.soon", c.Lang.Day(from))
		if out.Must = fp.accounts.MustAddFactor(a); out.Must {
			out.Why, out.Back = c.Lang.T("add_factor.must", c.Lang.Day(from)), ""
		}
	}
	if !out.Must && fp.auth.NeedsFactorHere(c, a) {
		out.Must, out.Why, out.Back = true, c.Lang.T("add_factor.public"), ""
	}
	if !fp.keySite(c).Usable() {
		own, _ := fp.offices.Node(c.Here)
		out.NoKeys = c.Lang.T("add_factor.no_name")
		if (session.Site{Host: hostOf(own.Portal), Origin: own.Portal}).Usable() {
			out.NoKeys = c.Lang.T("add_factor.no_address", own.Portal)
		}
	}
	return c.Show(out)
}

func (fp *factorPages) addTOTP(c *site.Request, a directory.Account) error {
	return fp.showTOTP(c, a, session.NewSecret(), c.Lang.T("add_totp.phone"), nil)
}

func (fp *factorPages) showTOTP(
	c *site.Request, a directory.Account, secret []byte, label string, faults []ui.Problem,
) error {
	qr, err := ui.NewQR(session.SecretURI(secret, "Một cửa "+c.Lookup.ThisOffice(c).Place, a.Login))
	if err != nil {
		return err
	}
	c.OwnPath = "/desk/account/factors/totp"
	c.ShowsSecret = true
	return c.Show(AddTOTP{
		Form: site.NewForm(faults...), QR: qr, Secret: session.SecretText(secret),
		Fields: ui.Beside([]ui.Field{ui.CodeField(c.Lang, "factor.code", ""), LabelField(c.Lang, label)}, faults),
		Back:   c.Base() + "/desk/account/factors/add", Action: c.Base() + "/desk/account/factors/totp",
	})
}

func (fp *factorPages) addTOTPDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	secret, ok := session.ParseSecret(v.Get("secret"))
	if !ok {
		return site.ErrMalformed
	}
	label := site.Typed(v, "label")
	faults := ui.Overlong(c.Lang, LabelField(c.Lang, label))
	step, right := session.CheckDriftedCode(secret, directory.NormalCode(v.Get("code")), 0, c.Now())
	if !right {
		faults = append(faults, faultAt(c, "code", "fault.first_code")...)
	}
	if label == "" {
		faults = append(faults, faultAt(c, "label", "fault.label")...)
	}
	if len(faults) == 0 {
		totp := directory.Factor{Kind: directory.TOTP, Label: label, Secret: secret}
		faults, err = fp.keepFactor(c, a, v, totp, step)
		if err != nil || len(faults) == 0 {
			return err
		}
	}
	return fp.showTOTP(c, a, secret, label, faults)
}

// keepFactor adds a factor, once for each form, and goes to the recovery codes that come with the first one. The
// session in which it was made has shown it.
func (fp *factorPages) keepFactor(
	c *site.Request, a directory.Account, v url.Values, f directory.Factor, step int64,
) ([]ui.Problem, error) {
	key := c.Token(a, v)
	answer, err := fp.repeats.Once(c.R.Context(), "factor/"+key, func() (string, error) {
		codes, err := fp.accounts.AddFactor(c.R.Context(), a, f, step)
		if err == nil && len(codes) > 0 {
			fp.secrets.Put(key, strings.Join(codes, "\n"))
			return "codes", nil
		}
		return "added", err
	})
	if err != nil {
		return changeFault(c, "label", err)
	}
	token, err := fp.signer.Prove(c.Session)
	if err != nil {
		return nil, err
	}
	c.SetSession(token, c.Session)
	if answer == "codes" {
		return nil, c.RedirectDone("/desk/account/codes?of="+url.QueryEscape(c.Once(v)), "factor_add")
	}
	return nil, c.RedirectDone("/desk/account", "factor_add")
}

// codes shows recovery codes, once.
func (fp *factorPages) codes(c *site.Request, a directory.Account) error {
	all, ok := fp.secrets.Take(string(a.ID) + "/" + c.Param("of"))
	if !ok {
		return c.Redirect("/desk/account")
	}
	c.ShowsSecret = true
	return c.Show(Codes{
		Heading: c.Lang.T("codes.title"), Text: c.Lang.T("codes.text"), Codes: strings.Split(all, "\n"),
		Rows: ui.Rows(c.Lang, "register.login", a.Login),
		Next: c.Link("/desk/account", "codes.done"),
	})
}

func (fp *factorPages) addKey(c *site.Request, a directory.Account) error {
	return fp.showKey(c, a, c.Lang.T("add_key.name"), nil)
}

func (fp *factorPages) showKey(c *site.Request, a directory.Account, label string, faults []ui.Problem) error {
	site := fp.keySite(c)
	if !site.Usable() {
		return c.Redirect("/desk/account/factors/add")
	}
	k, err := session.BeginKey(site, a)
	if err != nil {
		return err
	}
	out := AddKey{
		Problems: faults, Back: c.Base() + "/desk/account/factors/add",
		Key: keyForm(c, fp.ceremonies, k, "/desk/account/factors/key", "", "add_key.do"),
	}
	out.Key.Make, out.Key.Label = true, new(LabelField(c.Lang, label).With(faults))
	c.OwnPath = "/desk/account/factors/key"
	return c.Show(out)
}

func (fp *factorPages) addKeyDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	label, fault := site.Typed(v, "label"), ""
	if faults := ui.Overlong(c.Lang, LabelField(c.Lang, label)); faults != nil {
		return fp.showKey(c, a, label, faults)
	}
	var f directory.Factor
	k := fp.ceremonies.Take(v.Get("ceremony"), a.ID)
	switch {
	case label == "":
		fault = "fault.label"
	case k == nil:
		fault = "fault.key_stale"
	default:
		f, err = k.EndKey(v.Get("answer"))
	}
	if errors.Is(err, session.ErrKey) {
		fault, err = "fault.key", nil
	}
	if err != nil {
		return err
	}
	faults := faultAt(c, "label", fault)
	if fault == "" {
		f.Label = label
		if faults, err = fp.keepFactor(c, a, v, f, 0); err != nil || len(faults) == 0 {
			return err
		}
	}
	return fp.showKey(c, a, label, faults)
}
