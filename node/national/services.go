package national

import (
	"context"
	"errors"
	"slices"
	"strconv"
)

// Find returns what the nation has under a code, false for nothing.
func (c *Client) Find(ctx context.Context, code string) (Held, bool, error) {
	var all []Held
	err := c.call(ctx, c.settings.Integration, "TraCuuHoSo", object{"mahoso": code}, &all)
	if no, ok := errors.AsType[*Refusal](err); ok && (no.says("khong ton tai") || no.says("khong tim thay")) {
		return Held{}, false, nil
	}
	if err != nil {
		return Held{}, false, err
	}
	if i := slices.IndexFunc(all, func(h Held) bool { return h.Code == code || h.Code == "" }); i >= 0 {
		return all[i], true, nil
	}
	return Held{}, false, nil
}

// Put sends a dossier. One that exists after all ("đã tồn tại") is sent again as an update.
func (c *Client) Put(ctx context.Context, d Dossier, exists bool) error {
	in := object{"isUpdating": "False", "data": []Dossier{d}}
	if exists {
		in["isUpdating"] = "True"
	}
	err := c.call(ctx, c.settings.Integration, "DongBoHoSoMC", in, nil)
	if no, ok := errors.AsType[*Refusal](err); ok && !exists && no.says("da ton tai") {
		return c.Put(ctx, d, true)
	}
	return err
}

// AddSteps sends at most [MaxSteps] steps of a dossier that the nation has.
func (c *Client) AddSteps(ctx context.Context, steps []Step) error {
	return c.call(ctx, c.settings.Integration, "CapNhatTienDoHoSoMC", object{"data": steps}, nil)
}

// Procedures lists the procedures of the province.
func (c *Client) Procedures(ctx context.Context) (all []Procedure, err error) {
	err = c.call(ctx, c.settings.Share, "LayDanhSachTTHC", object{}, &all)
	return all, err
}

// Procedure returns the whole entry of a procedure.
func (c *Client) Procedure(ctx context.Context, code string) (Procedure, error) {
	var all []Procedure
	if err := c.call(ctx, c.settings.Share, "LayThuTuc", object{"maTTHC": code}, &all); err != nil {
		return Procedure{}, err
	}
	if len(all) == 0 {
		return Procedure{}, &Refusal{"LayThuTuc", "no procedure " + code}
	}
	return all[0], nil
}

// No public source describes the services below. Their names and forms are assumed.

// Letters returns the next n letters after a number, in any order.
func (c *Client) Letters(ctx context.Context, after int64, n int) (all []Letter, err error) {
	in := object{"sau": strconv.FormatInt(after, 10), "soluong": strconv.Itoa(n)}
	err = c.call(ctx, c.settings.Integration, "LayBanTin", in, &all)
	if err == nil && slices.ContainsFunc(all, func(l Letter) bool { return l.Number <= 0 }) {
		err = &Refusal{"LayBanTin", "a letter has no SoThuTu"}
	}
	return all, err
}

// File returns a paper that a letter names.
func (c *Client) File(ctx context.Context, id string) (b []byte, err error) {
	err = c.call(ctx, c.settings.Integration, "LayTepTin", object{"TepDinhKemId": id}, &b)
	return b, err
}

// Checkout returns the address of the page on which an order is paid. The payment comes as a letter.
func (c *Client) Checkout(ctx context.Context, o Order) (address string, err error) {
	err = c.call(ctx, c.settings.Integration, "KhoiTaoThanhToan", object{"data": o}, &address)
	if err == nil && CheckURL(address) != nil {
		return "", &Refusal{"KhoiTaoThanhToan", "the answer is no https address"}
	}
	return address, err
}
