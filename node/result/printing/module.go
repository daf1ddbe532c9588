package printing

import (
	"strings"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// These names are stored, so they never change.
const (
	pdfPrefix      = "pdf/"
	wordsPrefix    = "words/"
	registerPrefix = "register/"
	carriedPrefix  = "carried/"
)

// Module declares the printed sheets of all services, and the registers.
func (p *Printer) Module() module.Module {
	questions := peer.Topics{slipTopic: peer.Serving(p.serveSlipState)}
	return module.Module{Name: "press", Audits: p.audits(), Questions: questions, Tables: []lifecycle.Table{
		sheetTable(wordsPrefix, lifecycle.Dossier(anySegment)),
		sheetTable(pdfPrefix, lifecycle.AnyDossier(anySegment)), // a portal keeps those of other offices too
		sheetTable(carriedPrefix, lifecycle.Dossier(lifecycle.BySegment(0))),
		registerTable(),
	}}
}

func sheetTable(prefix string, owner lifecycle.Owner) lifecycle.Table {
	return lifecycle.Table{
		Place: store.PrintPlace(prefix),
		Title: directory.Text{VI: "Giấy, phiếu đã in", EN: "Printed sheets"},
		Owner: owner,
		Persons: lifecycle.Public(directory.Text{
			VI: "họ tên, thông tin liên hệ, nội dung đã in",
			EN: "name, contacts, what was printed",
		}, lifecycle.Unsearchable(directory.Text{
			VI: "Nội dung bản in không được tra. Bản in lặp lại hồ sơ, biên lai hoặc phản ánh.",
			EN: "Their text is not searched. It repeats a dossier, a receipt or a complaint.",
		})),
		Kept: lifecycle.Expiring(directory.Text{
			VI: "cùng hồ sơ hoặc biên lai được in; bản in sổ và bản chốt quỹ được lưu vĩnh viễn",
			EN: "as long as their dossier or receipt; those of registers and cash closings permanently",
		}),
		Merger: lifecycle.Stays(directory.Text{
			VI: "Cơ quan tiếp quản in được bản sao có ghi chú.",
			EN: "The successor can print marked copies.",
		}),
		Loss: lifecycle.Lost(directory.Text{VI: "In lại khi cần.", EN: "Print them again when needed."}),
	}
}

// registerTable outlives the dossiers that it lists: see [Printer.StrikeOut].
func registerTable() lifecycle.Table {
	return lifecycle.Table{
		Place: store.PrintPlace(registerPrefix),
		Parts: []store.Place{store.PrintPlace(issuedName)},
		Title: directory.Text{
			VI: "Sổ theo dõi và phiếu bàn giao",
			EN: "Follow-up books and hand-over sheets",
		},
		Owner:   lifecycle.Office,
		Persons: lifecycle.Staff,
		Kept:    lifecycle.Permanent,
		Merger: lifecycle.Stays(directory.Text{
			VI: "Giao bản giấy cho cơ quan tiếp quản. Cơ quan đó lập được sổ theo dõi của mọi kỳ từ hồ sơ đã nhận.",
			EN: "Give the successor the paper. It can issue the follow-up book of any period from the dossiers.",
		}),
		Loss: lifecycle.Lost(directory.Text{
			VI: "Giữ bản giấy, hoặc lập lại.",
			EN: "Keep the printed ones, or issue them again.",
		}),
	}
}

// anySegment reads the name of a sheet. Each kind has the id of its chain or payment in another place.
// The sheet of a fee receipt has no dossier as its owner: package payment deletes it with the receipt.
func anySegment(row store.Stored) []string {
	if strings.HasPrefix(row.Name, "money/") {
		return nil
	}
	return strings.Split(row.Name, "/")
}
