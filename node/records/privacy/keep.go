package privacy

import (
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store/lifecycle"
)

// Words says how long the law makes an office keep a record.
func (k Keep) Words(l i18n.Lang, today directory.Date) (out string) {
	switch {
	case k.Permanent:
		out = l.T("rights.keep_permanent")
	case k.Until != "" && k.Until < today:
		out = l.T("rights.keep_over", l.Day(k.Until))
	case k.Until != "":
		out = l.T("rights.keep_until", l.Day(k.Until))
	case k.Years > 0:
		out = l.N("rights.keep_years", k.Years)
	case k.Days > 0:
		out = l.N("rights.keep_days", k.Days)
	default:
		return l.T("rights.keep_unset")
	}
	if k.Unconfirmed {
		out = l.T("rights.keep_unconfirmed", out)
	}
	return l.T("rights.keep_basis", out, k.Basis)
}

// TermOf says how long the rows of a table are kept. It is zero where the retention schedule says so.
func TermOf(t lifecycle.Table) directory.Text {
	if t.Kept.Kind != lifecycle.KeptWithOwner {
		return t.Kept.Term
	}
	key := "rights.with_dossier"
	if t.Owner.Kind == lifecycle.OwnerAccount {
		key = "rights.with_account"
	}
	return i18n.Both(key)
}
