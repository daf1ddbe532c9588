// Package form handles application forms: it reads, validates and shows them. It is pure: bytes and values in, values
// out.
//
// # The format
//
// A form is a JSON Schema 2020-12 of its answers. Every keyword it may use is listed here; any other is an error of
// [Compile], so that a form never says something that this version does not enforce.
//
//	form      $schema, type "object", title, description, properties, required, additionalProperties false
//	          (obligatory), $defs
//	property  type; title, description, examples; or $ref
//	string    minLength, maxLength, pattern (RE2, anchored with ^ and $), format "date", enum, oneOf
//	option    of oneOf: const, title, x-label
//	integer   minimum, maximum (both obligatory, whole)
//	number    the same, and multipleOf 0.1 or 0.01: how many decimals may be given
//	boolean   const true: the box must be ticked
//	object    a group: properties, required, additionalProperties false; or the entry of a list: x-list
//	array     ticks: uniqueItems true, and items with enum or oneOf; or a table: minItems, maxItems (obligatory), and
//	          items of type "object" as in a group
//
// A free string must bound its length with maxLength. A group that is not required may be left out whole; once one of
// its questions is answered, those that it requires must be. A row holds no table.
//
// The id of a question has those of its groups before it, and that of a cell has the number of its row, from 1:
// mother.residence.commune, members.2.name.
//
// The keywords of the form as a whole:
//
//	x-label    its name in both languages; title stands in for the Vietnamese
//	x-from     its first day
//	x-source   the rule that issues it, and its number there
//	x-unsure   what the editor should compare with the gazette; a property can have it too
//	x-signers  who signs: a list of {"x-label", "name": ID}, or {"x-label", "each": TABLE, "name": COLUMN}
//	x-print    the layout of the printed form
//
// The hints of a property, each a {"vi", "en"} text unless said otherwise:
//
//	x-label         the question; title stands in for its Vietnamese
//	x-hint          a line below the label
//	x-error         what to say when the answer is malformed; a missing answer has its own message
//	x-section       the heading that this field and the next ones stand under
//	x-order         whole number; the fields of an object are shown in this order, then by id
//	x-widget        "textarea" or "time" for a string; "radio" or "select" for a choice
//	x-autocomplete  the HTML autocomplete token
//	x-inputmode     the HTML inputmode
//	x-plain         true for an integer that is not counted, as a year: 1850, not 1.850
//	x-words         true for a date, or an integer of đồng, that is also given in words
//	x-list          the shared list: "provinces", "communes", "ethnic_groups" or "countries"
//	x-line          words a group as one line: "[{street}, ]{commune}". Brackets go if an answer in them is empty
//	x-one           true for a box that is ticked in exactly one row of its table
//	x-about         whom a group or question is about: "filer"; "subject"; or "woman" or "man", which is the subject
//	                if of that sex
//	x-sensitive     true: databases for statistics and surveys do not get the answer, or any in the group
//	x-known         what it asks of that person: name, born, sex, identity, paper, address, phone or email
//
// # Blocks
//
// {"$ref": "#/$defs/place"} asks for a block of the form's own $defs. Beside it stand only hints, which take the place
// of the block's. [directory.WithBlocks] copies in the shared ones: place, paper, person, requester, entry, payout and
// the single questions that they are made of.
//
// # Conditions
//
// A condition names an earlier field: {"field": "payment", "is": ["bank"]}. Without "is", it holds when that field is
// answered or ticked; "not": true turns it round. The field is looked for in the nearest group first, and from a row
// only in that row.
//
//	x-when  a condition on a box, choice or ticks. Without it the property is not shown and has no answer. It is not
//	        listed in required; "required": true in the condition says that it must be answered when it is shown
//	x-same  of a group: {"as": GROUP, "when": CONDITION}. While that holds, each question that the earlier group has
//	        too is not shown, and takes the answer from there. If that is needed and not asked, the answer that
//	        meets the condition is refused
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
// A date without rules is bounded by today if it is a birth or death: its id ends in the word born, died or
// deceased_on, its x-autocomplete is bday, or its label begins with "Ngày sinh". Such a birth also has yearAlone,
// unless its id begins with child_. Nodes of release 0.1 show such forms and check no rule.
//
// # The answers
//
// Answers are one JSON object in canonical form: keys sorted, no white space, text in NFC, no member for a question
// left empty. A string is a string, and a choice is its const. A date is "yyyy-mm-dd"; with yearAlone also "yyyy-mm"
// or "yyyy". A time is "hh:mm". An integer is a JSON number. A number has no more decimals than it needs (250.5, never
// 250.50 or 2505e-1), and is never made a float. A boolean is always present, but in a group or row only when it is
// true. A group is an object, ticks are a list of consts, a table is a list of objects, and the entry of a list is
// {"code", "name"}.
//
// [Form.Decode] makes the answers from a posted page. It keeps a malformed value as the text that was typed, so that
// the page can show it again. [Form.Take] makes them from what another system gives. [Form.Validate] checks
// answers, whoever made them.
package form
