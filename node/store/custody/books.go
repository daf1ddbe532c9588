package custody

import (
	"strings"

	"motcua/directory"
	"motcua/node/store"
)

// EachBooks calls fn with the own books, and then with those of each closed office that are kept here.
func EachBooks(s *store.Store, fn func(*store.Tx) error) error {
	return s.View(func(t *store.Tx) error {
		all, err := t.WithInherited()
		for i := 0; err == nil && i < len(all); i++ {
			err = fn(all[i])
		}
		return err
	})
}

// Qualify tells the number of an inherited record from an own one: "2026-1@H32.212". Office is "" for this one.
func Qualify(number, office string) string {
	if office == "" {
		return number
	}
	return number + "@" + office
}

// Split is the reverse of [Qualify]. What ends in no office's code is a number as a whole.
func Split(qualified string) (number, office string) {
	number, office, _ = strings.Cut(qualified, "@")
	if directory.OfficeCode(office).Validate() != nil {
		return qualified, ""
	}
	return number, office
}
