package papers

// Prepare does nothing.
//
// Deprecated: Trays are ready once their fields are set.
func (*Trays) Prepare() {}

// Prepare does nothing.
//
// Deprecated: a Viewer is ready once its fields are set.
func (*Viewer) Prepare() {}
