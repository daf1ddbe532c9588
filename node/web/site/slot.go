package site

// Slot is a named place on a feature's page, which later features fill. P has the page and what it is about. The zero
// value is an empty slot. Its methods are not inlined, because every feature compiles them again for each P.
type Slot[P any] struct{ fillers []func(*Request, P) error }

// Add adds a filler, while features are mounted.
//
//go:noinline
func (s *Slot[P]) Add(filler func(*Request, P) error) { s.fillers = append(s.fillers, filler) }

// Fill runs the fillers in the order of their features, until one fails.
//
//go:noinline
func (s *Slot[P]) Fill(c *Request, p P) error {
	for _, filler := range s.fillers {
		if err := filler(c, p); err != nil {
			return err
		}
	}
	return nil
}
