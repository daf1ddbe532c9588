// Package slip lets somebody who has handed in at a counter open that dossier online, without an account.
//
// The holder of a slip is a guest whose id belongs to that one dossier. The id follows from the signature of the
// submission, and only a node can use it. What a person types is a one-time code, or one of the [Secrets].
//
// Another slip, or a correction to another person, makes the slips before it void: see [dossier.State.SlipFrom].
// The holder then has another id, so the old visits end at every portal, and the old secrets do not count.
//
// Once the dossier is in an account, its slip opens nothing.
package slip

import (
	"cmp"
	"encoding/binary"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// prefix begins the ids of [dossier.SlipHolder].
const prefix = directory.GuestPrefix + "slip."

// Holder is the id of who holds the slip of a root chain. It is "" unless a counter has received the dossier, and
// no account has it.
func Holder(chain []dossier.Signed, s *dossier.State) directory.AccountID {
	if len(chain) == 0 || s.Submission.Intake == nil || s.Submission.Applicant.Account != "" {
		return ""
	}

	filed, _ := dossier.SubmissionOf(chain[0]) // the first event of every root has it
	key := slices.Concat(s.Chain[:], filed.Signature)
	if s.SlipFrom > 0 {
		key = binary.BigEndian.AppendUint64(key, s.SlipFrom)
	}
	return dossier.SlipHolder(s.Submission.Code, key)
}

// CodeOf is the submission code in the id of a slip's holder, false for any other id.
func CodeOf(id directory.AccountID) (string, bool) {
	rest, isSlip := strings.CutPrefix(string(id), prefix)
	code, _, _ := strings.Cut(rest, ".")
	return code, isSlip
}

// Is tells whether an id is that of a slip's holder.
func Is(id directory.AccountID) bool { return strings.HasPrefix(string(id), prefix) }

// Owner is who opens the dossier of a row at a portal: its account or guest, else the [Holder].
func Owner(l *ledger.Ledger, r store.Row) directory.AccountID {
	if r.Account != "" || r.Kind == store.RowChild {
		return directory.AccountID(r.Account)
	}

	chain, s, err := l.ChainHere(r.Chain)
	if err != nil {
		return ""
	}
	return Holder(chain, &s)
}

// VoidedAt is when the earlier slips of a dossier were last made void. It is zero if none was, or if this node lacks
// the dossier's chain.
func VoidedAt(l *ledger.Ledger, root digest.Digest) time.Time {
	chain, s, err := l.ChainHere(root)
	if err != nil || s.SlipFrom == 0 {
		return time.Time{}
	}
	return time.UnixMilli(chain[s.SlipFrom].Event.At)
}

// Opens tells whether an account or guest is the [Owner] of a row.
func Opens(l *ledger.Ledger, a directory.Account, r store.Row) bool {
	if Is(a.ID) {
		return a.ID == Owner(l, r)
	}
	return a.Is(directory.AccountID(r.Account))
}

// Opener is the person who opens a dossier without an account, and gets the one-time code. Its Account is not set
// for a slip.
func Opener(s *overview.Overview) dossier.Applicant {
	switch {
	case s.Filer != nil:
		return s.Filer.Person
	case s.Applicant.Account == "": // somebody who came alone, and has no telephone, is no contact
		return cmp.Or(dossier.Contact(s.Applicant, s.Intake), s.Applicant)
	case s.ChangedFrom != "" && s.Intake != nil && s.Intake.Filer.Name != "": // a guest had filed the wrong one
		return s.Intake.Filer
	}
	return s.Applicant
}

// TakesCode tells whether a person has what goes with a one-time code: a telephone number, and four characters of an
// identity number.
func TakesCode(who dossier.Applicant) bool { return who.Phone != "" && len(who.Identity) >= 4 }
