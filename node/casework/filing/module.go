package filing

import (
	"motcua/directory"
	"motcua/node/casework/slip"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the visits of guests, and how drafts are found and moved.
func Module(p *Pointers, m *Mover, g *Guests) module.Module {
	return module.Module{
		Name:      "filing",
		Jobs:      p.Jobs,
		Questions: Topics(p.Env, p, m, g),
		Tables: []lifecycle.Table{
			lifecycle.Cache(lifecycle.Book(pointers)),
			slip.Table(),
			{
				Place: lifecycle.Book(moves),
				Parts: []store.Place{lifecycle.Book(takenDrafts)},
				Title: directory.Text{VI: "Bản nháp đã chuyển nơi khác", EN: "Moved drafts"},
				Owner: lifecycle.Account(lifecycle.BySegment(0)),
				Persons: lifecycle.Public(directory.Text{
					VI: "nơi bản nháp được chuyển đến",
					EN: "where a draft has moved",
				}, lifecycle.WithAccount),
				Kept:   lifecycle.WithOwner,
				Merger: lifecycle.Joined("applicants-drafts", p.packDrafts, p.takeDraft),
				Loss: lifecycle.Lost(directory.Text{
					VI: "Đề nghị người nộp khai lại.",
					EN: "Ask the applicants to fill them in again.",
				}),
			},
			{
				Place: lifecycle.Book(visits),
				Title: directory.Text{VI: "Phiên của người nộp không có tài khoản", EN: "Sessions of guests"},
				Owner: lifecycle.AnyDossier(lifecycle.ByValue(openedCodes)),
				Persons: lifecycle.Public(directory.Text{
					VI: "họ tên, số định danh, thông tin liên hệ",
					EN: "name, identity number, contacts",
				}, guestSearch()),
				Kept:   lifecycle.Expiring(directory.Text{VI: "24 giờ", EN: "24 hours"}),
				Merger: lifecycle.NotNeeded,
				Loss: lifecycle.Lost(directory.Text{
					VI: "Người nộp mở lại hồ sơ bằng mã bí mật.",
					EN: "Guests open their dossiers again with the secret.",
				}),
			},
		},
	}
}

func openedCodes(v visit) (codes []string) {
	for _, o := range v.Opened {
		if o.Code != "" {
			codes = append(codes, o.Code)
		}
	}
	return codes
}
