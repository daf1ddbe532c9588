package outgoing

import (
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/numbering"
)

// OfResult finds the document of a result, also in inherited registers. It is zero for a result without a number.
func (r *Register) OfResult(ref string, issued time.Time) (d Document, err error) {
	err = r.Store.View(func(t *store.Tx) error {
		registers, err := t.WithInherited()
		for _, register := range registers {
			if err == nil && d.Number == "" {
				d, err = documentWithRef(register, issued.In(directory.Zone).Year(), ref)
			}
		}
		return err
	})
	return d, err
}

// documentWithRef reads one year. It decodes only rows that mention the reference.
func documentWithRef(t *store.Tx, year int, ref string) (d Document, err error) {
	err = eachNaming(t, year, [][]byte{[]byte(ref)}, func(e numbering.Entry[Document]) (bool, error) {
		if e.Of.Ref == ref {
			d = e.Of
		}
		return d.Number == "", nil
	})
	return d, err
}
