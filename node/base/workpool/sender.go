package workpool

import "context"

// Sender is who asks for a job. It decides the order of jobs, and gives no right. The zero Sender is the office
// itself: its staff, its programs and its own jobs.
type Sender struct {
	Visitor bool
	Address string // of a visitor's network
	Session string // tells visitors of one network apart
}

type senderKey struct{}

// WithSender names the sender of the jobs of a request. The function is called when a job is asked for.
func WithSender(ctx context.Context, sender func() Sender) context.Context {
	return context.WithValue(ctx, senderKey{}, sender)
}

func senderOf(ctx context.Context) Sender {
	if sender, ok := ctx.Value(senderKey{}).(func() Sender); ok {
		return sender()
	}
	return Sender{}
}
