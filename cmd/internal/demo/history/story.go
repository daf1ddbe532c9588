package history

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"time"

	"motcua/cmd/internal/demo/specimen"
	"motcua/cmd/internal/demo/timeline"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store/blob"
	"motcua/node/store/env"
)

// slot counts working time.
type slot = timeline.Slot

// Lengths of working time.
const (
	hour    = timeline.Hour
	workday = timeline.Workday
)

// story is one dossier, or one visit for certification, while it happens.
type story struct {
	*director
	scene
	*dice
	matter
	wait timeline.WaitFunc
	now  slot

	clerk   Officer
	account env.Citizen // zero for who comes to the counter
	root    digest.Digest
	code    string
	due     time.Time // of the chain at hand; zero before the acceptance
	late    bool      // it was slow
}

func (d *director) newStory(n int, sc scene) *story {
	r := &dice{Rand: rand.New(rand.NewPCG(d.seed, uint64(n)+1)), commune: nhaTrang, serial: n * personsPerStory}
	switch sc.at {
	case d.Home:
		r.commune = dienKhanh
	case d.Island:
		r.commune = truongSa
	}
	return &story{director: d, scene: sc, dice: r, clerk: pick(r, sc.at.Clerks...)}
}

func (s *story) play(wait timeline.WaitFunc) error {
	s.wait = wait
	if err := s.skip(s.arrives); err != nil {
		return err
	}
	s.dossiers.Add(1)
	if s.certifies != 0 {
		return s.certify()
	}
	err := s.file()
	if err == nil && s.twist != refused {
		err = s.work(s.at, s.root)
	}
	switch rests := errors.Is(err, timeline.ErrPresent) && s.code != ""; {
	case rests && s.voice == complains:
		return s.complain()
	case rests && s.talk != nil:
		return s.converse()
	case err != nil || s.twist == refused:
		return err
	}
	return s.speak()
}

// skip lets some working time pass.
func (s *story) skip(n slot) error {
	s.now += n
	w := timeline.Wake{At: s.hours.Start(s.now).Add(time.Duration(s.IntN(240)) * time.Second)}
	if s.root.IsZero() {
		w.Counter = s.at.Code
	}
	return s.wait(w)
}

// pause waits at a stage for at most some working time, and leaves most of the time until the due date. The scene may
// have it wait longer.
func (s *story) pause(at stage, most slot) error {
	if at == s.rests {
		return timeline.ErrPresent
	}
	if !s.due.IsZero() && at == s.slow && !s.late {
		s.late = true
		return s.skip(max(0, s.hours.Left(s.now, s.due)) + s.slots(2*hour, 2*workday))
	}
	if at == check && s.rests == signature && !s.overdue { // it was proposed a short while ago
		return s.skip(max(1, s.hours.Last-s.now-s.slots(3, 2*hour)))
	}
	if !s.due.IsZero() && at < collection {
		most = min(most, s.hours.Left(s.now, s.due)/3)
	}
	if s.rests != 0 { // it must get there
		most = min(most, (s.hours.Last-s.now)/3)
	}
	return s.skip(s.slots(max(1, most/3), max(1, most)))
}

// day is the date in the story.
func (s *story) day() directory.Date { return directory.DateOf(s.hours.Start(s.now)) }

// scan draws a paper.
func (s *story) scan(p specimen.Paper) (*blob.Upload, error) {
	scanner := <-s.scanners
	defer func() { s.scanners <- scanner }()
	file, err := scanner.PNG(p)
	return &blob.Upload{Name: p.Title + ".png", Body: bytes.NewReader(file)}, err
}

// specialist is the one for the story's procedure.
func (s *story) specialist(o *Office) Officer {
	return o.Specialists[min(s.procedure.field, len(o.Specialists)-1)]
}

// signatory is the deputy, where there is one. The head signs what concerns building.
func (s *story) signatory(o *Office) Officer {
	if s.procedure.code == building.code {
		return o.head()
	}
	return o.Signatories[0]
}
