package state

import (
	"fmt"

	"motcua/directory"
	"motcua/directory/verdict"
)

// depositor sums up the deposits of an office.
type depositor struct {
	Sum   directory.DepositSum `cbor:"1,keyasint"`
	Bytes int                  `cbor:"2,keyasint"`
}

func depositorKey(office directory.OfficeCode) string { return "depositor/" + string(office) }

// depositedKey is the key of an id, or the prefix of all ids that begin with some bytes.
func depositedKey(office directory.OfficeCode, id []byte) string {
	return fmt.Sprintf("deposited/%s/%x", string(office), id)
}

// ChangeDeposits adds and removes deposits of an office. An office that has reached its bound can only remove.
func ChangeDeposits(s Store, office directory.OfficeCode, c directory.DepositChange) error {
	total, _, err := get[depositor](s, depositorKey(office))
	if err != nil {
		return err
	}
	if len(c.Add) > 0 && total.Bytes >= directory.MaxDeposited {
		return verdict.TooManyDeposits.Refuse(directory.MaxDeposited)
	}
	for _, d := range c.Add {
		key := depositedKey(office, d.ID[:])
		known, err := has(s, key)
		if err == nil && !known {
			total.Sum.Toggle(d.ID)
			total.Bytes += len(d.Encrypted)
			err = put(s, key, d)
		}
		if err != nil {
			return err
		}
	}
	for _, id := range c.Remove {
		key := depositedKey(office, id[:])
		d, known, err := get[directory.Deposit](s, key)
		if err != nil {
			return err
		}
		if known {
			total.Sum.Toggle(id)
			total.Bytes -= len(d.Encrypted)
			s.Delete(key)
		}
	}
	return put(s, depositorKey(office), total)
}

// depositPage is after how many bytes a page of deposits ends.
const depositPage = 64 << 10

// DepositsOf returns a page of the deposits of an office.
func DepositsOf(r Reader, office directory.OfficeCode, q directory.DepositQuery) (p directory.DepositPage, err error) {
	total, _, err := get[depositor](r, depositorKey(office))
	p.Same = total.Sum == q.Known
	if err != nil || p.Same {
		return p, err
	}
	after := depositedKey(office, q.After[:])
	size := 0
	add := func(key string, b []byte) error {
		if key <= after {
			return nil
		}
		if size >= depositPage {
			return errEnough
		}
		d, err := decodeRow[directory.Deposit](key, b)
		p.Deposits = append(p.Deposits, d)
		size += len(b)
		return err
	}
	// A scan cannot begin in the middle of a prefix, so each first byte of an id has its own.
	for first := int(q.After[0]); first <= 0xff && err == nil; first++ {
		err = r.Scan(depositedKey(office, []byte{byte(first)}), add)
	}
	return p, ignore(err, errEnough)
}
