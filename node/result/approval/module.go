package approval

import (
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the drafts of results and their templates.
func Module() module.Module {
	title := directory.Text{VI: "Dự thảo kết quả", EN: "Drafts of results"}
	lost := lifecycle.Lost(directory.Text{VI: "Soạn và trình ký lại.", EN: "Draft and submit them again."})
	return module.Module{Name: "proposal", Tables: []lifecycle.Table{
		{
			Place:   lifecycle.Book(proposals),
			Title:   title,
			Owner:   lifecycle.Dossier(lifecycle.ByName),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.Joined("draft", PackDraft, TakeDraft),
			Loss:    lost,
		},
		{
			Place:   lifecycle.Book(ticks),
			Title:   title,
			Owner:   lifecycle.Dossier(byLeadingChain),
			Persons: lifecycle.Staff,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.NotNeeded,
			Loss:    lost,
		},
		{
			Place: lifecycle.Book(signatures),
			Title: directory.Text{
				VI: "Văn bản đã ký chờ văn thư",
				EN: "Signed documents that wait for the clerk",
			},
			Owner:   lifecycle.Dossier(lifecycle.ByName),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger: lifecycle.Stays(directory.Text{
				VI: "Ban hành các văn bản này trước khi bàn giao.",
				EN: "Issue them before the hand-over.",
			}),
			Loss: lifecycle.Lost(directory.Text{VI: "Trình ký lại.", EN: "Have them signed again."}),
		},
		{
			Place:   lifecycle.Book(numbers),
			Parts:   []store.Place{lifecycle.Book(latest)},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Nobody,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.NotNeeded,
			Loss:    lost,
		},
		{
			Place:   lifecycle.Book(templates),
			Title:   directory.Text{VI: "Mẫu văn bản kết quả", EN: "Templates of results"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.Joined("templates", PackTemplates, TakeTemplate),
			Loss:    lifecycle.Lost(directory.Text{VI: "Tải lên lại.", EN: "Upload them again."}),
		},
	}}
}

// byLeadingChain reads the chain with which a row's name begins.
func byLeadingChain(row store.Stored) []string {
	return []string{row.Name[:min(len(row.Name), 2*len(digest.Digest{}))]}
}
