package certify

import (
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/internal/base/module"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/internal/records/retention"
	"motcua/node/store"
)

// Module declares the certification books and the electronic copies.
func (b *Books) Module() module.Module {
	entries, counts, losses := numbers.Places()
	title := directory.Text{VI: "Sổ chứng thực", EN: "Certification books"}
	stays := lifecycle.Stays(directory.Text{
		VI: "Khóa sổ, in và bàn giao sổ.",
		EN: "Close the books, print them and hand them over.",
	})
	lost := lifecycle.Lost(directory.Text{
		VI: "Đối chiếu sổ với bản in và giấy tờ đã lưu.",
		EN: "Compare the books with their printed pages and the documents on file.",
	})
	return module.Module{Name: "certify", Tables: []lifecycle.Table{
		{
			Place: entries,
			Parts: []store.Place{
				lifecycle.Book(textIndex), lifecycle.Book(byDossier), lifecycle.Book(byPerson),
				lifecycle.Book(piles), lifecycle.Book(doubled), lifecycle.Book(unscanned),
			},
			Title: title,
			Owner: lifecycle.Office,
			Persons: lifecycle.Public(directory.Text{
				VI: "Họ tên, số định danh của các bên và nội dung chứng thực",
				EN: "The names and identity numbers of the parties, and what was certified",
			}, b.entrySearch()),
			Kept:   lifecycle.Scheduled(retention.Certification, b.Aged()),
			Merger: stays,
			Loss:   lost,
		},
		{
			Place: counts,
			Parts: []store.Place{
				losses, lifecycle.Book(covers), lifecycle.Book(opened),
				lifecycle.Book(tallies), lifecycle.Book(signedDays), lifecycle.Book(changes),
				lifecycle.Book(lastChange),
			},
			Title:   title,
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.Permanent,
			Merger:  stays,
			Loss:    lost,
		},
		{
			Place:   lifecycle.Book(prepared),
			Title:   title,
			Owner:   lifecycle.Dossier(lifecycle.ByName),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  stays,
			Loss:    lost,
		},
		{
			Place: lifecycle.Book(ecopies),
			Title: directory.Text{
				VI: "Bản sao điện tử được chứng thực",
				EN: "Certified electronic copies",
			},
			Owner:   lifecycle.Dossier(byLeadingChain),
			Persons: b.ecopyPersons(),
			Kept:    lifecycle.WithOwner,
			Merger: lifecycle.Stays(directory.Text{
				VI: "Đề nghị người dân tải bản sao về trước khi bàn giao.",
				EN: "Ask their owners to download them before the hand-over.",
			}),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Cấp lại bản sao còn thiếu và hủy lại bản sao đã hủy.",
				EN: "Issue missing copies again, and strike out again those that were struck out.",
			}),
		},
		{
			Place:   lifecycle.Book(settings),
			Parts:   []store.Place{lifecycle.Book(lastSigners)},
			Title:   directory.Text{VI: "Thiết lập chứng thực", EN: "Certification settings"},
			Owner:   lifecycle.Office,
			Persons: lifecycle.Staff,
			Kept:    lifecycle.UntilReplaced,
			Merger:  lifecycle.NotNeeded,
			Loss: lifecycle.Lost(directory.Text{
				VI: "Kiểm tra lại các thiết lập này.",
				EN: "Check these settings.",
			}),
		},
	}}
}

// byLeadingChain reads the chain with which a row's name begins.
func byLeadingChain(row store.Stored) []string {
	return []string{row.Name[:min(len(row.Name), 2*len(digest.Digest{}))]}
}
