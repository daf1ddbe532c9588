package publish

import (
	"context"
	"errors"
	"maps"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/indicator/published"
	"motcua/node/store"
)

// partsLabel is what an office signs its parts under.
const partsLabel = "motcua month parts v1"

// partRecords has the latest signed parts of each office.
const partRecords store.Book[signed.Record] = "published/parts"

// parts are those of all months of one office.
type parts struct {
	Office directory.OfficeCode     `cbor:"1,keyasint"`
	At     int64                    `cbor:"2,keyasint"` // when they were signed, Unix milliseconds
	Months map[published.Month]Part `cbor:"3,keyasint"`
	Signer digest.Digest            `cbor:"-"`
}

var errParts = errors.New("an office's part of interlinked work is out of range, or dated ahead")

// readParts verifies no signature.
func readParts(r signed.Record) (p parts, _ error) {
	if err := cbor.Unmarshal(r.Body, &p); err != nil {
		return p, err
	}
	p.Signer = r.Signer
	if p.Office.Validate() != nil || len(p.Months) > Months+1 {
		return p, errParts
	}
	for _, part := range p.Months {
		for _, c := range part.Columns() {
			if c.N < 0 || c.N > published.MaxEntries || c.Withheld && c.N != 0 {
				return p, errParts
			}
		}
	}
	return p, nil
}

func (h *Held) loadParts(_ string, r signed.Record) (bool, error) {
	p, err := readParts(r)
	if err != nil {
		return false, err
	}
	o := h.Offices[p.Office]
	o.parts = p
	h.Offices[p.Office] = o
	return true, nil
}

// trusts tells whether the key that signed some parts was valid then, as far as is known today.
func (s *Service) trusts(p parts) bool {
	_, err := s.KeyOf(string(p.Office), p.At, p.Signer)
	return err == nil
}

// signParts signs this office's parts, unless they are published as they are.
func (s *Service) signParts(ctx context.Context, months map[published.Month]Part) error {
	held, err := s.Held()
	if err != nil {
		return err
	}
	before := held.Offices[s.Code].parts
	if len(months) == 0 || maps.Equal(before.Months, months) && s.trusts(before) {
		return nil
	}
	body, err := cbor.Marshal(parts{Office: s.Code, At: max(s.Now().UnixMilli(), before.At+1), Months: months})
	if err != nil {
		return err
	}
	r, err := signed.SignOne(s.Key(), partsLabel, body)
	if err != nil {
		return err
	}
	if err := s.takeParts(ctx, r); err != nil {
		return err
	}
	s.announce()
	return nil
}

// takeParts verifies the parts of an office, and keeps them unless later ones are here.
func (s *Service) takeParts(ctx context.Context, r signed.Record) error {
	p, err := readParts(r)
	if err != nil {
		return err
	}
	if p.At > s.Now().Add(clockSlack).UnixMilli() {
		return errParts
	}
	key, err := s.KeyOf(string(p.Office), p.At, r.Signer)
	if err != nil {
		return err
	}
	if err := r.Verify(key, partsLabel); err != nil {
		return err
	}
	s.shelf.writing.Lock()
	defer s.shelf.writing.Unlock()
	held, err := s.Held()
	if err != nil || held.Offices[p.Office].parts.At >= p.At {
		return err
	}
	write := func(t *store.Tx) error { return partRecords.Put(t, string(p.Office), r) }
	return s.change(ctx, p.Office, write, func(o *Office) { o.parts = p })
}

// partsQuestion says when the parts were signed that the asker holds.
type partsQuestion struct {
	Signed map[directory.OfficeCode]int64 `cbor:"1,keyasint,omitempty"`
}

// serveParts answers with later ones, of any office. It also learns whether the asker has signed something.
func (s *Service) serveParts(_ context.Context, from string, q partsQuestion) (out []signed.Record, _ error) {
	held, err := s.Held()
	if err != nil {
		return nil, err
	}
	if asker := directory.OfficeCode(from); q.Signed[asker] > held.Offices[asker].parts.At {
		s.queue.addForSum(asker, partsTopic, uint64(q.Signed[asker]))
	}
	err = s.Store.View(func(t *store.Tx) error {
		for code, o := range held.Offices {
			if o.parts.At <= max(0, q.Signed[code]) || len(out) == maxFetched {
				continue
			}
			r, _, err := partRecords.Get(t, string(code))
			if err != nil {
				return err
			}
			out = append(out, r)
		}
		return nil
	})
	return out, err
}

// askParts fetches the parts that this node lacks. An office of an older release has none to give.
func (s *Service) askParts(ctx context.Context, office directory.OfficeCode, held *Held) (refused error) {
	q := partsQuestion{Signed: map[directory.OfficeCode]int64{}}
	for code, o := range held.Offices {
		q.Signed[code] = o.parts.At
	}
	all, err := call[[]signed.Record](ctx, s, monthTime, office, partsTopic, q)
	if err != nil {
		s.Log.Debug("parts of interlinked work not gathered", "peer", office, "err", err)
		return nil
	}
	for _, r := range all[:min(len(all), maxFetched)] {
		refused = errors.Join(refused, s.takeParts(ctx, r))
	}
	return refused
}
