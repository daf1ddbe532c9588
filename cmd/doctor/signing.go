package doctor

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"motcua/node/signer"
	"motcua/node/signing"
)

// renewWithin is how long before its end a certificate is raised: a new one takes weeks.
const renewWithin = 60 * 24 * time.Hour

// Signing judges whether the office can sign, and check what others have signed.
func Signing(s signing.Status, now time.Time) (out []Finding) {
	add := func(g Grade, words, do string) { out = append(out, Finding{"signing", g, words, do}) }
	switch {
	case !s.SetUp:
		add(Fine, "no signing program is set up (motcua node signing)", "")
	case s.Problem != "":
		add(Wrong, "the signing program does not answer: "+s.Problem, "see why: journalctl -u motcua-signer -n 50")
	case !slices.ContainsFunc(s.Keys, func(k signing.KeyStatus) bool { return k.Holder == signer.Office }):
		add(Wrong, "the signing program has no key of the office", `add one with "holder": "office" to signer.json`)
	}
	for _, k := range s.Keys {
		words := fmt.Sprintf("%s, valid until %s", k.Name, k.Until.Format("02/01/2006"))
		switch {
		case k.Problem != "":
			add(Wrong, k.Name+" cannot sign: "+k.Problem, "see manual/office/signing.md, \"When nothing is signed\"")
		case k.Until.Sub(now) < renewWithin:
			add(Doubt, words, "ask its issuer for a new certificate")
		case k.Missing.Name != "":
			add(Doubt, fmt.Sprintf("%s, lacks the certificate of its issuer %q", words, k.Missing.Name),
				"get it from "+cmp.Or(k.Missing.Address, "that issuer")+
					", compare its fingerprint (manual/office/signing.md), "+
					"and put it into the folder of motcua node signing --roots")
		case !k.Trusted:
			add(Doubt, words+", leads to no trusted root", "put its issuers into the folder of motcua node signing --roots")
		case k.SHA1:
			add(Doubt, words+", rests on SHA-1: no check calls its signatures valid", "ask its issuer for one with SHA-256")
		default:
			add(Fine, words, "")
		}
	}
	for _, p := range s.RootProblems {
		add(Doubt, p, "replace or remove that file in the folder of roots")
	}
	return out
}
