package openid

// Prepare does nothing.
//
// Deprecated: a Provider is ready once its fields are set.
func (*Provider[S]) Prepare() {}
