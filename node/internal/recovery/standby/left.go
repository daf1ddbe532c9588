package standby

// HasLeft tells whether the office of a folder has moved away, or was taken over. It needs no lock.
func HasLeft(dir string) bool {
	var s primaryState
	return primaryFileIn(dir).Load(&s) == nil && !s.Left.IsZero()
}
