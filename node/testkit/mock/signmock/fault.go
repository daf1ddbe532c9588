package signmock

import (
	"io"
	"net/http"
)

// Fault is how a mock misbehaves until another is set.
type Fault string

// The faults of all mocks.
const (
	None        Fault = ""
	Down        Fault = "down"         // status 503; a PC opens no socket
	Silent      Fault = "silent"       // no answer until the caller gives up
	Busy        Fault = "busy"         // status 429
	OtherFormat Fault = "other-format" // a web page under status 200
)

// The faults of a [Phone].
const (
	Under200 Fault = "under-200" // errors come under status 200
	WrongKey Fault = "wrong-key" // the signatures fit no digest
	// LostAnswer: a phone's request has its effect, and gets status 504. A PC posts each file twice.
	LostAnswer Fault = "lost-answer"
)

// The faults of a [PC].
const (
	Cancelled Fault = "cancelled" // the person closes the window
	Unplugged Fault = "unplugged" // the token is pulled out after half of the files, and the socket breaks
	Rewritten Fault = "rewritten" // the file is written anew before it is signed
	Commented Fault = "commented" // a comment is added before the signature
	OverText  Fault = "over-text" // the picture is put onto the text
	Unsigned  Fault = "unsigned"  // the file comes back as it was
)

// answers tells whether the fault has answered a request.
func (f Fault) answers(w http.ResponseWriter, r *http.Request) bool {
	switch f {
	case Down:
		w.WriteHeader(http.StatusServiceUnavailable)
	case Busy:
		w.WriteHeader(http.StatusTooManyRequests)
	case Silent:
		<-r.Context().Done()
	case OtherFormat:
		io.WriteString(w, "<html><body>Cổng dịch vụ</body></html>")
	default:
		return false
	}
	return true
}
