package national

import (
	"context"
	"slices"
	"strconv"

	"motcua/node/base/httpclient"
)

// The services of this file were seen in no real system. See [Settings.HasMailbox].

// Letters returns the next n letters after a number, in any order.
func (c *Client) Letters(ctx context.Context, after int64, n int) (all []Letter, err error) {
	in := object{"sau": strconv.FormatInt(after, 10), "soluong": strconv.Itoa(n)}
	err = c.ask(ctx, c.settings.Integration, "LayBanTin", in, &all)
	if err == nil && slices.ContainsFunc(all, func(l Letter) bool { return l.Number <= 0 }) {
		err = &Refusal{"LayBanTin", "a letter has no SoThuTu"}
	}
	return all, err
}

// File returns a paper that a letter names.
func (c *Client) File(ctx context.Context, id string) (b []byte, err error) {
	err = c.ask(ctx, c.settings.Integration, "LayTepTin", object{"TepDinhKemId": id}, &b)
	return b, err
}

// Checkout returns the address of the page on which an order is paid. The payment comes as a letter.
func (c *Client) Checkout(ctx context.Context, o Order) (address string, err error) {
	if !c.settings.HasMailbox() {
		return "", &Refusal{"KhoiTaoThanhToan", "the mailbox is off, so no payment would come"}
	}
	err = c.ask(ctx, c.settings.Integration, "KhoiTaoThanhToan", object{"data": o}, &address)
	if err == nil && httpclient.CheckURL(address) != nil {
		return "", &Refusal{"KhoiTaoThanhToan", "the answer is no https address"}
	}
	return address, err
}
