package result

// Prepare does nothing.
//
// Deprecated: a Checker is ready once its fields are set.
func (*Checker) Prepare() {}
