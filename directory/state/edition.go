package state

import (
	"errors"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/verdict"
)

// The bodies of the last editions are kept in a ring of slots, in pieces.
const (
	slots     = 4
	pieceSize = 16 << 10
)

// Head describes an edition that was cut.
type Head struct {
	Number uint64        `cbor:"1,keyasint"`
	Index  uint64        `cbor:"2,keyasint"`
	Cut    int64         `cbor:"3,keyasint"` // Unix milliseconds
	Digest digest.Digest `cbor:"4,keyasint"`
	Size   uint64        `cbor:"5,keyasint"` // 0: nothing was cut under this number, which is the end of a gap
	Epoch  uint64        `cbor:"6,keyasint,omitempty"`
}

// cosignature is a member's signature; it counts for its number alone, as the slot is used again.
type cosignature struct {
	Number uint64        `cbor:"1,keyasint"`
	Record signed.Record `cbor:"2,keyasint"`
}

func headKey(number uint64) string { return fmt.Sprintf("edition/%d/head", number%slots) }

func signKey(number uint64, member string) string {
	return fmt.Sprintf("edition/%d/sign/%s", number%slots, member)
}

func bodyKey(number uint64) string { return fmt.Sprintf("%sedition/%d", BulkPrefix, number%slots) }

func pieceKey(key string, i int) string { return fmt.Sprintf("%s/%05d", key, i) }

// setPieces stores b below a key, in rows of at most pieceSize bytes.
func setPieces(s Store, key string, b []byte) {
	for i := 0; len(b) > 0; i++ {
		n := min(pieceSize, len(b))
		s.Set(pieceKey(key, i), b[:n])
		b = b[n:]
	}
}

func (t editionTable) cut(c *command.CutEdition) error {
	g, err := t.genesis()
	if err != nil {
		return err
	}
	held, err := Held(t, t.at)
	if err != nil {
		return err
	}
	if held {
		return verdict.PublicationUnderWay.Refuse()
	}
	prev, changed, err := Due(t)
	switch {
	case err != nil:
		return err
	case c.Number != prev.Number+1:
		return verdict.EditionNotNext.Refuse(prev.Number + 1)
	case !changed:
		return verdict.EditionUnchanged.Refuse(prev.Number)
	}
	e, err := t.build(g, c.Number, prev.Digest)
	if err != nil {
		return err
	}
	body, err := cbor.Marshal(e)
	if err != nil {
		return fmt.Errorf("edition %d: %w", e.Number, err)
	}
	if err := edition.CheckSize(body); err != nil {
		return verdict.EditionTooLarge.Because(err, edition.MaxBody)
	}

	h := Head{Number: c.Number, Index: t.index, Cut: t.at, Size: uint64(len(body)), Epoch: e.Epoch}
	if h.Digest, err = t.keepStep(prev, h.Number, body); err != nil {
		return err
	}
	setPieces(t, bodyKey(c.Number), body)
	return errors.Join(put(t, headKey(c.Number), h), put(t, "meta/cut", h))
}

// rawEdition encodes to the same bytes as an edition. Its procedures, which are most of it, are rows that were never
// decoded.
type rawEdition struct {
	edition.Edition
	Procedures []cbor.Raw `cbor:"14,keyasint"` // hides the field of Edition
}

func (t editionTable) build(g directory.Genesis, number uint64, prev digest.Digest) (*rawEdition, error) {
	at, err := StandingOf(t)
	if err != nil {
		return nil, err
	}
	e := &rawEdition{
		Version: edition.Version, Number: number, Index: t.index, Cut: t.at, Prev: prev,
		Genesis: g.Digest(), Province: g.Province, Prefix: g.Prefix, Members: at.Members, Epoch: at.Epoch}
	var errs [9]error
	e.Levels, errs[0] = list[directory.Level](t, "level/")
	e.Offices, errs[1] = list[directory.Office](t, "office/")
	e.Nodes, errs[2] = Nodes(t)
	e.Fields, errs[3] = list[directory.Field](t, "field/")
	e.Procedures, errs[4] = list[cbor.Raw](t, "procedure/")
	c, ok, err := get[directory.Calendar](t, "calendar")
	if ok {
		e.Calendar = &c
	}
	errs[5] = err
	e.Withdrawn, errs[6] = Withdrawals(t)
	annexes, err := list[cbor.Raw](t, "annex/")
	errs[7] = err
	e.Procedures, errs[8] = withRetiredLists(t, append(e.Procedures, annexes...))
	return e, errors.Join(errs[:]...)
}

func (t editionTable) cosign(c *command.CosignEdition) error {
	at, err := StandingOf(t)
	if err != nil {
		return err
	}
	h, ok, err := HeadOf(t, c.Number)
	if err != nil {
		return err
	}
	m, member := directory.MemberNamed(at.Members, c.Member)
	if !ok || !member || h.Epoch != at.Epoch {
		return verdict.NoEdition.Refuse(c.Number, c.Member)
	}
	keys, err := m.Identity.Keys()
	if err != nil {
		return err
	}
	if err := edition.CheckSignature(c.Record, keys.Sign, h.Number, h.Digest); err != nil {
		return verdict.BadCosignature.Because(err)
	}
	if err := put(t, signKey(c.Number, c.Member), cosignature{c.Number, c.Record}); err != nil {
		return err
	}
	return t.complete(h, at.Members)
}

// complete notes that an edition has a majority of signatures.
func (t editionTable) complete(h Head, members []directory.Member) error {
	signs, err := signatures(t, h.Number, members)
	if err != nil || len(signs) < edition.Majority(len(members)) {
		return err
	}
	done, err := Complete(t)
	if err != nil || done.Number >= h.Number {
		return err
	}
	return put(t, "meta/complete", h)
}

func signatures(r Reader, number uint64, members []directory.Member) ([]signed.Record, error) {
	var out []signed.Record
	for _, m := range members {
		c, ok, err := get[cosignature](r, signKey(number, m.Name))
		if err != nil {
			return nil, err
		}
		if ok && c.Number == number {
			out = append(out, c.Record)
		}
	}
	return out, nil
}

// Due returns the newest edition cut (zero if none) and whether the public tables have changed since.
func Due(r Reader) (h Head, changed bool, err error) {
	h, _, err = get[Head](r, "meta/cut")
	if err != nil {
		return h, false, err
	}
	public, err := PublicIndex(r)
	return h, public > h.Index, err
}

// Complete returns the newest edition with a majority of signatures, zero if none.
func Complete(r Reader) (Head, error) {
	return getOrZero[Head](r, "meta/complete")
}

// HeadOf returns the head of one of the last editions.
func HeadOf(r Reader, number uint64) (Head, bool, error) {
	h, ok, err := get[Head](r, headKey(number))
	return h, ok && h.Number == number, err
}

// Signed returns the member's signature under an edition, if it is there.
func Signed(r Reader, number uint64, member string) (bool, error) {
	c, ok, err := get[cosignature](r, signKey(number, member))
	return ok && c.Number == number, err
}

// SignedEdition returns one of the last editions with as many of its signatures as a reader asks for, and the
// successions that lead to who made them.
func SignedEdition(r Reader, number uint64) (edition.Signed, bool, error) {
	var s edition.Signed
	h, ok, err := HeadOf(r, number)
	if err != nil || !ok {
		return s, false, err
	}
	members, err := membersAt(r, h.Epoch)
	if err != nil {
		return s, false, err
	}
	if s.Cosignatures, err = signatures(r, number, members); err != nil {
		return s, false, err
	}
	s.Cosignatures = s.Cosignatures[:min(len(s.Cosignatures), edition.Majority(len(members)))] // each of them has 3.4 KB
	chain, err := Chain(r)
	if err != nil {
		return s, false, err
	}
	s.Epoch, s.Chain = h.Epoch, edition.After(chain, 0, h.Epoch)
	body, err := bodyOf(r, h)
	if err == nil && digest.Of(body) != h.Digest {
		err = fmt.Errorf("edition %d: its bytes are damaged: restore this server from another", number)
	}
	s.Body = body
	return s, err == nil, err
}

// bodyOf puts the pieces of a body together. It returns nil if one is missing, and does not check the digest.
func bodyOf(r Reader, h Head) ([]byte, error) { return readPieces(r, bodyKey(h.Number), h.Size) }

// readPieces returns the size bytes that setPieces has stored below a key, or nil if a piece is missing.
func readPieces(r Reader, key string, size uint64) ([]byte, error) {
	body := make([]byte, 0, min(size, edition.MaxBody))
	for i := 0; uint64(len(body)) < size; i++ {
		b, err := r.Get(pieceKey(key, i))
		if err != nil || len(b) == 0 {
			return nil, err
		}
		body = append(body, b...)
	}
	return body, nil
}
