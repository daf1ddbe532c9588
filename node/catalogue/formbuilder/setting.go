package formbuilder

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
)

// Control is how a setting is asked.
type Control string

// The controls.
const (
	Line   Control = "line"
	Short  Control = "short" // a number or a day
	Area   Control = "area"
	Box    Control = "box" // its value is "true" or ""
	Select Control = "select"
)

// Setting is one thing that the editor can say of a form or of a part.
type Setting struct {
	Name, Value string
	Label, Hint string
	Control     Control
	Choices     []Choice // of a list; one that may stay empty begins with the value ""
	Topic       string   // the heading that it stands under, "" for the first settings
	Note        string   // of the topic
	Row         string   // settings of one option or signer share it
	Prominent   bool     // it says something that the editor should see at once
}

// Choice is an entry of a setting's list.
type Choice struct{ Value, Label string }

// Values are what settings say, as a page would post them.
func Values(all []Setting) url.Values {
	v := url.Values{}
	for _, s := range all {
		v.Set(s.Name, s.Value)
	}
	return v
}

// sheet gathers the settings of one page.
type sheet struct {
	form  *Form
	all   []Setting
	topic string
	note  string
}

func (s *sheet) begin(topic string) {
	s.topic = s.form.l.T("builder.topic." + topic)
	s.note, _ = s.form.l.Message("builder.note." + topic) // most have none
}

// everyPart are the settings that nearly every part of their kind has a value for.
var everyPart = []string{"within", "order", "min_length", "max_length"}

// add takes a name such as option_en.cash for the setting option_en of the row cash.
func (s *sheet) add(name string, control Control, value string, choices ...Choice) {
	key, row, _ := strings.Cut(name, ".")
	if control == Line && strings.Contains(value, "\n") {
		control = Area // one line would lose its breaks
	}
	hint, _ := s.form.l.Message("builder.h." + key) // most have none
	s.all = append(s.all, Setting{
		Name: name, Value: value, Label: s.form.l.T("builder.f." + key), Hint: hint, Control: control, Choices: choices,
		Topic: s.topic, Note: s.note, Row: row, Prominent: value != "" && !slices.Contains(everyPart, key),
	})
}

// addText adds a setting for each language.
func (s *sheet) addText(name string, t directory.Text) {
	s.add(name, Line, t.VI)
	s.add(english(name), Line, t.EN)
}

func english(name string) string {
	key, row, _ := strings.Cut(name, ".")
	return strings.TrimSuffix(key+"_en."+row, ".")
}

// addWords adds a list whose values have their words under a prefix.
func (s *sheet) addWords(name, value, prefix string, values ...string) {
	var choices []Choice
	for _, v := range values {
		choices = append(choices, Choice{v, s.form.l.T(prefix + cmp.Or(v, "none"))})
	}
	s.add(name, Select, value, choices...)
}

// addList adds a list that may stay empty, and that has what the form says now. An empty list is left out.
func (s *sheet) addList(name string, now Choice, choices []Choice) {
	if now.Value != "" && !slices.ContainsFunc(choices, func(c Choice) bool { return c.Value == now.Value }) {
		choices = append([]Choice{now}, choices...)
	}
	if len(choices) > 0 {
		s.add(name, Select, now.Value, append([]Choice{{"", s.form.l.T("builder.none")}}, choices...)...)
	}
}

func (f *Form) choice(ids ...string) Choice {
	var labels []string
	for _, id := range ids {
		labels = append(labels, f.Label(id))
	}
	return Choice{strings.Join(ids, ","), strings.Join(labels, "; ")}
}

func (f *Form) choices(ids []string) (out []Choice) {
	for _, id := range ids {
		out = append(out, f.choice(id))
	}
	return out
}

// answers are the earlier answers on which a part can depend.
func (f *Form) answers(id string) (out []Choice) {
	for _, other := range f.candidates(id, roleWhen) {
		conditions := []condition{{on: other}}
		if options := optionsOf(f.at(other)); options != nil {
			conditions = nil
			for _, o := range options {
				conditions = append(conditions, condition{on: other, is: []string{o.value}})
			}
		}
		for _, c := range conditions {
			out = append(out, Choice{c.String(), f.sayCondition(c)})
		}
	}
	return out
}

func (s *sheet) addCondition(name string, c condition, answers []Choice) {
	s.addList(name, Choice{c.String(), s.form.sayCondition(c)}, answers)
}

// Settings are those of a part.
func (f *Form) Settings(id string) []Setting {
	s, whole := &sheet{form: f}, f.at(id)
	kind := kindOf(whole)
	parent, _ := split(id)
	s.addText("question", labelOf(whole))
	if !holds(kind) {
		s.addWords("answer", kind, "builder.kind.", questionKinds()...)
	}
	s.add("must", Box, ticked(f.required(id)))
	s.addText("hint", textOf(whole["x-hint"]))
	s.addOptions(whole)
	s.addConditions(id)
	s.addBounds(id)
	s.addPerson(id)
	s.begin("place")
	s.addPlace(id, parent, strconv.Itoa(slices.Index(f.parts(parent), id)+1))
	s.addText("section", textOf(whole["x-section"]))
	s.addPrint(id)
	s.addDoubt(whole)
	s.begin("remove")
	s.add("remove", Box, "")
	return s.all
}

// NewSettings are those of a part that is to be added to the form, a group or a table.
func (f *Form) NewSettings(parent string) []Setting {
	s := &sheet{form: f}
	s.addText("question", directory.Text{})
	s.addWords("answer", "", "builder.kind.", append([]string{""}, Kinds()...)...)
	s.add("options", Area, "")
	s.all[len(s.all)-1].Label, s.all[len(s.all)-1].Hint = f.l.T("builder.lines"), f.l.T("builder.lines_hint")
	s.add("must", Box, "")
	s.addText("hint", directory.Text{})
	s.begin("when")
	s.addWhen(condition{}, f.answers(join(parent, "-"))) // no part has that name, so all stand above it
	s.begin("place")
	s.addPlace("", parent, "")
	return s.all
}

func (s *sheet) addPlace(id, parent, order string) {
	holders := []Choice{{"", s.form.l.T("builder.top")}}
	for _, other := range s.form.below("") {
		if s.form.Holds(other) && (id == "" || !under(other, id)) {
			holders = append(holders, s.form.choice(other))
		}
	}
	s.add("within", Select, parent, holders...)
	s.add("order", Short, order)
}

func (s *sheet) addOptions(whole object) {
	if holds(kindOf(whole)) {
		return
	}
	if s.begin("options"); optionsOf(whole) == nil {
		s.note = ""
	}
	for i, o := range optionsOf(whole) {
		s.addText("option."+o.key(), o.label)
		s.add("option_at."+o.key(), Short, strconv.Itoa(i+1))
	}
	s.add("options", Area, "")
}

func (s *sheet) addWhen(c condition, answers []Choice) {
	if len(answers) == 0 && c.on == "" {
		return
	}
	s.addCondition(roleWhen, condition{on: c.on, is: c.is}, answers)
	options := slices.DeleteFunc(slices.Clone(answers), func(a Choice) bool { return !strings.Contains(a.Value, "=") })
	s.addList("when_or", Choice{}, options)
	s.add("when_not", Box, ticked(c.not))
}

func (s *sheet) addConditions(id string) {
	s.begin("when")
	answers := s.form.answers(id)
	s.addWhen(s.form.condition(id, roleWhen), answers)
	for _, role := range []string{roleRequiredWhen, roleOnlyWhen} {
		if c := s.form.condition(id, role); c.on != "" {
			s.addCondition(role, c, answers)
		}
	}
	unlike := func(other string) bool { return s.form.common(id, other) == 0 }
	groups := slices.DeleteFunc(s.form.candidates(id, roleSameAs), unlike)
	if len(groups) > 0 && s.form.kind(id) == kindGroup {
		s.begin("same")
		s.addList(roleSameAs, s.form.choice(strings.Fields(s.form.sameAs(id))...), s.form.choices(groups))
		s.addCondition(roleSameWhen, s.form.condition(id, roleSameWhen), answers)
	}
}

// numberSettings are the settings of each kind that are whole numbers, with their keywords.
func numberSettings(kind string) [][2]string {
	switch kind {
	case kindLine, kindText:
		return [][2]string{{"min_length", "minLength"}, {"max_length", "maxLength"}}
	case kindNumber, kindDecimal, kindAmount, kindYear:
		return [][2]string{{"minimum", "minimum"}, {"maximum", "maximum"}}
	case kindTable:
		return [][2]string{{"min_rows", "minItems"}, {"max_rows", "maxItems"}}
	}
	return nil
}

func (s *sheet) addBounds(id string) {
	s.begin("bounds")
	whole := s.form.at(id)
	kind := kindOf(whole)
	for _, n := range numberSettings(kind) {
		s.add(n[0], Short, stringOf(whole[n[1]]))
	}
	if dated(kind) {
		s.addDates(id)
	}
	switch {
	case kind == kindDecimal:
		s.add("decimals", Select, stringOf(whole["multipleOf"]), Choice{"0.1", "1"}, Choice{"0.01", "2"})
	case kind == kindDate || kind == kindNumber || kind == kindAmount:
		s.add("words", Box, stringOf(whole["x-words"]))
	case kind == kindBox && s.form.table(id) != "":
		s.add("one", Box, stringOf(whole["x-one"]))
	}
}

// addDates asks the compiled form, for a birth or death has bounds that it does not state.
func (s *sheet) addDates(id string) {
	field, _ := s.form.compiled.Field(s.form.inRow(id))
	notBefore, notAfter := field.Bounds()
	for i, role := range []string{roleNotBefore, roleNotAfter} {
		bounds := [][]string{notBefore, notAfter}[i]
		var others []string
		for _, bound := range bounds {
			if bound != today {
				others = append(others, join(s.form.table(id), bound))
			}
		}
		s.add(role+"_today", Box, ticked(slices.Contains(bounds, today)))
		s.addList(role, s.form.choice(others...), s.form.choices(s.form.candidates(id, role)))
	}
	if field.Kind == kindDate {
		s.add("year_alone", Box, ticked(field.YearAlone))
	}
}

// knownFacts are what a card or account can fill into a part of a kind.
func knownFacts(kind string) []string {
	switch {
	case worded(kind):
		return []string{"name", "identity", "address", "phone", "email"}
	case dated(kind):
		return []string{"born"}
	case kind == kindChoice:
		return []string{"sex"}
	case kind == kindGroup:
		return []string{"paper", "address"}
	}
	return nil
}

func (s *sheet) addPerson(id string) {
	whole := s.form.at(id)
	s.begin("person")
	s.add("sensitive", Box, stringOf(whole["x-sensitive"]))
	facts, known := knownFacts(kindOf(whole)), stringOf(whole["x-known"])
	if kindOf(whole) == kindGroup && whole["x-line"] == nil {
		facts = nil
	}
	if known != "" && !slices.Contains(facts, known) {
		facts = append(facts, known)
	}
	if s.form.table(id) != "" || facts == nil && kindOf(whole) != kindGroup {
		return
	}
	s.addWords("about", stringOf(whole["x-about"]), "builder.about.", "", "filer", "subject")
	if facts != nil {
		s.addWords("known", known, "builder.known.", append([]string{""}, facts...)...)
	}
}

func (s *sheet) addDoubt(whole object) {
	s.begin("unsure")
	s.add("unsure", Area, stringOf(whole["x-unsure"]))
	if whole["x-unsure"] != nil {
		s.add("settled", Box, "")
	}
}

// The rows of signers: how many a form may have, and how many empty ones a page offers.
const (
	maxSigners   = 8
	spareSigners = 2
)

// FormSettings are those of the form itself.
func (f *Form) FormSettings() []Setting {
	s := &sheet{form: f}
	s.addText("name", labelOf(f.root))
	s.add("first_day", Short, "")
	if day := stringOf(f.root["x-from"]); day != "" {
		s.all[len(s.all)-1].Value = f.l.Day(directory.Date(day))
	}
	s.add("source", Line, stringOf(f.root["x-source"]))
	s.addDoubt(f.root)
	s.begin("signers")
	names := f.choices(slices.DeleteFunc(f.below(""), func(id string) bool { return f.kind(id) != kindLine }))
	signers := listOf(f.root["x-signers"])
	for i := range min(len(signers)+spareSigners, maxSigners) {
		var signer object
		if i < len(signers) {
			signer = objectOf(signers[i])
		}
		row := "." + strconv.Itoa(i+1)
		s.addText("signer"+row, textOf(signer["x-label"]))
		s.addList("signer_name"+row, f.choice(strings.Fields(signerID(signer))...), names)
	}
	s.addPrint("")
	return s.all
}
