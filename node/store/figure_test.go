package store

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/golden"
)

// TestRowsAreListedByTheirFigure, as it is now and once, and the index holds still.
func TestRowsAreListedByTheirFigure(t *testing.T) {
	s := open(t, t.TempDir())
	row := func(chain, figure string) Row { return Row{Chain: name(chain), Kind: RowRoot, Figure: []byte(figure)} }
	update(t, s, func(tx *Tx) error {
		err := errors.Join(tx.Rows().Put(row("a", "1x")), tx.Rows().Put(row("b", "1b")), tx.Rows().Put(row("c", "2a")),
			tx.Rows().Put(row("d", "")))
		var dump bytes.Buffer
		for _, k := range tx.pending(nil, nil) {
			if bytes.HasPrefix(key(k), derived(tRowFigure)) || bytes.HasPrefix(key(k), derived(tRow)) {
				fmt.Fprintf(&dump, "%x = %x\n", k, tx.own.writes[k])
			}
		}
		golden.Check(t, "figures", dump.Bytes())
		return err
	})
	update(t, s, func(tx *Tx) error { return tx.Rows().Put(row("a", "1a")) })
	list := func(prefix, from string, n int) (out []string) {
		view(t, s, func(tx *Tx) error {
			return tx.Rows().Figures([]byte(prefix), []byte(from), func(figure []byte, chain digest.Digest) bool {
				if r, err := tx.Rows().Get(chain); err != nil || !bytes.Equal(r.Figure, figure) {
					t.Errorf("%s is listed for %+v: %v", figure, r, err)
				}
				out = append(out, string(figure))
				return len(out) < n
			})
		})
		return out
	}
	for _, c := range []struct {
		prefix, from string
		n            int
		want         []string
	}{{"", "", 9, []string{"1a", "1b", "2a"}}, {"1", "", 9, []string{"1a", "1b"}}, {"1", "1b", 9, []string{"1b"}},
		{"", "", 1, []string{"1a"}}, {"1", "2", 9, nil}} {
		if got := list(c.prefix, c.from, c.n); !slices.Equal(got, c.want) {
			t.Errorf("%q from %q: %q, want %q", c.prefix, c.from, got, c.want)
		}
	}
	if err := s.Update(t.Context(), func(tx *Tx) error {
		return tx.Rows().Put(row("e",
			string(make([]byte, MaxFigure+1))))
	}); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a figure without an end: %v", err)
	}
}
