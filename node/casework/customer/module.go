package customer

import (
	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// These names are stored, so they never change.
const (
	hintPrefix         = "persons/hint/"
	confirmationPrefix = "persons/account/"
	toldPrefix         = "persons/told/"
)

// Module declares the links between persons and their accounts.
func (lk *Links) Module() module.Module {
	return module.Module{
		Name:   "persons",
		Jobs:   lk.Jobs,
		Tables: tables(),
	}
}

func tables() []lifecycle.Table {
	title := directory.Text{VI: "Xác nhận danh tính tại quầy", EN: "Identity checks at the desk"}
	data := lifecycle.Public(directory.Text{
		VI: "mã băm của họ tên và số định danh, tài khoản",
		EN: "digest of name and identity number, account",
	}, lifecycle.Unsearchable(directory.Text{
		VI: "Chỉ có mã băm và mã tài khoản, không cho biết họ tên.",
		EN: "Those with only a digest and an account id give no name.",
	}))
	again := directory.Text{
		VI: "Kiểm tra lại thẻ căn cước khi người dân đến quầy.",
		EN: "Check the identity card again at the next visit.",
	}
	return []lifecycle.Table{
		lifecycle.Cache(store.SettingPlace(askedSinceName), store.SettingPlace(toldPrefix)),
		{
			Place:   store.SettingPlace(confirmationPrefix),
			Title:   title,
			Owner:   lifecycle.Account(lifecycle.ByValue(confirmedAccount)),
			Persons: data,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.Stays(again),
			Loss:    lifecycle.Lost(again),
		},
		{
			Place:   store.SettingPlace(madeName + "/"),
			Title:   title,
			Owner:   lifecycle.AccountBy(queuedDeletions),
			Persons: data,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Lost(again),
		},
		{
			Place:   store.SettingPlace(hintPrefix),
			Parts:   []store.Place{store.SettingPlace(madeName)},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: data,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Lost(again),
		},
		{
			Place:   store.SettingPlace(inquiriesName),
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: data,
			Kept:    lifecycle.Expiring(directory.Text{VI: "đến khi được trả lời", EN: "until answered"}),
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Lost(again),
		},
	}
}

func confirmedAccount(setting []byte) []string {
	var c confirmation
	if cbor.UnmarshalKept(setting, &c) != nil {
		return nil
	}
	return []string{string(c.Account)}
}
