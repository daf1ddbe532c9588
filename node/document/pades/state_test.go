package pades

import (
	"bytes"
	"cmp"
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/hex"
	"encoding/pem"
	"math/big"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/testkit/mock/trustmock"
)

// These tests sign as the State's programs do: with RSA, often with SHA-1, and with the signer's certificate alone.

// style is how somebody signs. The zero style is SHA-256 with NULL.
type style struct {
	sha1 bool
	info func(id string, digest []byte) []byte // what RSA pads
}

var (
	bySHA1 = style{sha1: true}
	noNull = style{info: func(id string, d []byte) []byte { return sequence(sequence(oid(id)), der(tagOctets, d)) }}
)

func (st style) hash() (crypto.Hash, string) {
	if st.sha1 {
		return crypto.SHA1, idSHA1
	}
	return crypto.SHA256, idSHA256
}

func (st style) sign(key *rsa.PrivateKey, message []byte) []byte {
	hash, id := st.hash()
	if st.info == nil {
		return must(rsa.SignPKCS1v15(nil, key, hash, sum(hash, message)))
	}
	return must(rsa.SignPKCS1v15(nil, key, 0, st.info(id, sum(hash, message))))
}

func (st style) algorithm() x509.SignatureAlgorithm {
	return map[bool]x509.SignatureAlgorithm{true: x509.SHA1WithRSA, false: x509.SHA256WithRSA}[st.sha1]
}

// again replaces the signature of a certificate or list.
func (st style) again(key *rsa.PrivateKey, signed []byte) []byte {
	const tagBits = 3
	v := readValue(signed, 0)
	return sequence(v.at(0).raw, v.at(1).raw, der(tagBits, []byte{0}, st.sign(key, v.at(0).raw)))
}

var (
	rsaKeys = sync.OnceValue(func() []*rsa.PrivateKey {
		return []*rsa.PrivateKey{trustmock.RSA(), trustmock.RSA(), trustmock.RSA()}
	})
	signedAt = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
)

// holder has a certificate and its key.
type holder struct {
	*x509.Certificate
	key *rsa.PrivateKey
}

type edit = func(*x509.Certificate)

func authority(c *x509.Certificate) {
	c.IsCA, c.BasicConstraintsValid, c.KeyUsage = true, true, x509.KeyUsageCertSign|x509.KeyUsageCRLSign
}

func stamping(c *x509.Certificate) { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageTimeStamping} }

func issuerAt(addresses ...string) edit {
	return func(c *x509.Certificate) { c.IssuingCertificateURL = addresses }
}

// issue certifies the key of a number. The zero holder makes a root.
func (h holder) issue(name string, key int, st style, edits ...edit) holder {
	own := holder{&x509.Certificate{
		Subject: pkix.Name{CommonName: name}, SignatureAlgorithm: st.algorithm(),
		NotBefore: signedAt.AddDate(-1, 0, 0), NotAfter: signedAt.AddDate(1, 0, 0),
	}, rsaKeys()[key]}
	for _, edit := range edits {
		edit(own.Certificate)
	}
	h = cmp.Or(h, own)
	raw := must(x509.CreateCertificate(rand.Reader, own.Certificate, h.Certificate, own.key.Public(), h.key))
	return holder{must(x509.ParseCertificate(st.again(h.key, raw))), own.key}
}

func (h holder) list(st style, revoked ...holder) []byte {
	list := &x509.RevocationList{
		Number: big.NewInt(1), ThisUpdate: signedAt, NextUpdate: h.NotAfter, SignatureAlgorithm: st.algorithm(),
	}
	for _, r := range revoked {
		list.RevokedCertificateEntries = append(list.RevokedCertificateEntries,
			x509.RevocationListEntry{SerialNumber: r.SerialNumber, RevocationTime: signedAt.Add(-time.Hour)})
	}
	return st.again(h.key, must(x509.CreateRevocationList(rand.Reader, list, h.Certificate, h.key)))
}

// signing is one signature to be made.
type signing struct {
	by holder
	style
	enclosed []holder
	stamp    *signing
	sha1Name bool // as a time stamp, it names its content by SHA-1
}

func (s signing) cms(kind string, content []byte) []byte {
	hash, id := s.hash()
	one, inside := der(tagInteger, []byte{1}), []byte(nil)
	if kind == idStampInfo {
		inside = der(tagZero, der(tagOctets, content))
	}
	signed := sorted(attribute(idContentType, oid(kind)), attribute(idMessageDigest, der(tagOctets, sum(hash, content))))
	signature, unsigned := s.sign(s.by.key, der(tagSet, signed)), []byte(nil)
	if s.stamp != nil {
		unsigned = der(tagOne, attribute(idStampToken, s.stamp.token(signature)))
	}
	certificates := s.by.Raw
	for _, h := range s.enclosed {
		certificates = slices.Concat(certificates, h.Raw)
	}
	info := sequence(one, sequence(s.by.RawIssuer, must(asn1.Marshal(s.by.SerialNumber))), sequence(oid(id)),
		der(tagZero, signed), sequence(oid(idRSA)), der(tagOctets, signature), unsigned)
	return sequence(oid(idSignedData), der(tagZero, sequence(
		one, der(tagSet), sequence(oid(kind), inside), der(tagZero, certificates), der(tagSet, info))))
}

func (s signing) token(content []byte) []byte {
	hash, id := style{sha1: s.sha1Name}.hash()
	one, imprint := der(tagInteger, []byte{1}), sequence(sequence(oid(id)), der(tagOctets, sum(hash, content)))
	return s.cms(idStampInfo,
		sequence(one, oid(idData), imprint, one, must(asn1.MarshalWithParams(signedAt, "generalized"))))
}

var blankPage = sync.OnceValue(func() []byte { return pageOf("Số tiền: 100") })

// file signs a page. With the subfilter of a document time stamp, it stamps it.
func (s signing) file(subfilter string) []byte {
	file := must(Sign(blankPage(), Options{
		Key: s.by.key, Chain: []*x509.Certificate{s.by.Certificate}, At: signedAt,
		Stamp: func([]byte) []byte { return nil }, // for the room
	}))
	const usual = "ETSI.CAdES.detached"
	file = bytes.Replace(file, []byte(usual), []byte((cmp.Or(subfilter, usual) + "       ")[:len(usual)]), 1)
	from := bytes.LastIndex(file, []byte("/Contents <")) + len("/Contents <")
	to := from + bytes.IndexByte(file[from:], '>')
	content := slices.Concat(file[:from-1], file[to+1:])
	signature := s.cms(idData, content)
	if subfilter != "" {
		signature = s.token(content)
	}
	copy(file[from:to], hex.EncodeToString(signature)+strings.Repeat("0", to-from))
	return file
}

// offices are a root, the authority below it, a signer, and the root's time stamps.
type offices struct{ root, ca, signer, clock holder }

func newOffices() (o offices) {
	o.root = holder{}.issue("Gốc", 0, bySHA1, authority)
	o.ca = o.root.issue("Cấp", 1, style{}, authority, issuerAt("http://ca.example/goc.crt"))
	o.signer = o.ca.issue("Người ký", 2, style{}, issuerAt("ldap://ca.example/x", "http://ca.example/cap.crt"))
	o.clock = o.root.issue("Giờ", 2, style{}, stamping)
	return o
}

func trusting(files ...[]byte) (t Trust) {
	for _, b := range files {
		must(0, t.Add(b))
	}
	return t
}

func (s signing) checked(t Trust) Signature { return must(Check(s.file(""), t, signedAt))[0] }

// wantWords checks that both languages have all words, and that the English has some.
func wantWords(t *testing.T, name string, s Signature, want ...string) {
	t.Helper()
	for _, l := range []i18n.Lang{i18n.VI, i18n.EN} {
		told := s.Tell(l)
		words := told.Verdict + ". " + strings.Join(told.Lines, " ")
		lacks := func(w string) bool { return l == i18n.EN && !strings.Contains(words, w) }
		named := strings.Contains(words, "SHA-1") == (s.Weak || s.SHA1Stamp || s.SHA1List)
		if strings.Contains(words, "⟦") || strings.Contains(words, "%") || !named ||
			slices.ContainsFunc(want, lacks) {
			t.Errorf("%s is told as %q, want %q", name, words, want)
		}
	}
}

func TestRSAWithoutNullHoldsEverywhere(t *testing.T) {
	o := newOffices()
	trust := trusting(o.root.Raw, o.ca.Raw)
	for name, s := range map[string]signing{
		"signature":   {by: o.signer, style: noNull, stamp: &signing{by: o.clock}},
		"certificate": {by: o.ca.issue("Người ký", 2, noNull), stamp: &signing{by: o.clock}},
		"time stamp":  {by: o.signer, stamp: &signing{by: o.clock, style: noNull}},
		"its service": {by: o.signer, stamp: &signing{by: o.root.issue("Giờ", 2, noNull, stamping)}},
	} {
		if got := s.checked(trust); got.Verdict() != Valid || !got.Stamped {
			t.Errorf("%s: %v", name, got.Tell(i18n.EN))
		}
	}
	if got := (signing{by: o.signer, style: style{true, noNull.info}}).checked(trust); !got.OnlySHA1() {
		t.Errorf("with SHA-1: %v", got.Tell(i18n.EN))
	}
	if got := (signing{by: o.signer}).checked(trusting(o.ca.Raw, o.ca.list(noNull, o.signer))); got.Standing != Revoked {
		t.Errorf("revoked by such a list: %v", got.Tell(i18n.EN))
	}
}

func TestNoOtherEncodingOfRSAHolds(t *testing.T) {
	o := newOffices()
	trust := trusting(o.ca.Raw)
	for name, info := range map[string]func(string, []byte) []byte{
		"bytes behind":    func(id string, d []byte) []byte { return append(noNull.info(id, d), 0) },
		"a bare digest":   func(_ string, d []byte) []byte { return d },
		"another hash":    func(_ string, d []byte) []byte { return noNull.info(idSHA512, d) },
		"another content": func(id string, d []byte) []byte { return noNull.info(id, sum(crypto.SHA256, d)) },
		"a long length":   func(id string, d []byte) []byte { return slices.Insert(noNull.info(id, d), 1, 0x81) },
		"a filled NULL": func(id string, d []byte) []byte {
			return sequence(sequence(oid(id), der(tagNull, []byte{7})), der(tagOctets, d))
		},
	} {
		odd := style{info: info}
		if got := (signing{by: o.signer, style: odd}).checked(trust); got.Integrity != Altered {
			t.Errorf("%s in a signature: %v", name, got.Tell(i18n.EN))
		}
		if got := (signing{by: o.ca.issue("Người ký", 2, odd)}).checked(trust); got.Standing != UnknownIssuer {
			t.Errorf("%s in a certificate: %v", name, got.Tell(i18n.EN))
		}
	}
	for _, st := range []style{noNull, bySHA1} {
		file := bytes.Replace(signing{by: o.signer, style: st}.file(""), []byte("PDF-1.7"), []byte("PDF-1.6"), 1)
		if got := must(Check(file, trust, signedAt))[0]; got.Integrity != Altered || got.OnlySHA1() {
			t.Errorf("a changed file: %v", got.Tell(i18n.EN))
		}
	}
}

func TestSHA1HasAVerdictOfItsOwn(t *testing.T) {
	o := newOffices()
	oldCA := o.root.issue("Cấp cũ", 1, bySHA1, authority)
	below, oldClock := oldCA.issue("Người ký", 2, style{}), o.root.issue("Giờ", 2, bySHA1, stamping)
	ending := o.ca.issue("Người ký", 2, style{}, func(c *x509.Certificate) { c.NotAfter = signedAt.Add(time.Hour) })
	const own, valid, doubt = "Signature fits, with the older SHA-1", "Valid signature", "Signature not confirmed"
	for name, c := range map[string]struct {
		signing
		also          []byte
		verdict, line string
	}{
		"signature": {signing{by: o.signer, style: bySHA1}, nil, own, "No way is known"},
		"signature, stamped": {
			signing{by: o.signer, style: bySHA1, stamp: &signing{by: o.clock, sha1Name: true}}, nil, own, "safely signed"},
		"certificate":             {signing{by: o.ca.issue("Người ký", 2, bySHA1)}, nil, own, "name is less sure"},
		"enclosed authority":      {signing{by: below, enclosed: []holder{oldCA}}, nil, own, "name is less sure"},
		"authority in the folder": {signing{by: below}, oldCA.Raw, valid, ""},
		"list":                    {signing{by: o.signer}, o.ca.list(bySHA1), valid, "list that is signed with SHA-1"},
		"a stamp that is not needed": {
			signing{by: o.signer, stamp: &signing{by: o.clock, style: bySHA1}}, nil, valid, "stamp that rests on"},
		"a stamp that is needed": {
			signing{by: ending, stamp: &signing{by: o.clock, style: bySHA1}}, nil, own, "stamp that rests on"},
		"its service": {signing{by: ending, stamp: &signing{by: oldClock}}, nil, own, "stamp that rests on"},
		"a stamp that only names by it": {
			signing{by: ending, stamp: &signing{by: o.clock, sha1Name: true}}, nil, valid, "as a time stamp proves"},
		"and run out since":   {signing{by: ending, style: bySHA1}, nil, doubt, "has run out"},
		"and no known issuer": {signing{by: oldCA.issue("Người ký", 2, bySHA1)}, nil, doubt, "name is less sure"},
	} {
		trust := trusting(o.root.Raw, o.ca.Raw)
		if c.also != nil {
			must(0, trust.Add(c.also))
		}
		got := must(Check(c.file(""), trust, signedAt.AddDate(0, 0, 1)))[0]
		if wantWords(t, name, got, c.verdict+".", c.line); (got.Verdict() == Valid) != (c.verdict == valid) {
			t.Errorf("%s is %v", name, got.Verdict())
		}
	}
	stamp := signing{by: o.clock, sha1Name: true}.file("ETSI.RFC3161")
	if got := must(Check(stamp, trusting(o.root.Raw), signedAt))[0]; !got.OnlyStamp || !got.OnlySHA1() {
		t.Errorf("a stamp that names a document by SHA-1: %v", got.Tell(i18n.EN))
	}
	revoking := trusting(o.root.Raw, oldCA.Raw, o.root.list(bySHA1, oldCA))
	if got := (signing{by: below}).checked(revoking); got.Standing != Revoked {
		t.Errorf("below a revoked authority: %v", got.Tell(i18n.EN))
	}
}

func TestAPathWithSHA1KeepsAllRules(t *testing.T) {
	o := newOffices()
	for name, rule := range map[string]edit{
		"none broken":    func(*x509.Certificate) {},
		"no authority":   func(c *x509.Certificate) { c.IsCA = false },
		"another use":    func(c *x509.Certificate) { c.KeyUsage = x509.KeyUsageCRLSign },
		"run out":        func(c *x509.Certificate) { c.NotAfter = signedAt.Add(-time.Hour) },
		"too long":       func(c *x509.Certificate) { c.MaxPathLenZero = true },
		"another's name": func(c *x509.Certificate) { c.PermittedEmailAddresses = []string{"other.example"} },
		"an unknown rule": func(c *x509.Certificate) {
			c.ExtraExtensions = []pkix.Extension{{Id: asn1.ObjectIdentifier{2, 999, 2}, Critical: true, Value: der(tagNull)}}
		},
	} {
		upper := o.root.issue("Trên", 1, bySHA1, authority, rule)
		lower := upper.issue("Dưới", 2, bySHA1, authority)
		mail := func(c *x509.Certificate) { c.EmailAddresses = []string{"a@b.example"} }
		signer := lower.issue("Người ký", 1, bySHA1, mail)
		got := signing{by: signer, enclosed: []holder{lower, upper}}.checked(trusting(o.root.Raw))
		if (got.Standing == Trusted) != (name == "none broken") {
			t.Errorf("%s: %v", name, got.Tell(i18n.EN))
		}
	}
}

func TestTheMissingIssuerIsNamed(t *testing.T) {
	o := newOffices()
	other := trusting(holder{}.issue("Khác", 2, style{}, authority).Raw)
	from := func(address string) signing {
		return signing{by: o.ca.issue("Người ký", 2, style{}, issuerAt(address))}
	}
	for name, c := range map[string]struct {
		signing
		Trust
		want Issuer
	}{
		"the signer's":  {signing{by: o.signer}, trusting(o.root.Raw), Issuer{"Cấp", "http://ca.example/cap.crt"}},
		"without roots": {signing{by: o.signer}, Trust{}, Issuer{"Cấp", "http://ca.example/cap.crt"}},
		"the one above": {
			signing{by: o.signer, enclosed: []holder{o.ca}}, other, Issuer{"Gốc", "http://ca.example/goc.crt"}},
		"a root enclosed": {signing{by: o.signer, enclosed: []holder{o.root, o.ca}}, other, Issuer{Name: "Gốc"}},
		"a script":        {from("javascript:alert(1)"), other, Issuer{Name: "Cấp"}},
		"a sentence":      {from("http://a.example/ is safe"), other, Issuer{Name: "Cấp"}},
		"an escape":       {from("http://a.example/\x1b[2J"), other, Issuer{Name: "Cấp"}},
		"made by oneself": {signing{by: holder{}.issue("Tôi", 2, style{})}, other, Issuer{}},
	} {
		got := c.checked(c.Trust)
		if wantWords(t, name, got, c.want.Name, c.want.Address); got.Missing != c.want || got.Verdict() != Doubtful {
			t.Errorf("%s: %+v, %v", name, got.Missing, got.Verdict())
		}
	}
	got := signing{by: o.signer, stamp: &signing{by: o.clock}}.checked(trusting(o.ca.Raw))
	if wantWords(t, "a stamp's", got, "time stamp, which is not confirmed", "“Gốc”"); got.Stamped {
		t.Error("a stamp counts without its authority")
	}
}

func TestAForgedIssuerIsNotCalledMissing(t *testing.T) {
	o := newOffices()
	for _, st := range []style{{}, bySHA1, noNull} {
		forger := holder{}.issue("Cấp", 2, st, authority, func(c *x509.Certificate) { c.Subject.Country = []string{"VN"} })
		for _, forger := range []holder{forger, holder{}.issue("Cấp", 2, st, authority)} {
			signer := forger.issue("Người ký", 2, st, issuerAt("http://forger.example/"))
			for _, enclosed := range [][]holder{nil, {forger}} {
				got := signing{by: signer, enclosed: enclosed}.checked(trusting(o.root.Raw, o.ca.Raw))
				if wantWords(t, "a forgery", got, "anybody could", "forged"); got.Missing != (Issuer{}) || got.OnlySHA1() {
					t.Errorf("%+v", got.Judgement)
				}
			}
		}
	}
}

// firstVersion is a certificate without version and extensions, as the oldest are.
func (h holder) firstVersion(c holder) holder {
	v := readValue(c.Raw, 0)
	var fields [][]byte
	for _, field := range v.at(0).parts()[1:7] {
		fields = append(fields, field.raw)
	}
	raw := style{}.again(h.key, sequence(sequence(fields...), v.at(1).raw))
	return holder{must(x509.ParseCertificate(raw)), c.key}
}

func TestNoForgedPathIsTrusted(t *testing.T) {
	o := newOffices()
	forger := holder{}.issue("Gốc", 2, style{}, authority)
	old, ownCA := o.ca.firstVersion(o.signer), forger.issue("Cấp", 2, style{}, authority)
	renamed := bytes.Replace(o.signer.Raw, []byte("Người"), []byte("Ngưởi"), 1)
	rootsKey, casKey := forger.issue("Gốc", 0, style{}, authority), forger.issue("Cấp", 1, style{}, authority)
	for name, chain := range map[string][]holder{
		"below a signer":           {o.signer.issue("Giả", 2, style{}), o.signer, o.ca},
		"below an old signer":      {old.issue("Giả", 2, bySHA1), old, o.ca},
		"below a time stamp's key": {o.clock.issue("Giả", 2, noNull), o.clock},
		"another name":             {{must(x509.ParseCertificate(renamed)), o.signer.key}, o.ca},
		"beside the true ones":     {ownCA.issue("Giả", 2, style{}), o.ca, ownCA, o.root, forger},
		"true keys, certified":     {ownCA.issue("Giả", 2, style{}), casKey, rootsKey, ownCA, forger},
	} {
		for _, trust := range []Trust{trusting(o.root.Raw), trusting(o.root.Raw, o.ca.Raw)} {
			if got := (signing{by: chain[0], enclosed: chain[1:]}).checked(trust); got.Standing != UnknownIssuer {
				t.Errorf("%s: %v", name, got.Tell(i18n.EN))
			}
		}
	}
	if got := trusting(o.ca.Raw).Judge(old.Certificate, nil, signedAt); got.Standing != Trusted {
		t.Errorf("the old signer is %s", got.Standing)
	}
}

func TestManyCertificatesDoNotHideARevokedAuthority(t *testing.T) {
	o := newOffices()
	trust := trusting(o.root.Raw, o.ca.Raw, o.root.list(style{}, o.ca))
	namesake := holder{}.issue("Cấp", 2, style{}, authority).Certificate
	for _, n := range []int{0, maxLinks - 2, maxLinks - 1, maxLinks} {
		got := trust.Judge(o.signer.Certificate, slices.Repeat([]*x509.Certificate{namesake}, n), signedAt)
		if got.Standing == Trusted {
			t.Errorf("it is trusted beside %d certificates", n)
		}
	}
}

func TestABundleOfAuthoritiesIsRead(t *testing.T) {
	o := newOffices()
	bundle := sequence(oid(idSignedData), der(tagZero, sequence(
		der(tagInteger, []byte{1}), der(tagSet), sequence(oid(idData)), der(tagZero, o.root.Raw, o.ca.Raw),
		der(tagOne, o.ca.list(style{})), der(tagSet))))
	for _, file := range [][]byte{bundle, pem.EncodeToMemory(&pem.Block{Type: "PKCS7", Bytes: bundle})} {
		if got := trusting(file); len(got.Roots) != 2 || len(got.Lists) != 1 {
			t.Errorf("%d authorities, %d lists", len(got.Roots), len(got.Lists))
		}
	}
	var trust Trust
	if err := trust.Add(signing{by: o.ca}.cms(idData, nil)); err == nil || len(trust.Roots) > 0 {
		t.Error("a signature is taken for a bundle")
	}
}

func FuzzTrust(f *testing.F) {
	o := newOffices()
	f.Add(sequence(oid(idSignedData), der(tagZero, sequence(der(tagZero, o.root.Raw, o.ca.Raw), der(tagSet)))))
	f.Fuzz(func(t *testing.T, file []byte) {
		var trust Trust
		_ = trust.Add(file) // what it has read before a fault counts
		if slices.ContainsFunc(trust.Roots, func(c *x509.Certificate) bool { return c.Version == 3 && !c.IsCA }) {
			t.Error("a signer is trusted as an authority")
		}
		trust.Judge(o.signer.Certificate, nil, signedAt)
	})
}
