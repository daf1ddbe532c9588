package evidence

import (
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/pades"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
)

// Standing says whether a result still holds, by the word of its office.
type Standing struct {
	Amended dossier.Amendment `json:"amended,omitzero"`
	AsOf    time.Time         `json:"standing_as_of,omitzero"` // zero where the office was not heard
}

// Words says it in a sentence.
func (s Standing) Words(l i18n.Lang) string {
	switch {
	case s.Amended.Corrected:
		return l.T("result.was_corrected", l.Time(moment(s.Amended.At)))
	case !s.Amended.IsZero():
		return l.T("result.was_recalled", l.Time(moment(s.Amended.At)))
	case s.AsOf.IsZero():
		return l.T("result.unheard")
	}
	return l.T("result.stands", l.Time(s.AsOf))
}

// void is the verdict on a genuine result that was amended.
func (s Standing) void(l i18n.Lang) i18n.StateWords {
	return i18n.StateWords{Label: l.T("result.void"), Means: s.Words(l), Tone: i18n.Bad}
}

// Signed is what was found about a PDF that is checked by its own signatures.
type Signed struct {
	Signatures []pades.Signature `json:"signatures"`
	// Office and Ref are what the signers say, where the file is a result from a node.
	Office directory.OfficeCode `json:"office,omitempty"`
	Ref    string               `json:"ref,omitempty"`
	// Unsealed is a result that lacks its second signature, the office's.
	Unsealed bool `json:"unsealed,omitempty"`
	// ConfirmedBy is the name of the office, where its key vouches for both signers. Unconfirmed tells that it does
	// not. Neither is set before [Signed.Confirm].
	ConfirmedBy string `json:"confirmed_by,omitempty"`
	Unconfirmed bool   `json:"unconfirmed,omitempty"`
	Standing

	claim signedqr.Vouched
}

// Confirm holds the signers of a result against the keys of its office: anybody can buy a certificate and write an
// office's code. It says nothing of another province's office.
func (s *Signed) Confirm(k signedqr.Keys) {
	if s.Ref != "" && slices.ContainsFunc(k.All, func(key signedqr.Key) bool { return key.Office == s.Office }) {
		s.ConfirmedBy = k.Confirms(s.claim)
		s.Unconfirmed = s.ConfirmedBy == ""
	}
}

// CheckSigned checks a PDF. It leaves the standing of a result to the caller. The error is one of package pdf.
func CheckSigned(file []byte, t pades.Trust, now time.Time) (s Signed, err error) {
	s.Signatures, err = pades.Check(file, t, now)
	var official pades.Signature
	for i, x := range s.Signatures {
		office, rest, _ := strings.Cut(x.Mark, " ")
		switch ref, word, _ := strings.Cut(rest, " "); {
		case len(ref) != dossier.RefLength:
		case s.Ref == "": // the first counts: no later signer makes it another result
			isCopy := i == 0 && x.Announces(x) // of a sheet that is signed by hand; the office signs it alone
			s.Office, s.Ref, s.Unsealed, official = directory.OfficeCode(office), ref, !isCopy, x
			s.claim = signedqr.Vouched{
				Office: s.Office, Ref: ref, Word: word, Signers: x.Signers(), At: x.At,
				Stamped: x.Stamped && !x.SHA1Stamp,
			}
		case s.Ref == ref && official.Announces(x):
			s.Unsealed = false
		}
	}
	return s, err
}

// Verdict sums up signatures and standing.
func (s Signed) Verdict() pades.Verdict {
	if s.Unsealed || !s.Amended.IsZero() {
		return pades.Invalid
	}
	if s.Unconfirmed {
		return max(pades.Doubtful, pades.VerdictOf(s.Signatures))
	}
	return pades.VerdictOf(s.Signatures)
}

// OnlySHA1 tells whether the verdict is Doubtful for no other reason than SHA-1.
func (s Signed) OnlySHA1() bool {
	other := func(x pades.Signature) bool { return x.Verdict() != pades.Valid && !x.OnlySHA1() }
	return s.Verdict() == pades.Doubtful && !s.Unconfirmed && !slices.ContainsFunc(s.Signatures, other)
}

// ToldSigned is a [Signed] in words.
type ToldSigned struct {
	Verdict    i18n.StateWords
	Signatures []pades.Told
	Standing   string // "" where it is no result, or the verdict says it
}

// Tell puts it into words.
func (s Signed) Tell(l i18n.Lang) ToldSigned {
	t := ToldSigned{Verdict: s.Verdict().Tell(l), Signatures: pades.TellAll(l, s.Signatures)}
	if s.OnlySHA1() {
		t.Verdict = pades.TellSHA1(l)
	}
	switch {
	case !slices.ContainsFunc(s.Signatures, func(x pades.Signature) bool { return !x.OnlyStamp }):
		t.Verdict.Label, t.Verdict.Means = l.T("signature.none"), l.T("signature.none_means")
	case !s.Amended.IsZero():
		t.Verdict = s.void(l)
	case s.Unsealed:
		t.Verdict.Means = l.T("result.unsealed")
	case s.Ref == "" || s.Verdict() == pades.Invalid:
	case s.Unconfirmed:
		t.Verdict.Means = l.T("signature.not_of_office", s.Office)
	case s.ConfirmedBy == "":
		t.Standing = l.T("signature.office_unchecked") + " " + s.Words(l)
	default:
		t.Standing = l.T("signature.of_office", s.ConfirmedBy) + " " + s.Words(l)
	}
	return t
}
