package registry

import (
	"motcua/directory"
	"motcua/node/dossier/warning"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the list of dossiers that were approved without an entry, and the numbers of entries.
func Module(here *env.Env) module.Module {
	return module.Module{Name: "registry", Warnings: []warning.Check{checkRecorded(here)}, Tables: []lifecycle.Table{{
		Place:   lifecycle.Book(numbered),
		Title:   directory.Text{VI: "Chỉ mục số đăng ký trong sổ", EN: "Index of registers' numbers"},
		Owner:   lifecycle.Dossier(lifecycle.BySegment(1)),
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.WithOwner,
		Merger:  lifecycle.NotNeeded, // the successor has registers of its own
		Loss:    lifecycle.Lost(directory.Text{VI: "Không cần nhập lại.", EN: "Enter nothing again."}),
	}, {
		Place: lifecycle.Book(owed),
		Title: directory.Text{
			VI: "Hồ sơ đã duyệt chưa ghi sổ",
			EN: "Approved dossiers without a register entry",
		},
		Owner:   lifecycle.Dossier(lifecycle.ByName),
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.WithOwner,
		Merger: lifecycle.Stays(directory.Text{
			VI: "Ghi sổ các hồ sơ này trước khi bàn giao.",
			EN: "Enter them in their register before the hand-over.",
		}),
		Loss: lifecycle.Lost(directory.Text{
			VI: "Kiểm tra các hồ sơ đã duyệt đã được ghi sổ chưa.",
			EN: "Check that the approved dossiers are in their register.",
		}),
	}}}
}
