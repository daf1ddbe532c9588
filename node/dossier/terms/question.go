package terms

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/wizard"
)

// Question is a question about the case, with what is known of its answer.
type Question struct {
	wizard.Question
	Chosen string // the id of an option, "" for none
	// Open tells that it has no answer, and that something still depends on it.
	Open bool
	// Binds tells that the time limit, a fee or an office depends on it, and not only a document.
	Binds bool
	// ByForm is the option that the form's answers give, "" for none. It differs from Chosen only where the answers
	// have changed after the acceptance.
	ByForm string
	// InForm tells that the form answers it, or may once it is complete. Whoever fills the form in is not asked.
	InForm bool
}

// choose joins what the form says with what somebody has chosen. The form goes first. An option that an editor has
// removed is no answer.
func (d Definition) choose(given wizard.Answers, answers *formAnswers) wizard.Answers {
	chosen := wizard.Answers{}
	maps.Copy(chosen, given) // a guide asks more than a dossier records, such as who applies
	delete(chosen, Plot)     // it counts only where it is asked
	for _, q := range d.Questions {
		chosen[q.ID] = cmp.Or(answers.option(d.Rules.FromForm[q.ID]), given[q.ID])
		if _, known := q.Choice(chosen[q.ID]); !known {
			delete(chosen, q.ID)
		}
	}
	return chosen
}

func chosenIn(c *dossier.Case) wizard.Answers {
	chosen := wizard.Answers{}
	if c != nil {
		for _, a := range c.Answers {
			chosen[a.ID] = a.Option
		}
	}
	return chosen
}

func (d Definition) ask(chosen wizard.Answers, answers *formAnswers) (all []Question) {
	conditions, binding := d.conditions(), d.bindingConditions()
	for _, asked := range d.Questions {
		readings := d.Rules.FromForm[asked.ID]
		names := func(c wizard.Condition) bool { return c[asked.ID] != nil }
		awaits := func(c wizard.Condition) bool { return names(c) && mayHold(c, chosen) }

		q := Question{Question: asked, Chosen: chosen[asked.ID], ByForm: answers.option(readings)}
		q.Open = q.Chosen == "" && (q.ID == Plot || slices.ContainsFunc(conditions, awaits))
		q.Binds = q.ID == Plot || slices.ContainsFunc(binding, names)
		q.InForm = q.ByForm != "" || answers.asks(readings) && !answers.complete()
		all = append(all, q)
	}
	return all
}

// Chosen are the answers about the case, as a submission carries them. It is nil for none.
func (t Terms) Chosen() wizard.Answers {
	if chosen := chosenIn(t.Case); len(chosen) > 0 {
		return chosen
	}
	return nil
}

// RuleCase refuses an answer about the case.
const RuleCase dossier.RuleCode = "case"

// CheckChosen refuses answers that the terms have not taken: they are unknown, or the form says otherwise.
func (t Terms) CheckChosen(given wizard.Answers) *dossier.Rule {
	for _, id := range sortedKeys(given) {
		q, asked := find(t.Questions, func(q Question) bool { return q.ID == id })
		_, offered := q.Choice(given[id])
		switch {
		case !asked || !offered:
			return &dossier.Rule{Code: RuleCase, Message: directory.Text{
				VI: fmt.Sprintf("Thủ tục không có trường hợp %.40s:%.40s. Hãy chọn lại.", id, given[id]),
				EN: fmt.Sprintf("The procedure has no case %.40s:%.40s. Its terms list the options.", id, given[id]),
			}}
		case q.Chosen != given[id]:
			return &dossier.Rule{Code: RuleCase, Message: directory.Text{
				VI: fmt.Sprintf("Tờ khai trả lời khác cho câu hỏi “%s”. Hãy sửa tờ khai trước.", q.Text.VI),
				EN: fmt.Sprintf("The form gives another answer to “%s”. Correct the form first.", q.Text.In("en")),
			}}
		}
	}
	return nil
}

// Unsure tells that the time limit or a fee depends on a question that has no answer.
func (t Terms) Unsure() bool {
	return slices.ContainsFunc(t.Questions, func(q Question) bool { return q.Open && q.Binds && q.ID != Plot })
}

// holds tells whether each question of a condition has one of its options.
func holds(c wizard.Condition, chosen wizard.Answers) bool {
	for question, options := range c {
		if !slices.Contains(options, chosen[question]) {
			return false
		}
	}
	return true
}

// mayHold tells whether no answer speaks against a condition.
func mayHold(c wizard.Condition, chosen wizard.Answers) bool {
	for question, options := range c {
		if chosen[question] != "" && !slices.Contains(options, chosen[question]) {
			return false
		}
	}
	return true
}
