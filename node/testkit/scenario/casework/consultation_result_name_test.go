package casework_test

import (
	"testing"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
)

func TestEachResultOfABundleHasItsOwnName(t *testing.T) {
	s := open(t).handsIn("2.001023", island, commune)
	s.at(commune).checks().approves().writesOut().scansAnswer(insurance, dossier.Agrees).reports()
	far := s.at(island)
	v := far.sees()
	far.expects("results", len(v.Results), 2)
	far.expects("the first", v.ResultName(v.Results[0]).VI, "Giấy khai sinh")
	far.expects("the second", v.ResultName(v.Results[1]).VI, "Thẻ bảo hiểm y tế")
	far.expects("its requirement", v.Results[1].Requirement, "")
	far.expects("one from an older node", v.ResultName(overview.File{}).VI, "")
	v.History = append(v.History, overview.Event{Kind: action.Decided, StepID: "birth", Outcome: dossier.Rejected})
	far.expects("a rejection", v.ResultName(v.Results[0]).VI, "")
}
