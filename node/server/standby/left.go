package standby

import "errors"

// HasLeft tells whether the office of a folder has moved away, or was taken over. It needs no lock.
func HasLeft(dir string) bool {
	var s primaryState
	return primaryFileIn(dir).Load(&s) == nil && !s.Left.IsZero()
}

// OpenLeft is [OpenPrimary] for reading a folder that its office has left, or may have left without its knowledge. The
// primary never gets a lease, so only minor updates pass, such as those of the access log. Do not run its job.
func OpenLeft(dir string) (*Primary, error) {
	var s primaryState
	if err := primaryFileIn(dir).Load(&s); err != nil {
		return nil, err
	}
	if s.Left.IsZero() && !s.Leased && s.Term == 0 {
		return nil, errors.New("its office has not left this folder; start it with motcua node serve")
	}
	p := newPrimary(dir)
	p.state.Leased = true
	return p, nil
}
