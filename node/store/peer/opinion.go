package peer

import (
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/store/env"
)

// What applicants say of how they were dealt with. Nobody has to sign in for it, and only those who sign or administer
// at the office read it.

// Grade is how satisfied somebody is. Append only.
type Grade uint8

// The grades.
const (
	VerySatisfied Grade = 1
	Satisfied     Grade = 2
	Dissatisfied  Grade = 3
)

// Complaint is what somebody was dissatisfied with; several are added. Append only.
type Complaint uint32

// The complaints that are chosen; all else is said in words.
const (
	TooLate Complaint = 1 << iota
	TooManyVisits
	UnlistedPapers
	Unkind
	UnlistedMoney
	lastComplaint = UnlistedMoney
)

// maxOpinion bounds the words of an opinion, in characters.
const maxOpinion = 1000

// Opinion is what an applicant says of how a dossier was dealt with.
type Opinion struct {
	Grade      Grade     `cbor:"1,keyasint"`
	Complaints Complaint `cbor:"2,keyasint,omitempty"`
	Words      string    `cbor:"3,keyasint,omitempty"`
}

// Checked is an opinion as it is kept.
func (v Opinion) Checked() (Opinion, error) {
	v.Words = strings.TrimSpace(env.Visible(v.Words))
	unknown := v.Grade < VerySatisfied || v.Grade > Dissatisfied || v.Complaints >= lastComplaint<<1
	if unknown || utf8.RuneCountInString(v.Words) > maxOpinion {
		return v, directory.Errorf("rate", directory.Invalid,
			"no such grade or complaint, or more than %d characters", maxOpinion)
	}
	return v, nil
}
