package transport

import "os"

// stackRoom is what taking or sending a parcel needs of a stack, in bytes.
const stackRoom = 12 << 10

// WithRoom calls f on a stack that has room for deep calls. A new goroutine begins with a small one, which is copied
// to twice its size each time that it does not do. Growing while nothing is on it costs nearly nothing.
func WithRoom(f func()) {
	grow()
	f()
}

//go:noinline
func grow() byte {
	var room [stackRoom]byte
	return room[len(os.Args)%stackRoom] // so that the compiler cannot leave it out
}
