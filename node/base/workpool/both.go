package workpool

import (
	"fmt"
	"runtime/debug"
)

// Both does two steps of one job at the same time. If the second panics, Both does so in the caller's goroutine,
// where it ends only the request.
func Both(first, second func()) {
	fault := make(chan any, 1)
	go func() {
		defer close(fault)
		defer func() {
			if p := recover(); p != nil {
				fault <- fmt.Sprintf("%v\n%s", p, debug.Stack())
			}
		}()
		second()
	}()
	first()
	if p := <-fault; p != nil {
		panic(p)
	}
}
