package outgoing

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

func (r *Register) documentSearch() lifecycle.Search {
	entries, _, _ := book.Places()
	s := lifecycle.Rows("outgoing_document", entries, documentRecords).Indexed(findDocuments)
	s.Sight = func(a directory.Account) lifecycle.Sight {
		if r.IsClerk(a) {
			return lifecycle.SeesAll
		}
		return lifecycle.SeesField
	}
	s.Misses = directory.Text{
		VI: "Sau khi hồ sơ bị tiêu hủy, sổ chỉ còn họ tên người nhận.",
		EN: "Once a dossier is destroyed, the register has only the recipient's name.",
	}
	return s
}

func documentRecords(t *store.Tx, e numbering.Entry[Document]) ([]lifecycle.Record, error) {
	d := e.Of
	if d.Chain.IsZero() && !d.IsOther() { // a report to another office
		return nil, nil
	}
	recipient, err := ledger.ApplicantOf(t, d.Chain)
	recipient.Name = cmp.Or(recipient.Name, d.Recipient)
	what := i18n.Address(d.Title, d.Code)
	return []lifecycle.Record{{
		At: e.At, Code: d.Number, What: directory.Text{VI: what, EN: what},
		Persons: []dossier.Applicant{recipient},
		Readers: lifecycle.Readers{Procedure: d.Procedure, Version: d.ProcVersion},
	}}, err
}

// findDocuments reads the years in which a person's dossiers were worked on. It decodes only rows with their codes.
func findDocuments(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	codes, err := codesByYear(t, who.Dossiers)
	for _, year := range sorting.Keys(codes) {
		err = errors.Join(err, eachNaming(t, year, codes[year], func(e numbering.Entry[Document]) (bool, error) {
			found, err := documentRecords(t, e)
			all = append(all, found...)
			return true, err
		}))
	}
	return all, err
}

func codesByYear(t *store.Tx, dossiers []digest.Digest) (map[int][][]byte, error) {
	yearOf := func(e dossier.Signed) int { return time.UnixMilli(e.Event.At).In(directory.Zone).Year() }
	codes := map[int][][]byte{}
	for _, root := range dossiers {
		events, s, err := ledger.ReadChain(t, root)
		if ledger.UnlessNotFound(err) != nil {
			return nil, err
		}
		if len(events) == 0 || s.Code == "" {
			continue
		}
		last := yearOf(events[len(events)-1])
		if !s.Status.Ended() { // an office that was asked decides after the last event of its copy
			last++
		}
		for year := yearOf(events[0]); year <= last; year++ {
			codes[year] = append(codes[year], []byte(s.Code))
		}
	}
	return codes, nil
}

// eachNaming visits the entries of a year whose stored bytes hold one of some words. It decodes no others.
func eachNaming(t *store.Tx, year int, words [][]byte, visit func(numbering.Entry[Document]) (bool, error)) error {
	entries, _, _ := book.Places()
	prefix := fmt.Sprintf("%04d/", year)
	return entries.Each(t, prefix, func(row store.Stored) (bool, error) {
		if !strings.HasPrefix(row.Name, prefix) {
			return false, nil
		}
		raw, err := row.Bytes()
		if !slices.ContainsFunc(words, func(word []byte) bool { return bytes.Contains(raw, word) }) {
			return true, err
		}

		e, err := store.Decode[numbering.Entry[Document]](row)
		if err != nil {
			return false, err
		}
		return visit(e)
	})
}
