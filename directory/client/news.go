package client

import (
	"context"
	"time"

	"motcua/directory"
	"motcua/replication"
)

// NewsProtocol pushes the ids of accounts that change. The node sends the place in the log up to which it has heard,
// a uint64. The server answers with AccountNews as soon as there are any, and else with its next heartbeat. So it goes
// on in turns, and each place confirms the news before it.
const NewsProtocol = "accounts/1"

// MaxNews bounds the ids of one word. A node that has missed more is told of a gap.
const MaxNews = 1024

// AccountNews is one word of a server.
type AccountNews struct {
	Upto    uint64                `cbor:"1,keyasint"` // a place in the log
	Changed []directory.AccountID `cbor:"2,keyasint,omitempty"`
	// Gap says that the server does not know what has changed since the node's place: any account may have.
	Gap bool `cbor:"3,keyasint,omitempty"`
	// Held is how long the server has waited before this word, in milliseconds.
	Held uint32 `cbor:"4,keyasint,omitempty"`
	// Adrift says that the server knows no leader, and so cannot know what changes. The node ends the stream.
	Adrift bool `cbor:"5,keyasint,omitempty"`
}

// UntilHeartbeat is the time to a server's next heartbeat.
func UntilHeartbeat() time.Duration { return untilWord(time.Now()) }

// FollowAccounts hears from one server which accounts change after a place in the log. It calls heard with each word,
// and with the time that the word took there and back. What the client reads afterwards includes those changes. It
// turns to the next server when one is adrift. It returns when ctx ends, or a server is silent or refuses.
func (c *Client) FollowAccounts(ctx context.Context, after uint64, heard func(AccountNews, time.Duration)) error {
	for _, server := range c.servers.orderFor(Request{Fresh: Leader}) {
		if err := c.followAt(ctx, server, &after, heard); err != nil {
			return err
		}
		c.servers.missed(server)
	}
	return directory.Errorf("follow accounts", directory.NoLeader, "no server of the directory knows a leader")
}

// followAt returns nil when the server is adrift.
func (c *Client) followAt(
	ctx context.Context, server string, after *uint64, heard func(AccountNews, time.Duration),
) error {
	dialling, cancel := context.WithTimeout(ctx, silence)
	defer cancel()
	s, err := c.link.Dial(dialling, replication.Name(server), NewsProtocol)
	if err != nil {
		return err
	}
	defer s.Cancel()
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(silence)
	for first := true; ; first = false {
		asked := time.Now()
		if err := s.Send(*after); err != nil {
			return err
		}
		var n AccountNews
		if err := s.Receive(&n, MaxNews*128); err != nil || n.Adrift {
			return err
		}
		if first { // the questions about accounts go where the news come from
			c.servers.answered(server)
		}
		if *after = n.Upto; n.Gap || len(n.Changed) > 0 {
			c.mu.Lock()
			c.seen = max(c.seen, n.Upto)
			c.mu.Unlock()
		}
		heard(n, time.Since(asked)-time.Duration(n.Held)*time.Millisecond)
	}
}
