package formbuilder

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/base/codelist"
)

// The kinds of parts, as a page posts them. A shared list or block is a kind under its own name.
const (
	kindLine    = "line"
	kindText    = "text"
	kindNumber  = "number"
	kindDecimal = "decimal"
	kindAmount  = "amount"
	kindYear    = "year"
	kindDate    = "date"
	kindTime    = "time"
	kindBox     = "tick"
	kindChoice  = "choice"
	kindTicks   = "ticks"
	kindGroup   = "group"
	kindTable   = "table"
)

// questionKinds are those that one question can change between.
func questionKinds() []string {
	return append([]string{
		kindLine, kindText, kindNumber, kindDecimal, kindAmount, kindYear, kindDate, kindTime, kindBox, kindChoice,
		kindTicks,
	}, codelist.Names()...)
}

// blockKinds are the shared blocks that the editor is offered.
var blockKinds = []string{"place", "paper", "person", "requester", "entry", "payout", "identity", "phone", "email"}

// countKinds are the numbers by which fees are counted. Package tariff finds them by these ids.
var countKinds = []string{"copies", "pages"}

// Kinds are all that can be added.
func Kinds() []string {
	return slices.Concat(questionKinds(), []string{kindGroup, kindTable}, blockKinds, countKinds)
}

var schemas = map[string]string{
	"copies":    `{"type":"integer","minimum":1,"maximum":1000}`,
	"pages":     `{"type":"integer","minimum":1,"maximum":10000}`,
	kindLine:    `{"type":"string","maxLength":200}`,
	kindText:    `{"type":"string","maxLength":2000,"x-widget":"textarea"}`,
	kindNumber:  `{"type":"integer","minimum":0,"maximum":1000000000}`,
	kindDecimal: `{"type":"number","minimum":0,"maximum":1000000000,"multipleOf":0.01}`,
	kindAmount:  `{"type":"integer","minimum":0,"maximum":1000000000000,"x-words":true}`,
	kindYear:    `{"type":"integer","minimum":1900,"maximum":2100,"x-plain":true}`,
	kindDate:    `{"type":"string","format":"date"}`,
	kindTime:    `{"type":"string","x-widget":"time"}`,
	kindBox:     `{"type":"boolean"}`,
	kindChoice:  `{"type":"string","oneOf":[]}`,
	kindTicks:   `{"type":"array","uniqueItems":true,"items":{"type":"string","oneOf":[]}}`,
	kindGroup:   `{"type":"object","additionalProperties":false,"properties":{}}`,
	kindTable: `{"type":"array","maxItems":10,` +
		`"items":{"type":"object","additionalProperties":false,"properties":{}}}`,
}

// schemaOf is a part of a kind without label, options or questions.
func schemaOf(kind string) object {
	if slices.Contains(blockKinds, kind) {
		return object{"$ref": directory.BlockRef + kind}
	}
	if schemas[kind] == "" {
		return object{"type": "object", "x-list": kind}
	}
	o, _ := decode([]byte(schemas[kind]))
	return o
}

func kindOf(whole object) string {
	switch is := whole["type"]; {
	case whole["x-list"] != nil:
		return stringOf(whole["x-list"])
	case is == "object":
		return kindGroup
	case is == "array" && propertiesIn(whole) != nil:
		return kindTable
	case is == "array":
		return kindTicks
	case is == "boolean":
		return kindBox
	case is == "number":
		return kindDecimal
	case is == "integer" && whole["x-words"] == true:
		return kindAmount
	case is == "integer" && whole["x-plain"] == true && len(stringOf(whole["minimum"])) == 4 &&
		len(stringOf(whole["maximum"])) == 4:
		return kindYear
	case is == "integer":
		return kindNumber
	case whole["enum"] != nil || whole["oneOf"] != nil:
		return kindChoice
	case whole["format"] != nil:
		return kindDate
	case whole["x-widget"] == "time":
		return kindTime
	case whole["x-widget"] == "textarea":
		return kindText
	}
	return kindLine
}

func holds(kind string) bool      { return kind == kindGroup || kind == kindTable }
func hasOptions(kind string) bool { return kind == kindChoice || kind == kindTicks }
func chooses(kind string) bool    { return kind == kindBox || hasOptions(kind) }
func dated(kind string) bool      { return kind == kindDate || kind == kindYear }
func worded(kind string) bool     { return kind == kindLine || kind == kindText }

// anyKindKeys are the keywords that a question keeps when it becomes another kind.
var anyKindKeys = []string{
	"title", "description", "x-label", "x-hint", "x-section", "x-order", "x-when", "x-about", "x-unsure", "x-sensitive",
}

// setKind makes a question another kind. What only suits the former kind goes.
func setKind(whole object, kind string) {
	was, options := kindOf(whole), optionsOf(whole)
	if worded(was) && worded(kind) {
		set(whole, "x-widget", schemaOf(kind)["x-widget"])
		return
	}
	maps.DeleteFunc(whole, func(key string, _ any) bool { return !slices.Contains(anyKindKeys, key) })
	maps.Copy(whole, schemaOf(kind))
	if rulesOf(whole) != nil {
		updateRules(whole, func(rules object) {
			if delete(rules, "yearAlone"); !dated(kind) {
				delete(rules, "notBefore")
				delete(rules, "notAfter")
			}
		})
	}
	if !hasOptions(kind) {
		return
	}
	for i, o := range options {
		if kind == kindTicks && !wellFormed().MatchString(o.value) {
			options[i].value = nameFrom(o.label.VI, valuesOf(options))
		}
	}
	setOptions(whole, options)
}

func rulesOf(whole object) object { return objectOf(objectOf(whole["x-hint"])["rules"]) }

func updateRules(whole object, change func(rules object)) {
	hint, rules := overlay(whole["x-hint"]), overlay(rulesOf(whole))
	if change(rules); whole["format"] != nil {
		hint["rules"] = rules // even empty ones: without them a birth or death is bounded by today
	} else {
		set(hint, "rules", rules)
	}
	set(whole, "x-hint", hint)
}

// option is one answer of a choice or of ticks.
type option struct {
	value string
	label directory.Text
}

// key names an option among the settings. The value of an enum may be any text.
func (o option) key() string {
	if wellFormed().MatchString(o.value) {
		return o.value
	}
	return fmt.Sprintf("%d", crc32.ChecksumIEEE([]byte(o.value)))
}

func optionsOf(whole object) (out []option) {
	for _, value := range stringsOf(holderIn(whole)["enum"]) {
		out = append(out, option{value, directory.Text{VI: value}})
	}
	for _, o := range listOf(holderIn(whole)["oneOf"]) {
		out = append(out, option{stringOf(objectOf(o)["const"]), labelOf(objectOf(o))})
	}
	return out
}

func valuesOf(options []option) (out []string) {
	for _, o := range options {
		out = append(out, o.value)
	}
	return out
}

func setOptions(whole object, options []option) {
	list := []any{}
	for _, o := range options {
		item := object{"const": o.value}
		setLabel(item, o.label)
		list = append(list, item)
	}
	delete(holderIn(whole), "enum")
	holderIn(whole)["oneOf"] = list
}

var (
	wellFormed = lazy.Regexp(`^[a-z][a-z0-9_]{0,39}$`)
	notInName  = lazy.Regexp(`[^a-z0-9]+`)
)

// reservedNames mean something else in a rule or on the page that asks a form.
var reservedNames = []string{today, "once", "seen"}

// maxName leaves room for the number that tells namesakes apart.
const maxName = 30

// nameFrom makes the name of a part or option from its label: "Họ và tên" gives ho_va_ten.
func nameFrom(label string, taken []string) string {
	base := strings.Trim(notInName().ReplaceAllString(normalize.Fold(label), "_"), "_")
	if base == "" || base[0] <= '9' {
		base = strings.TrimSuffix("q_"+base, "_")
	}
	if len(base) > maxName {
		base = base[:maxName+1]
		if end := strings.LastIndex(base, "_"); end > 1 {
			base = base[:end]
		}
	}
	name := base
	for n := 2; slices.Contains(taken, name) || slices.Contains(reservedNames, name); n++ {
		name = fmt.Sprintf("%s_%d", base, n)
	}
	return name
}

// The keywords of a flat form.
var (
	flatFormKeys = []string{"$schema", "type", "title", "description", "properties", "required", "additionalProperties"}
	flatKeys     = []string{
		"type", "title", "description", "minLength", "maxLength", "pattern", "format", "enum", "oneOf", "minimum",
		"maximum", "multipleOf", "const", "x-label", "x-hint", "x-error", "x-section", "x-order", "x-widget",
		"x-autocomplete", "x-inputmode", "x-plain",
	}
)

// Flat tells whether a form is a plain list of questions: without groups, tables, marks and a first day.
func Flat(schema json.RawMessage) bool {
	root, _ := decode(schema)
	within := func(o object, keys []string) bool {
		return !slices.ContainsFunc(slices.Collect(maps.Keys(o)), func(k string) bool { return !slices.Contains(keys, k) })
	}
	for _, p := range propertiesIn(root) {
		q := objectOf(p)
		if !within(q, flatKeys) || kindOf(q) == kindTime || objectOf(rulesOf(q)["onlyWhen"])["not"] != nil ||
			objectOf(rulesOf(q)["requiredWhen"])["not"] != nil {
			return false
		}
	}
	return within(root, flatFormKeys)
}
