package printing

import (
	"context"

	"motcua/directory"
	"motcua/node/catalogue/contact"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Phone is the number that the office's admin has given for its sheets. Without one they name the directory's.
func (p *Printer) Phone() (string, error) {
	var b []byte
	err := p.Store.View(func(t *store.Tx) (err error) { b, _, err = t.Get(contact.PhoneSetting); return err })
	return string(b), ledger.UnlessDamaged(err)
}

// SetPhone sets the number on sheets that are not printed yet; "" for the directory's.
func (p *Printer) SetPhone(ctx context.Context, admin directory.Account, phone string) error {
	if err := p.Rights.RequireAdmin(op, admin); err != nil {
		return err
	}
	return p.Store.Update(ctx, func(t *store.Tx) error { return t.Set(contact.PhoneSetting, []byte(phone)) })
}
