package backupserver

import (
	"context"
	"errors"
	"testing"

	"motcua/replication"
	"motcua/replication/transport"
)

func TestOnlyAnOutageShowsThroughTheErrorOfAStore(t *testing.T) {
	route := Route{Via: func(replication.Name) []replication.Name { return []replication.Name{"dir-1"} }}
	for cause, want := range map[error]bool{transport.ErrUnreachable: true, replication.ErrUnknown: false} {
		fails := func(context.Context, replication.Name, string) (*transport.Stream, error) { return nil, cause }
		if _, err := route.open(t.Context(), "s3:main", Protocol, fails); errors.Is(err, cause) != want {
			t.Errorf("%q wraps %q: %t, want %t", err, cause, !want, want)
		}
	}
}
