package offer

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/customer"
	"motcua/node/dossier/eligibility"
)

// Held is what proactive services store about one person. It travels, and so do the types in it: keys are append
// only. The JSON members are promised to programs.
type Held struct {
	Row    *HeldRow    `cbor:"1,keyasint,omitempty" json:"list_of_residents,omitempty"`
	Offers []HeldOffer `cbor:"2,keyasint,omitempty" json:"offers,omitempty"` // the oldest first
	Stop   *HeldStop   `cbor:"3,keyasint,omitempty" json:"no_offers,omitempty"`
}

// Count is the number of records.
func (h Held) Count() int {
	n := len(h.Offers)
	if h.Row != nil {
		n++
	}
	if h.Stop != nil {
		n++
	}
	return n
}

// HeldRow is a person's row in the list of residents.
type HeldRow struct {
	Name      string         `cbor:"1,keyasint" json:"name"`
	Identity  string         `cbor:"2,keyasint" json:"identity"`
	Born      string         `cbor:"3,keyasint,omitempty" json:"born,omitempty"` // yyyy-mm-dd, yyyy-mm or yyyy
	Sex       string         `cbor:"4,keyasint,omitempty" json:"sex,omitempty"`
	Ethnicity string         `cbor:"5,keyasint,omitempty" json:"ethnicity,omitempty"`
	Address   string         `cbor:"6,keyasint,omitempty" json:"address,omitempty"`
	Phone     string         `cbor:"7,keyasint,omitempty" json:"phone,omitempty"`
	Facts     []string       `cbor:"8,keyasint,omitempty" json:"facts,omitempty"`
	Died      directory.Date `cbor:"9,keyasint,omitempty" json:"died,omitempty"`
	Brought   directory.Date `cbor:"10,keyasint" json:"list_brought"`
	Until     directory.Date `cbor:"11,keyasint" json:"list_kept_until"` // at the latest
}

// HeldOffer is an [Offer] without its code, which would let a clerk answer in the person's place.
type HeldOffer struct {
	Rule     string         `cbor:"1,keyasint" json:"rule"`
	Name     directory.Text `cbor:"2,keyasint,omitzero" json:"-"` // zero if the rule is in the annex no longer
	Day      directory.Date `cbor:"3,keyasint" json:"day"`
	Way      Way            `cbor:"4,keyasint,omitempty" json:"way,omitempty"`
	By       string         `cbor:"5,keyasint,omitempty" json:"by,omitempty"`
	Answer   Answer         `cbor:"6,keyasint,omitempty" json:"answer,omitempty"`
	Answered directory.Date `cbor:"7,keyasint,omitempty" json:"answered,omitempty"`
	Noter    string         `cbor:"8,keyasint,omitempty" json:"noted_by,omitempty"`
	Decision string         `cbor:"9,keyasint,omitempty" json:"decision,omitempty"`
	Until    directory.Date `cbor:"10,keyasint" json:"kept_until"` // it moves on while the case is open
}

// HeldStop is a no for all offers, or an officer's word of a death.
type HeldStop struct {
	Day   directory.Date `cbor:"1,keyasint" json:"day"`
	Dead  bool           `cbor:"2,keyasint,omitempty" json:"noted_as_dead,omitempty"`
	Until directory.Date `cbor:"3,keyasint" json:"kept_until"` // unless it is taken back
}

// HeldAbout finds the records of a number and a name. The caller has checked who asks. OtherName counts those that
// have the number under another name.
//
// A no for all, and an offer whose case has ended, have no name. They count as the person's, unless the list and the
// cases know the number only under another name.
func (s *Service) HeldAbout(ctx context.Context, identity, name string) (h Held, otherName int, _ error) {
	if identity == "" {
		return h, 0, nil
	}
	v, err := s.survey(ctx)
	if err != nil {
		return h, 0, err
	}
	row, err := s.firstRowOf(ctx, identity)
	if err != nil {
		return h, 0, err
	}
	var ownName, strangeName bool
	fits := func(written string) bool {
		same := customer.SameName(written, name)
		ownName, strangeName = ownName || same, strangeName || !same
		return same
	}
	if row != nil && fits(row.Name) {
		h.Row = row
	} else if row != nil {
		otherName++
	}
	named := map[string]bool{} // by the code of an offer: whether the name fits
	for _, it := range v.items {
		for _, p := range []eligibility.Person{it.To, it.Cause.Person} {
			if p.Identity == identity {
				named[it.Offer.Code] = fits(p.Name) || named[it.Offer.Code]
			}
		}
	}
	nameless, keys := ownName || !strangeName, v.keysOf(identity)
	for code, o := range v.offers {
		own, hasName := named[code]
		switch {
		case o.isVoid():
		case !hasName && !slices.ContainsFunc(o.Keys, func(key string) bool { return keys[key] }):
		case own || !hasName && nameless:
			h.Offers = append(h.Offers, v.heldOffer(o))
		default:
			otherName++
		}
	}
	sorting.SortFunc(h.Offers, func(a, b HeldOffer) int {
		return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.Rule, b.Rule))
	})
	if halt, ok := v.stopOf(identity); ok && nameless {
		h.Stop = &HeldStop{halt.Day, halt.Dead, halt.until()}
	} else if ok {
		otherName++
	}
	return h, otherName, nil
}

// keysOf are the fingerprints that the cases of a number have, whatever their matter.
func (v *Survey) keysOf(identity string) map[string]bool {
	out := map[string]bool{}
	for _, r := range v.Rules.Rules {
		for _, name := range v.fingerprints(r.Matter + "/number/" + identity) {
			out[name] = true
		}
	}
	return out
}

func (v *Survey) heldOffer(o Offer) HeldOffer {
	r, _ := v.Rules.Rule(o.Rule)
	until := max(o.Day, o.Answered, v.progress[o.Code].Seen).AddDays(offerDays)
	return HeldOffer{o.Rule, r.Name, o.Day, o.Way, o.By, o.Answer, o.Answered, o.Noter, o.Decision, until}
}

// firstRowOf searches the office's own list, and then the inherited ones.
func (s *Service) firstRowOf(ctx context.Context, identity string) (*HeldRow, error) {
	all, err := s.allLists()
	for _, l := range all {
		if row, err := s.rowOf(ctx, l.List, identity); row != nil || err != nil {
			return row, err
		}
	}
	return nil, err
}

// rowOf is nil where a list lacks a number.
func (s *Service) rowOf(ctx context.Context, l List, identity string) (*HeldRow, error) {
	if found, err := s.mentions(ctx, l, identity); !found {
		return nil, err
	}
	s.reading.Lock() // one decoded list is in memory at a time
	defer s.reading.Unlock()
	all, err := s.residentsOf(ctx, l)
	i := slices.IndexFunc(all, func(r eligibility.Resident) bool { return r.Identity == identity })
	if err != nil || i < 0 {
		return nil, err
	}
	r := all[i]
	return &HeldRow{
		r.Name, r.Identity, r.Born, r.Sex, r.Ethnicity, r.Address, r.Phone, r.Facts, r.Died, l.Day, l.Until(),
	}, nil
}

// mentions searches the text of a list. Every office is asked about a person, and most need not decode theirs.
func (s *Service) mentions(ctx context.Context, l List, identity string) (bool, error) {
	if l.Day == "" {
		return false, nil
	}
	file, err := s.Blobs.Open(ctx, l.File.Blob, l.File.Key)
	if err != nil {
		return false, fmt.Errorf("read the list of residents: %w", err)
	}
	defer file.Close()
	for text, number := bufio.NewReader(file), []byte(identity); ; {
		piece, err := text.ReadBytes('}')
		switch {
		case bytes.Contains(piece, number):
			return true, nil
		case errors.Is(err, io.EOF):
			return false, nil
		case err != nil:
			return false, fmt.Errorf("read the list of residents: %w", err)
		}
	}
}
