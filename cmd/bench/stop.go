package bench

import (
	"context"
	"io/fs"
)

// untilStopped returns an emit that fails once ctx has ended. A measurement that was cut short is no figure.
func untilStopped(ctx context.Context, emit func(Measure) error) func(Measure) error {
	return func(m Measure) error {
		if err := context.Cause(ctx); err != nil {
			return err
		}
		return emit(m)
	}
}

// inOrder runs steps one after the other, until one fails or ctx ends.
func inOrder(ctx context.Context, steps ...func(context.Context) error) error {
	return each(ctx, len(steps), 1, func(i int) error { return steps[i](ctx) })
}

// stoppableFS opens no file once ctx has ended, which stops [os.CopyFS].
type stoppableFS struct {
	ctx   context.Context
	files fs.FS
}

// Open implements fs.FS.
func (s stoppableFS) Open(name string) (fs.File, error) {
	if err := context.Cause(s.ctx); err != nil {
		return nil, err
	}
	return s.files.Open(name)
}
