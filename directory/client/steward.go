package client

import (
	"context"
	"encoding/json"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/replication"
	"motcua/replication/transport"
)

// AsSteward asks in the name of somebody of the province who has signed in at this office.
func (c *Client) AsSteward(a directory.Account) admin.Tool {
	return stewardTool{c, By{a.ID, a.Verifier}}
}

type stewardTool struct {
	client *Client
	by     By
}

func (t stewardTool) Get(ctx context.Context, path string, out any) error {
	return t.ask(ctx, "GET", path, nil, out)
}

func (t stewardTool) Post(ctx context.Context, path string, in, out any) error {
	body, err := json.Marshal(in)
	if err != nil {
		return err
	}
	return t.ask(ctx, "POST", path, body, out)
}

func (t stewardTool) ask(ctx context.Context, method, path string, body []byte, out any) error {
	dial := func(ctx context.Context, server string) (*transport.Stream, error) {
		return t.client.link.Dial(ctx, replication.Name(server), admin.Protocol)
	}
	call := admin.Call{Method: method, Path: path, Account: t.by.Account, Proof: t.by.Verifier}
	call.Voucher = VoucherIn(ctx)
	r, err := admin.Ask(ctx, t.client.servers.order(), dial, call, body)
	if err != nil || out == nil {
		return err
	}
	return json.Unmarshal(r.Body, out)
}
