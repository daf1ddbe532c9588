package web

import (
	"errors"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
)

// factorPages let staff show, add and remove second factors.
type factorPages struct {
	accounts   *people.Accounts
	ceremonies *session.Ceremonies
	limiter    *session.Limiter
	lookup     *lookup
	offices    OfficeTables
	repeats    *repeats
	secrets    *repeats
	signIns    *people.SignIns
	signer     Signer
}

// keySite is where security keys are made and used: the portal of this office, under the name that the directory has
// for it, or this very machine. The address that a request claims is never enough: it could be a false site's.
func (fp *factorPages) keySite(c *call) session.Site {
	s := session.Site{Name: fp.lookup.thisOffice(c).Name}
	own, ok := fp.offices.Node(c.here)
	u, err := url.Parse(own.Portal)
	if ok && err == nil && u.Host != "" && strings.EqualFold(u.Host, c.r.Host) {
		s.Host, s.Origin = strings.ToLower(u.Hostname()), strings.ToLower(u.Scheme+"://"+u.Host)
		return s
	}
	host := c.r.Host
	if h, _, err := net.SplitHostPort(host); err == nil {
		host = h
	}
	if host == "localhost" && isLoopback(c.r.RemoteAddr) {
		s.Host, s.Origin = host, "http://"+c.r.Host
	}
	return s
}

func isLoopback(address string) bool {
	host, _, err := net.SplitHostPort(address)
	return err == nil && net.ParseIP(host).IsLoopback()
}

// keyForm is what a page needs to ask a key.
func (fp *factorPages) keyForm(c *call, k *session.Ceremony, action, next, button string) *page.KeyAsk {
	return &page.KeyAsk{
		Options: k.Options, Ceremony: fp.ceremonies.Keep(k), Src: page.Script().Path, Once: newOnce(),
		Action: c.base() + action, Next: next, Button: button,
	}
}

func (fp *factorPages) confirm(c *call, a directory.Account) error {
	next := c.next(c.r.URL.Query().Get("next"))
	if hasCode(a) && c.clock.Ready() != nil { // a code cannot be checked without the time
		return c.see(clockPath + "?next=" + url.QueryEscape(next))
	}
	return fp.showConfirm(c, a, next, nil)
}

func (fp *factorPages) showConfirm(c *call, a directory.Account, next string, faults []page.Problem) error {
	if !a.SecondFactor() {
		return c.see("/desk")
	}
	out := page.Factor{
		Form: page.Form{Once: newOnce(), Problems: faults}, Again: c.signed.Factor != 0, Next: next,
		Action: c.base() + "/desk/confirm",
	}
	code := page.CodeField(c.l, "factor.code", "factor.code_hint")
	if !hasCode(a) {
		code = page.CodeField(c.l, "factor.code", "factor.code_only")
	}
	out.Fields = page.Beside([]page.Field{code}, faults)
	site := fp.keySite(c)
	if site.Usable() && len(session.KeysAt(a, site)) > 0 {
		k, err := session.BeginProof(site, a)
		if err != nil {
			return err
		}
		out.Key = fp.keyForm(c, k, "/desk/confirm", next, c.l.T("factor.key_do"))
	} else if at := keysElsewhere(a); at != "" {
		out.KeysFor = at
	}
	c.path = "/desk/confirm?next=" + url.QueryEscape(next)
	return c.show(out)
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

func (fp *factorPages) confirmDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	next := c.next(v.Get("next"))
	done, fault, err := fp.showFactor(c, a, v, time.Time{})
	if err != nil {
		return err
	}
	if fault != "" {
		return fp.showConfirm(c, a, next, []page.Problem{{Field: "code", Text: c.l.T(fault)}})
	}
	first := c.signed.Factor == 0
	token, err := fp.signer.Prove(c.signed)
	if err != nil {
		return err
	}
	c.setSession(token, c.signed)
	if next == "" {
		next = c.base() + "/desk"
	}
	if first && done == "" {
		done = signInNotice(c, fp.limiter, a)
	}
	if done != "" {
		c.tell(next, done)
	}
	http.Redirect(c.w, c.r, next, http.StatusSeeOther)
	return nil
}

// showFactor checks a second factor within the bounds of guessing. The fault is the words for a no, done a notice for
// a yes. Told is the time by the person's own word, zero where the office knows it.
func (fp *factorPages) showFactor(
	c *call, a directory.Account, v url.Values, told time.Time,
) (done, fault string, err error) {
	if fp.limiter.TryCode(string(a.ID), c.address()) > 0 {
		return "", "fault.too_many", nil
	}
	ok := false
	fault = "fault.code_wrong"
	switch code := directory.NormalCode(v.Get("code")); {
	case v.Get("answer") != "":
		ok, fault, err = fp.answered(c, a, v)
	case len(code) > 8:
		done = "recovery"
		ok, err = fp.signIns.ShowRecovery(c.r.Context(), a, code)
	case !told.IsZero():
		ok, err = fp.signIns.ShowCodeAt(c.r.Context(), a, code, told)
	default:
		ok, err = fp.signIns.ShowCode(c.r.Context(), a, code)
	}
	if err != nil {
		fp.limiter.VoidCode(string(a.ID), c.address())
		return "", "", err
	}
	if !ok {
		return "", fault, nil
	}
	fp.limiter.RightCode(string(a.ID), c.address())
	return done, "", nil
}

// answered checks the answer of a security key.
func (fp *factorPages) answered(c *call, a directory.Account, v url.Values) (ok bool, fault string, err error) {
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
	c *call, a directory.Account, k *session.Ceremony, factor string, count uint32,
) (bool, error) {
	if k.Synced() {
		if err := fp.signIns.NoteSynced(c.r.Context(), a.ID, factor); err != nil {
			return false, err
		}
	}
	return fp.signIns.ShowKey(c.r.Context(), a, factor, count)
}

// addFactor offers the ways.
func (fp *factorPages) addFactor(c *call, a directory.Account) error {
	out := page.AddFactor{
		TOTP: c.base() + "/desk/account/factors/totp", Key: c.base() + "/desk/account/factors/key",
		Back: c.base() + "/desk/account",
	}
	if from := fp.accounts.NeedsFactor(a); from != "" {
		out.Why = c.l.T("add_factor.soon", c.l.Date(from.Time()))
		if out.Must = fp.accounts.MustAddFactor(a); out.Must {
			out.Why, out.Back = c.l.T("add_factor.must", c.l.Date(from.Time())), ""
		}
	}
	if !fp.keySite(c).Usable() {
		own, _ := fp.offices.Node(c.here)
		at := own.Portal
		if at == "" {
			at = "https://…"
		}
		out.NoKeys = c.l.T("add_factor.no_address", at)
	}
	return c.show(out)
}

func (fp *factorPages) addTOTP(c *call, a directory.Account) error {
	return fp.showTOTP(c, a, session.NewSecret(), c.l.T("add_totp.phone"), nil)
}

func (fp *factorPages) showTOTP(
	c *call, a directory.Account, secret []byte, label string, faults []page.Problem,
) error {
	qr, err := page.NewQR(session.SecretURI(secret, "Một cửa "+fp.lookup.thisOffice(c).Place, a.Login))
	if err != nil {
		return err
	}
	c.path = "/desk/account/factors/totp"
	return c.show(page.AddTOTP{
		Form: page.Form{Once: newOnce(), Problems: faults}, QR: qr, Secret: session.SecretText(secret),
		Fields: page.Beside([]page.Field{page.CodeField(c.l, "factor.code", ""), page.LabelField(c.l, label)}, faults),
		Back:   c.base() + "/desk/account/factors/add", Action: c.base() + "/desk/account/factors/totp",
	})
}

func (fp *factorPages) addTOTPDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	secret, ok := session.ParseSecret(v.Get("secret"))
	if !ok {
		return errMalformed
	}
	label := typed(v, "label")
	faults := page.Overlong(c.l, page.LabelField(c.l, label))
	step, right := session.CheckDriftedCode(secret, directory.NormalCode(v.Get("code")), 0, c.now())
	if !right {
		faults = append(faults, page.Problem{Field: "code", Text: c.l.T("fault.first_code")})
	}
	if label == "" {
		faults = append(faults, page.Problem{Field: "label", Text: c.l.T("fault.label")})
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
	c *call, a directory.Account, v url.Values, f directory.Factor, step int64,
) ([]page.Problem, error) {
	key := c.token(a, v)
	answer, err := fp.repeats.once(c.r.Context(), "factor/"+key, func() (string, error) {
		codes, err := fp.accounts.AddFactor(c.r.Context(), a, f, step)
		if err == nil && len(codes) > 0 {
			fp.secrets.put(key, strings.Join(codes, "\n"))
			return "codes", nil
		}
		return "added", err
	})
	if err != nil {
		return changeFault(c.l, "label", err)
	}
	token, err := fp.signer.Prove(c.signed)
	if err != nil {
		return nil, err
	}
	c.setSession(token, c.signed)
	if answer == "codes" {
		return nil, c.seeDone("/desk/account/codes?of="+url.QueryEscape(v.Get("once")), "factor_add")
	}
	return nil, c.seeDone("/desk/account", "factor_add")
}

// codes shows recovery codes, once.
func (fp *factorPages) codes(c *call, a directory.Account) error {
	all, ok := fp.secrets.take(string(a.ID) + "/" + c.r.URL.Query().Get("of"))
	if !ok {
		return c.see("/desk/account")
	}
	return c.show(page.Codes{
		Heading: c.l.T("codes.title"), Text: c.l.T("codes.text"), Codes: strings.Split(all, "\n"),
		Rows: []page.Row{{Label: c.l.T("register.login"), Value: a.Login}},
		Next: page.Link{URL: c.base() + "/desk/account", Label: c.l.T("codes.done")},
	})
}

func (fp *factorPages) addKey(c *call, a directory.Account) error {
	return fp.showKey(c, a, c.l.T("add_key.name"), nil)
}

func (fp *factorPages) showKey(c *call, a directory.Account, label string, faults []page.Problem) error {
	site := fp.keySite(c)
	if !site.Usable() {
		return c.see("/desk/account/factors/add")
	}
	k, err := session.BeginKey(site, a)
	if err != nil {
		return err
	}
	out := page.AddKey{
		Form: page.Form{Problems: faults}, Back: c.base() + "/desk/account/factors/add",
		Key: fp.keyForm(c, k, "/desk/account/factors/key", "", c.l.T("add_key.do")),
	}
	out.Key.Make, out.Key.Label = true, new(page.LabelField(c.l, label).With(faults))
	c.path = "/desk/account/factors/key"
	return c.show(out)
}

func (fp *factorPages) addKeyDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	label, fault := typed(v, "label"), ""
	if faults := page.Overlong(c.l, page.LabelField(c.l, label)); faults != nil {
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
	faults := []page.Problem{{Field: "label", Text: c.l.T(fault)}}
	if fault == "" {
		f.Label = label
		if faults, err = fp.keepFactor(c, a, v, f, 0); err != nil || len(faults) == 0 {
			return err
		}
	}
	return fp.showKey(c, a, label, faults)
}
