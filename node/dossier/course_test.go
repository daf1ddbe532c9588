package dossier

import (
	"motcua/crypto/digest"
	"motcua/node/act"
)

func init() {
	one, two := digest.Of([]byte("1")), digest.Of([]byte("2"))
	files := []Attachment{{Blob: one, Plain: two, Size: 3, Sealed: 40, Name: "cv.pdf", Key: make([]byte, 32)}}
	opinion, letter := Opinion{Objects, "Vượt chỉ giới", "12/CV"}, Letter{"Công an xã", "police", "Xác minh", 9, "Luật"}
	progress := Progress{"H32.03", []Duty{{one, "Thuế", 1, 2, 3, 4}}, []string{"birth"}}
	sampleBodies[act.Consulted] = Consulted{one, "H32.05", "check", "Có phù hợp?", 9, "Luật"}
	sampleBodies[act.Opined] = Opined{opinion, files}
	sampleBodies[act.Referred], sampleBodies[act.DutyAsked] = letter, letter
	sampleBodies[act.Answered] = Answered{one, "Công an xã", opinion, files, "police", Rejected, true, 5}
	sampleBodies[act.Lapsed] = Lapsed{one, true, "Luật", "H32.05", "Công an xã"}
	sampleBodies[act.DutySettled] = DutySettled{DutyPaid, "0012", files, "tax", 9, 1}
	sampleBodies[act.Progressed] = Progressed{one, two, 3, progress, opinion, 9, 8, 1}
	sampleBodies[act.PartReturned] = PartReturned{"birth", AtDesk, "Mẹ nhận"}
	sampleBodies[act.Remarked] = Remarked{"post", "Ranh giới sai"}
}
