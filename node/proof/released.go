package proof

// Prepare does nothing.
//
// Deprecated: a Prover is ready once its fields are set.
func (*Prover) Prepare() {}
