package dossier

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/node/act"
)

// The rules of working with other offices and outside bodies.
const (
	RuleWhom      RuleCode = "whom"       // who is asked must be named
	RuleQuestion  RuleCode = "question"   // what is asked must be said
	RuleTwice     RuleCode = "twice"      // that office is being consulted already
	RuleMany      RuleCode = "many"       // see MaxAsked
	RuleOpinion   RuleCode = "opinion"    // a consulted office gives an opinion, and no other does
	RuleOutside   RuleCode = "outside"    // the step is an outside body's
	RuleSource    RuleCode = "source"     // an answer or payment is recorded with what shows it
	RuleDuty      RuleCode = "duty"       // tax office or applicant have the dossier
	RuleNoDuty    RuleCode = "no_duty"    // there is no financial duty
	RuleNoPart    RuleCode = "no_part"    // no such partial result waits
	RuleNoPosting RuleCode = "no_posting" // nothing is posted
	RuleRemarks   RuleCode = "remarks"    // a posting ends with how its remarks were settled
)

var liaisonTexts = map[RuleCode]directory.Text{
	RuleWhom:     {VI: "Nêu ít nhất một cơ quan khác để hỏi.", EN: "Name at least one other office or body to ask."},
	RuleQuestion: {VI: "Nhập nội dung.", EN: "Enter what it is about."},
	RuleTwice: {
		VI: "Có cơ quan được chọn hai lần, hoặc đang được lấy ý kiến. Bỏ cơ quan đó ra.",
		EN: "An office is chosen twice, or is being consulted already. Leave it out.",
	},
	RuleMany: {
		VI: "Hồ sơ đã có quá nhiều lần ghi loại này. Làm bằng văn bản giấy và số hóa vào hồ sơ.",
		EN: "This dossier has too many such records. Do it on paper, and scan that into the dossier.",
	},
	RuleOpinion: {
		VI: "Yêu cầu lấy ý kiến được trả lời bằng ý kiến; các bước xử lý được trả lời bằng báo kết quả.",
		EN: "A consultation is answered with an opinion, and a request for steps with a report.",
	},
	RuleOutside: {
		VI: "Bước này do cơ quan ngoài hệ thống thực hiện. Gửi văn bản, rồi ghi nhận trả lời.",
		EN: "A body outside the system does this step. Send the letter, then record its answer.",
	},
	RuleSource: {
		VI: "Nhập số hoặc nội dung văn bản, hoặc đính kèm bản quét.",
		EN: "Enter the number or the words of the document, or attach a scan of it.",
	},
	RuleDuty: {
		VI: "Đang chờ cơ quan thuế và người nộp thực hiện nghĩa vụ tài chính.",
		EN: "Waiting for the tax office and the applicant to settle the financial duty.",
	},
	RuleNoDuty: {VI: "Hồ sơ không có nghĩa vụ tài chính ở bước này.", EN: "There is no financial duty at this step."},
	RuleNoPart: {VI: "Không có kết quả thành phần đó đang chờ trả.", EN: "No such partial result waits to go out."},

	RuleNoPosting: {VI: "Hồ sơ không ở bước niêm yết.", EN: "The dossier is not being posted."},
	RuleRemarks: {
		VI: "Có ý kiến phản ánh trong thời gian niêm yết. Ghi rõ đã giải quyết thế nào.",
		EN: "Remarks came during the posting. Say how they were settled.",
	},
}

// needing makes the check of a need from its condition.
func needing(otherwise RuleCode, condition func(*attempt) bool) needCheck {
	return func(t *attempt) *Rule { return unless(condition(t), otherwise) }
}

func routeFree(t *attempt) *Rule {
	if owesDuty(t.State) {
		return rule(RuleDuty)
	}
	return cmp.Or(unless(!t.plan.Waits(t.State), RuleWaiting), notStopping(t))
}

func notAway(t *attempt) bool     { return t.free() == nil }
func mayForward(t *attempt) bool  { return !t.IsChild || t.Nests }
func consulted(t *attempt) bool   { return t.Question != "" }
func hasSteps(t *attempt) bool    { return t.Question == "" }
func stepInside(t *attempt) bool  { return t.plan.OutsideAct(t.State) == 0 }
func fewAsked(t *attempt) bool    { return len(t.Children)+len(t.Referrals) < MaxAsked }
func letterOut(t *attempt) bool   { return slices.ContainsFunc(t.Referrals, Referral.Answerable) }
func mayLapse(t *attempt) bool    { return len(Lapsable(t.State)) > 0 }
func noDuty(t *attempt) bool      { return Stands(t.State) == 0 }
func dutyOpen(t *attempt) bool    { return owesDuty(t.State) }
func partWaits(t *attempt) bool   { return slices.ContainsFunc(t.plan.Parts(t.State), Part.Waits) }
func worthAsking(t *attempt) bool { return consulted(t) || t.stepLeft() && !atReturn(t) }

func atReturn(t *attempt) bool { return stepIs(directory.StepReturn, RuleKind)(t) == nil }

// hasDuty allows a duty at its step. Only a route without such a step leaves the moment to the officer.
func hasDuty(t *attempt) bool {
	for i := range t.plan.Procedure.Route {
		if t.plan.How(i).Duty {
			return t.plan.OutsideAct(t.State) == act.DutyAsked
		}
	}
	return t.plan.Course.Duty
}

// roomToWrite bounds the letters of a kind, but for the one without which the route cannot go on.
func roomToWrite(k act.Kind) needCheck {
	return func(t *attempt) *Rule { return unless(fewAsked(t) || t.plan.OutsideAct(t.State) == k, RuleMany) }
}
