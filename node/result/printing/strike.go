package printing

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/node/document/layout"
	"motcua/node/store"
)

// struck stands in a register for a dossier that was destroyed.
const struck = "(đã tiêu hủy)"

// StrikeOut leaves in the registers only the codes of some dossiers, which are given by their chains. The lines of the
// other dossiers stay.
func (p *Printer) StrikeOut(ctx context.Context, codes map[digest.Digest]string) error {
	var hit []Register
	err := p.Store.View(func(t *store.Tx) error {
		return t.Prints().Each(registerName(""), func(b []byte) error {
			var r Register
			err := cbor.UnmarshalKept(b, &r)
			if slices.ContainsFunc(r.Chains, func(chain digest.Digest) bool { return codes[chain] != "" }) {
				hit = append(hit, r)
			}
			return err
		})
	})
	for _, r := range hit {
		err = errors.Join(err, p.Store.Update(ctx, func(t *store.Tx) error { return strikeOut(t, r, codes) }))
	}
	return err
}

func strikeOut(t *store.Tx, r Register, codes map[digest.Digest]string) error {
	var gone []string
	r.Chains = slices.DeleteFunc(r.Chains, func(chain digest.Digest) bool {
		if codes[chain] != "" {
			gone = append(gone, codes[chain])
		}
		return codes[chain] != ""
	})
	prints, s := t.Prints(), layout.Sheet{}
	if b, _ := prints.Get(wordsName(r.ID)); cbor.UnmarshalKept(b, &s) != nil { // a damaged sheet is none
		return errors.Join(prints.Drop(pdfName(r.ID, "")), t.WantRewrite())
	}
	for _, block := range s.Blocks {
		if block.Table != nil {
			strikeLines(block.Table.Rows, gone)
		}
	}
	replace := func(name string, v any) error {
		b, err := cbor.Marshal(v)
		return errors.Join(err, prints.Replace(name, b))
	}
	return errors.Join(replace(wordsName(r.ID), s), replace(registerName(r.ID), r), prints.Drop(pdfName(r.ID, "")),
		t.WantRewrite())
}

// strikeLines empties the lines that have one of the codes, but for that and their number.
func strikeLines(lines [][]string, codes []string) {
	isGone := func(word string) bool { return slices.Contains(codes, word) }
	for _, line := range lines {
		for i, cell := range line {
			words := strings.Fields(cell)
			at := slices.IndexFunc(words, isGone)
			if at < 0 {
				continue
			}
			number := line[0]
			clear(line)
			if _, err := strconv.Atoi(number); err == nil {
				line[0] = number
			}
			line[i] = words[at] + "\n" + struck
			break
		}
	}
}
