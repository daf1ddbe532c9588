package commands

import (
	"cmp"
	"fmt"
	"io"
	"sync"
)

// output is a command's standard output. It remembers the first write that failed, so that commands can print without
// checking each line, and output that is cut short still ends in a failure. It is safe for concurrent use.
type output struct {
	w io.Writer

	mu     sync.Mutex
	failed error
}

func (o *output) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	n, err := o.w.Write(b)
	o.failed = cmp.Or(o.failed, err)
	return n, err
}

// Unwrap lets a command see whether it writes to a terminal.
func (o *output) Unwrap() io.Writer { return o.w }

// Err is nil if everything was written.
func (o *output) Err() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.failed == nil {
		return nil
	}
	return fmt.Errorf("the command has done its work, but its output is not whole: %w; free some space, "+
		"or send the output elsewhere", o.failed)
}
