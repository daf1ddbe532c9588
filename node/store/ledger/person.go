package ledger

import (
	"encoding/hex"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/store"
)

// personKey stands for an identity number in keys, which reports of damage may show. It hides the number from a
// reader, but not from somebody who tries all numbers.
func personKey(identity string) digest.Digest {
	return digest.Of([]byte("motcua person v1\n" + identity))
}

// NamedKey is personKey for a number together with a name. Capitals, marks and blanks of the name do not count.
func NamedKey(identity, name string) digest.Digest {
	return digest.Of([]byte("motcua named person v1\n" + identity + "\n" + normalize.Alike(name)))
}

// Hint is 24 bits of a [NamedKey], in hex. Few persons of a province share one, but whoever tries all numbers and
// names finds thousands that fit.
func Hint(named digest.Digest) string { return hex.EncodeToString(named[:3]) }

// The signs before the terms of persons. No word of a search begins with one.
const (
	subjectSign = "~of"
	filerSign   = "~by"
	phoneSign   = "~tel"
	hintSign    = "~hint"
)

func personTerm(sign string, key digest.Digest) string { return sign + hex.EncodeToString(key[:16]) }

// SubjectTerm finds the rows that concern a person or organisation.
func SubjectTerm(identity string) string { return personTerm(subjectSign, personKey(identity)) }

// SubjectOf is the [SubjectTerm] of a row, "" where its person has no number.
func SubjectOf(r store.Row) string {
	if i := slices.IndexFunc(r.Terms, func(t string) bool { return strings.HasPrefix(t, subjectSign) }); i >= 0 {
		return r.Terms[i]
	}
	return ""
}

// personTerms find the row of a submission or root chain by the persons in it.
func personTerms(s dossier.Submission) (out []string) {
	if id := s.Applicant.Identity; id != "" {
		out = append(out, SubjectTerm(id))
		if s.Intake != nil {
			out = append(out, hintSign+Hint(NamedKey(id, s.Applicant.Name)))
		}
	}
	if in := s.Intake; in != nil && in.Filer.Identity != "" {
		out = append(out, personTerm(filerSign, personKey(in.Filer.Identity)))
	}
	for _, who := range []dossier.Applicant{s.Applicant, dossier.Contact(s.Applicant, s.Intake)} {
		if term := phoneTerm(who.Phone); who.Phone != "" && !slices.Contains(out, term) {
			out = append(out, term)
		}
	}
	return out
}

// ownersTerms are the personTerms of a root chain. One that was received in error is nobody's: the papers and contacts
// of two persons are mixed in it.
func ownersTerms(root *dossier.State) []string {
	if root.IsInError() {
		return nil
	}
	return personTerms(root.Submission)
}

func phoneTerm(phone string) string {
	return personTerm(phoneSign, personKey(directory.NormalPhone(phone)))
}

// RowsOfPhone is RowsOf for the phone number of the applicant, or of who has handed in.
func RowsOfPhone(t *store.Tx, phone string, n int) ([]store.Row, error) {
	return t.Rows().ByTerm(phoneTerm(phone), n)
}

// RowsOf returns at most n rows of the submissions and root chains that concern a person or organisation, the last
// changed first. Copies of other offices' dossiers are among them.
func RowsOf(t *store.Tx, identity string, n int) ([]store.Row, error) {
	return t.Rows().ByTerm(SubjectTerm(identity), n)
}

// maxDeclared bounds the submissions that AcceptedOf passes over.
const maxDeclared = 1000

// AcceptedOf is RowsOf for accepted dossiers. Anybody can hand in under any number, and that must not hide them.
func AcceptedOf(t *store.Tx, identity string, n int) ([]store.Row, error) {
	rows, err := RowsOf(t, identity, n+maxDeclared)
	rows = slices.DeleteFunc(rows, func(r store.Row) bool { return r.Code == "" })
	return rows[:min(len(rows), n)], err
}

// RowsOfHint is RowsOf for what counters received of the persons with a [Hint].
func RowsOfHint(t *store.Tx, hint string, n int) ([]store.Row, error) {
	return t.Rows().ByTerm(hintSign+hint, n)
}

// RowsFiledBy is RowsOf for the dossiers that a person has handed in for others.
func RowsFiledBy(t *store.Tx, identity string, n int) ([]store.Row, error) {
	return t.Rows().ByTerm(personTerm(filerSign, personKey(identity)), n)
}

// HandedIn reads the submission of a root chain, or one that has no chain yet, with the office's corrections.
func HandedIn(t *store.Tx, root digest.Digest) (dossier.Submission, error) {
	_, d, err := ReadChain(t, root)
	if len(d.Corrections) > 0 {
		return d.Submission, err
	}
	if s, missing := SubmissionOf(t, root); missing == nil {
		return s, nil
	}
	return d.Submission, err
}

// withPersons replaces all that a row says of its persons. A claimed account stays until a correction.
func withPersons(r store.Row, root *dossier.State) store.Row {
	s := root.Submission
	oldName := words(r.Applicant)
	others := slices.DeleteFunc(slices.Clone(r.Terms), func(term string) bool {
		signed := func(sign string) bool { return strings.HasPrefix(term, sign) }
		return slices.Contains(oldName, term) ||
			slices.ContainsFunc([]string{subjectSign, filerSign, phoneSign, hintSign, store.MarkAbout}, signed)
	})
	if r.Kind != store.RowChild {
		others = append(others, ownersTerms(root)...)
	}
	if len(root.Corrections) > 0 {
		r.Account = string(s.Applicant.Account)
	}

	r.Terms = searchTerms(s.Applicant.Name, others...)
	putPersons(&r, s)
	return r
}
