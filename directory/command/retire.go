package command

// KindRetire is the kind of Retire.
const KindRetire Kind = 120

// Retire takes versions and dated tables that will not be in force again out of the editions, some hundred at a time.
// The leader proposes it only while every node in use can fetch them.
type Retire struct{}

// Kind returns KindRetire.
func (*Retire) Kind() Kind { return KindRetire }

// Validate has nothing to check.
func (*Retire) Validate() error { return nil }
