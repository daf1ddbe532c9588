package state

import (
	"encoding/hex"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/verdict"
)

// pointing is an office that has pointers.
type pointing struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	Secret directory.Tag        `cbor:"2,keyasint"`
	Count  int                  `cbor:"3,keyasint"`
}

func pointerKey(office directory.OfficeCode, t directory.Tag) string {
	return "pointer/" + string(office) + "/" + hex.EncodeToString(t[:])
}

// Point adds to the pointers of an office. Those of an earlier secret stay, and nobody finds them.
func Point(s Store, office directory.OfficeCode, p directory.Pointers) error {
	row, _, err := get[pointing](s, "pointing/"+string(office))
	if err != nil {
		return err
	}
	if row.Count >= directory.MaxPointers {
		return verdict.TooManyPointers.Refuse(directory.MaxPointers)
	}
	for _, tag := range p.Tags {
		known, errRead := has(s, pointerKey(office, tag))
		if err = errors.Join(err, errRead); !known {
			row.Count++
			err = errors.Join(err, put(s, pointerKey(office, tag), true))
		}
	}
	return errors.Join(err, put(s, "pointing/"+string(office), pointing{office, p.Secret, row.Count}))
}

// Unpoint removes pointers of an office.
func Unpoint(s Store, office directory.OfficeCode, tags []directory.Tag) error {
	row, points, err := get[pointing](s, "pointing/"+string(office))
	if err != nil || !points {
		return err
	}
	for _, tag := range tags {
		known, errRead := has(s, pointerKey(office, tag))
		if err = errors.Join(err, errRead); known {
			row.Count--
			s.Delete(pointerKey(office, tag))
		}
	}
	return errors.Join(err, put(s, "pointing/"+string(office), row))
}

// Follow answers probes. It takes one for each office.
func Follow(r Reader, probes []directory.Probe) (out directory.Pointed, _ error) {
	offices, err := list[pointing](r, "pointing/")
	for _, o := range offices {
		i := slices.IndexFunc(probes, func(p directory.Probe) bool { return p.Office == o.Office })
		if i < 0 || probes[i].Secret != o.Secret {
			out.Unasked = append(out.Unasked, o.Office)
			continue
		}
		holds, errRead := has(r, pointerKey(o.Office, probes[i].Tag))
		if err = errors.Join(err, errRead); holds {
			out.Holders = append(out.Holders, o.Office)
		}
	}
	return out, err
}
