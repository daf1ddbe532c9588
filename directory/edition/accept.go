package edition

import "motcua/crypto/digest"

// Accept is [Receive] and [Signed.Follow] in one, and hashes no body twice. It also returns the step from the edition
// that the reader holds, which has the number 0 if there is none worth finding. Base may be called more than once.
func Accept(b []byte, held Held, base func() ([]byte, error), t Trust) (Signed, *Edition, Step, Trust, error) {
	s, step, err := receive(b, held, base)
	if err != nil {
		return Signed{}, nil, Step{}, t, err
	}

	isWhole, body := step.Number == 0, step.Body // a delta was checked against the digest that it names
	if isWhole {
		body = s.Digest()
	}
	e, next, err := s.follow(t, body)
	if err != nil {
		return Signed{}, nil, Step{}, t, err
	}

	if isWhole && held.Number > 0 {
		step = findStep(held, base, Held{Number: e.Number, Body: body}, s.Body)
	}
	return s, e, step, next, nil
}

// findStep compares a body with the one before, unless that cannot be read.
func findStep(from Held, base func() ([]byte, error), to Held, body []byte) Step {
	old, err := base()
	if err != nil {
		return Step{}
	}

	// A step to a body of mostly other bytes takes long to find, and is too large to keep.
	if len(body) > 2*len(old)+MaxStep || digest.Of(old) != from.Body {
		return Step{}
	}
	return Step{
		Base: from.Number, BaseBody: from.Body, Number: to.Number, Body: to.Body, Size: uint64(len(body)),
		Ops: diff(old, body),
	}
}
