// Package verdict defines error codes: it names the rules by which the directory refuses a change, and has a message
// for each. It is pure.
//
// The replicated tables hold a [Verdict]: the code of a rule and its values. The server makes the message when it
// answers. So servers of two versions have equal tables, even if their messages differ.
//
// # Changing a rule
//
// A rule's code, class and values never change. Replace it by another rule at a higher upgrade level.
//
// A directory below upgrade level 6 stores the messages themselves. Do not reword a rule that such a directory knows,
// as long as it can be upgraded to this program. The tests of package state compare the words with what it stored.
package verdict

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
)

// Rule is the code of a rule. Append only.
type Rule string

// wording is the class of a rule and its sentence, with one %s or %q for each value.
type wording struct {
	class  directory.Code
	format string
}

// wordings are the sentences of rules, by their class.
type wordings map[directory.Code]map[Rule]string

// wording is zero for a rule that this version does not know.
func (r Rule) wording() wording {
	for _, subject := range []wordings{accountRules, machineRules, publicRules, stewardRules, reformRules} {
		for class, formats := range subject {
			if format, ok := formats[r]; ok {
				return wording{class: class, format: format}
			}
		}
	}
	return wording{}
}

// Verdict is the refusal of a change.
type Verdict struct {
	Rule  Rule           `cbor:"1,keyasint"`
	Class directory.Code `cbor:"2,keyasint"`
	// Values are codes, dates and numbers from the command or the tables, never personal data.
	Values []string `cbor:"3,keyasint,omitempty"`
	// Also are further rules that the same change breaks.
	Also []*Verdict `cbor:"4,keyasint,omitempty"`

	cause error // see Because
}

// Refuse returns the verdict of a rule, with the values that its sentence names.
func (r Rule) Refuse(values ...any) *Verdict {
	v := &Verdict{Rule: r, Class: r.wording().class}
	for _, x := range values {
		v.Values = append(v.Values, fmt.Sprint(x))
	}
	return v
}

// Because is Refuse for a rule that another package has judged. Only [Verdict.Sentence] uses the words of its error.
func (r Rule) Because(cause error, values ...any) *Verdict {
	v := r.Refuse(values...)
	v.cause = cause
	return v
}

// maxNamed bounds the rules that one verdict names.
const maxNamed = 8

// Several makes one verdict of one or more. It names the first eight and counts the rest.
func Several(all []*Verdict) *Verdict {
	v := *all[0]
	v.Also = slices.Clone(all[1:min(len(all), maxNamed)])
	if len(all) > maxNamed {
		v.Also = append(v.Also, More.Refuse(len(all)-maxNamed))
	}
	return &v
}

// Equal tells whether two verdicts name the same rules and values.
func (v *Verdict) Equal(o *Verdict) bool {
	return v.Rule == o.Rule && slices.Equal(v.Values, o.Values) && slices.EqualFunc(v.Also, o.Also, (*Verdict).Equal)
}

// Error is the sentence for people.
func (v *Verdict) Error() string {
	parts := []string{v.words()}
	for _, o := range v.Also {
		parts = append(parts, o.words())
	}
	return strings.Join(parts, "; ")
}

func (v *Verdict) words() string {
	format := v.Rule.wording().format
	if format == "" {
		return fmt.Sprintf("refused by the rule %s %q: upgrade this server to read it in words", v.Rule, v.Values)
	}
	values := make([]any, len(v.Values))
	for i, x := range v.Values {
		values[i] = x
	}
	return fmt.Sprintf(format, values...)
}

// Failure is the verdict as the answer to an operation.
func (v *Verdict) Failure(op string) *directory.Error {
	return &directory.Error{Op: op, Code: v.Class, Message: v.Error()}
}

// Sentence is the failure that a directory below upgrade level 6 stores: that of the cause, where there is one.
func (v *Verdict) Sentence(op string) *directory.Error {
	f := v.Failure(op)
	if own, ok := errors.AsType[*directory.Error](v.cause); ok && own.Op == op {
		return own
	}
	if v.cause != nil {
		f.Message = v.cause.Error()
	}
	return f
}
