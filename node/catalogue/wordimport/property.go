package wordimport

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/document/wordform"
	"motcua/node/dossier/form/meaning"
)

var (
	blockOfKind = map[Kind]string{Name: "name", Identity: "identity", Address: "place", Phone: "phone", Email: "email"}
	kindOfBlock = map[string]Kind{
		"born": Date, "sex": Choice, "ethnicity": Line, "nationality": Line, "tax_code": Line, "paper": Identity,
		"identity": Identity, "commune": Line,
	}
	partsOfDate = []wordform.Part{wordform.Day, wordform.Month, wordform.Year, wordform.InWords}
	sexOptions  = []Option{{ID: "male", Label: "Nam"}, {ID: "female", Label: "Nữ"}}
	yesOrNo     = []Option{{ID: "co", Label: "Có"}, {ID: "khong", Label: "Không"}}
)

// maxCount bounds the copies or pages by which a fee is counted.
const maxCount = 1000

// block is the shared block that asks the question, "" for none.
func (q Question) block() string {
	switch {
	case q.Block != "" && kindOfBlock[q.Block] == q.Kind:
		return q.Block
	case q.Kind == Identity && otherPapers.in(q.Label): // the block takes only twelve digits
		return ""
	}
	return blockOfKind[q.Kind]
}

// fact is what a card or account knows of the question, as x-known says it.
func (q Question) fact() string {
	if block := q.block(); block == "born" || block == "sex" || block == "paper" {
		return block
	}
	if q.isIssueDay() {
		return "paper"
	}
	if blockOfKind[q.Kind] != "" {
		return string(q.Kind)
	}
	return ""
}

func (q Question) isIssueDay() bool { return q.Kind == Date && issueDays.begin(q.Label) }

func (q Question) has(part wordform.Part) bool {
	return slices.ContainsFunc(q.Ties, func(t wordform.Tie) bool { return t.Part == part })
}

func (q Question) property() schema {
	s := q.answer()
	if !q.Statistics {
		s["x-sensitive"] = true
	}

	s["x-label"] = vietnamese(cmp.Or(oneLine(q.Label), unnamed))
	hint := schema{}
	if oneLine(q.Hint) != "" && !ifAny.are(q.Hint) { // the page says what is optional
		hint = vietnamese(q.Hint)
	}
	switch {
	case q.block() == "born": // a hint takes the place of the block's, with its rules
		hint["rules"] = schema{"notAfter": []string{"today"}, "yearAlone": true}
	case q.Kind == Date && q.has(wordform.Month) && !q.has(wordform.Day):
		hint["rules"] = schema{"yearAlone": true}
	}
	if len(hint) > 0 {
		s["x-hint"] = hint
	}
	if q.About != "" && q.fact() != "" {
		s["x-about"], s["x-known"] = q.About, q.fact()
	}
	if q.Kind == Date && q.has(wordform.InWords) {
		s["x-words"] = true
	}
	if q.Mark == Doubtful {
		s["x-unsure"] = unsure
	}
	return s
}

// answer says which answers the question takes.
func (q Question) answer() schema {
	if m, _ := meaning.Of(q.Target); m.Kind == meaning.Count {
		return schema{"type": "integer", "minimum": 1, "maximum": maxCount}
	}
	if block := q.block(); block != "" {
		return schema{"$ref": directory.BlockRef + block}
	}
	switch q.Kind {
	case Lines:
		return schema{"type": "string", "maxLength": 2000, "x-widget": "textarea"}
	case Date:
		return schema{"type": "string", "format": "date"}
	case Number:
		if _, unit, ok := strings.Cut(lastWords(q.Label, 2), "("); ok && counted.are(unit) {
			return schema{"type": "integer", "minimum": 0, "maximum": int64(1e9)}
		}
		return schema{"type": "number", "minimum": 0, "maximum": int64(1e12), "multipleOf": 0.01}
	case Box:
		if q.Required {
			return schema{"type": "boolean", "const": true}
		}
		return schema{"type": "boolean"}
	case Choice:
		return q.choice()
	case Ticks:
		return schema{"type": "array", "uniqueItems": true, "items": q.choice()}
	case Identity:
		return schema{"type": "string", "maxLength": 30}
	}
	return schema{"type": "string", "maxLength": 300}
}

// choice offers the options of the paper, or yes and no if it has none.
func (q Question) choice() schema {
	options := q.Options
	if len(options) == 0 {
		options = yesOrNo
	}
	var all []schema
	for _, o := range options {
		all = append(all, schema{"const": o.ID, "x-label": vietnamese(o.Label)})
	}
	return schema{"type": "string", "oneOf": all}
}

// fittingTies are the ties for the kind that the question has, which the editor may have changed.
func (q Question) fittingTies() (out []wordform.Tie) {
	if q.Loose {
		return nil
	}
	chosen := q.Kind == Choice || q.Kind == Ticks
	for i, t := range q.Ties {
		ofOtherKind := slices.Contains(partsOfDate, t.Part) && q.Kind != Date || t.Part.OfPlace() && q.Kind != Address
		switch {
		case (ofOtherKind || t.Option != "" && !chosen) && i > 0: // the first blank takes the answer
			continue
		case q.Kind == Box:
			t.Part, t.Option = wordform.Tick, ""
		case t.Part == wordform.Tick && chosen:
			t.Option = cmp.Or(t.Option, yesOrNo[0].ID)
		case t.Part == wordform.Tick || ofOtherKind:
			t.Part, t.Option = "", ""
		}
		out = append(out, t)
	}
	return out
}
