package signing

import (
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the signatories' keys and their uses.
func (ks *Keys) Module() module.Module {
	return module.Module{Name: "signing", Jobs: ks.Jobs, Tables: []lifecycle.Table{
		lifecycle.Cache(lifecycle.Book(revokedBook)),
		{
			Place:   lifecycle.Book(titles),
			Title:   directory.Text{VI: "Chức vụ của người ký", EN: "Signers' titles"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Lost(directory.Text{VI: "Kiểm tra lại các thiết lập này.", EN: "Check these settings."}),
		},
		{
			Place:   lifecycle.Book(holders),
			Title:   directory.Text{VI: "Chứng thư chữ ký số", EN: "Signing certificates"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger: lifecycle.Stays(directory.Text{
				VI: "Đăng ký lại tại cơ quan tiếp quản.",
				EN: "Register them again at the successor.",
			}),
			Loss: lifecycle.Deposited(restoreBinding).AndLost(directory.Text{
				VI: "Đăng ký lại các chứng thư còn thiếu.",
				EN: "Register the missing certificates again.",
			}),
		},
		{
			Place:   lifecycle.Book(copiedUses),
			Title:   directory.Text{VI: "Nhật ký của cơ quan", EN: "The office's logs"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.Extracted(ks.extractUses),
			Loss:    lifecycle.Rebuilt,
		},
		{
			Place:   store.CorePlace("key uses"),
			Title:   directory.Text{VI: "Nhật ký của cơ quan", EN: "The office's logs"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  lifecycle.Follows,
			Loss:    lifecycle.LostLog,
		},
	}}
}
