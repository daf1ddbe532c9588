package formfile

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory/release/depot"
)

// Lacking returns those of some files that are not here.
func (f Folder) Lacking(named []digest.Digest) []digest.Digest {
	return slices.DeleteFunc(slices.Clone(named), f.Has)
}

// Fetch stores files one after the other. One that no server has does not hold up the rest.
func (f Folder) Fetch(ctx context.Context, from depot.Client, ids []digest.Digest) (unknown error) {
	for _, id := range ids {
		file, err := from.File(ctx, id)
		if errors.Is(err, depot.ErrNoFile) {
			unknown = fmt.Errorf("file %s of the catalogue: %w; the editor must upload it", id.Short(), err)
			continue
		}
		if err != nil {
			return err
		}
		if err := f.Put(file); err != nil {
			return err
		}
	}
	return unknown
}
