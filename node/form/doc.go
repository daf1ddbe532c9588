// Package form reads, checks and shows the forms of procedures. It is pure: bytes and values in, values out.
//
// # The format
//
// A form is a JSON Schema 2020-12 of one flat object. Every keyword it may use is listed here; any other is an error
// of [Compile], so that a form never says something that this version does not enforce.
//
//	object    $schema, type "object", title, description, properties, required, additionalProperties false (obligatory)
//	property  type "string", "integer", "number" or "boolean"; title, description
//	string    minLength, maxLength, pattern (RE2, anchored with ^ and $), format "date", enum, oneOf
//	option    of oneOf: const, title, x-label
//	integer   minimum, maximum (both obligatory, whole)
//	number    the same, and multipleOf 0.1 or 0.01: how many decimals may be given
//	boolean   const true: the box must be ticked
//
// A free string must bound its length with maxLength. There are no references and no nesting.
//
// The hints, each a {"vi", "en"} text unless said otherwise:
//
//	x-label         the question; title stands in for its Vietnamese
//	x-hint          a line below the label
//	x-error         what to say when the answer is malformed; a missing answer has its own message
//	x-section       the heading that this field and the next ones stand under
//	x-order         whole number; fields are shown in this order, then by id
//	x-widget        "textarea" for a string; "radio" or "select" for a choice
//	x-autocomplete  the HTML autocomplete token
//	x-inputmode     the HTML inputmode
//	x-plain         true for an integer that is not counted, as a year: 1850, not 1.850
//
// # Rules
//
// The member "rules" of x-hint ties an answer to the day or to other answers:
//
//	notBefore, notAfter  lists of "today" and ids of other dates; for a date, or a plain integer that is a year
//	yearAlone            true: the date may be given as its month and year, or as its year
//	requiredWhen         a condition under which the field must be answered
//	onlyWhen             a condition without which it must stay empty
//
// A condition names an earlier field: {"field": "payment", "is": ["bank"]}. Without "is", it holds when that field is
// answered or ticked. A date without rules is bounded by today if it is a birth or death: its id ends in the word
// born, died or deceased_on, its x-autocomplete is bday, or its label begins with "Ngày sinh". Such a birth also has
// yearAlone, unless its id begins with child_. Nodes of the first release show such forms and check no rule.
//
// # The answers
//
// Answers are one JSON object in canonical form: keys sorted, no white space, text in NFC, no member for a question
// left empty. A string is a string, and a choice is its const. A date is "yyyy-mm-dd"; with yearAlone also "yyyy-mm"
// or "yyyy". An integer is a JSON number. A number has no more decimals than it needs (250.5, never 250.50 or
// 2505e-1), and is never made a float. A boolean is always present.
//
// [Form.Decode] makes the answers from a posted page. It keeps a malformed value as the text that was typed, so that
// the page can show it again. [Form.Validate] checks answers, whoever made them.
package form
