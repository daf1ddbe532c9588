package bundle

import (
	"context"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/replication"
)

const rosterLabel = "motcua roster v1"

// sealedRoster is the body of a roster's record. Keys are append only.
type sealedRoster struct {
	Key      []byte `cbor:"1,keyasint"` // the data key, sealed to the office
	Accounts []byte `cbor:"2,keyasint"` // one chunk
}

// RosterSink is a [Sink] that also takes a roster.
type RosterSink interface {
	// Roster takes the record, unverified: see [OpenRoster]. It returns ErrPassed for one that changes nothing.
	Roster(context.Context, signed.Record) error
}

// SealRoster adds the accounts of an office's staff. They are encrypted to that office, and signed by the writer.
func (c *Contents) SealRoster(writer *signed.Key, office replication.Peer, accounts any) error {
	plain, err := cbor.Marshal(accounts)
	if err != nil {
		return err
	}

	key := encrypt.NewKey()
	sealedKey, err := encrypt.SealKey(office.Keys.Seal, rosterLabel, key)
	if err != nil {
		return err
	}
	body, err := cbor.Marshal(sealedRoster{sealedKey, encrypt.NewCipher(key).Seal(0, true, plain)})
	if err != nil {
		return err
	}

	c.rosterFor = office.Name
	c.roster, err = signed.SignOne(writer, rosterLabel, body)
	return err
}

// OpenRoster checks that the writer has signed a roster, and decodes its accounts with one of the office's keys.
func OpenRoster(r signed.Record, writer *signed.PublicKey, office *machinekey.Ring, accounts any) error {
	if err := r.Verify(writer, rosterLabel); err != nil {
		return err
	}
	var sealed sealedRoster
	if err := cbor.Unmarshal(r.Body, &sealed); err != nil {
		return err
	}

	for _, id := range office.All() {
		key, err := id.Seal.OpenKey(rosterLabel, sealed.Key)
		if err != nil {
			continue
		}
		plain, err := encrypt.NewCipher(key).Open(0, true, sealed.Accounts)
		if err != nil {
			return err
		}
		return cbor.Unmarshal(plain, accounts)
	}
	return fmt.Errorf("it is for another key of this office: %w", encrypt.ErrOpen)
}

func (b *reader) roster(r signed.Record) {
	sink, takes := b.sink.(RosterSink)
	if !takes {
		return
	}
	if err := sink.Roster(b.ctx, r); err != nil {
		b.fault(digest.Digest{}, err)
		return
	}
	b.report.Roster = true
}
