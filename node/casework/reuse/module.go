package reuse

import (
	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// Module declares the pointers to a person's dossiers.
func (p *Pointers) Module() module.Module {
	return module.Module{
		Name:      "reuse/pointers",
		Jobs:      p.Jobs,
		Questions: peer.Topics{SecretTopic: peer.Serving(p.ServeSecret)},
		Tables: []lifecycle.Table{
			lifecycle.Cache(lifecycle.Book(secrets), lifecycle.Book(told), lifecycle.Book(ownersTold)),
			{
				Place: lifecycle.Book(leaving),
				Title: directory.Text{VI: "Chỉ dẫn đến hồ sơ đã tiêu hủy", EN: "Pointers to destroyed dossiers"},
				Owner: lifecycle.Office,
				Persons: lifecycle.Public(directory.Text{
					VI: "khóa tra cứu của một người",
					EN: "the search key of a person",
				}, lifecycle.Unsearchable(directory.Text{
					VI: "Chỉ có mã băm, không cho biết họ tên.",
					EN: "They have only a digest, which gives no name.",
				})),
				Kept: lifecycle.Expiring(directory.Text{
					VI: "đến khi danh bạ xóa chỉ dẫn",
					EN: "until the directory has removed them",
				}),
				Merger: lifecycle.Stays(directory.Text{
					VI: "Kết nối với máy chủ danh bạ trước khi tắt máy.",
					EN: "Let the node reach the directory before it is shut down.",
				}),
				Loss: lifecycle.Regained,
			},
		},
	}
}

// Module declares what other offices ask about earlier dossiers.
func (h *Holder) Module() module.Module {
	return module.Module{
		Name: "reuse/holder",
		Questions: peer.Topics{
			AnswersTopic: peer.Serving(h.Answers),
			ListTopic:    peer.Serving(h.List),
		},
	}
}
