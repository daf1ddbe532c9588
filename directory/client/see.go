package client

import (
	"context"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/crypto/translog"
	"motcua/directory"
)

// mostSights bounds how often a log is shown for one word: each time another server may answer, which saw another head
// last.
const mostSights = 5

// See shows the head of this node's log to a server of the directory, and returns its word that it has seen it: the
// record of a directory.Seen. Grown returns the head, and the proof that the log was only added to since it had so
// many entries; none where it is shorter.
func (c *Client) See(
	ctx context.Context, grown func(from uint64) (translog.Head, []digest.Digest, error),
) (signed.Record, error) {
	from := uint64(0)
	for range mostSights {
		log, growth, err := grown(from)
		if err != nil {
			return signed.Record{}, err
		}
		var s Sight
		if err := c.ask(ctx, "show the log", OpSee, Showing{Log: log, From: from, Growth: growth}, &s); err != nil {
			return signed.Record{}, err
		}
		if s.Word != nil {
			return *s.Word, nil
		}
		from = s.From
	}
	return signed.Record{}, directory.Errorf("show the log", directory.NoLeader,
		"the servers of the directory keep asking for different proofs: try again later")
}
