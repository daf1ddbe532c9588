package state

import (
	"errors"
	"fmt"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/command"
)

// forget makes the changes of what offices have destroyed.
func (t reportTable) forget(c command.Command) error {
	switch c := c.(type) {
	case *command.FileDestruction:
		return t.fileDestruction(c)
	case *command.Unpoint:
		return Unpoint(t, c.Office, c.Tags)
	}
	return without(c)
}

func (t reportTable) fileDestruction(c *command.FileDestruction) error {
	d, err := directory.ReadDestruction(c.Certificate)
	for _, item := range d.Items {
		err = errors.Join(err, t.dropTracks(c.From, item))
	}
	return errors.Join(err, FileDestruction(t, c.Certificate))
}

// dropTracks removes the tracks of a dossier, if the office may report them. No later report brings them back.
func (t reportTable) dropTracks(from directory.OfficeCode, item directory.Destroyed) error {
	_, may, err := t.mayReport(from, directory.Track{Code: item.Code, Alias: item.Alias, Root: from, AsOf: 1})
	for _, code := range []string{item.Code, item.Alias} {
		if err != nil || !may || code == "" {
			break
		}
		old, _, errOld := get[directory.Track](t, "track/"+code)
		if old.Alias != "" && old.Alias != item.Alias && errOld == nil {
			continue // the code was given twice, and this is the other dossier
		}
		t.Delete("track/" + code)
		t.Delete("alias/" + code)
		err = errors.Join(errOld, t.unlist(old.Applicant, code), put(t, "destroyed/"+code, true))
	}
	return err
}

// unlist takes a code off an applicant's list.
func (t reportTable) unlist(applicant directory.AccountID, code string) error {
	if applicant == "" {
		return nil
	}
	keys := []string{"mine/" + string(applicant) + "/" + code}
	err := t.Scan("places/"+string(applicant)+"/", func(key string, b []byte) error {
		if listed, err := decodeRow[string](key, b); err == nil && listed == code { // the other rows are counts
			keys = append(keys, key)
		}
		return nil
	})
	for _, key := range keys {
		t.Delete(key)
	}
	return err
}

func destructionKey(number uint64) string { return fmt.Sprintf("destruction/%012d", number) }

// FileDestruction adds a certificate to the list, unless it is there.
func FileDestruction(s Store, certificate signed.Record) error {
	name := "destruction-of/" + certificate.ID().String()
	known, err := has(s, name)
	filed, _, errFiled := get[uint64](s, "meta/destructions")
	if err = errors.Join(err, errFiled); err != nil || known {
		return err
	}
	return errors.Join(put(s, destructionKey(filed), certificate), put(s, name, filed),
		put(s, "meta/destructions", filed+1))
}

// destructionPage is after how many bytes a page of certificates ends.
const destructionPage = 64 << 10

// Destructions returns a page of the certificates behind the first so many.
func Destructions(r Reader, skip uint64) (p directory.DestructionPage, err error) {
	p.Filed, _, err = get[uint64](r, "meta/destructions")
	for size := 0; err == nil && skip < p.Filed && size < destructionPage; skip++ {
		var c signed.Record
		c, _, err = get[signed.Record](r, destructionKey(skip))
		p.Certificates, size = append(p.Certificates, c), size+len(c.Body)+len(c.Signature)
	}
	return p, err
}
