package messaging

import (
	"strings"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// Module declares the messages on their way. Those that are recorded are events of their dossier.
func (s *Service) Module() module.Module {
	return module.Module{
		Name: "messaging",
		Jobs: s.Jobs,
		Questions: peer.Topics{
			ReadyTopic: peer.Serving(s.Ready),
		},
		Messages: map[string]ledger.Reader{
			MessageTopic: ledger.Reading(s.Take),
			ReceiptTopic: ledger.Reading(s.TakeReceipt),
			ThreadTopic:  ledger.Reading(s.TakeThread),
		},
		Tables: tables(),
	}
}

func tables() []lifecycle.Table {
	title := directory.Text{VI: "Tin nhắn về hồ sơ", EN: "Messages about dossiers"}
	persons := lifecycle.Public(directory.Text{
		VI: "Tài khoản và nội dung tin nhắn",
		EN: "The account and the text of its messages",
	}, lifecycle.Unsearchable(directory.Text{
		VI: "Tin nhắn được tra cùng hồ sơ, tại cơ quan giữ hồ sơ.",
		EN: "A message is found with its dossier, at the office that holds it.",
	}))
	kept := lifecycle.Expiring(directory.Text{VI: "90 ngày", EN: "90 days"})
	return []lifecycle.Table{
		{
			Place:   lifecycle.Book(outbox),
			Title:   title,
			Owner:   lifecycle.AnyDossier(byCodeAndID),
			Persons: persons,
			Kept:    kept,
			Merger: lifecycle.Stays(directory.Text{
				VI: "Để máy chạy đến khi gửi hết tin nhắn.",
				EN: "Keep the node running until all messages are sent.",
			}),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Gửi lại tin nhắn chưa có trong hồ sơ.",
				EN: "Send again the messages that the dossier lacks.",
			}),
		},
		{
			Place:   lifecycle.Book(copies),
			Title:   title,
			Owner:   lifecycle.AnyDossier(byCodeAndID),
			Persons: persons,
			Kept:    kept,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Regained,
		},
		{
			Place:   lifecycle.Book(declined),
			Title:   title,
			Owner:   lifecycle.AnyDossier(lifecycle.ByName),
			Persons: lifecycle.Nobody,
			Kept:    kept,
			Merger:  lifecycle.NotNeeded,
			Loss:    lifecycle.Regained,
		},
	}
}

// byCodeAndID reads both parts of a name "CODE/ID". The code may have slashes.
func byCodeAndID(row store.Stored) []string {
	i := strings.LastIndexByte(row.Name, '/')
	if i < 0 {
		return nil
	}
	return []string{row.Name[:i], row.Name[i+1:]}
}
