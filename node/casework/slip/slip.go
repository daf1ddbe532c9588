// Package slip is the key to a dossier: one secret, which the confirmation shows and every slip prints.
//
// The holder of that secret is a guest whose id belongs to that one dossier. The id follows from the signature of the
// submission, and only a node can use it. What a person types is one of the [Secrets], or a one-time code.
//
// Another slip makes the slips before it void: see [dossier.State.SlipFrom]. The holder then has another id, so the
// old visits end at every portal, and the old secret does not count.
package slip

import (
	"cmp"
	"encoding/binary"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// prefix begins the ids of [dossier.SlipHolder].
const prefix = directory.GuestPrefix + "slip."

// Holder is the id of who holds the slip of a root chain. A guest's dossier has no other than that guest's.
func Holder(chain []dossier.Signed, s *dossier.State) directory.AccountID {
	if len(chain) == 0 {
		return ""
	}

	filed, _ := dossier.SubmissionOf(chain[0]) // the first event of every root has it
	return holderOf(filed, &s.Submission, s.SlipFrom)
}

func holderOf(filed signed.Record, s *dossier.Submission, slipFrom uint64) directory.AccountID {
	if s.Applicant.Account.IsGuest() {
		return s.Applicant.Account
	}

	chain := filed.ID()
	key := slices.Concat(chain[:], filed.Signature)
	if slipFrom > 0 {
		key = binary.BigEndian.AppendUint64(key, slipFrom)
	}
	return dossier.SlipHolder(s.Code, key)
}

// HolderOf is [Holder] for the row of a dossier or submission. It is "" where this node has neither.
func HolderOf(l *ledger.Ledger, r store.Row) directory.AccountID {
	if id := directory.AccountID(r.Account); id.IsGuest() || r.Kind == store.RowChild {
		return id
	}
	if chain, s, err := l.ChainHere(r.Chain); err == nil {
		return Holder(chain, &s)
	}

	filed, err := lifecycle.View(l.Store, func(t *store.Tx) (signed.Record, error) { return t.Submission(r.Chain) })
	if err != nil {
		return ""
	}
	s, _ := dossier.ReadSubmission(filed) // it was read when it was stored
	s.Applicant.Account = directory.AccountID(r.Account)
	return holderOf(filed, &s, 0)
}

// CodeOf is the submission code in the id of a slip's holder, false for any other id.
func CodeOf(id directory.AccountID) (string, bool) {
	rest, isSlip := strings.CutPrefix(string(id), prefix)
	code, _, _ := strings.Cut(rest, ".")
	return code, isSlip
}

// Is tells whether an id is that of a slip's holder.
func Is(id directory.AccountID) bool { return strings.HasPrefix(string(id), prefix) }

// Owner is whose a dossier is at a portal: its account's or guest's, or else the [Holder]'s of a counter's slip.
func Owner(l *ledger.Ledger, r store.Row) directory.AccountID {
	if r.Account != "" || r.Kind == store.RowChild {
		return directory.AccountID(r.Account)
	}

	chain, s, err := l.ChainHere(r.Chain)
	if err != nil || s.Submission.Intake == nil {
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

// Opens tells whether the dossier of a row is an account's or a guest's, or that guest holds its slip.
func Opens(l *ledger.Ledger, a directory.Account, r store.Row) bool {
	if Is(a.ID) {
		return a.ID == HolderOf(l, r)
	}
	return a.Is(directory.AccountID(r.Account))
}

// Opener is the person who opens a dossier without an account, and gets the one-time code. Its Account is not set
// for a slip.
func Opener(s *overview.Overview) dossier.Applicant {
	switch {
	case s.Filer != nil:
		return s.Filer.Person
	case s.Applicant.Account == "", s.Intake != nil && s.ChangedFrom == "":
		// Somebody who came alone, and has no telephone, is no contact.
		return cmp.Or(dossier.Contact(s.Applicant, s.Intake), s.Applicant)
	case s.ChangedFrom != "" && s.Intake != nil && s.Intake.Filer.Name != "": // a guest had filed the wrong one
		return s.Intake.Filer
	}
	return s.Applicant
}

// TakesCode tells whether a person has what goes with a one-time code: a telephone number, and four characters of an
// identity number.
func TakesCode(who dossier.Applicant) bool { return who.Phone != "" && len(who.Identity) >= 4 }
