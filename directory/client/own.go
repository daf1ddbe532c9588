package client

import (
	"context"

	"motcua/directory"
)

// OwnTracks asks for a page of the caller's own tracks.
type OwnTracks struct {
	Since int64  `cbor:"1,keyasint,omitempty"` // Unix milliseconds
	After string `cbor:"2,keyasint,omitempty"` // Next of the page before
}

// OwnTracks returns a page of what this office has reported since a time, with applicants and checks: see
// state.OwnTracks. It is for a node that has lost data.
func (c *Client) OwnTracks(ctx context.Context, q OwnTracks) (out directory.TrackPage, err error) {
	err = c.ask(ctx, "own tracks", OpOwnTracks, q, &out)
	return out, err
}
