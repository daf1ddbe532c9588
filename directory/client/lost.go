package client

import (
	"cmp"
	"context"
	"errors"
	"time"

	"motcua/directory/edition"
	"motcua/replication"
)

// LostEditionProtocol carries a packed edition from before a recovery to a server, and a [Response] back.
const LostEditionProtocol = "lost-edition/1"

// LostEditionTime bounds that exchange.
const LostEditionTime = 5 * time.Minute

// ShowLostEdition has a recovered directory revoke the keys that a whole edition from before shows as revoked.
func (c *Client) ShowLostEdition(ctx context.Context, whole []byte) error {
	packed, err := edition.Pack(whole)
	if err != nil {
		return err
	}
	var errs []error
	for _, server := range c.servers.order() {
		err := c.showLostEdition(ctx, server, packed)
		if (attempt{err: err}).conclusive() {
			return err
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

func (c *Client) showLostEdition(ctx context.Context, server string, packed []byte) error {
	ctx, cancel := context.WithTimeout(ctx, LostEditionTime)
	defer cancel()
	s, err := c.link.Dial(ctx, replication.Name(server), LostEditionProtocol)
	if err != nil {
		return err
	}
	defer s.Close()
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(standstill)
	errSend := s.Send(packed) // a server may refuse before it has read all
	var r Response
	if err := s.Receive(&r, MaxResponse); err != nil {
		return cmp.Or(errSend, err)
	}
	if r.Failure != nil {
		return r.Failure
	}
	return nil
}
