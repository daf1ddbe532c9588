package account

import (
	"slices"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// These names are stored, so they never change.
const (
	ownPrefix      = "own/"
	standingPrefix = "standing/"
)

// Module declares the accounts and their sign-ins.
func (ac *Accounts) Module() module.Module {
	return module.Module{
		Name:   "people/accounts",
		Jobs:   ac.Jobs,
		Tables: slices.Concat(ac.accountTables(), signInTables()),
	}
}

func (ac *Accounts) accountTables() []lifecycle.Table {
	title := directory.Text{VI: "Tài khoản", EN: "Accounts"}
	particulars := directory.Text{
		VI: "họ tên, số định danh, thông tin liên hệ",
		EN: "name, identity number, contacts",
	}
	return []lifecycle.Table{
		lifecycle.Cache(lifecycle.Book(erasedUpTo), store.SettingPlace(policyName), lifecycle.Book(recovered)),
		lifecycle.Cache(lifecycle.Book(sweeps), lifecycle.Book(storedSafeguards), lifecycle.Book(removals)),
		{
			Place:   lifecycle.Book(localAccesses),
			Title:   directory.Text{VI: "Tài khoản bị chặn tại cơ quan", EN: "Accounts barred at the office"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.Joined("bars", packBars, takeBar),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Chặn lại hoặc khóa các tài khoản vừa bị chặn.",
				EN: "Bar again, or disable, the accounts that were barred lately.",
			}),
		},
		{
			Place:   store.CorePlace("accounts"),
			Rejoin:  rejoinAccount,
			Title:   title,
			Owner:   lifecycle.Account(nil),
			Persons: lifecycle.Public(particulars, ac.accountSearch()),
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Rebuilt,
		},
		{
			Place:   store.SettingPlace(staffName),
			Parts:   []store.Place{lifecycle.Book(restrictions)},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Rebuilt,
		},
		{
			Place:   store.SettingPlace(ownPrefix),
			Parts:   []store.Place{store.CorePlace("registrations")},
			Title:   directory.Text{VI: "Tài khoản đăng ký khi mất kết nối", EN: "Accounts registered offline"},
			Owner:   lifecycle.Account(lifecycle.ByValue(func(id []byte) []string { return []string{string(id)} })),
			Persons: lifecycle.Public(particulars, lifecycle.WithAccount),
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.NotNeeded.WithUnsettled(registrationsWaiting),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Đề nghị người không đăng nhập được đăng ký lại.",
				EN: "Ask those who cannot sign in to register again.",
			}),
		},
	}
}

func signInTables() []lifecycle.Table {
	title := directory.Text{VI: "Đăng nhập", EN: "Sign-ins"}
	again := lifecycle.Lost(directory.Text{VI: "Đăng nhập lại.", EN: "Sign in again."})
	return []lifecycle.Table{
		{
			Place:  store.SettingPlace(standingPrefix),
			Parts:  []store.Place{lifecycle.Book(syncedKeys)},
			Rejoin: rejoinStanding,
			Title:  title,
			Owner:  lifecycle.Account(lifecycle.BySegment(0)),
			Persons: lifecycle.Public(directory.Text{
				VI: "phiên đăng nhập, yếu tố xác thực đã dùng",
				EN: "sessions, second factors used",
			}, lifecycle.WithAccount),
			Kept:   lifecycle.WithOwner,
			Merger: lifecycle.NotNeeded,
			Loss:   again,
		},
		{
			Place: lifecycle.Book(aliases),
			Title: title,
			Owner: lifecycle.Account(lifecycle.ByValue(aliasOwner)),
			Persons: lifecycle.Public(directory.Text{
				VI: "các tên dùng để đăng nhập",
				EN: "names used to sign in",
			}, lifecycle.WithAccount),
			Kept:   lifecycle.WithOwner,
			Merger: lifecycle.NotNeeded,
			Loss:   again,
		},
	}
}

func aliasOwner(id directory.AccountID) []string { return []string{string(id)} }

// Module declares the proofs of identity that wait for the directory.
func (pf *Proofs) Module() module.Module {
	return module.Module{Name: "people/proofs", Tables: []lifecycle.Table{
		{
			Place: lifecycle.Book(seenCards),
			Title: directory.Text{VI: "Xác nhận danh tính tại quầy", EN: "Identity checks at the desk"},
			Owner: lifecycle.Account(lifecycle.ByValue(provenAccount)),
			Persons: lifecycle.Public(directory.Text{
				VI: "họ tên, số định danh",
				EN: "name, identity number",
			}, lifecycle.WithAccount),
			Kept: lifecycle.Expiring(directory.Text{
				VI: "đến khi danh bạ ghi nhận",
				EN: "until the directory has them",
			}),
			Merger: lifecycle.Stays(directory.Text{
				VI: "Kết nối với máy chủ danh bạ trước khi tắt máy.",
				EN: "Let the node reach the directory before it is shut down.",
			}),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Kiểm tra lại thẻ căn cước khi người dân đến quầy.",
				EN: "Check the identity card again at the next visit.",
			}),
		},
	}}
}

func provenAccount(c command.ProveIdentity) []string { return []string{string(c.ID)} }

func registrationsWaiting(t *store.Tx) ([]directory.Text, error) {
	if some, err := t.Accounts().Provisional(1); len(some) == 0 {
		return nil, err
	}
	return []directory.Text{{
		VI: "Còn tài khoản đăng ký khi mất kết nối chưa được xác nhận: hãy kết nối với máy chủ danh bạ.",
		EN: "Accounts that were registered offline are not confirmed: let the node reach the directory.",
	}}, nil
}
