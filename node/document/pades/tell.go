package pades

import (
	"cmp"
	"errors"

	"motcua/node/base/i18n"
	"motcua/node/document/pdf"
)

// Told is a signature in plain words.
type Told struct {
	Who     string
	Verdict string
	Tone    i18n.Tone
	Lines   []string // whether the file has changed, when it was signed, and what the certificate was worth
}

// String is the name of a verdict for programs.
func (v Verdict) String() string { return [...]string{"valid", "doubtful", "invalid"}[v] }

// Tell names a verdict about a file, and says what it means.
func (v Verdict) Tell(l i18n.Lang) i18n.StateWords {
	key := "signature." + v.String()
	tone := [...]i18n.Tone{i18n.Good, i18n.Wait, i18n.Bad}[v]
	return i18n.StateWords{Label: l.T(key), Means: l.T(key + "_means"), Tone: tone}
}

// TellSHA1 is the verdict in place of Doubtful where SHA-1 is the only doubt.
func TellSHA1(l i18n.Lang) i18n.StateWords {
	return i18n.StateWords{Label: l.T("signature.sha1"), Means: l.T("signature.sha1_means"), Tone: i18n.Info}
}

// Tell puts the signature into words.
func (s Signature) Tell(l i18n.Lang) Told {
	v := s.Verdict().Tell(l)
	if s.OnlySHA1() {
		v = TellSHA1(l)
	}
	t := Told{Who: i18n.Address(s.Signer, s.Organisation), Verdict: v.Label, Tone: v.Tone}
	say := func(key string, args ...any) { t.Lines = append(t.Lines, l.T("signature."+key, args...)) }
	if s.OnlyStamp {
		t.Who = l.T("signature.only_stamp", t.Who)
	} else if t.Who == "" {
		t.Who = l.T("signature.nobody")
	}
	say(cmp.Or(string(s.Cover), string(s.Integrity)))
	if s.Standing != "" {
		s.tellTime(l, say)
		s.tellCertificate(l, say)
		s.tellRevocation(l, say)
		s.tellSHA1(say)
	}
	return t
}

// sayFunc adds a line by its key.
type sayFunc func(key string, args ...any)

func (s Signature) tellTime(l i18n.Lang, say sayFunc) {
	switch {
	case s.SHA1Stamp:
		say("stamped_sha1", l.Time(s.At))
	case s.Stamped:
		say("stamped", l.Time(s.At))
	case !s.At.IsZero():
		say("claimed", l.Time(s.At))
	}
	if s.StampMissing.Name != "" && s.Standing != NoRoots {
		say("stamp_missing", s.StampMissing.Name)
		s.StampMissing.tellSource(say)
	}
}

func (s Signature) tellCertificate(l i18n.Lang, say sayFunc) {
	switch {
	case s.Standing == Trusted, s.Standing == NotValidThen, s.Standing == ExpiredSince:
		say(string(s.Standing), s.Issuer, l.Date(s.From), l.Date(s.Until))
	case s.Standing == Revoked, s.Standing == RevokedSince:
		say(string(s.Standing), l.Time(s.Revoked))
	case s.Standing == UnknownIssuer && s.Missing.Name != "":
		say("missing", s.Missing.Name)
	default:
		say(string(s.Standing), s.Issuer)
	}
	if s.Missing.Name != "" {
		s.Missing.tellSource(say)
	}
	if s.Disowned {
		say("disowned")
	}
}

// tellSource says where the certificate of a missing authority is to be had.
func (i Issuer) tellSource(say sayFunc) {
	if i.Address == "" {
		say("missing_ask")
	} else {
		say("missing_at", i.Address)
	}
}

func (s Signature) tellRevocation(l i18n.Lang, say sayFunc) {
	switch {
	case s.Standing != Trusted:
	case !s.Revoked.IsZero():
		say("revoked_after", l.Time(s.Revoked))
	case s.ListedAt.IsZero():
		say("no_list")
	case s.SHA1List:
		say("listed_sha1", l.Time(s.ListedAt))
	default:
		say("listed", l.Time(s.ListedAt))
	}
}

func (s Signature) tellSHA1(say sayFunc) {
	switch {
	case s.SHA1 && s.Stamped && !s.SHA1Stamp && !s.OnlyStamp:
		say("weak_stamped")
	case s.SHA1:
		say("weak")
	}
	if s.SHA1Certificate {
		say("weak_certificate")
	}
}

// TellAll puts signatures into words.
func TellAll(l i18n.Lang, all []Signature) (out []Told) {
	for _, s := range all {
		out = append(out, s.Tell(l))
	}
	return out
}

// Why puts an error of [Check] into words.
func Why(l i18n.Lang, err error) string {
	switch {
	case errors.Is(err, pdf.ErrEncrypted):
		return l.T("signature.encrypted")
	case errors.Is(err, pdf.ErrTooLarge):
		return l.T("signature.too_large")
	}
	return l.T("signature.damaged")
}
