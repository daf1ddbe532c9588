package web

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
)

func TestAFormFinishesOnlyTheStepThatItNames(t *testing.T) {
	t.Parallel()
	const permit = "1.013225"
	all := slices.Clone(procedures2025())
	i := slices.IndexFunc(all, func(p directory.Procedure) bool { return p.Code == permit })
	survey := directory.Step{ID: "survey", Kind: directory.StepCheck, Name: directory.Text{VI: "Đo đạc", EN: "Survey"}}
	all[i].Route = append([]directory.Step{survey}, all[i].Route...)

	p := provinceOf(t, khanhhoa.Offices2025(), firstWard)
	p.full.Procedures = all
	p.Annexes = slices.Clone(annexes2025())
	p.staff("an", firstWard)
	p.staff("binh", firstWard)
	an, binh := p.nodes[firstWard].officer(t, "an"), p.nodes[firstWard].officer(t, "binh")

	at := an.takesPapers(1, permit)
	an.get(at + "/step")
	binh.get(at + "/step").fill("/step").sees("Đã ghi nhận bước")

	an.fill("/step").says("hồ sơ vừa sang bước khác")
	an.fill("/step").sees("Đã ghi nhận bước")
}
