package web

// slot is a named place on a feature's page, which later features fill. P has the page and what it is about. The zero
// value is an empty slot.
type slot[P any] struct{ fillers []func(*call, P) error }

// add adds a filler, while features are mounted.
func (s *slot[P]) add(filler func(*call, P) error) { s.fillers = append(s.fillers, filler) }

// fill runs the fillers in the order of their features, until one fails.
func (s *slot[P]) fill(c *call, p P) error {
	for _, filler := range s.fillers {
		if err := filler(c, p); err != nil {
			return err
		}
	}
	return nil
}
