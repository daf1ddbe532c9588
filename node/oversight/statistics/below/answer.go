// Package below gives an office the statistics of the offices below it, and the dossiers behind each number. It tells
// codes, procedures, times and offices, and nothing of a person.
//
// Each office is asked when a page is opened. For one that does not answer, the later of two things stands: its last
// answer, and what it has told the directory. That has only the statutory columns, of statutory periods.
package below

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attribution"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/national/bridge"
	"motcua/node/oversight/statistics"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// The numbers of an answer that are no [indicator.Cell].
const (
	Interlinked = "interlinked" // dossiers that another office or body worked on
	ByLetter    = "by-letter"   // … and got or signed on paper
	Rated       = "rated"
	Satisfied   = "satisfied"
	Unknown     = "unknown" // dossiers of other systems that no cell counts, for a later list omits them

	paced, took, legal = "paced", "took", "legal" // as in statistics.Pace

	// strict is 1 in every answer. Without it, a node of release 0.7 drops some numbers.
	strict = "strict"
)

// ByProcedure, as the List of a question, asks how many dossiers of each procedure were received.
const ByProcedure = "by-procedure"

// PaceOf reads the pace in the numbers of one office, or in their sum.
func PaceOf(n indicator.Numbers) statistics.Pace {
	return statistics.Pace{N: n[paced], Took: float64(n[took]), Legal: float64(n[legal])}
}

// PageSize is how many dossiers an answer has.
const PageSize = 50

// Question asks for the numbers of a period, or for the dossiers behind one of them. Keys are append only.
type Question struct {
	From   directory.Date `cbor:"1,keyasint"`
	To     directory.Date `cbor:"2,keyasint"`
	List   string         `cbor:"3,keyasint,omitempty"` // the name of that number
	Skip   int            `cbor:"4,keyasint,omitempty"`
	Fields []string       `cbor:"5,keyasint,omitempty"` // of work, that the list is limited to
}

// Answer is that of one office.
type Answer struct {
	Numbers  indicator.Numbers `cbor:"1,keyasint,omitempty"`
	Dossiers []Dossier         `cbor:"2,keyasint,omitempty"`
	Listed   int               `cbor:"3,keyasint,omitempty"` // on all pages
}

// Dossier is a line of a list.
type Dossier struct {
	Code   string `cbor:"1,keyasint"`
	Holder string `cbor:"2,keyasint"`             // an office, or Unknown where a later list of System omits it
	Figure []byte `cbor:"3,keyasint"`             // a packed indicator.Item
	System string `cbor:"560,keyasint,omitempty"` // that handles it, if this one does not
}

const topic = "statistics/below"

// Module declares the answers to offices above.
func (s *Service) Module() module.Module {
	return module.Module{Name: "below", Questions: peer.Topics{topic: peer.Serving(s.answer)}}
}

func (s *Service) answer(_ context.Context, from string, q Question) (out Answer, err error) {
	if !directory.Beneath(s.Code, directory.OfficeCode(from), s.Today(), s.Directory.Office) {
		return out, directory.Errorf("statistics", directory.Denied, "office %s is not above office %s", from, s.Code)
	}
	if q.From.Validate() != nil || q.To.Validate() != nil || q.To >= q.From.AddDays(statistics.MaxDays) {
		return out, directory.Errorf("statistics", directory.Invalid, "no period of up to %d days", statistics.MaxDays)
	}

	if q.List == ByProcedure {
		return s.countByProcedure(q)
	}

	numbers, listed, err := s.count(q)
	if err != nil {
		return out, err
	}
	mirrored, err := s.countMirrored(q, numbers)
	if err != nil {
		return out, err
	}
	if q.List != "" {
		return s.list(q, listed, mirrored)
	}

	pace, err := s.Figures.Pace(q.From, q.To, s.Now())
	numbers[paced], numbers[took], numbers[legal] = pace.N, int(pace.Took), int(pace.Legal)
	numbers[strict] = 1
	return Answer{Numbers: numbers}, err
}

func (s *Service) countByProcedure(q Question) (Answer, error) {
	numbers := indicator.Numbers{}
	err := s.Figures.Each(q.From, q.To, s.Now(), func(_ digest.Digest, i indicator.Item, cells indicator.Cells) {
		if cells.Has(indicator.Begun) {
			numbers[i.Procedure]++
		}
	})
	return Answer{Numbers: numbers}, err
}

// count returns the numbers of a period, and the dossiers of the one that is to be listed.
func (s *Service) count(q Question) (numbers indicator.Numbers, listed []digest.Digest, err error) {
	numbers = indicator.Numbers{}
	add := func(chain digest.Digest, name string, counts bool) {
		if counts {
			numbers[name]++
		}
		if counts && name == q.List {
			listed = append(listed, chain)
		}
	}

	err = s.Figures.EachReported(q.From, q.To, func(chain digest.Digest, i indicator.Item, cells indicator.Cells) {
		for cell := range indicator.Cell(len(indicator.Count{})) {
			add(chain, cell.String(), cells.Has(cell))
		}
		add(chain, Interlinked, i.Marks&indicator.Interlinked != 0)
		add(chain, ByLetter, i.Marks&indicator.ByLetter != 0)
	})
	if err != nil {
		return nil, nil, err
	}

	err = s.Store.View(func(t *store.Tx) error {
		period := indicator.Days(q.From, q.To, s.Now())
		ratings, err := attribution.Ratings(t, s.Code, period.From, period.Until)
		for _, r := range ratings {
			add(r.Chain, Rated, true)
			add(r.Chain, Satisfied, peer.Grade(r.Grade) != peer.Dissatisfied)
		}
		return err
	})
	return numbers, listed, err
}

// countMirrored adds the dossiers of other systems, and returns those that are to be listed.
func (s *Service) countMirrored(q Question, numbers indicator.Numbers) (listed []Dossier, err error) {
	wanted, lists := indicator.ParseCell(q.List)
	var n indicator.Count
	period := indicator.Days(q.From, q.To, s.Now())
	err = bridge.Lists{Env: s.Env}.EachReported(period, func(m bridge.Mirror, cells indicator.Cells) {
		n.Add(cells)
		if cells == 0 {
			numbers[Unknown]++
		}
		if !lists || !cells.Has(wanted) {
			return
		}
		if p, _ := s.Catalogue.Current(m.Procedure, s.Today()); len(q.Fields) == 0 || slices.Contains(q.Fields, p.Field) {
			item := m.Item()
			item.Version = p.Version
			d := Dossier{Code: m.Code, Figure: item.Pack(), System: m.System}
			if m.Omitted {
				d.Holder = Unknown
			}
			listed = append(listed, d)
		}
	})

	for cell, count := range n {
		if count > 0 {
			numbers[indicator.Cell(cell).String()] += count
		}
	}
	return listed, err
}

func (s *Service) list(q Question, chains []digest.Digest, mirrored []Dossier) (out Answer, err error) {
	add := func(d Dossier) {
		out.Listed++
		if out.Listed > q.Skip && len(out.Dossiers) < PageSize {
			out.Dossiers = append(out.Dossiers, d)
		}
	}

	err = s.Store.View(func(t *store.Tx) error {
		for _, chain := range chains {
			row, err := attribution.Row(t, chain)
			if ledger.UnlessNotFound(err) != nil {
				return err
			}
			p, _ := s.Catalogue.Procedure(row.Procedure, row.ProcVersion)
			if len(q.Fields) > 0 && !slices.Contains(q.Fields, p.Field) {
				continue
			}

			add(Dossier{Code: row.Code, Holder: row.Holder, Figure: row.Figure})
		}
		return nil
	})
	for _, d := range mirrored {
		add(d)
	}
	return out, err
}
