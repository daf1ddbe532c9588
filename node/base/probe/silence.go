package probe

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/url"
	"os"
	"syscall"
)

// IsSilence tells whether an error is one of the network or of TLS, so that the system itself has said nothing.
func IsSilence(err error) bool {
	_, request := errors.AsType[*url.Error](err)
	_, connection := errors.AsType[*net.OpError](err)
	_, certificate := errors.AsType[*tls.CertificateVerificationError](err)
	_, plain := errors.AsType[tls.RecordHeaderError](err)
	return request || connection || certificate || plain || isTimeout(err)
}

func isTimeout(err error) bool {
	e, ok := errors.AsType[net.Error](err)
	return ok && e.Timeout() || errors.Is(err, context.DeadlineExceeded) || errors.Is(err, os.ErrDeadlineExceeded)
}

// Unreachable explains why a call got no answer. It leaves out the request's address, which may hold a token.
func Unreachable(check string, err error) Finding {
	if e, ok := errors.AsType[*url.Error](err); ok {
		err = e.Err
	}
	f := Finding{Check: check, Verdict: Silent}
	name, unknown := errors.AsType[*net.DNSError](err)
	certificate, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case unknown:
		f.Says = "the name " + name.Name + " was not found"
		f.Remedy = "Check the address, and that this machine reaches a name server."
	case untrusted:
		f.Verdict, f.Says = Differs, "its certificate is not trusted: "+certificate.Err.Error()
		f.Remedy = "Check the address and this machine's clock. If a private authority has signed it, trust that one."
	case errors.Is(err, syscall.ECONNREFUSED):
		f.Says, f.Remedy = "the connection was refused", "Check host and port, and ask whether the service runs."
	case isTimeout(err):
		f.Says = "no answer came in time"
		f.Remedy = "Check the connection and the firewall, and ask whether the service admits this machine's address."
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, syscall.ECONNRESET):
		f.Says = "the connection was closed without an answer"
		f.Remedy = "Check the port and whether it expects TLS. Then try again."
	default:
		f.Says, f.Remedy = err.Error(), "Check the address and the connection. Then try again."
	}
	return f
}
