package store

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// ForgetOnce deletes the answers of [Tx.SetOnce] whose tokens are over. The caller sees to it that those never come
// again. It reads only keys, and after a crash the next call does the rest.
func (s *Store) ForgetOnce(ctx context.Context, isOver func(token string) bool) error {
	for from := tOnce.key(); ; {
		var over []key
		err := s.View(func(t *Tx) error {
			return t.scan(tOnce.key(), from, func(k key) (bool, error) {
				if isOver(strings.TrimSuffix(string(k[1:]), "\x00")) {
					over = append(over, slices.Clone(k))
				}
				return len(over) < erasedAtOnce, ctx.Err()
			})
		})
		if err != nil {
			return fmt.Errorf("read used tokens: %w", err)
		}
		if len(over) == 0 {
			return nil
		}

		err = s.Update(ctx, func(t *Tx) (err error) {
			for _, k := range over {
				err = errors.Join(err, t.set(k, nil))
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("forget used tokens: %w", err)
		}
		from = over[len(over)-1]
	}
}
