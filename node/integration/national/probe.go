package national

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"motcua/node/base/probe"
	"motcua/node/mail"
)

// Probe signs in, looks up a code that no dossier has, and reads the catalogue. It sends no dossier.
func (c *Client) Probe(ctx context.Context) (out []probe.Finding) {
	if !c.settings.ByFront() {
		a, _, err := c.signIn(ctx)
		if err == nil || errors.Is(err, ErrSignIn) && !a.zero() {
			err = a.read("sign-in", new(any))
		}
		out = append(out, finding("signing in", a, err, "Check --url, --dstcode, --auth-path, --user and --secret."))
		if err != nil {
			return out
		}
		out = append(out, c.probeLookup(ctx))
	}
	out = append(out, c.probeCatalogue(ctx)...)
	if c.settings.HasMailbox() {
		_, err := c.Letters(ctx, 1<<62, 1)
		out = append(out, finding("the mailbox (LayBanTin)", answer{}, err,
			"No real adapter was seen to have it. Connect with --mailbox off, and take pushes."))
	}
	return append(out, probe.Finding{
		Check: "sending dossiers and steps", Verdict: probe.Untried,
		Says: "it would change the Portal's data; motcua node bridge lists what is refused",
	}, c.probePushes())
}

func (c *Client) probeLookup(ctx context.Context) probe.Finding {
	a, err := c.call(ctx, c.settings.Integration, "TraCuuHoSo", object{"mahoso": c.unusedCode()})
	if err == nil && !a.missing() {
		err = a.read("TraCuuHoSo", new([]Held))
	}
	return finding("looking up a dossier (TraCuuHoSo)", a, err, "Check --integration-path, --unit and --providerurl.")
}

func (c *Client) probeCatalogue(ctx context.Context) []probe.Finding {
	remedy := "Check --share-path, --integration-path and --unit."
	if c.settings.ByFront() {
		remedy = "Check --url, and the paths --front catalogue= and --front procedure=; none leaves one out."
	}
	all, err := c.Procedures(ctx)
	list, code := finding("the catalogue (LayDanhSachTTHC)", answer{}, err, remedy), birthRegistration
	switch {
	case err != nil:
	case len(all) == 0 || all[0].Code == "" || all[0].Name == "":
		list.Verdict, list.Says, list.Remedy = probe.Differs, "no procedure with MATTHC and TENTTHC came", remedy
	case procedureSuffix.MatchString(all[0].Code):
		code, list.Verdict, list.Says = all[0].Code, probe.Differs, "its codes have the province's ending"
		list.Remedy = "Connect with --procedure-suffix " + procedureSuffix.FindString(code) + "."
	default:
		code, list.Says = all[0].Code, fmt.Sprint(len(all), " procedures")
	}
	p, err := c.Procedure(ctx, code)
	entry := finding("an entry of the catalogue (LayThuTuc)", answer{}, err, remedy)
	if err == nil && (len(p.Fields) == 0 || p.Fields[0].Code == "") {
		entry.Verdict, entry.Says = probe.Differs, "it lacks LINHVUCTHUCHIEN with MALINHVUC"
		entry.Remedy = "Dossiers go out with the province's own field of work. Report this."
	}
	return []probe.Finding{list, entry}
}

var procedureSuffix = regexp.MustCompile(`\.\d{3}\.\d\d\.\d\d\.[A-Z]\d\d$`)

func (c *Client) probePushes() probe.Finding {
	f := probe.Finding{Check: "pushes of the Portal", Verdict: probe.Untried, Says: "only the Portal can send one"}
	if !c.settings.TakesPushes() {
		f.Says, f.Remedy = "none is taken", "For filings and land tax, connect with --push-secret or --push-from."
	}
	if _, err := mail.ReadSecret(c.settings.PushSecret); err != nil {
		f.Verdict, f.Says, f.Remedy = probe.Differs, "the key cannot be read", "Check the file of --push-secret."
	}
	return f
}

var (
	quotableCode   = regexp.MustCompile(`^-?\d{1,4}$`)
	quotableStatus = regexp.MustCompile(`HTTP status \d{3}$`)
)

// finding words the outcome of a call. It quotes no message of the nation, which might repeat what was sent.
func finding(check string, a answer, err error, remedy string) probe.Finding {
	f := probe.Finding{Check: check, Verdict: probe.Differs, Remedy: remedy}
	switch {
	case err == nil:
		return probe.Finding{Check: check, Verdict: probe.Agrees}
	case errors.Is(err, ErrNoCatalogue):
		return probe.Finding{Check: check, Verdict: probe.Untried, Says: err.Error()}
	case errors.Is(err, errNoAnswer):
		f.Says = "what came is no JSON with error_code"
	case probe.IsSilence(err):
		return probe.Unreachable(check, err)
	case errors.Is(err, ErrSilent):
		f.Verdict, f.Says, f.Remedy = probe.Silent, err.Error(), "Try again, and ask whether the Portal is down."
	case errors.Is(err, ErrSignIn):
		f.Says = "it gave no session"
	case !IsRefusal(err):
		f.Says = err.Error()
	case strings.Contains(err.Error(), otherForm):
		f.Says = otherForm
	case quotableStatus.MatchString(err.Error()):
		f.Says = "it answered with " + quotableStatus.FindString(err.Error())
	case quotableCode.MatchString(a.Code):
		f.Says = "it refused with error_code " + a.Code
	default:
		f.Says = "it refused"
	}
	return f
}
