package ledger

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// Looks records who has looked at a dossier.
type Looks struct {
	*env.Env
}

// The purposes of looks. Append only.
const (
	LookIntake    = "intake"    // a submission at the desk
	LookWork      = "work"      // a dossier at the desk
	LookFile      = "file"      // a paper or result at the desk
	LookApplicant = "applicant" // by its applicant, here or through another office's node
	LookEvidence  = "evidence"  // to give it to an outsider
	LookCounter   = "counter"   // its person was looked up at the counter
	LookOffer     = "offer"     // its papers were listed for another filing
	LookReuse     = "reuse"     // papers or answers were taken into another filing, with consent
	LookArchive   = "archive"   // all of it went into a package for the archive
	LookOutreach  = "outreach"  // it was the reason to offer a service
)

// LookOrigin says through which office's node a look is made, and why. Where an applicant looks, SignedIn is the
// office that signed the session.
type LookOrigin struct {
	Office, SignedIn, Purpose string
	Role                      string // of the staff of another office
}

// AtDesk is a look of this office's staff.
func (ls *Looks) AtDesk(purpose string) LookOrigin {
	return LookOrigin{Office: string(ls.Code), Purpose: purpose}
}

// lookAgain is within how long a second look of one person at one dossier is the same look.
const lookAgain = 10 * time.Minute

// Record records a look at a dossier before it is shown. A look through another office, or with a session signed
// elsewhere, is another look, however soon it follows.
func (ls *Looks) Record(ctx context.Context, chain digest.Digest, a directory.Account, from LookOrigin) error {
	l := ls.newLook(a, from)
	l.Chain = chain
	fresh := true
	err := ls.Store.View(func(t *store.Tx) error {
		recent, err := t.Looks(chain, MaxLooks)
		fresh = !slices.ContainsFunc(recent, func(r overview.Look) bool {
			return sameReader(r, l) && l.At-r.At < lookAgain.Milliseconds()
		})
		return err
	})
	if err != nil || !fresh {
		return err
	}
	return ls.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return t.PutLook(l) })
}

// newLook is a look of now, without its chain.
func (ls *Looks) newLook(a directory.Account, from LookOrigin) overview.Look {
	role := cmp.Or(from.Role, string(a.Kind))
	if rs := ls.Roles(a); len(rs) > 0 && from.Office == string(ls.Code) && a.Kind == directory.Staff {
		role = string(rs[0])
	}
	return overview.Look{
		At: ls.Now().UnixMilli(), Account: string(a.ID), Name: a.Name, Role: role, Office: from.Office,
		Purpose: from.Purpose, SignedIn: from.SignedIn,
	}
}

// RecordApplicant records the look of an applicant at this office's own pages.
func (ls *Looks) RecordApplicant(ctx context.Context, chain digest.Digest, c env.Citizen) error {
	return ls.Record(ctx, chain, c.Person(), LookOrigin{
		Office: string(ls.Code), SignedIn: string(c.SignedInAt), Purpose: LookApplicant,
	})
}

// The bounds of the looks at one dossier.
const (
	MaxLooks    = 50     // looked through for a repeat
	maxAllLooks = 10_000 // in a view, which has to fit an answer to another node
)

// LooksAt are the looks at a dossier, newest first. Of too many, each office has its share: one that brings many does
// not push out those of others.
func LooksAt(t *store.Tx, chain digest.Digest) ([]overview.Look, error) {
	all, err := t.Looks(chain, math.MaxInt)
	return FairShare(all, maxAllLooks, func(l overview.Look) string { return l.Office }), err
}

// FairShare keeps at most n looks, in their order: the first of each group, then the second of each, and so on.
func FairShare(looks []overview.Look, n int, group func(overview.Look) string) []overview.Look {
	if len(looks) <= n {
		return looks
	}
	turn, taken := map[overview.Look]int{}, map[string]int{}
	for _, l := range looks {
		turn[l] = taken[group(l)]
		taken[group(l)]++
	}
	sorting.SortStableFunc(looks, func(a, b overview.Look) int { return turn[a] - turn[b] })
	sorting.SortStableFunc(looks[:n], newestLook)
	return looks[:n]
}

func newestLook(a, b overview.Look) int { return cmp.Compare(b.At, a.At) }

// MaxCarried bounds the looks that go with a report, newest first.
const MaxCarried = 200

// RecordedHere are the looks at a dossier that this office's node has recorded, and those of offices that handed it
// over.
func (ls *Looks) RecordedHere(t *store.Tx, root digest.Digest, former ...string) ([]overview.Look, error) {
	all, err := t.Looks(root, math.MaxInt)
	return slices.DeleteFunc(all, func(l overview.Look) bool {
		return l.Office != string(ls.Code) && !slices.Contains(former, l.Office)
	}), err
}

// carried tells whether a look has the form of one that may be brought. One that has not is passed over: it is no
// reason to refuse a report.
func carried(l overview.Look, root digest.Digest) bool {
	return l.Chain == root && directory.OfficeCode(l.Office).Validate() == nil && l.At > 0 && l.Account != "" &&
		len(l.Account) <= 64 && len(l.Name) <= dossier.MaxName &&
		len(l.Role) <= 40 && l.Purpose != "" && len(l.Purpose) <= 40 &&
		(l.SignedIn == "" || directory.OfficeCode(l.SignedIn).Validate() == nil)
}

// Put keeps the looks of some offices that came with a report, none of them dated ahead of this node's clock; no
// offices: of all, as the office that answers for a dossier has them.
func (ls *Looks) Put(t *store.Tx, root digest.Digest, looks []overview.Look, offices ...string) error {
	for _, l := range looks[:min(len(looks), MaxCarried)] {
		if !carried(l, root) || len(offices) > 0 && !slices.Contains(offices, l.Office) {
			continue
		}
		l.At = min(l.At, ls.Now().UnixMilli())
		if err := t.PutLook(l); err != nil {
			return err
		}
	}
	return nil
}

// WithOwn adds the looks that this office's node has recorded to those that another brought, newest first.
func (ls *Looks) WithOwn(brought []overview.Look, chain digest.Digest) (out []overview.Look, err error) {
	out, err = lifecycle.View(ls.Store, func(t *store.Tx) ([]overview.Look, error) {
		return ls.RecordedHere(t, chain)
	})
	here := map[overview.Look]bool{}
	for _, l := range out {
		here[l] = true
	}
	for _, l := range brought {
		if !here[l] {
			out = append(out, l)
		}
	}
	sorting.SortStableFunc(out, newestLook)
	return out, err
}

// ToCarry chooses the looks that go with a parcel, so that everybody who looked is among them.
func ToCarry(looks []overview.Look, err error) ([]overview.Look, error) {
	return FairShare(looks, MaxCarried, func(l overview.Look) string { return l.Account }), err
}

// sameReader reports whether two accesses are of one account, from one place and for one purpose.
func sameReader(a, b overview.Look) bool {
	return a.Account == b.Account && a.Purpose == b.Purpose && a.Office == b.Office && a.SignedIn == b.SignedIn
}
