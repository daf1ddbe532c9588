package dossier

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
)

// RuleOtherPerson refuses a correction that would give a dossier to somebody else.
const RuleOtherPerson RuleCode = "other_person"

// OtherPerson is that refusal.
func OtherPerson() *Rule {
	return said(RuleOtherPerson,
		"Đính chính chỉ sửa lỗi chính tả trong tên, hoặc một hai chữ số của số định danh. "+
			"Nếu là người khác, hãy chọn “Tiếp nhận nhầm người”.",
		"A correction fixes the spelling of a name, or a digit or two of a number. "+
			"If it is somebody else, choose “Received in error”.")
}

// maxTypos is how many digits of a number, or letters of a short name, may have been mistyped.
const maxTypos = 2

// IsSamePerson tells whether two entries differ only by a spelling or by a digit. Name or number may have been
// mistyped, but not both. A number that is missing or malformed fits any other.
func IsSamePerson(a, b Applicant) bool {
	comparable := directory.ValidIdentity(a.Identity) && directory.ValidIdentity(b.Identity)
	if !comparable || a.Identity == b.Identity {
		return isRespelling(a.Name, b.Name)
	}
	return normalize.Name(a.Name) == normalize.Name(b.Name) && normalize.Distance(a.Identity, b.Identity) <= maxTypos
}

// isRespelling allows a few letters, one word more or less, and another order of the words.
func isRespelling(a, b string) bool {
	short, long := normalize.Words(a), normalize.Words(b)
	if len(short) > len(long) {
		short, long = long, short
	}

	isLacking := func(word string) bool { return !slices.Contains(long, word) }
	if len(short) > 1 && len(long)-len(short) <= 1 && !slices.ContainsFunc(short, isLacking) {
		return true
	}

	a, b = strings.Join(short, ""), strings.Join(long, "")
	return normalize.Distance(a, b) <= max(maxTypos, len(b)/5)
}

// keepsPersons tells whether details still name the applicant and the filer who were first received. A filer may be
// added or removed.
func keepsPersons(root State, now Details) bool {
	var applicant, filer Applicant
	for _, d := range append(detailsBefore(root.Corrections), root.Details()) {
		applicant = firstKnown(applicant, d.Applicant)
		filer = firstKnown(filer, d.Filer)
	}

	keepsFiler := filer.Name == "" || now.Filer.Name == "" || IsSamePerson(filer, now.Filer)
	return keepsFiler && IsSamePerson(applicant, now.Applicant)
}

// detailsBefore lists what each correction has replaced, since the dossier is its present person's.
func detailsBefore(all []Correction) (before []Details) {
	for _, c := range all {
		if c.Seq > OwnFrom(all) {
			before = append(before, c.Was)
		}
	}
	return before
}

// AnswersBefore lists the answers that corrections have replaced, the first ones first.
func AnswersBefore(all []Correction) (before [][]byte) {
	for _, d := range detailsBefore(all) {
		before = append(before, d.Answers)
	}
	return before
}

// firstKnown completes a first entry with the name or number of a later one.
func firstKnown(first, later Applicant) Applicant {
	first.Name = cmp.Or(first.Name, later.Name)
	if !directory.ValidIdentity(first.Identity) {
		first.Identity = later.Identity
	}
	return first
}

// isAnother is how releases up to 0.7 told that a correction may put another person in the place of one.
func isAnother(was, now Applicant) bool {
	if was.Identity == "" {
		return was.Name != now.Name && was.Phone != "" && was.Phone != now.Phone
	}
	return was.Identity != now.Identity
}

// OwnFrom is the Seq of the last correction that has replaced the person, 0 for none. Only releases up to 0.7 have
// stored such corrections. The applicant is shown nothing of what the dossier said until then.
func OwnFrom(all []Correction) uint64 {
	for _, c := range slices.Backward(all) {
		was, now := c.Was.Applicant, c.Now.Applicant
		if !c.KeepsSlip && was.Name != now.Name && isAnother(was, now) {
			return c.Seq
		}
	}
	return 0
}
