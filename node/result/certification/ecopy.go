package certification

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// A certified electronic copy (Decree 45/2020, art. 10) is entered, scanned, and signed. The office may keep no
// copy of what it certifies (Decree 23/2015, art. 14), so neither file is on the dossier's chain. The scan is held
// here until it is signed or struck out. The signed file is held for the person, and leaves by reuse or its slip.

// ECopy is what an entry with an electronic copy has beside the book. Keys are append only.
type ECopy struct {
	Ref    certentry.Ref `cbor:"1,keyasint"`
	PickUp string        `cbor:"2,keyasint"` // opens the file without an account

	// Scan is zero before the clerk saves one, and after the entry is signed or struck out.
	Scan      dossier.Attachment  `cbor:"3,keyasint,omitzero"`
	Pages     int                 `cbor:"4,keyasint,omitempty"`
	ScannedBy directory.AccountID `cbor:"5,keyasint,omitempty"`
	Original  dossier.Particulars `cbor:"6,keyasint,omitzero"` // its title begins with the kind of paper

	Signed   dossier.Attachment `cbor:"7,keyasint,omitzero"` // zero before it is signed, and once it is struck out
	Recalled digest.Digest      `cbor:"8,keyasint,omitzero"` // the plain digest of what was signed and struck out
}

// Scanned tells whether a scan waits for its signer.
func (c ECopy) Scanned() bool { return c.Scan.Size > 0 }

// lacksScan tells whether a copy is begun, and neither scanned, signed nor struck out.
func (c ECopy) lacksScan() bool { return c.PickUp != "" && !c.Scanned() && c.Signed.Size == 0 }

const (
	ecopies   = store.Book[ECopy]("certify/ecopies")           // by chain and entry
	unscanned = store.Book[certentry.Ref]("certify/unscanned") // by entry, until it has a scan or is struck out
)

// MaxScan bounds a scan in bytes. With formula and signatures it must still fit into a draft at the portal.
const MaxScan = ledger.MaxPaper - 1<<20

// PickUpLength is the number of characters of a pick-up code. They are those of base 32: 80 bits.
const PickUpLength = 16

func ecopyKey(e certentry.Entry) string { return e.Chain.String() + keyOf(e.Ref) }

// recallRef names a copy in its signatures and its QR code, and in the lists of recalls.
func recallRef(e certentry.Entry) string { return recallRefAt(ecopyKey(e)) }

func recallRefAt(key string) string { return dossier.RefAfter(digest.Of([]byte(key))) }

func beginECopy(t *store.Tx, e certentry.Entry) error {
	if !e.Electronic {
		return nil
	}
	c := ECopy{Ref: e.Ref, PickUp: rand.Text()[:PickUpLength]}
	return ecopies.Put(t, ecopyKey(e), c)
}

// ECopyOf reads the electronic copy of an entry that the caller has read. It is zero for one that release 0.3
// has destroyed with its dossier.
func (b *Books) ECopyOf(e certentry.Entry) (c ECopy, err error) {
	err = b.Store.View(func(t *store.Tx) error {
		c, _, err = ecopies.Get(t.Inherited(string(e.From)), ecopyKey(e))
		return err
	})
	return c, err
}

// Unscanned lists at most [MaxListed] entries whose original is still to be scanned.
func (b *Books) Unscanned() (out []certentry.Entry, err error) {
	return lifecycle.View(b.Store, func(t *store.Tx) ([]certentry.Entry, error) {
		return listed(t, unscanned, "", MaxListed)
	})
}

// CheckKeys refuses an electronic copy that the office, or the signer who is named, has no key for. It does not ask
// for the signer's token. The refusal is a [dossier.Rule] that says what is missing.
func (b *Books) CheckKeys(ctx context.Context, who directory.AccountID) error {
	keys, purpose := b.Issuer.Keys, signing.Purpose{Actor: directory.Account{ID: who}}
	missing, unusable := "ecopy.no_key.office", "ecopy.bad_key.office"
	_, err := keys.OfficeKey(ctx, purpose)
	if err == nil && who != "" {
		missing, unusable = "ecopy.no_key.signer", "ecopy.bad_key.signer"
		_, err = keys.OwnKey(ctx, purpose, "")
	}
	switch {
	case err == nil:
		return nil
	case errors.Is(err, signer.ErrNotSetUp):
		return refusal(RuleSigner, "ecopy.not_set_up")
	case errors.Is(err, signer.ErrNoKey):
		return refusal(RuleSigner, missing)
	case errors.Is(err, signer.ErrCertificate), errors.Is(err, signing.ErrUntrusted):
		return refusal(RuleSigner, unusable)
	}
	return refusal(RuleSigner, "ecopy.no_answer")
}

func (b *Books) checkECopy(e certentry.Entry) error {
	if !e.Electronic {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), env.AskTime)
	defer cancel()
	return b.CheckKeys(ctx, e.Signer.Account)
}

// MayScan tells whether somebody may scan the original of an entry, or scan it again.
func (b *Books) MayScan(a directory.Account, e certentry.Entry) bool {
	return e.From == "" && e.Electronic && Waits(e) &&
		slices.Contains(b.Roles(a), directory.DeskOfficer) && b.MayRead(a)
}

// Tray is where a clerk gathers the pages of all originals of an entry's dossier.
func (b *Books) Tray(clerk directory.Account, e certentry.Entry) (*attachment.Tray, error) {
	switch {
	case e.Electronic && !Waits(e):
		return nil, refusal(RuleEntry, "ecopy.over")
	case !b.MayScan(clerk, e):
		return nil, ErrDenied
	}
	return b.Trays.OpenLoose(clerk.ID, e.Chain), nil
}

// SaveScan makes pages of the clerk's tray the scan of an entry, in the place of an earlier one. It fails like
// [attachment.Tray.HandOver].
func (b *Books) SaveScan(ctx context.Context, clerk directory.Account, e certentry.Entry, p attachment.Paper) error {
	tray, err := b.Tray(clerk, e)
	if err = cmp.Or(err, p.Particulars.Validate()); err != nil {
		return err
	}
	err = tray.HandOver(ctx, p, MaxScan, func(scan attachment.Scan) error {
		return b.changeECopy(ctx, e.Ref, func(t *store.Tx, _ *certentry.Entry, c *ECopy) error {
			c.Scan, c.Pages, c.ScannedBy, c.Original = scan.File, scan.Pages, clerk.ID, p.Particulars
			return nil
		})
	})
	if err != nil {
		return err
	}
	b.eraseTrays(ctx, e.Chain, false)
	return nil
}

// UnscannedIn lists the entries of a dossier whose original is still to be scanned.
func (b *Books) UnscannedIn(chain digest.Digest) (out []certentry.Entry, err error) {
	err = b.eachECopy(chain, func(e certentry.Entry, c ECopy) {
		if e.From == "" && Waits(e) && !c.Scanned() {
			out = append(out, e)
		}
	})
	return out, err
}

func (b *Books) eachECopy(chain digest.Digest, fn func(certentry.Entry, ECopy)) error {
	return b.Store.View(func(t *store.Tx) error {
		return eachOffice(t, func(t *store.Tx) error { return ecopiesIn(t, chain, fn) })
	})
}

func ecopiesIn(t *store.Tx, chain digest.Digest, fn func(certentry.Entry, ECopy)) error {
	all, err := ecopies.List(t, chain.String(), MaxListed)
	for _, c := range all {
		e, err := find(t, c.Ref)
		if errors.Is(err, ErrNoEntry) { // the rows of a hand-over come in any order
			continue
		}
		if err != nil {
			return err
		}
		if e.Void() != nil {
			c = c.struckOut()
		}
		fn(e, c)
	}
	return err
}

// struckOut is what is left of a copy after a strike.
func (c ECopy) struckOut() ECopy {
	return ECopy{Ref: c.Ref, Recalled: cmp.Or(c.Recalled, c.Signed.Plain)}
}

// changeECopy changes the copy of an entry that still waits, and then erases the file that it has given up.
func (b *Books) changeECopy(
	ctx context.Context, r certentry.Ref, do func(*store.Tx, *certentry.Entry, *ECopy) error,
) error {
	var freed []digest.Digest
	err := b.update(ctx, func(t *store.Tx) error {
		e, err := find(t, r)
		if err != nil {
			return err
		}
		if !Waits(e) {
			return refusal(RuleEntry, "ecopy.over")
		}
		freed, err = rewrite(t, e, func(c *ECopy) error { return do(t, &e, c) })
		return errors.Join(err, b.replaceAndCount(t, e))
	})
	if err == nil {
		b.erase(ctx, freed)
	}
	return err
}

// rewrite changes a copy, holds the files that it names then, and returns those that nothing holds any more.
func rewrite(t *store.Tx, e certentry.Entry, change func(*ECopy) error) (freed []digest.Digest, _ error) {
	before, _, err := ecopies.Get(t, ecopyKey(e))
	after := before
	after.Ref = e.Ref
	if err = cmp.Or(err, change(&after)); err != nil {
		return nil, err
	}
	for _, pair := range [][2]dossier.Attachment{{before.Scan, after.Scan}, {before.Signed, after.Signed}} {
		old, next := pair[0], pair[1]
		if next.Size > 0 {
			err = errors.Join(err, t.HoldBlob(next.Blob, ledger.RoomOwner("certify", next)))
		}
		if old.Size == 0 || old.Blob == next.Blob {
			continue
		}
		errRelease := t.ReleaseBlob(old.Blob, ledger.RoomOwner("certify", old))
		reused, errHeld := t.BlobHeld(old.Blob) // by a later dossier of the person
		if err = errors.Join(err, errRelease, errHeld); !reused {
			freed = append(freed, old.Blob)
		}
	}
	return freed, errors.Join(err, ecopies.Put(t, ecopyKey(e), after))
}

// erase follows the commit that has freed files. A crash before it leaves them without their keys, for the sweep.
func (b *Books) erase(ctx context.Context, freed []digest.Digest) {
	for _, file := range freed {
		b.Trays.Erase(ctx, file)
	}
}

// strikeECopy gives up the files of an entry that is being struck out. Call erase after the commit.
func (b *Books) strikeECopy(t *store.Tx, e certentry.Entry) (erase func(context.Context), err error) {
	if !e.Electronic {
		return func(context.Context) {}, nil
	}
	inTray := false
	freed, err := rewrite(t, e, func(c *ECopy) error {
		inTray = e.SignedAt == 0 && !c.Scanned()
		*c = c.struckOut()
		return nil
	})
	return func(ctx context.Context) {
		b.erase(ctx, freed)
		b.eraseTrays(ctx, e.Chain, inTray)
	}, err
}

// recall adds the recall of a struck entry's signed copy, in the name of the office that signed it.
func (b *Books) recall(t *store.Tx, e certentry.Entry, add func(store.Recalls, store.Recall) error) error {
	mayBeSigned := e.SignedAt != 0 || b.wasMerged(b.writer(t)) // the closed office may have signed it meanwhile
	if !e.Electronic || !mayBeSigned {
		return nil
	}
	return add(store.RecallsOf(t), store.Recall{Ref: recallRef(e), Office: string(b.writer(t)), At: e.Void().At})
}

// eraseTrays ends the trays of a dossier, unless they are needed for its other papers and hold nothing that must go.
func (b *Books) eraseTrays(ctx context.Context, chain digest.Digest, must bool) {
	if left, err := b.UnscannedIn(chain); must || err != nil || len(left) == 0 {
		b.Trays.EraseLoose(ctx, chain)
	}
}
