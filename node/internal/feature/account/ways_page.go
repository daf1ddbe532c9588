package account

import "motcua/node/internal/ui"

func (p SignIn) PageKey() *ui.KeyAsk { return p.Key }
